package org.alphadelta.actor.genesis;

import java.util.Optional;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.crypto.ValidatorKeys;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.signing.AttestationSlot;
import org.alphadelta.store.signing.SigningOrigin;

/**
 * Prepares a validator's disk for a new genesis. It creates the signing states (the files that
 * prevent double signing) for Alpha and Delta. If the validator is a governor, it also signs and
 * stores an attestation of the genesis. Each step can be repeated after a crash.
 */
final class GenesisAttester {
  sealed interface Outcome {}

  /**
   * The disk is ready. {@code attestation} is present if this validator is a governor of the
   * genesis pair.
   */
  record Prepared(Optional<SignedAttestation> attestation) implements Outcome {}

  /** The files on disk show that it is unsafe for this validator to sign for the genesis pair. */
  record Refused(String reason) implements Outcome {}

  /** The remote signer is away, or awaits its operator's approval of the attestation. */
  record Postponed(String reason) implements Outcome {}

  private final NodeEnvironment environment;

  GenesisAttester(NodeEnvironment environment) {
    this.environment = environment;
  }

  /**
   * Creates the files that keep this validator from double signing on the chains of a genesis pair.
   * If the validator is a governor, also signs the genesis hashes.
   *
   * @param acceptedBefore whether the journal shows that this node has already accepted this
   *     genesis
   */
  Outcome prepare(GenesisPair pair, boolean acceptedBefore) {
    Optional<ValidatorKeys> keys = environment.keys();
    if (keys.isEmpty()) {
      return new Prepared(Optional.empty());
    }
    Optional<String> unsafe = ensureSignStates(pair.id(), keys.get(), acceptedBefore);
    if (unsafe.isPresent()) {
      return new Refused(unsafe.get());
    }
    return keys.get()
        .in(pair.committee())
        .filter(key -> pair.committee().keys(Role.GOVERNOR).contains(key.publicKey()))
        .map(governor -> attest(pair, governor))
        .orElseGet(() -> new Prepared(Optional.empty()));
  }

  /** Creates the signing states of a pair if it is new to this validator, or says why it cannot. */
  private Optional<String> ensureSignStates(
      GenesisPairId id, ValidatorKeys keys, boolean acceptedBefore) {
    var origin = new SigningOrigin(environment.disk(), environment.home(), keys.identity());
    boolean isLost = acceptedBefore && !keys.areRemote() && !origin.hasStates(id);
    try {
      return !isLost && origin.startNode(id, keys.areRemote())
          ? Optional.empty()
          : Optional.of(origin.advice(id));
    } catch (DiskFailure failure) {
      return Optional.of("the signing state cannot be written: " + failure.getMessage());
    }
  }

  private Outcome attest(GenesisPair pair, Signer governor) {
    try {
      return store(pair, governor);
    } catch (SignerUnavailable | SignerRefused notNow) {
      return new Postponed(String.valueOf(notNow.getMessage()));
    }
  }

  private Outcome store(GenesisPair pair, Signer governor) {
    GenesisPairId id = pair.id();
    AttestationSlot slot =
        new AttestationSlot(
            environment.disk(),
            environment.home(),
            id.network(),
            id.generation(),
            governor.publicKey());
    return switch (slot.attest(pair, governor)) {
      case AttestationSlot.Recorded recorded -> new Prepared(Optional.of(recorded.attestation()));
      case AttestationSlot.KeyMissing missing -> new Prepared(Optional.empty());
      case AttestationSlot.Refused refused ->
          new Refused(
              "this governor has already attested "
                  + refused.earlier().attestation().pair()
                  + " and must not also attest "
                  + id);
    };
  }
}
