package org.alphadelta.protocol.governance.governor;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.Decision;
import org.alphadelta.protocol.governance.ProposalStatus;

/**
 * The events of the {@code ratifier} journal stream, which records the final outcome of each
 * upgrade proposal exactly once. Events written by earlier adn versions lack the {@link Decision},
 * which holds the result of each approval rule.
 */
public sealed interface RatifierEvent extends Canonical, FromBlock {
  /** Returns the Alpha genesis hash of the chain that this event belongs to. */
  Hash chain();

  Hash proposal();

  /** Returns the height at which the proposal was closed. */
  long height();

  Hash block();

  BallotCount governors();

  BallotCount publics();

  @Override
  default Place place() {
    return Place.onAlpha(height(), block());
  }

  /**
   * An upgrade proposal was approved in {@code block} at {@code height}. {@code stayers} are the
   * validators that did not vote Yes; they continue the old chains from the next height.
   */
  @Encoded(maxBytes = Committee.MAX_BYTES)
  record ProposalApproved(
      @Field(1) Hash chain,
      @Field(2) Hash proposal,
      @Field(3) long height,
      @Field(4) Hash block,
      @Field(5) BallotCount governors,
      @Field(6) BallotCount publics,
      @Field(7) Committee stayers,
      @Field(8) Optional<Decision> decision)
      implements RatifierEvent {}

  /** The proposal was closed without approval. {@code status} is rejected, lapsed or withdrawn. */
  @Encoded(maxBytes = 8 * Codec.SMALL_BYTES)
  record ProposalClosed(
      @Field(1) Hash chain,
      @Field(2) Hash proposal,
      @Field(3) long height,
      @Field(4) Hash block,
      @Field(5) BallotCount governors,
      @Field(6) BallotCount publics,
      @Field(7) ProposalStatus status,
      @Field(8) Optional<Decision> decision)
      implements RatifierEvent {}
}
