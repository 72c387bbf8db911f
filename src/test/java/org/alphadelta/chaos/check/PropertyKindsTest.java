package org.alphadelta.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.search.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the checker judges each kind of property, with properties such as a user writes. */
class PropertyKindsTest {
  private static final String NAME = "own";
  private final HandMadeRun run = new HandMadeRun(Mode.SIM);

  private static Property owing(String node, long sinceMillis) {
    return new NamedProperty(Property.Kind.LIVENESS, NAME, "") {
      @Override
      public List<Debt> listDebts(RunFacts facts) {
        return List.of(new Debt(node, sinceMillis, "has done nothing"));
      }
    };
  }

  private static Property failingAtEnd(Property.Kind kind) {
    return new NamedProperty(kind, NAME, "") {
      @Override
      public void atEnd(RunFacts facts, PropertyFindings findings) {
        findings.violation("It is broken.", "v1");
      }
    };
  }

  private Verdict judge(Event.EndCause cause, Property property) {
    run.add(new Event.ShutdownStarted(cause));
    return HandMadeRun.property(run.result(cause, property), NAME).verdict();
  }

  @ParameterizedTest
  @CsvSource({
    "true, 0, 60, INVALID",
    "true, 0, 59, UNKNOWN",
    "true, 110, 60, UNKNOWN",
    "false, 0, 600, NOT_CHECKED"
  })
  void aDebtIsDueOnePatienceAfterItsStartAndTheFaults(
      boolean ends, long sinceSeconds, long quietSeconds, Verdict verdict) {
    run.withFault("a-new-kind", "v2");
    run.add(new Event.RuleStarted("a-new-kind"));
    run.pass(100_000);
    if (ends) {
      run.add(new Event.RuleEnded("a-new-kind"));
    }
    run.pass(1_000 * quietSeconds);

    assertThat(judge(Event.EndCause.FINISHED, owing("v1", 1_000 * sinceSeconds)))
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"v4, INVALID", "v1, NOT_CHECKED", "v3 v4, NOT_CHECKED"})
  void onlyASoundNodeWithAnHonestQuorumOwesProgress(String damaged, Verdict verdict) {
    Stream.of(damaged.split(" ", -1)).forEach(node -> run.add(new Event.DiskDamaged(node)));
    run.pass(60_000);

    assertThat(judge(Event.EndCause.FINISHED, owing("v1", 0))).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"59, true", "60, false"})
  void theRunWaitsForADebtUntilItIsOverdue(long seconds, boolean waits) {
    run.pass(1_000 * seconds);
    run.add(new Event.HealthReported("v1", List.of()));
    Checker checker = run.checker(owing("v1", 0));
    run.entries().forEach(checker);

    assertThat(checker.facts().liveness().hasDebtsNotYetOverdue()).isEqualTo(waits);
    assertThat(checker.isViolated()).isEqualTo(!waits);
  }

  @ParameterizedTest
  @CsvSource({"SAFETY, INVALID", "LIVENESS, UNKNOWN", "EXPECTATION, INVALID"})
  void aFaultThatIsOnExcusesOnlyLiveness(Property.Kind kind, Verdict verdict) {
    run.add(new Event.RuleStarted("drop"));

    assertThat(judge(Event.EndCause.FINISHED, failingAtEnd(kind))).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "INTERRUPTED, SAFETY, INVALID",
    "INTERRUPTED, LIVENESS, NOT_CHECKED",
    "INTERRUPTED, EXPECTATION, NOT_CHECKED",
    "VIOLATION, SAFETY, INVALID",
    "VIOLATION, LIVENESS, NOT_CHECKED",
    "VIOLATION, EXPECTATION, NOT_CHECKED"
  })
  void aRunThatIsCutShortIsJudgedOnlyForSafety(
      Event.EndCause cause, Property.Kind kind, Verdict verdict) {
    assertThat(judge(cause, failingAtEnd(kind))).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"true, UNKNOWN, interrupted", "false, INVALID, no-crash"})
  void theExitOfANodeCountsOnlyBeforeTheSignal(boolean isSignalled, Verdict verdict, String word) {
    Checker checker = run.checker();
    RunHistory history = new RunHistory();
    history.subscribe(checker);
    run.entries().forEach(entry -> history.record(entry.event()));
    history.setInterruptionSource(() -> isSignalled);
    history.record(new Event.NodeStopped("v1", Event.StopCause.CRASHED, "exit code 130"));
    history.setInterruptionSource(() -> true);
    history.record(new Event.RunEnded(Event.EndCause.INTERRUPTED));

    assertThat(checker.result().verdict()).isEqualTo(verdict);
    assertThat(checker.result().summary()).contains(word);
  }

  @Test
  void anOverloadPutsADebtOffAndDoesNotCancelIt() {
    run.pass(50_000);
    run.add(new Event.Overloaded(600));
    run.pass(50_000);
    Checker checker = run.checker(owing("v1", 0));
    run.entries().forEach(checker);

    assertThat(checker.facts().liveness().hasDebtsNotYetOverdue()).isTrue();
    assertThat(judge(Event.EndCause.FINISHED, owing("v1", 0))).isEqualTo(Verdict.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"0", "20"})
  void aSearchDoesNotCountARunAsValidIfAPropertyHasThrown(int earlierDoubts) {
    Property outdated =
        new NamedProperty(NAME, "") {
          @Override
          public void onEvent(Event event, RunFacts facts, PropertyFindings findings) {
            for (int i = 0; i < earlierDoubts; i++) {
              findings.unknown("Doubt " + i + ".");
            }
            throw new NoSuchMethodError("isFinished");
          }
        };
    Failure.Watch watch = new Failure.Watch();
    watch.accept(new Entry(0, 0, new Event.RunEnded(Event.EndCause.FINISHED)));

    assertThat(watch.verdict(run.scenario(), run.result())).isEqualTo(Verdict.VALID);
    assertThat(watch.verdict(run.scenario(), run.result(Event.EndCause.FINISHED, outdated)))
        .isEqualTo(Verdict.UNKNOWN);
  }
}
