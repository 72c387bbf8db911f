package org.alphadelta.protocol.genesis;

import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * An attestation with its governor's signature. Creating this record does not verify the signature.
 */
public record SignedAttestation(@Field(1) Attestation attestation, @Field(2) Signature signature)
    implements Canonical {
  public static final Codec<SignedAttestation> CODEC = Codec.of(SignedAttestation.class);

  public boolean verify(SignatureVerifier verifier) {
    return verifier.verify(attestation.governor(), attestation.signingBytes(), signature);
  }
}
