package org.alphadelta.node.swap;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.ProposalTerms;

/**
 * The progress of one upgrade on this node, from the chains {@code source} to the new chains {@code
 * target}.
 *
 * @param obstacle the reason why the upgrade is blocked, if it is
 * @param certificate the proof of the upgrade's approval; present from step {@code ACTIVATED} on
 * @param sourceClosed whether this validator has finished its work on the old chains
 */
public record Upgrade(
    Hash proposal,
    GenesisPairId source,
    GenesisPairId target,
    long activationHeight,
    UpgradeStep step,
    Optional<Obstacle> obstacle,
    Optional<UpgradeCertificate> certificate,
    boolean sourceClosed) {
  public Upgrade {
    if (step.isActivated() != certificate.isPresent()) {
      throw new IllegalArgumentException(
          "an upgrade must have a certificate exactly when it is activated; its step is " + step);
    }
    if (obstacle.isPresent() && step.compareTo(UpgradeStep.ALPHA_STARTED) >= 0) {
      throw new IllegalArgumentException("an upgrade cannot be blocked in step " + step);
    }
  }

  /** Creates an upgrade that is proposed but not approved yet, and so has no certificate. */
  static Upgrade ofProposal(
      Hash proposal,
      GenesisPairId source,
      GenesisPairId target,
      long activationHeight,
      UpgradeStep step) {
    return new Upgrade(
        proposal,
        source,
        target,
        activationHeight,
        step,
        Optional.empty(),
        Optional.empty(),
        false);
  }

  /**
   * Returns the terms of the approved proposal.
   *
   * @throws UnsafeState if the upgrade has not been approved yet
   */
  public ProposalTerms terms() {
    return requireCertificate().terms();
  }

  /**
   * Returns the certificate that proves the upgrade's approval.
   *
   * @throws UnsafeState if the upgrade has not been approved yet
   */
  public UpgradeCertificate requireCertificate() {
    return certificate.orElseThrow(
        () ->
            new UnsafeState(
                "the upgrade of proposal " + proposal + " is not activated; its step is " + step));
  }

  /**
   * Returns whether this upgrade leads to mainnet. If so, this process does not run the new chains.
   * It exits, and the mainnet build of adn takes over the home.
   */
  public boolean isMainnetHandover() {
    return isMainnetHandover(target);
  }

  static boolean isMainnetHandover(GenesisPairId target) {
    return target.network() == NetworkId.MAINNET;
  }

  /** Returns the label for status output: "blocked" or the name of the step. */
  public String label() {
    return obstacle.isPresent() ? "blocked" : step.label();
  }

  /**
   * Returns whether this upgrade still has work left. It is finished once both new chains are
   * running and this validator has no more duties on the old chains. An upgrade to mainnet counts
   * as unfinished until this process exits.
   */
  boolean isUnfinished() {
    return step != UpgradeStep.COMPLETED || !sourceClosed;
  }

  Upgrade withStep(UpgradeStep next) {
    return withStep(next, Optional.empty());
  }

  private Upgrade withStep(UpgradeStep next, Optional<Obstacle> blocked) {
    return new Upgrade(
        proposal, source, target, activationHeight, next, blocked, certificate, sourceClosed);
  }

  Upgrade withoutObstacle() {
    return withStep(step);
  }

  Upgrade withObstacle(Obstacle why) {
    return withStep(step, Optional.of(why));
  }

  Upgrade withSourceClosed() {
    return new Upgrade(
        proposal, source, target, activationHeight, step, obstacle, certificate, true);
  }
}
