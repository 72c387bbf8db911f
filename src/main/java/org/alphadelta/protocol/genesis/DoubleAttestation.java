package org.alphadelta.protocol.genesis;

import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;

/**
 * Evidence that a governor signed two different genesis attestations for one network and
 * generation, which no honest governor does. It does not matter which attestation is {@code first}.
 */
public record DoubleAttestation(
    @Field(1) SignedAttestation first, @Field(2) SignedAttestation second) implements Canonical {

  public PublicKey offender() {
    return first.attestation().governor();
  }

  /**
   * Verifies the evidence: both attestations are from one governor, are for the same network and
   * generation, differ, and have valid signatures.
   */
  public boolean verify(SignatureVerifier verifier) {
    Attestation one = first.attestation();
    Attestation other = second.attestation();
    return one.governor().equals(other.governor())
        && isSameGeneration(one.pair(), other.pair())
        && !one.equals(other)
        && first.verify(verifier)
        && second.verify(verifier);
  }

  /**
   * Returns whether two genesis ids have the same network and generation. A governor may vouch for
   * only one genesis per network and generation, so its signatures on two such ids conflict if the
   * ids differ.
   */
  public static boolean isSameGeneration(GenesisPairId one, GenesisPairId other) {
    return one.network() == other.network() && one.generation() == other.generation();
  }
}
