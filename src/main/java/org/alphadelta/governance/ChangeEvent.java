package org.alphadelta.governance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * The events of the journal stream {@code validators}: what this validator has asked for, and what
 * the chains did with every validator change. {@code id} is the id of a change.
 */
public sealed interface ChangeEvent extends Canonical {
  /** Returns the Alpha genesis hash of the chain that this event belongs to. */
  Hash chain();

  /** A decision of this node. */
  sealed interface Own extends ChangeEvent {}

  /** A step of a change on Alpha. All nodes record the same steps. */
  sealed interface Step extends ChangeEvent {
    Hash id();

    long height();
  }

  /**
   * Returns the steps that a change has made, oldest first. Later states of the chain only append
   * to this list, so a node needs to remember only how many of them it has recorded.
   */
  static List<Step> steps(Hash chain, ChangeProposal proposal, CommitteeHistory committees) {
    Hash id = proposal.id();
    List<Step> steps = new ArrayList<>();
    steps.add(
        new ChangeProposed(
            chain, id, proposal.createdAtHeight(), proposal.proposer(), proposal.change()));
    for (ChangeVote vote : proposal.votes()) {
      steps.add(new BallotCounted(chain, id, vote.height(), vote.voter(), vote.ballot()));
    }
    if (proposal.confirmedAtHeight() > 0) {
      steps.add(
          new SyncConfirmed(
              chain, id, proposal.confirmedAtHeight(), proposal.challenges().getLast()));
    }
    steps.sort(Comparator.comparingLong(Step::height));
    long closed = proposal.closedAtHeight();
    long effective = proposal.effectiveHeight().orElse(0L);
    steps.addAll(
        switch (proposal.status()) {
          case OPEN -> List.<Step>of();
          case SCHEDULED -> List.of(new ChangeScheduled(chain, id, closed, effective));
          case EFFECTIVE ->
              List.of(
                  new ChangeScheduled(chain, id, closed, effective),
                  new ChangeEffective(
                      chain, id, effective, proposal.change(), committees.at(effective).size()));
          case REJECTED, WITHDRAWN, EXPIRED, LAPSED ->
              List.of(new ChangeClosed(chain, id, closed, proposal.status()));
        });
    return steps;
  }

