package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class HeartbeatsTest {
  private static final int NEVER = 100;

  private final Tables tables = new Tables();
  private long nanos;
  private final Heartbeats heartbeats = new Heartbeats(() -> nanos);

  /** Returns how many polls find the seat occupied for m2. */
  private int pollsUntilVacant(long millisEach, boolean holderBeats) {
    for (int polls = 0; polls < NEVER; polls++) {
      nanos += millisEach * 1_000_000;
      tables.beats.merge("m1", holderBeats ? 1L : 0L, Long::sum);
      if (heartbeats.observeAndDescribeVacancy(tables.poll(), "m2").isPresent()) {
        return polls;
      }
    }
    return NEVER;
  }

  @Test
  void aHolderIsSilentAfterThreeSeconds() {
    assertThat(pollsUntilVacant(250, true)).isEqualTo(NEVER);
    assertThat(pollsUntilVacant(250, false)).isEqualTo(11);
  }

  @Test
  void aGapInTheOwnPollsCountsAsOneSecond() {
    assertThat(pollsUntilVacant(3_600_000, false)).isEqualTo(3);
  }

  @Test
  void anEndedSessionVacatesTheSeatAtOnceButANewHolderMayFirstConnect() {
    assertThat(pollsUntilVacant(250, true)).isEqualTo(NEVER);
    tables.connected = false;
    assertThat(pollsUntilVacant(250, true)).isZero();
    tables.seat("m1");
    assertThat(pollsUntilVacant(250, true)).isEqualTo(12);
  }

  @Test
  void anOfferLastsThreeSeconds() {
    tables.seat("");
    tables.offered = "m2";
    assertThat(pollsUntilVacant(250, true)).isZero();
    tables.seat("");
    tables.offered = "m3";
    assertThat(pollsUntilVacant(250, true)).isEqualTo(12);
  }

  @Test
  void everyMachineGetsThreeSecondsToCheckANewServer() {
    tables.seat("");
    tables.server = "second";
    assertThat(pollsUntilVacant(250, true)).isEqualTo(12);
    tables.server = "third";
    tables.beatenOn = "third";
    assertThat(pollsUntilVacant(250, true)).isZero();
  }

  @Test
  void aMachineThatHangsInARecoveryLosesTheSeat() {
    tables.doubt = "restored";
    tables.progress = new MachineRow.Progress("a disk hangs", false, false, 0, false, "", Map.of());
    assertThat(pollsUntilVacant(250, true)).isEqualTo(12);
  }
}
