package org.alphadelta.consensus.message;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * One validator's signature in a commit or polka certificate. The signed vote is not stored,
 * because it can be rebuilt from the certificate's height, round and block hash.
 */
public record VoteSignature(PublicKey validator, Signature signature) implements Canonical {
  public static final Codec<VoteSignature> CODEC =
      Codec.of(
          "vote signature",
          Codec.SMALL_BYTES,
          Field.of(1, "validator", FieldType.PUBLIC_KEY, VoteSignature::validator),
          Field.of(2, "signature", FieldType.SIGNATURE, VoteSignature::signature),
          VoteSignature::new);

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
