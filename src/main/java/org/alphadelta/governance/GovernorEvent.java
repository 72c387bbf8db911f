package org.alphadelta.governance;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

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

  /** An upgrade proposal was included in a block. */
  record ProposalRecorded(Hash chain, Proposal proposal) implements GovernorEvent {
    public static final Codec<ProposalRecorded> CODEC =
        Codec.of(
            "proposal recorded",
            Committee.MAX_BYTES,
            Field.of(1, "chain", FieldType.HASH, ProposalRecorded::chain),
            Field.of(2, "proposal", Proposal.CODEC, ProposalRecorded::proposal),
            ProposalRecorded::new);
  }

  /**
   * A validator's vote on an upgrade proposal was included in a block. A later vote from the same
   * voter replaces it.
   */
  record VoteRecorded(Hash chain, Hash proposal, PublicKey voter, Role role, CastBallot cast)
      implements GovernorEvent {
    public static final Codec<VoteRecorded> CODEC =
        Codec.of(
            "vote recorded",
            Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, VoteRecorded::chain),
            Field.of(2, "proposal", FieldType.HASH, VoteRecorded::proposal),
            Field.of(3, "voter", FieldType.PUBLIC_KEY, VoteRecorded::voter),
            Field.of(4, "role", Role.TYPE, VoteRecorded::role),
            Field.of(5, "cast", CastBallot.RECORDED, VoteRecorded::cast),
            VoteRecorded::new);

    public VoteRecorded {
      cast = cast.recorded();
    }
  }

  /**
   * A validator's readiness report for an upgrade was included in a block. The report holds the
   * genesis hashes that the validator computed for the new chains.
   */
  record ReadinessRecorded(Hash chain, Hash proposal, PublicKey voter, Readiness readiness)
      implements GovernorEvent {
    public static final Codec<ReadinessRecorded> CODEC =
        Codec.of(
            "readiness recorded",
            Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, ReadinessRecorded::chain),
            Field.of(2, "proposal", FieldType.HASH, ReadinessRecorded::proposal),
            Field.of(3, "voter", FieldType.PUBLIC_KEY, ReadinessRecorded::voter),
            Field.of(4, "readiness", Readiness.CODEC, ReadinessRecorded::readiness),
            ReadinessRecorded::new);
  }

  /** A block changed the vote counts of a proposal. */
  record TallyRecorded(
      Hash chain, Hash proposal, long height, BallotCount governors, BallotCount publics)
      implements GovernorEvent {
    public static final Codec<TallyRecorded> CODEC =
        Codec.of(
            "tally recorded",
            Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, TallyRecorded::chain),
            Field.of(2, "proposal", FieldType.HASH, TallyRecorded::proposal),
            Field.of(3, "height", FieldType.UINT64, TallyRecorded::height),
            Field.of(4, "governors", BallotCount.CODEC, TallyRecorded::governors),
            Field.of(5, "publics", BallotCount.CODEC, TallyRecorded::publics),
            TallyRecorded::new);
  }

  /** A proposal changed its status. */
  record StatusRecorded(Hash chain, Hash proposal, long height, ProposalStatus status)
      implements GovernorEvent {
    public static final Codec<StatusRecorded> CODEC =
        Codec.of(
            "status recorded",
            Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, StatusRecorded::chain),
            Field.of(2, "proposal", FieldType.HASH, StatusRecorded::proposal),
            Field.of(3, "height", FieldType.UINT64, StatusRecorded::height),
            Field.of(4, "status", ProposalStatus.TYPE, StatusRecorded::status),
            StatusRecorded::new);
  }

  /**
   * This node verified a genesis parameter file against its content id (a hash) and saved the file
   * locally.
   */
  record ParametersPinned(Hash chain, Cid cid, long size) implements Own {
    public static final Codec<ParametersPinned> CODEC =
        Codec.of(
            "parameters pinned",
            Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, ParametersPinned::chain),
            Field.of(2, "cid", FieldType.CID, ParametersPinned::cid),
            Field.of(3, "size", FieldType.UINT64, ParametersPinned::size),
            ParametersPinned::new);
  }

  /**
   * This node generated the Alpha and Delta genesis blocks of an upgrade proposal from its stored
   * parameter files. {@code matches} is true if the blocks have the hashes that the proposal
   * expects.
   */
  record GenesisRebuilt(Hash chain, Hash proposal, Hash alpha, Hash delta, boolean matches)
      implements Own {
    public static final Codec<GenesisRebuilt> CODEC =
        Codec.of(
            "genesis rebuilt",
            Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, GenesisRebuilt::chain),
            Field.of(2, "proposal", FieldType.HASH, GenesisRebuilt::proposal),
            Field.of(3, "alpha", FieldType.HASH, GenesisRebuilt::alpha),
            Field.of(4, "delta", FieldType.HASH, GenesisRebuilt::delta),
            Field.of(5, "matches", FieldType.BOOL, GenesisRebuilt::matches),
            GenesisRebuilt::new);
  }

  /**
   * This validator decided to vote on an upgrade proposal. The vote is sent as a transaction only
   * after this event is in the journal.
   */
  record VoteCast(Hash chain, Hash proposal, Ballot ballot) implements Own {
    public static final Codec<VoteCast> CODEC =
        Codec.of(
            "vote cast",
            Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, VoteCast::chain),
            Field.of(2, "proposal", FieldType.HASH, VoteCast::proposal),
            Field.of(3, "ballot", Ballot.TYPE, VoteCast::ballot),
            VoteCast::new);
  }

  /**
   * This validator decided to report that it is ready for an upgrade, with the genesis hashes that
   * it computed. The report is sent as a transaction only after this event is in the journal.
   */
  record ReadinessAttested(Hash chain, Hash proposal, Hash alpha, Hash delta) implements Own {
    public static final Codec<ReadinessAttested> CODEC =
        Codec.of(
            "readiness attested",
            Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, ReadinessAttested::chain),
            Field.of(2, "proposal", FieldType.HASH, ReadinessAttested::proposal),
            Field.of(3, "alpha", FieldType.HASH, ReadinessAttested::alpha),
            Field.of(4, "delta", FieldType.HASH, ReadinessAttested::delta),
            ReadinessAttested::new);
  }

  @Override
  default Bytes canonical() {
    return switch (this) {
      case ProposalRecorded e -> ProposalRecorded.CODEC.encode(e);
      case VoteRecorded e -> VoteRecorded.CODEC.encode(e);
      case ReadinessRecorded e -> ReadinessRecorded.CODEC.encode(e);
      case TallyRecorded e -> TallyRecorded.CODEC.encode(e);
      case StatusRecorded e -> StatusRecorded.CODEC.encode(e);
      case ParametersPinned e -> ParametersPinned.CODEC.encode(e);
      case GenesisRebuilt e -> GenesisRebuilt.CODEC.encode(e);
      case VoteCast e -> VoteCast.CODEC.encode(e);
      case ReadinessAttested e -> ReadinessAttested.CODEC.encode(e);
    };
  }
}
