package org.alphadelta.cli.proposal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.alphadelta.cli.genesis.UpgradeChanges;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.node.api.json.Consequences;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RivalJson;
import org.alphadelta.operator.founding.AccountsFile;
import org.alphadelta.operator.proposal.AccountCounts;
import org.alphadelta.operator.proposal.PairSummary;
import org.alphadelta.operator.proposal.ProposalLookup;
import org.alphadelta.operator.proposal.ProposalSource;
import org.alphadelta.operator.proposal.ProposedFiles;
import org.alphadelta.operator.proposal.SourcePair;
import org.alphadelta.operator.proposal.UpgradeDraft;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Rationale;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells a voter what a proposal changes, and what follows from that. Whether it drops the balances
 * follows from the terms alone, so that is known even if nothing else is.
 *
 * @param changes empty if the source chains are not available
 * @param notes say why something is unknown
 * @param rivals the other open proposals that can still pass
 */
public record ProposalReview(
    TermsJson terms, Optional<UpgradeChanges> changes, List<String> notes, List<RivalJson> rivals) {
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
        terms,
        Optional.empty(),
        List.of("Cannot compare the proposal with its source chains. " + reason),
        List.of());
  }

  static ProposalReview ofDraft(UpgradeDraft draft, ProposalSource source, Duration patience) {
    AccountCounts counts =
        new AccountCounts(
            source.node(),
            draft.folder().map(one -> one.resolve(AccountsFile.STATE)).stream().toList(),
            patience);
    return of(TermsJson.of(draft.terms()), source.chains(), draft.target(), counts)
        .withRivals(source.fetchRivals(draft.terms()));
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
    return dropsBalances(terms) && !isSupplyKnown(after)
        ? review.withNote(
            "The new supply needs the proposal's 'state' directory, or more time. Run 'adn proposal"
                + " show' with --home or --params.")
        : review;
  }

  private static ProposalReview of(TermsJson terms, PairSummary before, PairSummary after) {

    return new ProposalReview(
        terms,
        Optional.of(UpgradeChanges.of(!dropsBalances(terms), before, after)),
        isSupplyKnown(before)
            ? List.of()
            : List.of(
                "The old supply needs a running node, or more time. 'adn proposal show' waits for"
                    + " the node's count."),
        List.of());
  }

  private static boolean isSupplyKnown(PairSummary pair) {
    return pair.alpha().supply().isPresent() && pair.delta().supply().isPresent();
  }

  private ProposalReview withNote(String note) {
    List<String> all = new ArrayList<>(notes);
    all.add(note);
    return new ProposalReview(terms, changes, all, rivals);
  }

  ProposalReview withRivals(List<RivalJson> all) {
    return new ProposalReview(terms, changes, notes, all);
  }

  /** Returns a command's own lines, followed by the whole comparison and the rest of the review. */
  List<String> formatInFull(List<String> own, Predicate<PublicKey> isOwn) {
    return format(own, UpgradeChanges::formatTable, isOwn);
  }

  /** Like {@link #formatInFull}, but without the rows that stay the same. */
  List<String> formatForPrompt(List<String> own, Predicate<PublicKey> isOwn) {
    return format(own, UpgradeChanges::formatShortTable, isOwn);
  }

  private List<String> format(
      List<String> own, Function<UpgradeChanges, List<String>> table, Predicate<PublicKey> isOwn) {
    List<String> lines = new ArrayList<>(own);
    terms.rationale().map(Rationale::sentence).ifPresent(lines::add);
    changes.map(table).ifPresent(lines::addAll);
    notes.forEach(note -> lines.add("note: " + note));
    lines.addAll(new Consequences(terms, changes.map(UpgradeChanges::comparison), isOwn).format());
    lines.addAll(ProposalText.formatRivals(rivals));
    return lines;
  }

  /** Returns a command's own JSON object with the keys of this review. */
  public ObjectNode mergeIntoJson(Object own, Predicate<PublicKey> isOwn) {
    ObjectNode json =
        JsonNodeFactory.instance.objectNode().put("drops_balances", dropsBalances(terms));
    json.setAll((ObjectNode) Json.toTree(own));
    json.set("changes", changes.map(Json::toTree).orElseGet(json::nullNode));
    json.set("notes", Json.toTree(notes));
    var follows = new Consequences(terms, changes.map(UpgradeChanges::comparison), isOwn);
    json.set("consequences", Json.toTree(follows.sentences()));
    json.set("rivals", Json.toTree(rivals));
    return json;
  }
}
