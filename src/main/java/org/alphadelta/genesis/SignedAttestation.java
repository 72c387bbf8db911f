package org.alphadelta.genesis;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * An attestation with its governor's signature. Creating this record does not verify the signature.
 */
public record SignedAttestation(Attestation attestation, Signature signature) implements Canonical {
  public static final Codec<SignedAttestation> CODEC =
      Codec.of(
          "signed attestation",
          Attestation.MAX_BYTES,
          Field.of(1, "attestation", Attestation.CODEC, SignedAttestation::attestation),
          Field.of(2, "signature", FieldType.SIGNATURE, SignedAttestation::signature),
          SignedAttestation::new);

  public boolean verify(SignatureVerifier verifier) {
    return verifier.verify(attestation.governor(), attestation.signingBytes(), signature);
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
