package org.alphadelta.chaos.check;

import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cluster v1 has a sound standby, and has released a prevote at height 5. */
class ClusterPropertiesTest {
  private final HandMadeRun run = new HandMadeRun(Mode.SIM);

  @BeforeEach
  void formCluster() {
    run.clustered = List.of("v1");
    run.add(new Event.SnapshotInstalled("v1b", ALPHA, 1, HandMadeRun.A));
    run.add(new Event.HealthReported("v1b", List.of()));
    run.votes(ALPHA, HandMadeRun.prevote(5, 0), null, "v1");
  }

  private void read(String holder, boolean paused, long recovery, int restores, long height) {
    run.add(
        new Event.SeatRead(
            "v1",
            Optional.of(holder),
            paused,
            recovery,
            restores,
            List.of(new Event.SeatRead.Watermark(ALPHA, HandMadeRun.prevote(height, 0)))));
  }

  @ParameterizedTest
  @CsvSource({"5, VALID", "4, INVALID"})
  void aSignatureIsStoredBeforeItIsReleased(long stored, Verdict verdict) {
    read("v1", false, 0, 0, stored);
    assertThat(run.verdict("database-remembers")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "false, 0, 2, VALID",
    "true, 0, 4, VALID",
    "false, 9, 6, VALID",
    "false, 9, 4, INVALID",
    "false, 0, 6, INVALID"
  })
  void aRollbackNeedsAWholeRecovery(boolean paused, long recovery, long stored, Verdict verdict) {
    read("v1", false, 0, 1, 2);
    read("v1b", paused, recovery, 1, stored);
    assertThat(run.verdict("database-remembers")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"9, 6, VALID", "9, 5, INVALID", "0, 6, INVALID"})
  void aLostSignatureMayBeSeenOnlyAfterTheRestore(long recovery, long stored, Verdict verdict) {
    read("v1", false, 0, 1, 5);
    run.votes(ALPHA, HandMadeRun.prevote(6, 0), null, "v1");
    read("v1", true, 0, 1, 5);
    read("v1b", false, recovery, 1, stored);
    assertThat(run.verdict("database-remembers")).isEqualTo(verdict);
  }
}
