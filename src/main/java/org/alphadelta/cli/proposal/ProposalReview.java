package org.alphadelta.cli.proposal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.genesis.UpgradeChanges;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.Rationale;
import org.alphadelta.proposal.AccountCounts;
import org.alphadelta.proposal.PairSummary;
import org.alphadelta.proposal.ProposalLookup;
import org.alphadelta.proposal.ProposedFiles;
import org.alphadelta.proposal.SourcePair;

/**
 * Tells a voter what a proposal changes. Whether it drops the balances follows from the terms
 * alone, so that is known even if nothing else is.
 *
 * @param changes empty if the source chains are not available
 * @param notes say why something is unknown
 */
public record ProposalReview(
    boolean dropsBalances,
    Optional<UpgradeChanges> changes,
    List<String> notes,
    Optional<Rationale> rationale) {
  private static final String WARNING =
      "warning: this proposal DROPS ALL BALANCES. The new chains have only the accounts that their"
          + " genesis lists.";

  /** The chain accepts a proposal only if Alpha and Delta agree in this. */
  static boolean dropsBalances(TermsJson terms) {
    return !terms.alphaHeader().stateRoot().equals(GenesisHeader.INHERITED);
  }

  /** Returns the line with which a command must begin, if the proposal drops the balances. */
  public static Optional<String> droppedBalancesWarning(TermsJson terms) {
    return dropsBalances(terms) ? Optional.of(WARNING) : Optional.empty();
  }

  /**
   * Compares the terms with the chains of a node, as far as it supplies them.
   *
   * @param submitted the height of a proposal on the chain, whose voters are then the old members
   */
  static ProposalReview of(
      TermsJson terms,
      OptionalLong submitted,
      ProposalLookup node,
      ProposedFiles files,
      AccountCounts counts) {
    String reason = "The node does not store them.";
    try {
      Optional<GenesisPair> source = terms.alphaHeader().predecessor().flatMap(node::findPair);
      if (source.isPresent()) {
        return of(
            terms, SourcePair.fetchUnverified(node.node(), source.get(), submitted), files, counts);
      }
    } catch (OperatorError unavailable) {
      reason = unavailable.lines().getFirst();
    }
    return new ProposalReview(
        dropsBalances(terms),
        Optional.empty(),
        List.of("Cannot compare the proposal with its source chains. " + reason),
        terms.rationale());
  }

  /** Compares the terms with their source. Parameter files count only if they yield the terms. */
  static ProposalReview of(
      TermsJson terms, SourcePair source, ProposedFiles files, AccountCounts counts) {
    try {
      return of(terms, source, files.rebuildGenesis(terms), counts);
    } catch (OperatorError unusable) {
      return of(terms, PairSummary.ofRunning(source, counts), PairSummary.ofProposed(terms))
          .withNote("The new parameters are unknown. " + unusable.lines().getFirst());
    }
  }

  /** Compares a source with the target genesis that the caller has verified against the terms. */
  static ProposalReview of(
      TermsJson terms, SourcePair source, GenesisPair target, AccountCounts counts) {
    PairSummary after =
        PairSummary.ofProposed(target.alpha().parameters(), target.delta().parameters(), counts);
    ProposalReview plain = of(terms, PairSummary.ofRunning(source, counts), after);
    ProposalReview review =
        source.findPeriodWarning(target.alpha().parameters()).map(plain::withNote).orElse(plain);
    return review.dropsBalances && !isSupplyKnown(after)
        ? review.withNote(
            "The new supply needs the proposal's 'state' directory, or more time. Run 'adn proposal"
                + " show' with --home or --params.")
        : review;
  }

  private static ProposalReview of(TermsJson terms, PairSummary before, PairSummary after) {
    boolean drops = dropsBalances(terms);
    return new ProposalReview(
        drops,
        Optional.of(UpgradeChanges.of(!drops, before, after)),
        isSupplyKnown(before)
            ? List.of()
            : List.of(
                "The old supply needs a running node, or more time. 'adn proposal show' waits for"
                    + " the node's count."),
        terms.rationale());
  }

  private static boolean isSupplyKnown(PairSummary pair) {
    return pair.alpha().supply().isPresent() && pair.delta().supply().isPresent();
  }

  private ProposalReview withNote(String note) {
    List<String> all = new ArrayList<>(notes);
    all.add(note);
    return new ProposalReview(dropsBalances, changes, all, rationale);
  }

  /** Returns a command's own lines, followed by the comparison and the proposer's words. */
  List<String> appendToLines(List<String> own) {
    List<String> lines = new ArrayList<>(own);
    changes.ifPresent(all -> lines.addAll(all.formatTable()));
    notes.forEach(note -> lines.add("note: " + note));
    rationale.map(Rationale::sentence).ifPresent(lines::add);
    return lines;
  }

  /** Returns a command's own JSON object with the keys of this review. */
  ObjectNode mergeIntoJson(Object own) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("drops_balances", dropsBalances);
    json.setAll((ObjectNode) Json.toTree(own));
    json.set("changes", changes.map(Json::toTree).orElseGet(json::nullNode));
    json.set("notes", Json.toTree(notes));
    return json;
  }
}
