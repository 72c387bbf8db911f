package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.cli.Typed;
import org.alphadelta.harness.Terminal;
import org.junit.jupiter.api.Test;

class RunLogTest {
  private final Typed typed = new Typed();
  private final RunLog log = new RunLog(typed.shell());

  private void record(long millis, Event event) {
    log.onEvent(new Entry(0, millis, event));
  }

  @Test
  void leavesAFailedOperationToTheCheckerButFailsAWrongAnswerOrACrash() {
    record(1, new Event.Overloaded(900));
    record(
        2,
        new Event.OperationEnded(
            1, OperationOutcome.FAILED, "gave up", Optional.empty(), Optional.empty()));
    record(3, new Event.Inspected("", "votes.tally", false, "found 2"));
    record(4, new Event.NodeStopped("v1", Event.StopCause.CRASHED, "exit code 1"));

    assertThat(log.checks())
        .map(Summary.Check::verdict)
        .containsExactly(Verdict.UNKNOWN, Verdict.INVALID, Verdict.INVALID);
  }

  @Test
  void theStoryHasSentencesAndOnlyTroubleHasTheNameOfItsCheck() {
    log.beginStep("swap", "v1 has moved");
    record(1, new Event.Inspected("", "split.once", true, "It was refused"));
    record(2, new Event.Inspected("", "votes.tally", false, "Found 2"));

    assertThat(typed.err())
        .contains("] v1 has moved.\n", " It was refused.\n", "votes.tally")
        .doesNotContain("swap", "split.once");
    assertThat(log.checks()).map(Summary.Check::name).containsExactly("split.once", "votes.tally");
  }

  @Test
  void excusesOnlyAKillThatFollowsAnOverload() {
    record(1, new Event.NodeStopped("v1", Event.StopCause.PLANNED, "exit code 137"));
    record(2, new Event.Overloaded(900));
    record(3, new Event.NodeStopped("v2", Event.StopCause.PLANNED, "exit code 137"));
    record(4, new Event.NodeStopped("v3", Event.StopCause.PLANNED, "exit code 1"));
    record(99_000, new Event.NodeStopped("v4", Event.StopCause.PLANNED, "exit code 137"));

    assertThat(new String[] {"v1", "v2", "v3", "v4"})
        .filteredOn(log::wasKilledUnderOverload)
        .containsExactly("v2");
  }

  @Test
  void aComplaintHasOnlyTheNameOfAVeryLongCommand() {
    String line = "adn genesis create" + " --account a=1".repeat(400);

    assertThat(new Terminal.Outcome(line, 2, "", "wrong").complaint())
        .contains("adn genesis create", "wrong")
        .hasSizeLessThan(100);
  }
}
