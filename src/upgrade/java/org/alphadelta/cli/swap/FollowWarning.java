package org.alphadelta.cli.swap;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Progression;

/**
 * Says what following one upgrade costs the source chains, and what this node becomes.
 *
 * @param isOwn tests whether a key is one of this validator's
 * @param alphaHeight this node's height on the source Alpha; empty if it does not run that chain
 */
record FollowWarning(
    UpgradeCertificate upgrade, Predicate<PublicKey> isOwn, Optional<Long> alphaHeight) {

  List<String> lines() {
    GenesisPairId source = UpgradeCertificates.source(upgrade);
    GenesisPairId target = UpgradeCertificates.successor(upgrade.terms());
    Committee next = upgrade.terms().successor();
    List<String> lines = new ArrayList<>();
    lines.add(
        lenientFormat(
            "%s was upgraded to %s at Alpha height %s.",
            source, target, upgrade.activation().height()));
    if (hasOwnKeyIn(upgrade.stayers())) {
      lines.add("- " + describeMemberLoss(upgrade.stayers().size()));
    }
    alphaHeight
        .map(height -> height - upgrade.activation().height())
        .filter(blocks -> blocks > 0)
        .ifPresent(
            blocks ->
                lines.add(
                    lenientFormat(
                        "- The old Alpha has grown by %s since. No payment that the old chains have made since their split counts on the new ones.",
                        Quantities.formatCount(blocks, "block"))));
    lines.add(
        hasOwnKeyIn(next)
            ? lenientFormat(
                "- This validator will sign on the new chains, whose committee has %s.",
                Quantities.formatCount(next.size(), "member"))
            : "- This node is not in the first committee of the new chains, and will follow them without signing.");
    if (Progression.isNeverUpgraded(target.network())) {
      lines.add(
          "- The node will exit with code 20, and the mainnet build must take over its home.");
    }
    return lines;
  }

  /**
   * A committee cannot change after a split, so the validator goes on counting as a failed member.
   */
  static String describeMemberLoss(int members) {
    if (members == 1) {
      return "This validator is the only member of the old chains. They will stop for good.";
    }
    String lose = lenientFormat("The old chains lose 1 of their %s members", members);
    if (!Quorum.isConsensusQuorum(members - 1, members)) {
      return lose + ", and with it their quorum. They will stop for good.";
    }
    return lenientFormat(
        "%s. They will tolerate %s instead of %s, and fewer if others have left too.",
        lose,
        Quantities.formatCount(Quorum.membersAboveQuorum(members - 1, members), "fault"),
        Quorum.membersAboveQuorum(members, members));
  }

  private boolean hasOwnKeyIn(Committee committee) {
    return committee.keys().stream().anyMatch(isOwn);
  }
}
