package org.alphadelta.protocol.consensus.engine;

import static org.alphadelta.protocol.consensus.engine.EngineStage.A;
import static org.alphadelta.protocol.consensus.engine.EngineStage.BODY_A;
import static org.alphadelta.protocol.consensus.message.VoteType.PRECOMMIT;
import static org.alphadelta.protocol.consensus.message.VoteType.PREVOTE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.round.Timeout;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.junit.jupiter.api.Test;

/** Stories about the minimum block interval. Validator 0 proposes in round 0. */
public class PauseStories {
  private static final Timeouts TIMEOUTS = Timeouts.STANDARD.withBlockInterval(1_800, 2_000);
  private static final Optional<Hash> VALUE_A = Optional.of(A);
  private static final Optional<Hash> NIL = Optional.empty();

  @Test
  void rule30_anEarlyProposalIsPrevotedOnlyAfterThePause() {
    EngineStage stage = paused(4, 3).hearsProposal(0, BODY_A);
    assertThat(stage.record().last()).isEmpty();
    stage.elapses(TimeoutKind.PAUSE, 0);
    assertThat(stage.votesSaid()).extracting(Vote::value).containsExactly(VALUE_A);
  }

  @Test
  void rule30_theProposerBuildsItsBlockOnlyAfterThePause() {
    EngineStage stage = paused(4, 0);
    assertThat(stage.effects()).doesNotContain(new Effect.BuildBlock(1, 0, true));
    assertThat(stage.elapses(TimeoutKind.PAUSE, 0).effects())
        .contains(new Effect.BuildBlock(1, 0, true));
  }

  @Test
  void rule30_aSoleValidatorPausesToo() {
    EngineStage stage = new EngineStage(1, 0, TIMEOUTS).start(1);
    assertThat(stage.effects()).containsExactly(pause(1));
  }

  @Test
  void rule30_theProposeTimerStartsAfterThePauseAndEndsWhenItWouldWithoutOne() {
    EngineStage stage = paused(4, 3);
    assertThat(stage.effects()).contains(pause(1)).noneMatch(PauseStories::isProposeTimer);
    assertThat(stage.elapses(TimeoutKind.PAUSE, 0).effects())
        .contains(new Effect.Schedule(new Timeout(1, 0, TimeoutKind.PROPOSE), 3_000 - 1_800));
    assertThat(TIMEOUTS.millis(TimeoutKind.PROPOSE, 1)).isEqualTo(3_500);
  }

  @Test
  void rule30_noOtherTimerEndsThePause() {
    EngineStage stage = paused(4, 3).hearsProposal(0, BODY_A);
    for (TimeoutKind kind :
        List.of(
            TimeoutKind.PROPOSE, TimeoutKind.PREVOTE, TimeoutKind.PRECOMMIT, TimeoutKind.REPAIR)) {
      stage.elapses(kind, 0);
    }
    assertThat(stage.doesNotStop().record().last()).isEmpty();
  }

  /** Three of seven validators are more than a third, and could make the others skip a round. */
  @Test
  void rule30_aMinorityEndsThePauseNeitherByVotesNorByALaterRound() {
    EngineStage stage = paused(7, 6).hearsProposal(0, BODY_A).hearsProposal(1, BODY_A);
    stage.hearsVotes(PREVOTE, 0, VALUE_A, 0, 1, 2).hearsVotes(PRECOMMIT, 0, NIL, 0, 1, 2);
    stage.hearsVotes(PREVOTE, 1, VALUE_A, 0, 1, 2);
    assertThat(stage.record().last()).isEmpty();
    stage.elapses(TimeoutKind.PAUSE, 0);
    assertThat(stage.votesSaid()).extracting(Vote::round).containsExactly(1);
  }

  @Test
  void rule30_aSlowValidatorVotesAsSoonAsItSeesAPolka() {
    EngineStage stage = paused(4, 3).hearsProposal(0, BODY_A);
    stage.hearsVotes(PREVOTE, 0, VALUE_A, 0, 1, 2);
    assertThat(stage.votesSaid()).extracting(Vote::type).containsExactly(PREVOTE, PRECOMMIT);
    assertThat(stage.votesSaid()).extracting(Vote::value).containsOnly(VALUE_A);
  }

