package org.alphadelta.swap;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.genesis.Attestation;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.store.chain.ChainDirectory;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.signing.AttestationSlot;
import org.alphadelta.store.signing.FileSignState;

/**
 * Manages a validator's signing states for the target chain pair and, for a governor, its
 * attestation.
 */
record SigningFiles(NodeEnvironment environment) {
  /**
   * Attests the target genesis pair once if the key is a governor of the target committee. A
   * mainnet pair is attested later, by the mainnet build.
   */
  Optional<Obstacle> attest(Upgrade upgrade, GenesisPair pair, Signer key) {
    boolean governor =
        upgrade
            .terms()
            .successor()
            .role(key.publicKey())
            .filter(r -> r == Role.GOVERNOR)
            .isPresent();
    if (!governor || upgrade.isHandover()) {
      return Optional.empty();
    }
    Attestation attestation = Attestation.of(pair, key.publicKey());
    var signed = new SignedAttestation(attestation, key.sign(attestation.signingBytes()));
    return switch (slot(upgrade.target(), key).record(signed)) {
      case AttestationSlot.Recorded recorded -> Optional.empty();
      case AttestationSlot.Refused refused ->
          Optional.of(Obstacle.attested(refused.earlier().attestation().pair(), upgrade.target()));
    };
  }

  void makeSignStates(Upgrade upgrade, Signer key) {
    if (new ChainDirectory(environment.disk(), environment.home(), upgrade.target()).exists()) {
      requireSignStates(upgrade, key);
    }
    for (ChainKind kind : ChainKind.values()) {
      signState(upgrade.target().chain(kind), key, FileSignState::ensure);
    }
    // A crash may have come between a rename and the sync of its directory, so always sync.
    environment.disk().syncDirectory(environment.home().signing());
  }

  void requireSignStates(Upgrade upgrade, Signer key) {
    for (ChainKind kind : ChainKind.values()) {
      Path path = environment.home().signState(upgrade.target().chain(kind), key.publicKey());
      if (!environment.disk().exists(path)) {
        throw new StoreDamage(
            path,
            0,
            "the signing state is missing, although this home has the chains of "
                + upgrade.target());
      }
    }
  }

  interface OnSignState {
    void run(FileSignState state) throws IOException;
  }

  void signState(ChainId chain, Signer key, OnSignState action) {
    var state = new FileSignState(environment.disk(), environment.home(), chain, key.publicKey());
    try {
      action.run(state);
    } catch (IOException e) {
      if (e.getCause() instanceof DiskFailure failure) {
        throw failure;
      }
      throw new IllegalStateException(e);
    } finally {
      state.close();
    }
  }

  private AttestationSlot slot(GenesisPairId pair, Signer key) {
    return new AttestationSlot(
        environment.disk(), environment.home(), pair.network(), pair.generation(), key.publicKey());
  }

  /**
   * Returns the key that signs on the target chain pair. It is empty for an observer, including a
   * Yes voter that is not in the target committee.
   */
  Optional<Signer> signer(Upgrade upgrade) {
    return environment
        .validator()
        .filter(key -> upgrade.terms().successor().contains(key.publicKey()));
  }

  /** Returns this validator's attestation of the target genesis, if it made one. */
  Optional<SignedAttestation> attestation(Upgrade upgrade) {
    return signer(upgrade).flatMap(key -> slot(upgrade.target(), key).read());
  }
}
