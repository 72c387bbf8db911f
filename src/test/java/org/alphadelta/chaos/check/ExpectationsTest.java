package org.alphadelta.chaos.check;

import static org.alphadelta.chaos.check.HandMadeRun.A;
import static org.alphadelta.chaos.check.HandMadeRun.B;
import static org.alphadelta.chaos.check.HandMadeRun.precommit;
import static org.alphadelta.chaos.check.HandMadeRun.prevote;
import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.alphadelta.chaos.check.verdict.Situations;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests progress, a scenario's expectations, and the reasons for the verdict unknown. */
class ExpectationsTest {
  private final HandMadeRun run = new HandMadeRun(Mode.ENGINE, "v4");

  private static Scenario.Expectations sometimes(String situation) {
    return new Scenario.Expectations(
        List.of(situation), List.of(), OptionalInt.empty(), Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({
    "v4, 60000, false, INVALID",
    "v4, 5000, false, UNKNOWN",
    "v4, 60000, true, UNKNOWN",
    "v3 v4, 60000, false, UNKNOWN"
  })
  void aTimeLimitIsAViolationOnlyIfASoundAndQuietNetworkStalled(
      String byzantine, long idleMillis, boolean faultIsOn, Verdict verdict) {
    HandMadeRun slow = new HandMadeRun(Mode.ENGINE, byzantine.split(" "));
    slow.add(new Event.RuleStarted("drop"));
    slow.pass(60_000);
    if (!faultIsOn) {
      slow.add(new Event.RuleEnded("drop"));
    }
    slow.pass(idleMillis);
    assertThat(slow.result(Event.EndCause.TIME_LIMIT).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"5000, UNKNOWN", "60000, INVALID"})
  void aStallCountsOnlyFromTheLastOverloadOfTheMachine(long quietMillis, Verdict verdict) {
    HandMadeRun real = new HandMadeRun(Mode.REAL);
    real.votes(ALPHA, prevote(1, 0), null, "v1", "v2", "v3", "v4");
    real.pass(60_000);
    real.add(new Event.Overloaded(3_000));
    real.pass(quietMillis);
    real.send("v1", PairName.SOURCE, new PeerMessage.Ping(1));
    assertThat(real.result(Event.EndCause.TIME_LIMIT).verdict()).isEqualTo(verdict);
  }

  @Test
  void aRunThatStillDecidesHasNotStalled() {
    run.pass(60_000);
    run.grow(ALPHA, 1);
    assertThat(run.result(Event.EndCause.TIME_LIMIT).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aRuleThatNeverFiredMakesTheVerdictUnknown() {
    run.withFault("pause", "v1");
    assertThat(run.result().verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(run.result().summary()).contains("pause");
    run.add(new Event.RuleFired("pause", "v1", "pauses", Optional.empty()));
    assertThat(run.result().verdict()).isEqualTo(Verdict.VALID);
    assertThat(run.result().rules()).containsExactly(new Result.RuleCount("pause", "pause", 1));
  }

  @Test
  void expectedEvidenceMustBeRecordedByAnHonestNode() {
    run.expecting(
        new Scenario.Expectations(List.of(), List.of("v4"), OptionalInt.empty(), Optional.empty()));
    Evidence evidence =
        new Evidence.DoubleVote(
            run.vote("v4", ALPHA, prevote(1, 0), A), run.vote("v4", ALPHA, prevote(1, 0), B));
    run.add(new Event.EvidenceRecorded("v4", ALPHA, evidence));
    assertThat(run.violated()).containsExactly("evidence-against");
    run.add(new Event.EvidenceRecorded("v1", ALPHA, evidence));
    assertThat(run.violated()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"v4, 7, 3, VALID", "v4, 8, 3, INVALID", "v4, 7, 4, INVALID", "v3 v4, 9, 9, UNKNOWN"})
  void roundsCountFromTheStartOfTheCalmPeriod(
      String byzantine, int first, int second, Verdict verdict) {
    HandMadeRun slow = new HandMadeRun(Mode.ENGINE, byzantine.split(" "));
    slow.expecting(
        new Scenario.Expectations(List.of(), List.of(), OptionalInt.of(4), Optional.empty()));
    slow.votes(ALPHA, prevote(1, 3), null, "v1");
    slow.add(new Event.CalmStarted());
    slow.store(ALPHA, slow.certify(ALPHA, slow.next(ALPHA), first, "v1", "v2", "v3"), "v1");
    slow.store(ALPHA, slow.certify(ALPHA, slow.next(ALPHA), second, "v1", "v2", "v3"), "v1");
    assertThat(slow.verdict("decides-within-rounds")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"900, VALID", "1100, INVALID"})
  void everyHonestValidatorMustCatchUpInTime(long afterMillis, Verdict verdict) {
    run.expecting(
        new Scenario.Expectations(
            List.of(), List.of(), OptionalInt.empty(), Optional.of(Duration.ofSeconds(1))));
    CertifiedBlock block = run.decide(ALPHA, run.next(ALPHA));
    run.add(new Event.CalmStarted());
    run.store(ALPHA, block, "v2");
    run.pass(afterMillis);
    run.store(ALPHA, block, "v3");
    assertThat(run.verdict("all-caught-up")).isEqualTo(verdict);
  }

  @Test
  void anUneventfulRunReachesNoSituation() {
    run.grow(ALPHA, 1);
    for (Property situation : Situations.all()) {
      run.expecting(sometimes(situation.name()));
      assertThat(run.result().verdict()).isEqualTo(Verdict.UNKNOWN);
      assertThat(run.result().summary()).contains(situation.name());
    }
  }

  @ParameterizedTest
  @CsvSource({"true, VALID", "false, UNKNOWN"})
  void aRestartIsLockedOnlyAfterAPrecommitForABlock(boolean forABlock, Verdict verdict) {
    run.expecting(sometimes("restart-while-locked"));
    run.votes(ALPHA, precommit(1, 0), forABlock ? A : null, "v1");
    run.add(new Event.NodeStopped("v1", Event.StopCause.KILLED, ""));
    run.add(new Event.NodeStarted("v1"));
    assertThat(run.verdict("restart-while-locked")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "unlock", "round-above-zero", "nil-polka", "two-votes-in-a-step"})
  void reachesTheSituationsOfALongHeight(String situation) {
    run.expecting(sometimes(situation));
    run.votes(ALPHA, precommit(1, 0), A, "v1");
    run.votes(ALPHA, prevote(1, 1), null, "v2", "v3", "v4");
    run.votes(ALPHA, prevote(1, 1), B, "v4");
    run.votes(ALPHA, prevote(1, 2), B, "v1");
    assertThat(run.verdict(situation)).isEqualTo(Verdict.VALID);
  }

  @Test
  void aUsersPropertyCanFailAndCanBreak() {
    run.grow(ALPHA, 2);
    Property oneBlock =
        new NamedProperty("one-block", "") {
          @Override
          public void onBlock(FinalBlock block, RunFacts facts, PropertyFindings findings) {
            if (block.height() > 1) {
              findings.violation("There is a second block.", block.node());
            }
          }
        };
    Property broken =
        new NamedProperty("broken", "") {
          @Override
          public void onEvent(Event event, RunFacts facts, PropertyFindings findings) {
            throw new AssertionError("a bug");
          }
        };
    assertThat(run.result(Event.EndCause.FINISHED, oneBlock).verdict()).isEqualTo(Verdict.INVALID);
    assertThat(run.result(Event.EndCause.FINISHED, broken).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"true, VALID", "false, UNKNOWN"})
  void theLockOfARestartIsThatOfTheKeyThatSignedLast(boolean isLocked, Verdict verdict) {
    run.expecting(sometimes("restart-while-locked"));
    run.votes(ALPHA, precommit(1, 0), isLocked ? null : A, "v1");
    run.add(new Event.KeyAdded("v1", HandMadeRun.key("j")));
    run.votes(ALPHA, precommit(2, 0), isLocked ? A : null, "j");
    run.add(new Event.NodeStopped("v1", Event.StopCause.KILLED, ""));
    run.add(new Event.NodeStarted("v1"));
    assertThat(run.verdict("restart-while-locked")).isEqualTo(verdict);
  }
}
