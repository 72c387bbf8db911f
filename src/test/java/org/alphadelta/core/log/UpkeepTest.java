package org.alphadelta.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.alphadelta.app.Runbook;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.Expiry;
import org.junit.jupiter.api.Test;

class UpkeepTest {
  private static final RuntimeException FAILURE = new IllegalStateException("/home/private");

  private long nanos;
  private final Upkeep upkeep = new Upkeep(() -> nanos);

  @Test
  void aTaskFailsUntilItIsClearedEverywhereAndNamesNoPlace() {
    upkeep.reportFailure(UpkeepTask.PRUNING, "/home/alpha", FAILURE);
    upkeep.reportFailure(UpkeepTask.PRUNING, "/home/delta", FAILURE);
    assertThat(upkeep.failures()).singleElement().asString().doesNotContain("/home");

    upkeep.clear(UpkeepTask.PRUNING, "/home/alpha");
    nanos += Duration.ofDays(1).toNanos();
    assertThat(upkeep.failures()).hasSize(1);
    upkeep.clear(UpkeepTask.PRUNING, "/home/delta");
    assertThat(upkeep.failures()).isEmpty();
  }

  @Test
  void aFailedAttemptThatIsNotRepeatedLapses() {
    upkeep.reportFailedAttempt(UpkeepTask.SERVING, FAILURE);
    nanos += Upkeep.ATTEMPT_MEMORY.toNanos() / 2;
    assertThat(upkeep.failures()).hasSize(1);
    nanos += Upkeep.ATTEMPT_MEMORY.toNanos() / 2;
    assertThat(upkeep.failures()).isEmpty();
  }

  @Test
  void anExpiryIsNearFromAWeekBeforeItAndStaysSo() {
    Instant end = Instant.parse("2030-01-08T00:00:00Z");
    Expiry expiry = new Expiry("token alice", end);
    assertThat(expiry.describeIfNear(Instant.parse("2029-12-31T23:59:59Z"))).isEmpty();
    assertThat(expiry.describeIfNear(Instant.parse("2030-01-01T00:00:00Z"))).isPresent();
    assertThat(expiry.describeIfNear(end.plus(Duration.ofDays(365)))).isPresent();
  }

  @Test
  void theRunbookNamesEachTaskAndItsLogCode() {
    String runbook = Runbook.at(ConditionCode.TASK_FAILED.runbookPath()).text();
    for (UpkeepTask task : UpkeepTask.values()) {
      assertThat(runbook).contains(task.label(), task.logCode().code());
    }
  }
}
