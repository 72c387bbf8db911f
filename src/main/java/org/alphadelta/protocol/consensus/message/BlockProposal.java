package org.alphadelta.protocol.consensus.message;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * A proposal of a block for one round. {@code value} is the block hash. {@code validRound} is
 * present only if the block is proposed again after a polka in that round.
 */
@Encoded(name = "round proposal")
public record BlockProposal(
    @Field(1) long height,
    @Field(2) int round,
    @Field(3) Hash value,
    @Field(value = 4, name = "valid_round_plus_one") Optional<Integer> validRound,
    @Field(5) PublicKey proposer)
    implements Canonical {
  /** The valid round is encoded as the round plus one, so that zero means "none". */
  private static final FieldType<Optional<Integer>> VALID_ROUND =
      FieldType.UINT64.as(
          plusOne -> plusOne == 0 ? Optional.empty() : Optional.of(Math.toIntExact(plusOne - 1)),
          round -> round.map(r -> r + 1L).orElse(0L));

  public static final Codec<BlockProposal> CODEC =
      Codec.of(BlockProposal.class).with(4, VALID_ROUND);

  public BlockProposal {
    if (height < 1 || round < 0 || validRound.filter(r -> r < 0).isPresent()) {
      throw new IllegalArgumentException(
          lenientFormat(
              "a proposal must have height >= 1, round >= 0 and valid round >= 0 or none,"
                  + " found %s/%s/%s",
              height, round, validRound));
    }
  }

  public Bytes signingBytes(ChainId chain) {
    return Purpose.PROPOSAL.signingBytes(chain, canonical());
  }
}
