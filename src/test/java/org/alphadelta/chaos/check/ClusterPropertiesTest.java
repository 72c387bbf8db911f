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

  private void strike(String fault, String machine) {
    run.withFault(fault, machine);
    run.add(new Event.RuleStarted(fault));
    run.add(new Event.RuleFired(fault, machine, "", Optional.empty()));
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

  @ParameterizedTest
  @CsvSource({
    "pause, 21, v1, INVALID",
    "pause, 19, v1, VALID",
    "pause, 21, v1b, VALID",
    "database-cut, 21, v1, INVALID",
    "hung-disk, 29, v1, VALID",
    "hung-disk, 31, v1, INVALID",
    "machines-cut, 99, v1, VALID"
  })
  void aHolderThatCannotWorkLosesTheSeat(String fault, long seconds, String next, Verdict verdict) {
    strike(fault, "v1");
    read("v1", false, 0, 0, 5);
    run.pass(1_000 * seconds);
    read(next, false, 0, 0, 5);
    assertThat(run.verdict("fails-over")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "database-clock-jump, false, INVALID",
    "database-cut, false, VALID",
    "database-restore, true, VALID"
  })
  void onlyASoundStandbyOwesATakeover(String fault, boolean paused, Verdict verdict) {
    strike(fault, "v1b");
    run.add(new Event.NodeStopped("v1", Event.StopCause.KILLED, ""));
    read("v1", paused, 0, 0, 5);
    run.pass(60_000);
    read("v1", paused, 0, 0, 5);
    assertThat(run.verdict("fails-over")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"hung-disk, 61, VALID", "hung-disk, 40, INVALID", "database-cut, 61, INVALID"})
  void livenessFailsOnlyAfterALongHang(String fault, long seconds, Verdict verdict) {
    strike(fault, "v1");
    run.pass(1_000 * seconds);
    read("v1b", false, 0, 0, 5);
    run.add(new Event.LivenessFailed("v1", "status 503"));
    assertThat(run.verdict("fails-over")).isEqualTo(verdict);
  }
}
