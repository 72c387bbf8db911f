package org.alphadelta.cli.signer;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.genesis.UpgradeChanges;
import org.alphadelta.cli.proposal.ProposalReview;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.api.json.Consequences;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.operator.proposal.SignerComparison;
import org.alphadelta.signer.policy.ShownUpgrade;
import org.alphadelta.signer.store.SignerHome;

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
      lines.addAll(new Consequences(terms, Optional.empty(), key -> false).format());
      return lines;
    }
    Optional<SignerComparison> sides = SignerComparison.read(home, upgrade);
    Optional<UpgradeChanges> changes =
        sides.map(
            known ->
                UpgradeChanges.of(
                    upgrade.terms().alphaHeader().inheritsAccounts(),
                    known.before(),
                    known.after()));
    lines.addAll(
        changes.map(UpgradeChanges::formatTable).orElseGet(() -> describeTargetCommittee(upgrade)));
    lines.add(
        sides.filter(SignerComparison::hasTargetGenesis).isPresent()
            ? "note: A signer has no balances. For the unknown totals, run 'adn proposal show' on a node that you trust."
            : "warning: the node has not sent both the old and the new genesis, so changes are missing here. Try again in a few seconds, or run 'adn proposal show' on a node that you trust.");
    lines.addAll(
        new Consequences(terms, changes.map(UpgradeChanges::comparison), key -> false).format());
    lines.addAll(describeRivals(home, upgrade));
    return lines;
  }

  /** A signer sees no votes. It knows only the other upgrades that its operator has approved. */
  private static List<String> describeRivals(SignerHome home, ShownUpgrade upgrade) {
    return home.readState().approvals().stream()
        .filter(one -> one.isInForce(home.clock().instant()))
        .flatMap(approved -> approved.permission().upgrade().stream())
        .filter(
            other ->
                other.source().equals(upgrade.source())
                    && !other.proposal().equals(upgrade.proposal())
                    && other.terms().activationHeight() <= upgrade.terms().activationHeight())
        .map(
            other ->
                lenientFormat(
                    "warning: you have also approved proposal %s, for height %s. If that is still open, it may win instead. Run 'adn proposal show %s --votes' on a node that you trust.",
                    other.proposal().brief(),
                    other.terms().activationHeight(),
                    upgrade.proposal().brief()))
        .distinct()
        .toList();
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
