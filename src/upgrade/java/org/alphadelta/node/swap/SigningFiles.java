package org.alphadelta.node.swap;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignState;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.signing.AttestationSlot;

/**
 * Creates the files that a validator needs before it may sign on the new chains of an upgrade. Each
 * chain gets a signing state, which prevents double signing. A governor also stores an attestation:
 * its signature over the new genesis hashes.
 */
record SigningFiles(NodeEnvironment environment) {
  /**
   * Signs the new genesis hashes and stores the signature, if the key belongs to a governor of the
   * new chains (a validator that vouches for their genesis). Returns a reason to block the upgrade
   * if the key has already signed a different genesis. Does nothing for an upgrade to mainnet,
   * because the mainnet build signs later.
   */
  Optional<Obstacle> attestIfGovernor(Upgrade upgrade, GenesisPair pair, Signer key) {
    boolean governor =
        upgrade
            .terms()
            .successor()
            .role(key.publicKey())
            .filter(r -> r == Role.GOVERNOR)
            .isPresent();
    if (!governor || upgrade.isMainnetHandover()) {
      return Optional.empty();
    }
    AttestationSlot.Outcome outcome;
    try {
      outcome = AttestationSlot.attest(environment.disk(), environment.home(), pair, key);
    } catch (SignerUnavailable | SignerRefused notNow) {
      return Optional.of(Obstacles.ofAwaitedSigner(String.valueOf(notNow.getMessage())));
    }
    return switch (outcome) {
      case AttestationSlot.Recorded recorded -> Optional.empty();
      case AttestationSlot.KeyMissing missing -> Optional.empty();
      case AttestationSlot.Refused refused ->
          Optional.of(
              Obstacles.ofConflictingAttestation(
                  refused.earlier().attestation().pair(), upgrade.target()));
    };
  }

  /** Returns the identity that names this validator's signing states, on every chain. */
  Optional<ValidatorId> identity() {
    return environment.keys().map(ValidatorKeys::identity);
  }

  /**
   * Returns a reason to block the upgrade if the last recovery has disabled signing on the new
   * chains.
   */
  Optional<Obstacle> createSignStates(Upgrade upgrade, ValidatorId validator) {
    if (new ChainDirectory(environment.disk(), environment.home(), upgrade.target()).exists()) {
      requireSignStates(upgrade, validator);
    }
    if (!environment.signStates().orElseThrow().tryCreate(upgrade.target(), false)) {
      return Optional.of(Obstacles.ofRecoveryNeeded(upgrade.target()));
    }
    // A crash may have come between a rename and the sync of its directory, so always sync.
    environment.disk().syncDirectory(environment.home().signing());
    return Optional.empty();
  }

  void requireSignStates(Upgrade upgrade, ValidatorId validator) {
    for (ChainKind kind : ChainKind.values()) {
      Path path = environment.home().signState(upgrade.target().chain(kind), validator);
      if (!environment.disk().exists(path)) {
        throw new StoreDamage(
            path,
            0,
            "the signing state is missing, although this home has the chains of "
                + upgrade.target());
      }
    }
  }

  /**
   * Durably sets the last signable height of a chain on which no engine runs, if it has a state.
   */
  void forbidSigningAbove(ChainId chain, long height) {
    SignState state = environment.signStates().orElseThrow().open(chain);
    try {
      Optional<SignRecord> before = state.load();
      if (before.isPresent() && before.get().lastHeight().orElse(Long.MAX_VALUE) > height) {
        state.store(before.get().withLastSignableHeight(height));
      }
    } catch (IOException e) {
      if (e.getCause() instanceof DiskFailure failure) {
        throw failure;
      }
      throw new UnsafeState(e.toString(), e);
    } finally {
      state.close();
    }
  }

  private AttestationSlot attestationSlot(GenesisPairId pair, Signer key) {
    return new AttestationSlot(
        environment.disk(), environment.home(), pair.network(), pair.generation(), key.publicKey());
  }

  /**
   * Returns this validator's key in the committee of the upgrade's new chains, if it holds one.
   * Otherwise returns empty, and the node follows the new chains without signing.
   */
  Optional<Signer> findTargetSigner(Upgrade upgrade) {
    return environment.validatorIn(upgrade.terms().successor());
  }

  /**
   * Returns this validator's signature over the genesis hashes of the upgrade's new chains, if it
   * has made one.
   */
  Optional<SignedAttestation> readAttestation(Upgrade upgrade) {
    return findTargetSigner(upgrade).flatMap(key -> attestationSlot(upgrade.target(), key).read());
  }
}
