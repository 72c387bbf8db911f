package org.alphadelta.governance;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/** A governor's vote on a validator change, with the Alpha height that included it. */
public record ChangeVote(PublicKey voter, Ballot ballot, long height) implements Canonical {
  public static final Codec<ChangeVote> CODEC =
      Codec.of(
          "change vote",
          Codec.SMALL_BYTES,
          Field.of(1, "voter", FieldType.PUBLIC_KEY, ChangeVote::voter),
          Field.of(2, "ballot", Ballot.TYPE, ChangeVote::ballot),
          Field.of(3, "height", FieldType.UINT64, ChangeVote::height),
          ChangeVote::new);

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
