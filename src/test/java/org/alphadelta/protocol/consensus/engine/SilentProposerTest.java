package org.alphadelta.protocol.consensus.engine;

import static org.alphadelta.protocol.consensus.engine.EngineStage.A;
import static org.alphadelta.protocol.consensus.engine.EngineStage.BODY_A;
import static org.alphadelta.protocol.consensus.message.VoteType.PRECOMMIT;
import static org.alphadelta.protocol.consensus.message.VoteType.PREVOTE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests consensus rule 32 and the repair timer. Validator r proposes in round r; 0 is silent. */
class SilentProposerTest {
  private static final Timeouts DELTA = Timeouts.STANDARD.withBlockInterval(0, 2_000);
  private static final Optional<Hash> NIL = Optional.empty();
  private static final long FULL = 3_000;

  private EngineStage stage = new EngineStage(4, 3, DELTA).ready();
  private long height = 1;
  private long nowMillis;

  @ParameterizedTest
  @CsvSource({"2, 500, 0", "2, 499, 3000", "1, 60000, 3000", "9, 100, 3000", "10, 100, 0"})
  void skipsAfterTwoHeightsAndOneSecond(int heights, long millisEach, long timeout) {
    pass(heights, millisEach);
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(timeout);
  }

  @Test
  void aProposerThatHasStayedBehindIsSkippedFromTheFirstHeightOn() {
    stage = new EngineStage(4, 3, DELTA).withAbsent(0).ready();
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(0L);
    pass(1, 10);
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(0L);

    stage.hears(0, new ConsensusMessage.HeightQuery(height));
    pass(1, 10);
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(FULL);
  }

  @Test
  void aSkippedRoundEndsOnlyThroughVotes() {
    pass(2, 1_000);
    assertThat(stage.elapses(TimeoutKind.PROPOSE, 0).votesSaid())
        .extracting(Vote::value)
        .containsExactly(NIL);
    stage.hearsVotes(PREVOTE, 0, NIL, 1, 2).hearsVotes(PRECOMMIT, 0, NIL, 1);
    assertThat(timers(TimeoutKind.PRECOMMIT)).isEmpty();
    stage.hearsVotes(PRECOMMIT, 0, NIL, 2);
    assertThat(timers(TimeoutKind.PRECOMMIT)).containsExactly(0L);
  }

  @Test
  void laterRoundsKeepTheirTimeouts() {
    pass(2, 1_000);
    stage.hearsVotes(PREVOTE, 4, NIL, 1, 2);
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(5_000L);
  }

  @Test
  void thePauseComesFirst() {
    stage = new EngineStage(4, 3, Timeouts.STANDARD.withBlockInterval(1_900, 2_000)).ready();
    pass(2, 2_000);
    assertThat(timers(TimeoutKind.PAUSE)).containsExactly(1_900L);
    assertThat(timers(TimeoutKind.PROPOSE)).isEmpty();
    stage.elapses(TimeoutKind.PAUSE, 0);
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(0L);
  }

  @Test
  void aProposalThatOvertakesTheTimerGetsTheFullTime() {
    pass(2, 1_000);
    stage.hears(0, new ConsensusMessage.ProposalMessage(stage.proposal(0, A, 0), Optional.empty()));
    assertThat(stage.elapses(TimeoutKind.PROPOSE, 0).votesSaid()).isEmpty();
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(FULL);
    assertThat(stage.elapses(TimeoutKind.PROPOSE, 0).votesSaid()).hasSize(1);
  }

  @Test
  void aRoundThatOthersMayDecideKeepsItsPrecommitTimeout() {
    pass(2, 1_000);
    stage.elapses(TimeoutKind.PROPOSE, 0).hearsVotes(PREVOTE, 0, Optional.of(A), 1, 2);
    stage.elapses(TimeoutKind.PREVOTE, 0).hearsVotes(PRECOMMIT, 0, Optional.of(A), 1, 2);
    assertThat(timers(TimeoutKind.PRECOMMIT)).containsExactly(500L);
  }

  @Test
  void lateVotesKeepADistantProposerInAndFewAreVerified() {
    pass(5, 100);
    for (int i = 0; i < 20; i++) {
      stage.hears(0, voteAt(height - 5));
      pass(1, 100);
      assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(FULL);
    }
    assertThat(stage.verified).filteredOn(stage.keys.getFirst()::equals).hasSize(2);
  }

  @Test
  void aForgedVoteIsNoSignOfLife() {
    pass(2, 1_000);
    SignedVote forged = new SignedVote(voteAt(2).vote().vote(), voteAt(1).vote().signature());
    stage.hears(0, new ConsensusMessage.VoteMessage(forged));
    pass(1, 1_000);
    assertThat(stage.verified).contains(stage.keys.getFirst());
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(0L);
  }

