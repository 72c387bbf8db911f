package org.alphadelta.protocol.consensus.message;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * A validator's prevote or precommit. An empty {@code value} is a vote for nil. Rounds start at 0.
 */
public record Vote(
    @Field(1) VoteType type,
    @Field(2) long height,
    @Field(3) int round,
    @Field(4) Optional<Hash> value,
    @Field(5) PublicKey validator)
    implements Canonical {
  public static final Codec<Vote> CODEC = Codec.of(Vote.class);

  public Vote {
    if (height < 1 || round < 0) {
      throw new IllegalArgumentException(
          "a vote must have height >= 1 and round >= 0, found " + height + "/" + round);
    }
  }

  public Bytes signingBytes(ChainId chain) {
    return type.purpose().signingBytes(chain, canonical());
  }
}
