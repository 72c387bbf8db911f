package org.alphadelta.genesis;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;

/**
 * Which generation of a proven succession a node joins: the newest, but never past a chain that its
 * validator has to stay on or has to leave by its own upgrade.
 *
 * @param follows whether the operator wants the newest generation at all ({@code
 *     adn.genesis.follow})
 * @param validator the validator of this node
 * @param runs the networks that this build runs
 */
public record FollowRule(
    boolean follows, Optional<PublicKey> validator, Predicate<NetworkId> runs) {

  /**
   * The part of the line that leads to the generation to join.
   *
   * @param works whether this validator may have signed for a pair already
   */
  public Succession.Line joined(Succession.Line proven, Predicate<GenesisPairId> works) {
    List<UpgradeCertificate> upgrades = proven.certificates();
    int joined = 0;
    for (int i = 0; i < upgrades.size(); i++) {
      if (leaves(upgrades.get(i), works)) {
        joined = i + 1;
      } else if (!hasLeft(upgrades.get(i), works)) {
        break;
      }
    }
    return proven.first(joined);
  }

  /** Its own upgrade has done this step, and so has made sign-states for the successor. */
  private boolean hasLeft(UpgradeCertificate upgrade, Predicate<GenesisPairId> works) {
    return validator.filter(upgrade.stayers()::contains).isEmpty()
        && works.test(UpgradeCertificates.successor(upgrade.terms()));
  }

  private boolean leaves(UpgradeCertificate upgrade, Predicate<GenesisPairId> works) {
    boolean stays = validator.filter(upgrade.stayers()::contains).isPresent();
    // Its terminal marks have to be durable before it signs for a successor.
    boolean isLed =
        validator.filter(upgrade.committee()::contains).isPresent()
            && works.test(UpgradeCertificates.source(upgrade));
    return follows && runs.test(upgrade.terms().targetNetwork()) && !stays && !isLed;
  }
}
