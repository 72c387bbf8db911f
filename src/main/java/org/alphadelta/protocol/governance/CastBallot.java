package org.alphadelta.protocol.governance;

import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * A vote recorded on chain: the ballot, the height of the block that included it, and its
 * transaction id.
 *
 * @param changes how many earlier votes of this voter on this proposal were replaced
 */
public record CastBallot(
    @Field(1) Ballot ballot,
    @Field(2) long height,
    @Field(3) Hash transaction,
    @Field(4) int changes)
    implements Canonical {
  /** How often a validator may change its vote on one proposal to No or Abstain. */
  public static final int MAX_CHANGES = 3;

  public static final Codec<CastBallot> CODEC = Codec.of(CastBallot.class);

  /** The encoding of a vote in the journal, which does not record {@link #changes}. */
  public static final Codec<CastBallot> RECORDED =
      Codec.of(CastBallot.class, "recorded ballot", Codec.SMALL_BYTES).without(4, 0);

  /** Creates a voter's first vote on a proposal. */
  public CastBallot(Ballot ballot, long height, Hash transaction) {
    this(ballot, height, transaction, 0);
  }

  /** Returns this vote as the journal records it, with {@link #changes} set to 0. */
  public CastBallot withoutChangeCount() {
    return new CastBallot(ballot, height, transaction);
  }
}