  @Test
  void aReplayedVoteIsNoSignOfLife() {
    pass(2, 1_000);
    stage.hears(0, voteAt(1));
    pass(2, 1_000);
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(FULL);
    stage.hears(0, voteAt(1)).hears(1, voteAt(2));
    pass(1, 1_000);
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(0L);
  }

  @ParameterizedTest
  @CsvSource({"0, 3000", "1, 0"})
  void aReturningMemberIsAwaitedOnceItIsNear(int tooFar, long timeout) {
    height = 1_000;
    stage.start(height).answers(height, 1, List.of()).answers(height, 2, List.of());
    pass(2, 1_000);
    stage.hears(0, new ConsensusMessage.HeightQuery(height - SilentMembers.MAX_BEHIND - tooFar));
    pass(1, 1_000);
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(timeout);
  }

  @Test
  void aNewKeyIsAwaited() {
    Committee without = Committee.of(stage.committee.members().subList(1, 4));
    pass(2, 1_000);
    decide();
    stage.startAt(++height, without, nowMillis).elapses(TimeoutKind.PROPOSE, 0);
    next(1_000);
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(FULL);
  }

  @Test
  void aNodeThatHasSyncedSuspectsNobodyAndShowsThatItIsBack() {
    pass(2, 1_000);
    stage.on(new EngineInput.HeightSynced(height));
    next(1_000);
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(FULL);
    assertThat(stage.broadcasts()).containsExactly(new ConsensusMessage.HeightQuery(height));
    for (int i = 0; i < 5; i++) {
      stage.on(new EngineInput.HeightSynced(height));
      next(10);
      assertThat(stage.broadcasts()).isEmpty();
    }
  }

  @Test
  void anIdleRoundIsNotRepairedBeforeItsEmptyBlockIsOverdue() {
    pass(1, 2_000);
    assertThat(stage.broadcasts()).isEmpty();
    assertThat(timers(TimeoutKind.REPAIR)).containsExactly(2_500L);
    stage.hears(0, new ConsensusMessage.ProposalMessage(stage.proposal(0, A, 0), Optional.empty()));
    assertThat(timers(TimeoutKind.REPAIR)).containsExactly(2_000L);
  }

  @Test
  void aVoteWithoutItsProposalEndsTheIdleWait() {
    pass(1, 2_000);
    stage.hearsVotes(PREVOTE, 0, Optional.of(A), 1);
    assertThat(timers(TimeoutKind.REPAIR)).containsExactly(2_000L);
  }

  @Test
  void aMachineWithSiblingsIsNeverTheFirstToSkip() {
    stage.withSiblings().ready();
    pass(5, 1_000);
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(FULL);
    stage.hearsVotes(PREVOTE, 0, Optional.of(A), 1);
    assertThat(timers(TimeoutKind.PROPOSE)).isEmpty();

    stage.hearsVotes(PREVOTE, 0, NIL, 2);

    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(0L);
  }

  @Test
  void aMachineThatHasJustStartedFollowsOnlyMoreThanAThirdToNil() {
    stage.withSiblings().ready();

    stage.hearsVotes(PREVOTE, 0, NIL, 1);
    assertThat(timers(TimeoutKind.PROPOSE)).isEmpty();
    stage.hearsVotes(PREVOTE, 0, NIL, 2);
    assertThat(timers(TimeoutKind.PROPOSE)).containsExactly(0L);
  }

  private ConsensusMessage.VoteMessage voteAt(long of) {
    return new ConsensusMessage.VoteMessage(stage.vote(PREVOTE, of, 0, NIL, 0));
  }

  private void pass(int heights, long millisEach) {
    for (int i = 0; i < heights; i++) {
      decide();
      next(millisEach);
    }
  }

  private void decide() {
    stage.elapses(TimeoutKind.PAUSE, 0).hearsVotes(PREVOTE, 1, Optional.of(A), 1, 2);
    stage.hearsProposal(1, BODY_A).hearsVotes(PRECOMMIT, 1, Optional.of(A), 1, 2);
    assertThat(stage.effects()).anyMatch(Effect.Decided.class::isInstance);
  }

  private void next(long millis) {
    nowMillis += millis;
    stage.startAt(++height, stage.committee, nowMillis);
  }

  private List<Long> timers(TimeoutKind kind) {
    return stage.effects().stream()
        .filter(Effect.Schedule.class::isInstance)
        .map(Effect.Schedule.class::cast)
        .filter(timer -> timer.timeout().kind() == kind)
        .map(Effect.Schedule::millis)
        .toList();
  }
}
