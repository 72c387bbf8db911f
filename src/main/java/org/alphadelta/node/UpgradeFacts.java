package org.alphadelta.node;

import java.util.List;
import java.util.Optional;
import org.alphadelta.bootstrap.ServedGenesis;
import org.alphadelta.core.PublicKey;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.governance.Progression;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.health.HealthSnapshot;
import org.alphadelta.ledger.ChainHead;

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

  /**
   * Returns the activated upgrade that has a validator in both committees: the one that stays, and
   * the new one. A node that cannot get the activation block knows it only from a certificate.
   */
  static Optional<ProposalTerms> findMissedUpgrade(
      ChainHead alpha, List<UpgradeCertificate> proven, PublicKey self) {
    return alpha
        .state()
        .governance()
        .approvedProposal()
        .map(Proposal::terms)
        .filter(terms -> alpha.committee().contains(self))
        .or(
            () ->
                proven.stream()
                    .filter(
                        one ->
                            one.source().chain().equals(alpha.chain())
                                && one.stayers().contains(self))
                    .map(UpgradeCertificate::terms)
                    .findFirst())
        .filter(terms -> terms.successor().contains(self));
  }
}
