package org.alphadelta.governance;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * A vote recorded on chain: the ballot, the height of the block that included it, and its
 * transaction id.
 */
public record CastBallot(Ballot ballot, long height, Hash transaction) implements Canonical {
  public static final Codec<CastBallot> CODEC =
      Codec.of(
          "cast ballot",
          Codec.SMALL_BYTES,
          Field.of(1, "ballot", Ballot.TYPE, CastBallot::ballot),
          Field.of(2, "height", FieldType.UINT64, CastBallot::height),
          Field.of(3, "transaction", FieldType.HASH, CastBallot::transaction),
          CastBallot::new);

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
