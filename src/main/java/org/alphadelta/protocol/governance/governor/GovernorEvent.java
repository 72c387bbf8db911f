package org.alphadelta.protocol.governance.governor;

import java.util.Optional;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.Readiness;

/**
 * The events of the {@code governor} journal stream: governance activity observed on chain, and
 * this validator's own decisions.
 */
public sealed interface GovernorEvent extends Canonical {
  /** Returns the Alpha genesis hash of the chain that this event belongs to. */
  Hash chain();

  /**
   * An event for an action of this validator, such as casting a vote. Unlike events observed on
   * chain, such events differ from one validator's journal to another's.
   */
  sealed interface Own extends GovernorEvent {}

  /** A decision to sign something. It binds only the validator that it names. */
  sealed interface OwnDecision extends Own {
    /** Returns the key that is to sign. Releases up to 0.4.0 did not record it. */
    Optional<PublicKey> voter();
  }

  /** An upgrade proposal was included in a block. */
  @Encoded(maxBytes = Committee.MAX_BYTES)
  record ProposalRecorded(@Field(1) Hash chain, @Field(2) Proposal proposal)
      implements GovernorEvent, FromBlock {
    @Override
    public Place place() {
      return Place.onAlpha(proposal.createdAtHeight(), chain);
    }
  }

  /**
   * A validator's vote on an upgrade proposal was included in a block. A later vote from the same
   * voter replaces it.
   */
  record VoteRecorded(
      @Field(1) Hash chain,
      @Field(2) Hash proposal,
      @Field(3) PublicKey voter,
      @Field(4) Role role,
      @Field(5) CastBallot cast)
      implements GovernorEvent, FromBlock {
    public static final Codec<VoteRecorded> CODEC =
        Codec.of(VoteRecorded.class).with(5, FieldType.message(CastBallot.RECORDED));

    public VoteRecorded {
      cast = cast.withoutChangeCount();
    }

    @Override
    public Place place() {
      return Place.onAlpha(cast.height(), chain);
    }
  }

  /**
   * A validator's readiness report for an upgrade was included in a block. The report holds the
   * genesis hashes that the validator computed for the new chains.
   */
  record ReadinessRecorded(
      @Field(1) Hash chain,
      @Field(2) Hash proposal,
      @Field(3) PublicKey voter,
      @Field(4) Readiness readiness)
      implements GovernorEvent, FromBlock {
    @Override
    public Place place() {
      return Place.onAlpha(readiness.height(), chain);
    }
  }

  /** The counts after the vote at {@code height}. In old journals, that may be a later height. */
  record TallyRecorded(
      @Field(1) Hash chain,
      @Field(2) Hash proposal,
      @Field(3) long height,
      @Field(4) BallotCount governors,
      @Field(5) BallotCount publics)
      implements GovernorEvent, FromBlock {
    @Override
    public Place place() {
      return Place.onAlpha(height, chain);
    }
  }

  record StatusRecorded(
      @Field(1) Hash chain,
      @Field(2) Hash proposal,
      @Field(3) long height,
      @Field(4) ProposalStatus status)
      implements GovernorEvent, FromBlock {
    @Override
    public Place place() {
      return Place.onAlpha(height, chain);
    }
  }

  /**
   * This node verified a genesis parameter file against its content id (a hash) and saved the file
   * locally.
   */
  record ParametersPinned(@Field(1) Hash chain, @Field(2) Cid cid, @Field(3) long size)
      implements Own {}

  /**
   * This node generated the Alpha and Delta genesis blocks of an upgrade proposal from its stored
   * parameter files. {@code matches} is true if the blocks have the hashes that the proposal
   * expects.
   */
  record GenesisRebuilt(
      @Field(1) Hash chain,
      @Field(2) Hash proposal,
      @Field(3) Hash alpha,
      @Field(4) Hash delta,
      @Field(5) boolean matches)
      implements Own {}

  /** This validator has cast a vote on an upgrade proposal. The event follows the signature. */
  record VoteCast(
      @Field(1) Hash chain,
      @Field(2) Hash proposal,
      @Field(3) Ballot ballot,
      @Field(4) Optional<PublicKey> voter)
      implements OwnDecision {}

  /** This validator's No or Abstain was refused, and not cast. Only earlier releases wrote this. */
  @Encoded(maxBytes = 4 * Codec.SMALL_BYTES)
  record VoteAbandoned(
      @Field(1) Hash chain,
      @Field(2) Hash proposal,
      @Field(3) Ballot ballot,
      @Field(4) String reason)
      implements Own {}

  /**
   * The remote signer has signed another vote in place of a Yes that was journaled before its
   * signature, as releases up to 0.4.0 did.
   */
  record YesDismissed(@Field(1) Hash chain, @Field(2) Hash proposal) implements Own {}

  /**
   * This validator decided to report that it is ready for an upgrade, with the genesis hashes that
   * it computed. The report is sent as a transaction only after this event is in the journal.
   */
  record ReadinessAttested(
      @Field(1) Hash chain,
      @Field(2) Hash proposal,
      @Field(3) Hash alpha,
      @Field(4) Hash delta,
      @Field(5) Optional<PublicKey> voter)
      implements OwnDecision {}
}
