package org.alphadelta.swap;

import java.util.Optional;
import org.alphadelta.actor.UpgradeStep;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.governance.ProposalTerms;

/** One upgrade and its step. {@code certificate} is present from ACTIVATED on. */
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
          "an upgrade has a certificate from activation on, found " + step);
    }
    if (obstacle.isPresent() && step.compareTo(UpgradeStep.ALPHA_STARTED) >= 0) {
      throw new IllegalArgumentException("nothing blocks an upgrade that started, found " + step);
    }
  }

  /** An upgrade that this validator has not activated. */
  static Upgrade expected(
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

  /** The approved terms; from ACTIVATED on. */
  public ProposalTerms terms() {
    return proof().terms();
  }

  /** The certificate of an activated upgrade. */
  public UpgradeCertificate proof() {
    return certificate.orElseThrow(
        () -> new IllegalStateException("not activated: proposal " + proposal + " at " + step));
  }

  /** Whether another build runs the target. */
  public boolean isHandover() {
    return isHandover(target);
  }

  static boolean isHandover(GenesisPairId target) {
    return target.network() == NetworkId.MAINNET;
  }

  /** The step for status: the newest event's name. */
  public String label() {
    return obstacle.isPresent() ? "blocked" : step.label();
  }

  /**
   * Whether anything is left to be done or to be seen: the next step, the first blocks of the new
   * pair, the end of the old one, or the end of this process after a handover.
   */
  boolean isUnfinished() {
    return step != UpgradeStep.COMPLETED || !sourceClosed;
  }

  Upgrade at(UpgradeStep next) {
    return at(next, Optional.empty());
  }

  private Upgrade at(UpgradeStep next, Optional<Obstacle> blocked) {
    return new Upgrade(
        proposal, source, target, activationHeight, next, blocked, certificate, sourceClosed);
  }

  /** What blocked it is gone; the next step is still to be done. */
  Upgrade resumed() {
    return at(step);
  }

  Upgrade blockedBy(Obstacle why) {
    return at(step, Optional.of(why));
  }

  Upgrade closed() {
    return new Upgrade(
        proposal, source, target, activationHeight, step, obstacle, certificate, true);
  }
}
