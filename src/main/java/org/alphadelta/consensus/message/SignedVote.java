package org.alphadelta.consensus.message;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Signature;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/** A vote with its validator's signature. Creating this record does not verify the signature. */
public record SignedVote(Vote vote, Signature signature) implements Canonical {
  public static final Codec<SignedVote> CODEC =
      Codec.of(
          "signed vote",
          Codec.SMALL_BYTES,
          Field.of(1, "vote", FieldType.message(Vote.CODEC), SignedVote::vote),
          Field.of(2, "signature", FieldType.SIGNATURE, SignedVote::signature),
          SignedVote::new);

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
