package org.alphadelta.protocol.governance.governor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.ChangeVote;
import org.alphadelta.protocol.governance.ValidatorChange;

/**
 * The events of the journal stream {@code validators}: what this validator has asked for, and what
 * the chains did with every validator change. {@code id} is the id of a change.
 */
@Encoded(maxBytes = 4 * Codec.SMALL_BYTES)
public sealed interface ChangeEvent extends Canonical {
  /** Returns the Alpha genesis hash of the chain that this event belongs to. */
  Hash chain();

  /** A decision of this node. */
  sealed interface Own extends ChangeEvent {}

  /** A step of a change on Alpha. All nodes record the same steps. */
  sealed interface Step extends ChangeEvent, FromBlock {
    Hash id();

    long height();

    @Override
    default Place place() {
      return Place.onAlpha(height(), chain());
    }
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
  record ChangeRequested(
      @Field(1) Hash chain,
      @Field(2) PublicKey sender,
      @Field(3) ValidatorChange change,
      @Field(4) long height)
      implements Own {}

  /** This validator has stopped sending a proposal or a request. */
  record RequestAbandoned(
      @Field(1) Hash chain, @Field(2) ValidatorChange change, @Field(3) String reason)
      implements Own {}

  /** This validator has cast a vote. */
  record BallotCast(
      @Field(1) Hash chain, @Field(2) Hash id, @Field(3) PublicKey voter, @Field(4) Ballot ballot)
      implements Own {}

  /** This validator has stopped sending a vote. Only earlier releases wrote this. */
  record BallotAbandoned(@Field(1) Hash chain, @Field(2) Hash id, @Field(3) String reason)
      implements Own {}

  /** The block at {@code height} holds a new proposal or request. */
  record ChangeProposed(
      @Field(1) Hash chain,
      @Field(2) Hash id,
      @Field(3) long height,
      @Field(4) PublicKey proposer,
      @Field(5) ValidatorChange change)
      implements Step {}

  /** The block at {@code height} holds a governor's vote. */
  record BallotCounted(
      @Field(1) Hash chain,
      @Field(2) Hash id,
      @Field(3) long height,
      @Field(4) PublicKey voter,
      @Field(5) Ballot ballot)
      implements Step {}

  /** The block at {@code height} holds the incoming key's signature of a recent {@code block}. */
  record SyncConfirmed(
      @Field(1) Hash chain, @Field(2) Hash id, @Field(3) long height, @Field(4) BlockId block)
      implements Step {}

  /** The change was approved at {@code height}. */
  record ChangeScheduled(
      @Field(1) Hash chain,
      @Field(2) Hash id,
      @Field(3) long height,
      @Field(4) long effectiveHeight)
      implements Step {}

  /** The change ended without approval at {@code height}. */
  record ChangeClosed(
      @Field(1) Hash chain, @Field(2) Hash id, @Field(3) long height, @Field(4) ChangeStatus status)
      implements Step {}

  /** A committee of {@code members} validators signs Alpha from {@code height} on. */
  record ChangeEffective(
      @Field(1) Hash chain,
      @Field(2) Hash id,
      @Field(3) long height,
      @Field(4) ValidatorChange change,
      @Field(5) long members)
      implements Step {
    @Override
    public Place place() {
      return Place.onAlpha(height - 1, chain); // the block that names the new committee
    }
  }

  /** The old committee has signed its last Delta block, at Delta's {@code closingHeight}. */
  record DeltaFollowed(@Field(1) Hash chain, @Field(2) Hash id, @Field(3) long closingHeight)
      implements ChangeEvent, FromBlock {
    @Override
    public Place place() {
      return new Place(ChainKind.DELTA, closingHeight, chain);
    }
  }
}
