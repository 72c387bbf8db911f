package org.alphadelta.protocol.governance;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.math.LongMath;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * A validator change as stored in chain state. All heights are Alpha's. Its votes were cast by the
 * committee of {@code createdAtHeight}, because a proposal does not outlive that committee.
 *
 * @param change the change, naming its member by the key that it had at {@code createdAtHeight}
 * @param votingEndsHeight the last height at which the change can win its vote; it means nothing
 *     for a request
 * @param votes in the order of their inclusion
 * @param challenges the recent blocks of which the incoming key must sign one, oldest first. For a
 *     new version of the rules, the block that validators sign in the current roll call.
 * @param confirmedAtHeight the height that included that signature, or 0
 * @param closedAtHeight the height at which the change ceased to be open, or 0
 * @param noticeEndsHeight for new parameters that have won their vote, the last height of the
 *     notice period; otherwise 0
 * @param confirmed the validators that have answered the current roll call, in the order of
 *     inclusion
 */
@Encoded(maxBytes = Committee.MAX_BYTES)
public record ChangeProposal(
    @Field(1) Hash id,
    @Field(2) ValidatorChange change,
    @Field(3) PublicKey proposer,
    @Field(4) long createdAtHeight,
    @Field(5) long votingEndsHeight,
    @Field(value = 6, max = Committee.MAX_MEMBERS) List<ChangeVote> votes,
    @Field(value = 7, max = MAX_CHALLENGES) List<BlockId> challenges,
    @Field(8) long confirmedAtHeight,
    @Field(9) ChangeStatus status,
    @Field(10) long closedAtHeight,
    @Field(11) long noticeEndsHeight,
    @Field(value = 12, max = Committee.MAX_MEMBERS) List<PublicKey> confirmed)
    implements Canonical {
  private static final int MAX_CHALLENGES = 2;

  public static final Codec<ChangeProposal> CODEC = Codec.of(ChangeProposal.class);

  public ChangeProposal {
    checkArgument(
        challenges.size() <= MAX_CHALLENGES,
        "a change keeps at most %s challenges",
        MAX_CHALLENGES);
    votes = List.copyOf(votes);
    challenges = List.copyOf(challenges);
    confirmed = List.copyOf(confirmed);
  }

  /** Creates a change that is not in a notice period, and has had no roll call. */
  public ChangeProposal(
      Hash id,
      ValidatorChange change,
      PublicKey proposer,
      long createdAtHeight,
      long votingEndsHeight,
      List<ChangeVote> votes,
      List<BlockId> challenges,
      long confirmedAtHeight,
      ChangeStatus status,
      long closedAtHeight) {
    this(
        id,
        change,
        proposer,
        createdAtHeight,
        votingEndsHeight,
        votes,
        challenges,
        confirmedAtHeight,
        status,
        closedAtHeight,
        0,
        List.of());
  }

  /** Returns whether this is a change of parameters that has won its vote. */
  public boolean hasWonParameterVote() {
    return noticeEndsHeight > 0;
  }

  /**
   * Returns the last height at which a proposal can be open. It leaves time for three roll calls
   * after a notice period.
   */
  public long expiryHeight() {
    return hasWonParameterVote()
        ? Math.max(
            votingEndsHeight, LongMath.saturatedAdd(noticeEndsHeight, 3 * rollCallIntervalBlocks()))
        : votingEndsHeight;
  }

  /**
   * Returns the length of a roll call: a twentieth of the notice, but at least 32 blocks. Each
   * answer uses a sequence number, which voids the approvals that wait at a remote signer, so calls
   * must be rare.
   */
  long rollCallIntervalBlocks() {
    long notice = change instanceof ValidatorChange.SetParameters set ? set.before().notice() : 0;
    return Math.max(ChangeSchedule.CHALLENGE_BLOCKS, notice / 20);
  }

  /** Returns the first height that the new committee signs, once the change has been approved. */
  public Optional<Long> effectiveHeight() {
    return status.isApproved()
        ? Optional.of(closedAtHeight + ChangeRules.DELAY_BLOCKS)
        : Optional.empty();
  }

  public Optional<ChangeVote> findVote(PublicKey voter) {
    return votes.stream().filter(vote -> vote.voter().equals(voter)).findFirst();
  }

  public long count(Ballot ballot) {
    return votes.stream().filter(vote -> vote.ballot() == ballot).count();
  }

  /** Returns whether the incoming key has yet to show that its node is in sync. */
  public boolean awaitsNewcomerSyncProof() {
    return change.needsNewcomerSyncProof() && confirmedAtHeight == 0;
  }

  /**
   * Returns whether this key may sign the newest challenge, as the incoming key or as a member of
   * {@code committee} in a roll call.
   */
  public boolean awaitsConfirmationOf(PublicKey key, Committee committee) {
    return change.newRulesVersion().isPresent()
        ? committee.contains(key) && !confirmed.contains(key)
        : awaitsNewcomerSyncProof() && change.incomingApplication().orElseThrow().key().equals(key);
  }

  /** Returns whether this key is a governor of {@code committee} whose vote can still matter. */
  public boolean awaitsVoteOf(PublicKey key, Committee committee) {
    return status == ChangeStatus.OPEN
        && !change.needsNoVotes()
        && !hasWonParameterVote()
        && committee.role(key).equals(Optional.of(Role.GOVERNOR))
        && findVote(key).isEmpty();
  }

  ChangeProposal with(ChangeVote vote) {
    return withProgress(
        append(votes, vote), challenges, confirmedAtHeight, noticeEndsHeight, confirmed);
  }

  ChangeProposal withNoticeEnd(long noticeEnds) {
    return withProgress(votes, challenges, confirmedAtHeight, noticeEnds, confirmed);
  }

  /** Adds a challenge. The one before it stays valid, for a confirmation that is on its way. */
  ChangeProposal withSyncChallenge(BlockId block) {
    List<BlockId> recent =
        challenges.isEmpty() ? List.of(block) : List.of(challenges.getLast(), block);
    return withProgress(votes, recent, confirmedAtHeight, noticeEndsHeight, confirmed);
  }

  /** Begins a roll call, in which no earlier answer counts. */
  ChangeProposal withNewReadinessRollCall(BlockId block) {
    return withProgress(votes, List.of(block), confirmedAtHeight, noticeEndsHeight, List.of());
  }

  ChangeProposal withConfirmation(PublicKey key, BlockId block, long height) {
    return change.needsNewcomerSyncProof()
        ? withProgress(votes, List.of(block), height, noticeEndsHeight, confirmed)
        : withProgress(
            votes, challenges, confirmedAtHeight, noticeEndsHeight, append(confirmed, key));
  }

  ChangeProposal withClosure(ChangeStatus next, long height) {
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
        height,
        noticeEndsHeight,
        confirmed);
  }

  private ChangeProposal withProgress(
      List<ChangeVote> cast,
      List<BlockId> asked,
      long confirmedAt,
      long noticeEnds,
      List<PublicKey> answered) {
    return new ChangeProposal(
        id,
        change,
        proposer,
        createdAtHeight,
        votingEndsHeight,
        cast,
        asked,
        confirmedAt,
        status,
        closedAtHeight,
        noticeEnds,
        answered);
  }

  private static <T> List<T> append(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }
}