  /** This validator will send a proposal or a request. {@code height} is Alpha's newest height. */
  record ChangeRequested(Hash chain, PublicKey sender, ValidatorChange change, long height)
      implements Own {
    public static final Codec<ChangeRequested> CODEC =
        Codec.of(
            "change requested",
            4 * Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, ChangeRequested::chain),
            Field.of(2, "sender", FieldType.PUBLIC_KEY, ChangeRequested::sender),
            Field.of(3, "change", ValidatorChange.CODEC, ChangeRequested::change),
            Field.of(4, "height", FieldType.UINT64, ChangeRequested::height),
            ChangeRequested::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /** This validator has stopped sending a proposal or a request. */
  record RequestAbandoned(Hash chain, ValidatorChange change, String reason) implements Own {
    public static final Codec<RequestAbandoned> CODEC =
        Codec.of(
            "request abandoned",
            4 * Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, RequestAbandoned::chain),
            Field.of(2, "change", ValidatorChange.CODEC, RequestAbandoned::change),
            Field.of(3, "reason", FieldType.TEXT, RequestAbandoned::reason),
            RequestAbandoned::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /** This validator will send a vote. */
  record BallotCast(Hash chain, Hash id, PublicKey voter, Ballot ballot) implements Own {
    public static final Codec<BallotCast> CODEC =
        Codec.of(
            "ballot cast",
            4 * Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, BallotCast::chain),
            Field.of(2, "id", FieldType.HASH, BallotCast::id),
            Field.of(3, "voter", FieldType.PUBLIC_KEY, BallotCast::voter),
            Field.of(4, "ballot", Ballot.TYPE, BallotCast::ballot),
            BallotCast::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /** This validator has stopped sending a vote. */
  record BallotAbandoned(Hash chain, Hash id, String reason) implements Own {
    public static final Codec<BallotAbandoned> CODEC =
        Codec.of(
            "ballot abandoned",
            4 * Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, BallotAbandoned::chain),
            Field.of(2, "id", FieldType.HASH, BallotAbandoned::id),
            Field.of(3, "reason", FieldType.TEXT, BallotAbandoned::reason),
            BallotAbandoned::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /** The block at {@code height} holds a new proposal or request. */
  record ChangeProposed(
      Hash chain, Hash id, long height, PublicKey proposer, ValidatorChange change)
      implements Step {
    public static final Codec<ChangeProposed> CODEC =
        Codec.of(
            "change proposed",
            4 * Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, ChangeProposed::chain),
            Field.of(2, "id", FieldType.HASH, ChangeProposed::id),
            Field.of(3, "height", FieldType.UINT64, ChangeProposed::height),
            Field.of(4, "proposer", FieldType.PUBLIC_KEY, ChangeProposed::proposer),
            Field.of(5, "change", ValidatorChange.CODEC, ChangeProposed::change),
            ChangeProposed::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /** The block at {@code height} holds a governor's vote. */
  record BallotCounted(Hash chain, Hash id, long height, PublicKey voter, Ballot ballot)
      implements Step {
    public static final Codec<BallotCounted> CODEC =
        Codec.of(
            "ballot counted",
            4 * Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, BallotCounted::chain),
            Field.of(2, "id", FieldType.HASH, BallotCounted::id),
            Field.of(3, "height", FieldType.UINT64, BallotCounted::height),
            Field.of(4, "voter", FieldType.PUBLIC_KEY, BallotCounted::voter),
            Field.of(5, "ballot", Ballot.TYPE, BallotCounted::ballot),
            BallotCounted::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /** The block at {@code height} holds the incoming key's signature of a recent {@code block}. */
  record SyncConfirmed(Hash chain, Hash id, long height, Anchor block) implements Step {
    public static final Codec<SyncConfirmed> CODEC =
        Codec.of(
            "sync confirmed",
            4 * Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, SyncConfirmed::chain),
            Field.of(2, "id", FieldType.HASH, SyncConfirmed::id),
            Field.of(3, "height", FieldType.UINT64, SyncConfirmed::height),
            Field.of(4, "block", Anchor.CODEC, SyncConfirmed::block),
            SyncConfirmed::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /** The change was approved at {@code height}. */
  record ChangeScheduled(Hash chain, Hash id, long height, long effectiveHeight) implements Step {
    public static final Codec<ChangeScheduled> CODEC =
        Codec.of(
            "change scheduled",
            4 * Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, ChangeScheduled::chain),
            Field.of(2, "id", FieldType.HASH, ChangeScheduled::id),
            Field.of(3, "height", FieldType.UINT64, ChangeScheduled::height),
            Field.of(4, "effective_height", FieldType.UINT64, ChangeScheduled::effectiveHeight),
            ChangeScheduled::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /** The change ended without approval at {@code height}. */
  record ChangeClosed(Hash chain, Hash id, long height, ChangeStatus status) implements Step {
    public static final Codec<ChangeClosed> CODEC =
        Codec.of(
            "change closed",
            4 * Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, ChangeClosed::chain),
            Field.of(2, "id", FieldType.HASH, ChangeClosed::id),
            Field.of(3, "height", FieldType.UINT64, ChangeClosed::height),
            Field.of(4, "status", ChangeStatus.TYPE, ChangeClosed::status),
            ChangeClosed::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /** A committee of {@code members} validators signs Alpha from {@code height} on. */
  record ChangeEffective(Hash chain, Hash id, long height, ValidatorChange change, long members)
      implements Step {
    public static final Codec<ChangeEffective> CODEC =
        Codec.of(
            "change effective",
            4 * Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, ChangeEffective::chain),
            Field.of(2, "id", FieldType.HASH, ChangeEffective::id),
            Field.of(3, "height", FieldType.UINT64, ChangeEffective::height),
            Field.of(4, "change", ValidatorChange.CODEC, ChangeEffective::change),
            Field.of(5, "members", FieldType.UINT64, ChangeEffective::members),
            ChangeEffective::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /** The old committee has signed its last Delta block, at Delta's {@code closingHeight}. */
  record DeltaFollowed(Hash chain, Hash id, long closingHeight) implements ChangeEvent {
    public static final Codec<DeltaFollowed> CODEC =
        Codec.of(
            "delta followed",
            4 * Codec.SMALL_BYTES,
            Field.of(1, "chain", FieldType.HASH, DeltaFollowed::chain),
            Field.of(2, "id", FieldType.HASH, DeltaFollowed::id),
            Field.of(3, "closing_height", FieldType.UINT64, DeltaFollowed::closingHeight),
            DeltaFollowed::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }
}
