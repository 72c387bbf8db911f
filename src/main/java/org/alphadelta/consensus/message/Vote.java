package org.alphadelta.consensus.message;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * A validator's prevote or precommit. An empty {@code value} is a vote for nil. Rounds start at 0.
 */
public record Vote(VoteType type, long height, int round, Optional<Hash> value, PublicKey validator)
    implements Canonical {
  public static final Codec<Vote> CODEC =
      Codec.of(
          "vote",
          Codec.SMALL_BYTES,
          Field.of(1, "type", VoteType.TYPE, Vote::type),
          Field.of(2, "height", FieldType.UINT64, Vote::height),
          Field.of(3, "round", FieldType.UINT32, Vote::round),
          Field.optional(4, "value", FieldType.HASH, Vote::value),
          Field.of(5, "validator", FieldType.PUBLIC_KEY, Vote::validator),
          Vote::new);

  public Vote {
    if (height < 1 || round < 0) {
      throw new IllegalArgumentException(
          "a vote must have height >= 1 and round >= 0, found " + height + "/" + round);
    }
  }

  public Bytes signingBytes(ChainId chain) {
    return type.purpose().signingBytes(chain, canonical());
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