  @Test
  void rule30_aPolkaDuringThePauseMakesTheValidatorRequestItsBlock() {
    EngineStage stage = paused(4, 3).hearsVotes(PREVOTE, 0, VALUE_A, 0, 1, 2);
    assertThat(stage.askedFor(A)).hasSize(1).isSubsetOf(stage.keys.subList(0, 3));
  }

  @Test
  void rule30_aDecisionDoesNotWaitForThePause() {
    EngineStage stage = paused(4, 3).hearsProposal(0, BODY_A);
    stage.hearsVotes(PRECOMMIT, 0, VALUE_A, 0, 1, 2);
    assertThat(stage.effects()).anyMatch(Effect.Decided.class::isInstance);
  }

  @Test
  void rule30_aValidatorThatCaughtUpPausesInFullWhateverOldTimersExpire() {
    EngineStage stage = paused(4, 3).on(new EngineInput.HeightSynced(8)).start(9);
    assertThat(stage.effects()).contains(pause(9));
    stage.answers(9, 0, List.of()).answers(9, 1, List.of()).hearsProposal(0, BODY_A);
    stage.on(new EngineInput.Elapse(pause(1).timeout()));
    assertThat(stage.record().last()).isEmpty();
    assertThat(stage.elapses(TimeoutKind.PAUSE, 0).votesSaid()).hasSize(1);
  }

  @Test
  void rule30_aRestartDuringThePauseStartsItAgain() {
    EngineStage stage = paused(4, 3).hearsProposal(0, BODY_A).restart().ready();
    assertThat(stage.effects()).contains(pause(1));
    assertThat(stage.record().last()).isEmpty();
    assertThat(stage.elapses(TimeoutKind.PAUSE, 0).votesSaid()).hasSize(1);
  }

  @Test
  void rule30_aRestartAfterThePauseDoesNotRepeatIt() {
    EngineStage stage = paused(4, 3).elapses(TimeoutKind.PAUSE, 0).restart().ready();
    assertThat(stage.effects()).doesNotContain(pause(1));
    assertThat(stage.hearsProposal(0, BODY_A).votesSaid()).hasSize(1);
  }

  @Test
  void rule30_thePauseRunsAlongsideTheExchangeAndDoesNotReplaceIt() {
    EngineStage stage = new EngineStage(4, 3, TIMEOUTS).start(1).hearsProposal(0, BODY_A);
    assertThat(stage.elapses(TimeoutKind.PAUSE, 0).record().last()).isEmpty();
    assertThat(stage.answers(1, 0, List.of()).answers(1, 1, List.of()).votesSaid()).hasSize(1);
  }

  @Test
  void rule30_aQuickBlockWaitsForNeitherThePauseNorTransactions() {
    assertThat(new EngineStage(4, 0, TIMEOUTS, 1).ready().effects())
        .contains(new Effect.BuildBlock(1, 0, false));
  }

  @Test
  void rule30_theProposerOfAQuickBlockGetsNoTimeForTheInterval() {
    assertThat(
            new EngineStage(4, 3, Timeouts.STANDARD.withBlockInterval(0, 2_000), 1)
                .ready()
                .effects())
        .contains(new Effect.Schedule(new Timeout(1, 0, TimeoutKind.PROPOSE), 1_000));
  }

  @Test
  void rule30_thePauseReturnsAfterTheLastQuickBlock() {
    assertThat(new EngineStage(4, 3, TIMEOUTS, 1).ready().start(2).effects()).contains(pause(2));
  }

  private static EngineStage paused(int validators, int self) {
    return new EngineStage(validators, self, TIMEOUTS).ready();
  }

  private static Effect.Schedule pause(long height) {
    return new Effect.Schedule(new Timeout(height, 0, TimeoutKind.PAUSE), 1_800);
  }

  private static boolean isProposeTimer(Effect effect) {
    return effect instanceof Effect.Schedule s && s.timeout().kind() == TimeoutKind.PROPOSE;
  }
}
