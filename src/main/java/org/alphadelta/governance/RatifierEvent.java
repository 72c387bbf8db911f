package org.alphadelta.governance;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * The events of the {@code ratifier} journal stream, which records the final outcome of each
 * upgrade proposal exactly once. Events written by earlier adn versions lack the {@link Decision},
 * which holds the result of each approval rule.
 */
public sealed interface RatifierEvent extends Canonical {
  /** Returns the Alpha genesis hash of the chain that this event belongs to. */
  Hash chain();

  Hash proposal();

  /** Returns the height at which the proposal was closed. */
  long height();

  Hash block();

  BallotCount governors();

  BallotCount publics();

  /**
   * An upgrade proposal was approved in {@code block} at {@code height}. {@code stayers} are the
   * validators that did not vote Yes; they continue the old chains from the next height.
   */
  record ProposalApproved(
      Hash chain,
      Hash proposal,
      long height,
      Hash block,
      BallotCount governors,
      BallotCount publics,
      Committee stayers,
      Optional<Decision> decision)
      implements RatifierEvent {
    public static final Codec<ProposalApproved> CODEC =
        Codec.of(
            "proposal approved",
            Committee.MAX_BYTES,
            Field.of(1, "chain", FieldType.HASH, ProposalApproved::chain),
            Field.of(2, "proposal", FieldType.HASH, ProposalApproved::proposal),
            Field.of(3, "height", FieldType.UINT64, ProposalApproved::height),
            Field.of(4, "block", FieldType.HASH, ProposalApproved::block),
            Field.of(5, "governors", BallotCount.CODEC, ProposalApproved::governors),
            Field.of(6, "publics", BallotCount.CODEC, ProposalApproved::publics),
            Field.of(7, "stayers", Committee.CODEC, ProposalApproved::stayers),
            Field.optional(8, "decision", Decision.CODEC, ProposalApproved::decision),
            ProposalApproved::new);

    /**
     * Creates the event in the format of earlier adn versions, which did not record the results of
     * the approval rules ({@link Decision}).
     */
    public ProposalApproved(
        Hash chain,
        Hash proposal,
        long height,
        Hash block,
        BallotCount governors,
        BallotCount publics,
        Committee stayers) {
      this(chain, proposal, height, block, governors, publics, stayers, Optional.empty());
    }

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /** The proposal was closed without approval. {@code status} is rejected, lapsed or withdrawn. */
  record ProposalClosed(
      Hash chain,
      Hash proposal,
      long height,
      Hash block,
      BallotCount governors,
      BallotCount publics,
      ProposalStatus status,
      Optional<Decision> decision)
      implements RatifierEvent {
    public static final Codec<ProposalClosed> CODEC =
        Codec.of(
            "proposal closed",
            8 * Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, ProposalClosed::chain),
            Field.of(2, "proposal", FieldType.HASH, ProposalClosed::proposal),
            Field.of(3, "height", FieldType.UINT64, ProposalClosed::height),
            Field.of(4, "block", FieldType.HASH, ProposalClosed::block),
            Field.of(5, "governors", BallotCount.CODEC, ProposalClosed::governors),
            Field.of(6, "publics", BallotCount.CODEC, ProposalClosed::publics),
            Field.of(7, "status", ProposalStatus.TYPE, ProposalClosed::status),
            Field.optional(8, "decision", Decision.CODEC, ProposalClosed::decision),
            ProposalClosed::new);

    /**
     * Creates the event in the format of earlier adn versions, which did not record the results of
     * the approval rules ({@link Decision}).
     */
    public ProposalClosed(
        Hash chain,
        Hash proposal,
        long height,
        Hash block,
        BallotCount governors,
        BallotCount publics,
        ProposalStatus status) {
      this(chain, proposal, height, block, governors, publics, status, Optional.empty());
    }

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }
}
