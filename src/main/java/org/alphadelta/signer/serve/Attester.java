package org.alphadelta.signer.serve;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.storage.signing.AttestationSlot;

/**
 * Signs genesis attestations. A validator attests one genesis per network and generation, whichever
 * key it uses. Thread-safe.
 */
final class Attester {
  private final SignerHome home;
  private final ChainAdmission admission;
  private final GenesisCopies copies;

  Attester(SignerHome home, ChainAdmission admission) {
    this.home = home;
    this.admission = admission;
    this.copies = new GenesisCopies(home);
  }

  /** Returns the refusal or the signature. {@code keys} are all keys of the validator. */
  synchronized SignerMessage attest(Attestation wanted, Signer key, List<PublicKey> keys)
      throws IOException {
    for (PublicKey own : keys) {

      Optional<SignedAttestation> earlier = attestationFile(wanted.pair(), own).read();
      if (earlier.isPresent() && !earlier.get().attestation().pair().equals(wanted.pair())) {
        return SignerMessage.Refused.of(
            SignerRejections.attestedAnother(earlier.get().attestation()));
      }
    }
    AttestationSlot slot = attestationFile(wanted.pair(), key.publicKey());
    if (slot.read().isEmpty()) {
      Optional<Rejection> refusal =
          admission
              .verifyAndServeIfApproved(wanted.pair())
              .or(() -> checkGenesisPairStored(wanted.pair()));
      if (refusal.isPresent()) {
        return SignerMessage.Refused.of(refusal.get());
      }
    }
    Signature signature = key.sign(wanted.signingBytes());
    slot.saveIfAbsent(new SignedAttestation(wanted, signature));
    return new SignerMessage.Signed(signature);
  }

  /**
   * A signer that serves two pairs of a generation admits the Alpha of one with the Delta of the
   * other. Such a mix would use up the only attestation.
   */
  private Optional<Rejection> checkGenesisPairStored(GenesisPairId pair) {
    if (copies.findPair(pair).isPresent()) {
      return Optional.empty();
    }
    copies.dropDamaged(pair);
    return Optional.of(SignerRejections.needsGenesis(pair));
  }

  private AttestationSlot attestationFile(GenesisPairId pair, PublicKey key) {
    return new AttestationSlot(home.disk(), home.layout(), pair.network(), pair.generation(), key);
  }
}
