package org.alphadelta.chaos.scenario;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.consensus.message.SigningStep;

/**
 * The position at which a rule starts: a rule's {@code at} block. All given parts must hold at
 * once. A trigger with {@code signs} but no {@code height} starts its rule again at every such
 * signature.
 *
 * @param height holds once consensus has reached this height
 * @param round holds for a signature in this round or a later one
 * @param signs holds when a signed message of this kind leaves a node. A precommit counts only if
 *     it is for a block.
 * @param step holds when a node reaches this step of the upgrade
 * @param by the node whose signature or step counts. If it is empty, the rule's own node counts, or
 *     any node for a network fault.
 * @param change takes the place of {@code height}, once the chain has scheduled that change
 */
public record Trigger(
    OptionalLong height,
    OptionalInt round,
    Optional<SigningStep> signs,
    Optional<UpgradeStep> step,
    Optional<String> by,
    Optional<AtChange> change) {

  /** The trigger without conditions, from which others are built. */
  public static final Trigger ANY =
      new Trigger(
          OptionalLong.empty(),
          OptionalInt.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  /**
   * An Alpha height near a change of the committee.
   *
   * @param number counts the changes of the rule's chain from 1
   * @param offset the distance from the first height of the new committee; it may be negative
   */
  public record AtChange(int number, long offset) {}

  public static Trigger atHeight(long height) {
    return ANY.fromHeight(OptionalLong.of(height));
  }

  public static Trigger atStep(UpgradeStep reached) {
    return new Trigger(ANY.height, ANY.round, ANY.signs, Optional.of(reached), ANY.by, ANY.change);
  }

  public Trigger by(Optional<String> node) {
    return new Trigger(height, round, signs, step, node, change);
  }

  public Trigger fromHeight(OptionalLong first) {
    return new Trigger(first, round, signs, step, by, change);
  }

  public Trigger fromRound(int first) {
    return new Trigger(height, OptionalInt.of(first), signs, step, by, change);
  }

  public Trigger signing(Optional<SigningStep> message) {
    return new Trigger(height, round, message, step, by, change);
  }

  /** Returns whether the rule starts again after it has ended. */
  public boolean repeats() {
    return signs.isPresent() && height.isEmpty() && change.isEmpty();
  }
}
