package org.alphadelta.node.root;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.health.HealthSnapshot;
import org.alphadelta.node.health.HealthSnapshot.MissedUpgrade;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Progression;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.ChainHead;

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
   * Returns the upgrade that has replaced a chain. A node that cannot get the activation block
   * knows it only from a certificate.
   */
  static Optional<MissedUpgrade> findMissedUpgrade(
      ChainHead alpha, List<UpgradeCertificate> proven, Optional<PublicKey> self, FollowRule rule) {
    return alpha
        .state()
        .governance()
        .approvedProposal()
        .map(
            one ->
                toMissedUpgrade(
                    one.terms(), alpha.committeeBeforeSplit(), alpha.committee(), self, rule))
        .or(
            () ->
                findMissedUpgrade(
                    source -> source.alpha().equals(alpha.chain().genesis()), proven, self, rule));
  }

  /** Returns the proven upgrade of the chains that {@code isSource} selects. */
  static Optional<MissedUpgrade> findMissedUpgrade(
      Predicate<GenesisPairId> isSource,
      List<UpgradeCertificate> proven,
      Optional<PublicKey> self,
      FollowRule rule) {
    return proven.stream()
        .filter(one -> isSource.test(UpgradeCertificates.source(one)))
        .map(one -> toMissedUpgrade(one.terms(), one.committee(), one.stayers(), self, rule))
        .findFirst();
  }

  private static MissedUpgrade toMissedUpgrade(
      ProposalTerms terms,
      Committee voters,
      Committee remaining,
      Optional<PublicKey> self,
      FollowRule rule) {
    boolean hasStayed = self.filter(remaining::contains).isPresent();
    return new MissedUpgrade(
        terms,
        hasStayed,
        !hasStayed && self.filter(voters::contains).isPresent(),
        rule.follows(),
        rule.runs().test(terms.targetNetwork()));
  }
}
