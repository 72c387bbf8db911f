package org.alphadelta.cli.signer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.cli.genesis.UpgradeChanges;
import org.alphadelta.cli.proposal.ProposalReview;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.proposal.SignerComparison;
import org.alphadelta.signer.serve.ShownUpgrade;
import org.alphadelta.signer.serve.SignerHome;

/**
 * Shows a signer's operator the comparison that precedes a Yes on the node, from files that the
 * signer has verified.
 */
final class UpgradeReview {
  private UpgradeReview() {}

  static List<String> describe(SignerHome home, ShownUpgrade upgrade) {
    TermsJson terms = TermsJson.of(upgrade.terms());
    List<String> lines =
        new ArrayList<>(ProposalReview.droppedBalancesWarning(terms).stream().toList());
    List<ChainId> served = home.readChains().chains();
    if (!served.contains(upgrade.source())) {
      lines.add(
          "warning: this signer does not know the source chain, so anybody could have made this up. Compare the genesis hashes with a source that you trust.");
      lines.addAll(describeTargetCommittee(upgrade));
      return lines;
    }
    Optional<SignerComparison> sides = SignerComparison.read(home, upgrade);
    if (sides.isPresent()) {
      lines.addAll(
          UpgradeChanges.of(
                  upgrade.terms().alphaHeader().inheritsAccounts(),
                  sides.get().before(),
                  sides.get().after())
              .formatTable());
    } else {
      lines.addAll(describeTargetCommittee(upgrade));
    }
    lines.add(
        sides.filter(SignerComparison::hasTargetGenesis).isPresent()
            ? "note: A signer has no balances. For the unknown totals, run 'adn proposal show' on a node that you trust."
            : "warning: the node has not sent both the old and the new genesis, so changes are missing here. Try again in a few seconds, or run 'adn proposal show' on a node that you trust.");
    return lines;
  }

  /** The terms name the new committee, so a node cannot hide it by withholding a genesis. */
  private static List<String> describeTargetCommittee(ShownUpgrade upgrade) {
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
}
