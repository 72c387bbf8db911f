package org.alphadelta.governance;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * A validator change as stored in chain state. All heights are Alpha's. Its votes were cast by the
 * committee of {@code createdAtHeight}, because a proposal does not outlive that committee.
 *
 * @param change the change, naming its member by the key that it had at {@code createdAtHeight}
 * @param votingEndsHeight the last height that accepts a vote; it means nothing for a request
 * @param votes in the order of their inclusion
 * @param challenges the recent blocks of which the incoming key must sign one, oldest first
 * @param confirmedAtHeight the height that included that signature, or 0
 * @param closedAtHeight the height at which the change ceased to be open, or 0
 */
public record ChangeProposal(
    @Field(1) Hash id,
    @Field(2) ValidatorChange change,
    @Field(3) PublicKey proposer,
    @Field(4) long createdAtHeight,
    @Field(5) long votingEndsHeight,
    @Field(value = 6, max = Committee.MAX_MEMBERS) List<ChangeVote> votes,
    @Field(value = 7, max = MAX_CHALLENGES) List<Anchor> challenges,
    @Field(8) long confirmedAtHeight,
    @Field(9) ChangeStatus status,
    @Field(10) long closedAtHeight)
    implements Canonical {
  private static final int MAX_CHALLENGES = 2;

  public static final Codec<ChangeProposal> CODEC =
      Codec.of(ChangeProposal.class, "change proposal", Committee.MAX_BYTES);

  public ChangeProposal {
    checkArgument(
        challenges.size() <= MAX_CHALLENGES,
        "a change keeps at most %s challenges",
        MAX_CHALLENGES);
    votes = List.copyOf(votes);
    challenges = List.copyOf(challenges);
  }

  /** Returns the first height that the new committee signs, once the change has been approved. */
  public Optional<Long> effectiveHeight() {
    return status.isApproved()
        ? Optional.of(closedAtHeight + ChangeRules.DELAY_BLOCKS)
        : Optional.empty();
  }

  public Optional<ChangeVote> vote(PublicKey voter) {
    return votes.stream().filter(vote -> vote.voter().equals(voter)).findFirst();
  }

  public long count(Ballot ballot) {
    return votes.stream().filter(vote -> vote.ballot() == ballot).count();
  }

  /** Returns whether the incoming key has yet to show that its node is in sync. */
  public boolean awaitsConfirmation() {
    return change.needsConfirmation() && confirmedAtHeight == 0;
  }

  /** Returns whether this key is a governor of {@code committee} that can still cast a vote. */
  public boolean awaitsVoteOf(PublicKey key, Committee committee) {
    return status == ChangeStatus.OPEN
        && !change.isRequest()
        && committee.role(key).equals(Optional.of(Role.GOVERNOR))
        && vote(key).isEmpty();
  }

  ChangeProposal with(ChangeVote vote) {
    List<ChangeVote> all = Stream.concat(votes.stream(), Stream.of(vote)).toList();
    return new ChangeProposal(
        id,
        change,
        proposer,
        createdAtHeight,
        votingEndsHeight,
        all,
        challenges,
        confirmedAtHeight,
        status,
        closedAtHeight);
  }

  /** Adds a challenge. The one before it stays valid, for a confirmation that is on its way. */
  ChangeProposal challenged(Anchor block) {
    List<Anchor> recent =
        challenges.isEmpty() ? List.of(block) : List.of(challenges.getLast(), block);
    return new ChangeProposal(
        id,
        change,
        proposer,
        createdAtHeight,
        votingEndsHeight,
        votes,
        recent,
        confirmedAtHeight,
        status,
        closedAtHeight);
  }

  ChangeProposal confirmed(Anchor block, long height) {
    return new ChangeProposal(
        id,
        change,
        proposer,
        createdAtHeight,
        votingEndsHeight,
        votes,
        List.of(block),
        height,
        status,
        closedAtHeight);
  }

  ChangeProposal closed(ChangeStatus next, long height) {
    return new ChangeProposal(
        id,
        change,
        proposer,
        createdAtHeight,
        votingEndsHeight,
        votes,
        challenges,
        confirmedAtHeight,
        next,
        height);
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
