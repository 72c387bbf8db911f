package org.alphadelta.swap;

import java.util.Optional;
import org.alphadelta.actor.UpgradeStep;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.governance.ProposalTerms;

/** One upgrade and its current step. {@code certificate} is present from ACTIVATED on. */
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

  /** Creates an upgrade that is not activated yet. */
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

  /** Returns the approved terms. The upgrade must be activated. */
  public ProposalTerms terms() {
    return proof().terms();
  }

  /** Returns the certificate. The upgrade must be activated. */
  public UpgradeCertificate proof() {
    return certificate.orElseThrow(
        () ->
            new IllegalStateException(
                "the upgrade of proposal " + proposal + " is not activated; its step is " + step));
  }

  /** Returns whether the target is mainnet, which another build runs. */
  public boolean isHandover() {
    return isHandover(target);
  }

  static boolean isHandover(GenesisPairId target) {
    return target.network() == NetworkId.MAINNET;
  }

  /** Returns the label for status output: "blocked" or the name of the step. */
  public String label() {
    return obstacle.isPresent() ? "blocked" : step.label();
  }

  /**
   * Returns true until the target chains are running and the source committee's last Delta block is
   * final. An upgrade to mainnet stays unfinished until this process exits.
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

  /** Returns a copy of this upgrade with its obstacle cleared. */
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
