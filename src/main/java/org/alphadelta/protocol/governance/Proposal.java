package org.alphadelta.protocol.governance;

import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * An upgrade proposal as stored in chain state: its terms, proposer, heights, vote counts and
 * status.
 */
@Encoded(maxBytes = Committee.MAX_BYTES)
public record Proposal(
    @Field(1) Hash id,
    @Field(2) ProposalTerms terms,
    @Field(3) PublicKey proposer,
    @Field(4) long sequence,
    @Field(5) long createdAtHeight,
    @Field(6) long votingEndsHeight,
    @Field(7) BallotCount governors,
    @Field(8) BallotCount publics,
    @Field(9) ProposalStatus status)
    implements Canonical {
  public static final Codec<Proposal> CODEC = Codec.of(Proposal.class);

  public Proposal withStatus(ProposalStatus next) {
    return new Proposal(
        id, terms, proposer, sequence, createdAtHeight, votingEndsHeight, governors, publics, next);
  }

  public Proposal withCounts(BallotCount nextGovernors, BallotCount nextPublics) {
    return new Proposal(
        id,
        terms,
        proposer,
        sequence,
        createdAtHeight,
        votingEndsHeight,
        nextGovernors,
        nextPublics,
        status);
  }

  /**
   * Returns the freeze height: the last height at which a validator can report that it is ready for
   * this upgrade.
   */
  public long freezeHeight(ChainParameters parameters) {
    return terms.activationHeight() - parameters.freeze();
  }
}
