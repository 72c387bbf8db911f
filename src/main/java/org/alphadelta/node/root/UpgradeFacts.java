package org.alphadelta.node.root;

import java.util.Optional;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.health.HealthSnapshot;
import org.alphadelta.protocol.governance.Progression;

/** Finds out what an upgrade of the current chains lacks, for the node's conditions. */
final class UpgradeFacts {
  private UpgradeFacts() {}

  static Optional<HealthSnapshot.Unattested> findMissingAttestations(ServedGenesis source) {
    long needed = source.countMissingAttestations();
    return needed > 0
        ? Optional.of(new HealthSnapshot.Unattested(needed, source.governorsWithoutAttestation()))
        : Optional.empty();
  }

  /**
   * Returns what an upgrade waits for that the source Alpha has approved, and that this node has
   * not begun.
   *
   * @param moves whether this node searches for the target genesis
   */
  static Optional<HealthSnapshot.Pending> pendingStepOfApprovedUpgrade(
      ServedGenesis source, boolean moves) {
    if (source.certificates().stream()
        .noneMatch(one -> one.source().equals(source.pair().alpha().header()))) {
      return Optional.of(HealthSnapshot.Pending.CERTIFICATE);
    }
    return moves ? Optional.of(HealthSnapshot.Pending.GENESIS) : Optional.empty();
  }

  /** Returns what an upgrade waits for that this validator is carrying out. */
  static Optional<HealthSnapshot.Pending> pendingStepOfRunningUpgrade(
      NodeStatus.UpgradeProgress upgrade) {
    boolean handover =
        upgrade.target().filter(pair -> Progression.isNeverUpgraded(pair.network())).isPresent();
    return switch (upgrade.step()) {
      case ANNOUNCED, PREFLIGHTED, COMPLETED, HANDED_OVER -> Optional.empty();
      case ACTIVATED -> Optional.of(HealthSnapshot.Pending.GENESIS);
      case ALPHA_GENESIS_VERIFIED ->
          Optional.of(handover ? HealthSnapshot.Pending.HANDOVER : HealthSnapshot.Pending.GENESIS);
      case ALPHA_STARTED ->
          Optional.of(handover ? HealthSnapshot.Pending.HANDOVER : HealthSnapshot.Pending.ALPHA);
      case ALPHA_STABLE, DELTA_GENESIS_VERIFIED, DELTA_STARTED ->
          Optional.of(HealthSnapshot.Pending.DELTA);
    };
  }
}
