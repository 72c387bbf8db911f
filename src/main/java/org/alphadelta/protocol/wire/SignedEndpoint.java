package org.alphadelta.protocol.wire;

import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * An endpoint with its validator's signature. Creating this record does not verify the signature.
 */
@Encoded(maxBytes = Endpoint.MAX_BYTES)
public record SignedEndpoint(@Field(1) Endpoint endpoint, @Field(2) Signature signature)
    implements Canonical {
  public static final Codec<SignedEndpoint> CODEC = Codec.of(SignedEndpoint.class);

  public static SignedEndpoint sign(Endpoint endpoint, Signer validator) {
    return new SignedEndpoint(endpoint, validator.sign(endpoint.signingBytes()));
  }

  public boolean verify(SignatureVerifier verifier) {
    return verifier.verify(endpoint.validator(), endpoint.signingBytes(), signature);
  }
}
