package org.alphadelta.genesis;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;

/**
 * Decides which chains a node joins when certificates prove that its network has been upgraded,
 * possibly several times. Normally the node follows every upgrade and joins the newest chains.
 *
 * <p>It does not follow an upgrade that its validator could vote on but did not vote Yes for,
 * because that validator stays on the old chains. Nor does it follow one if its validator may have
 * signed on the old chains. The node must then carry out the upgrade itself, which bars further
 * signing there.
 *
 * @param follows whether the operator allows following upgrades ({@code adn.genesis.follow})
 * @param validator this node's validator, if any
 * @param runs tests whether this build can run a network
 */
public record FollowRule(
    boolean follows, Optional<ValidatorId> validator, Predicate<NetworkId> runs) {

  /**
   * Returns the series of upgrades {@code proven} without the later upgrades that this node must
   * not follow. The node should join the chains at the end of the returned series.
   *
   * @param holds tests whether this validator holds a key, such as one that it has rotated to
   * @param works tests whether this validator may already have signed on the chains with the given
   *     genesis
   */
  public Succession joined(
      Succession proven, Predicate<PublicKey> holds, Predicate<GenesisPairId> works) {
    List<UpgradeCertificate> upgrades = proven.certificates();
    Predicate<Committee> isIn =
        committee -> committee.keys().stream().anyMatch(holds) || isIn(committee);
    int joined = 0;
    for (int i = 0; i < upgrades.size(); i++) {
      if (leaves(upgrades.get(i), isIn, works)) {
        joined = i + 1;
      } else if (!hasLeft(upgrades.get(i), isIn, works)) {
        break;
      }
    }
    return proven.first(joined);
  }

  /**
   * Returns whether this node has already carried out the upgrade itself. It has if its validator
   * does not stay on the old chains and already has a signing state (the file that prevents double
   * signing) for the new chains.
   */
  private static boolean hasLeft(
      UpgradeCertificate upgrade, Predicate<Committee> isIn, Predicate<GenesisPairId> works) {
    return !isIn.test(upgrade.stayers())
        && works.test(UpgradeCertificates.successor(upgrade.terms()));
  }

  /** Returns whether the committee has this node's validator, with whichever key. */
  public boolean isIn(Committee committee) {
    // The first key of a home that replaces a lost one is not the identity that the chain knows.
    return validator
        .filter(id -> committee.key(id).isPresent() || committee.contains(id.firstKey()))
        .isPresent();
  }

  private boolean leaves(
      UpgradeCertificate upgrade, Predicate<Committee> isIn, Predicate<GenesisPairId> works) {
    boolean stays = isIn.test(upgrade.stayers());
    // A validator that signed on the source chain must run the upgrade itself, so that it is
    // durably barred from signing there before it signs on the target chain.
    boolean isLed =
        isIn.test(upgrade.committee()) && works.test(UpgradeCertificates.source(upgrade));
    return follows && runs.test(upgrade.terms().targetNetwork()) && !stays && !isLed;
  }
}
