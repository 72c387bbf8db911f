package org.alphadelta.cli.signer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.cli.genesis.AccountCounts;
import org.alphadelta.cli.genesis.PairSummary;
import org.alphadelta.cli.genesis.SourcePair;
import org.alphadelta.cli.genesis.UpgradeChanges;
import org.alphadelta.cli.proposal.ProposalReview;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.ledger.CommitteeChange;
import org.alphadelta.signer.serve.GenesisCopies;
import org.alphadelta.signer.serve.ShownUpgrade;
import org.alphadelta.signer.serve.SignerHome;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.signing.FollowedCommittee;

/**
 * Shows a signer's operator the comparison that precedes a Yes on the node, from files that the
 * signer has verified.
 */
final class UpgradeReview {
  private static final AccountCounts LISTED =
      new AccountCounts(Optional.empty(), List.of(), Duration.ZERO);

  private UpgradeReview() {}

  static List<String> lines(SignerHome home, ShownUpgrade upgrade) {
    TermsJson terms = TermsJson.of(upgrade.terms());
    List<String> lines = new ArrayList<>(ProposalReview.warning(terms).stream().toList());
    List<ChainId> served = home.chains().chains();
    if (!served.contains(upgrade.source())) {
      lines.add(
          "warning: this signer does not know the source chain, so anybody could have made this up. Compare the genesis hashes with a source that you trust.");
      lines.addAll(members(upgrade));
      return lines;
    }
    GenesisCopies copies = new GenesisCopies(home);
    Optional<GenesisPair> source =
        copies.pair(upgrade.source().genesis(), served.stream().map(ChainId::genesis).toList());
    Optional<GenesisPair> target =
        copies.pair(upgrade.target()).filter(pair -> GenesisGenerator.check(pair).isEmpty());
    if (source.isPresent()) {
      Committee voters = voters(home, upgrade).orElse(source.get().committee());
      PairSummary after =
          target
              .map(
                  pair ->
                      PairSummary.proposed(
                          pair.alpha().parameters(), pair.delta().parameters(), LISTED))
              .orElseGet(() -> PairSummary.proposed(terms));
      lines.addAll(
          UpgradeChanges.of(
                  upgrade.terms().alphaHeader().inherits(),
                  PairSummary.running(new SourcePair(source.get(), voters), LISTED),
                  after)
              .table());
    } else {
      lines.addAll(members(upgrade));
    }
    lines.add(
        source.isPresent() && target.isPresent()
            ? "note: A signer has no balances. For the unknown totals, run 'adn proposal show' on a node that you trust."
            : "warning: the node has not sent both the old and the new genesis, so changes are missing here. Try again in a few seconds, or run 'adn proposal show' on a node that you trust.");
    return lines;
  }

  /** The terms name the new committee, so a node cannot hide it by withholding a genesis. */
  private static List<String> members(ShownUpgrade upgrade) {
    return upgrade.terms().successor().members().stream()
        .map(
            member ->
                "member of the new chains: "
                    + new Address(upgrade.target().network(), member.key())
                    + " ("
                    + member.role().label()
                    + member.name().map(name -> ", named " + name).orElse("")
                    + ")")
        .toList();
  }

  private static Optional<Committee> voters(SignerHome home, ShownUpgrade upgrade) {
    return upgrade
        .voters()
        .or(
            () ->
                new FollowedCommittee(new ReadOnlyDisk(), home.layout(), upgrade.source())
                    .read()
                    .map(CommitteeChange::next));
  }
}
