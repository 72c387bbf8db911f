package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.node.cluster.SeatHandoff.Standby;
import org.junit.jupiter.api.Test;

class SeatHandoffTest {
  private static final boolean STOP = true;
  private static final boolean MOVE = false;
  private static final Standby READY = new Standby("ready", false, true);
  private static final Standby COLD = new Standby("cold", false, false);
  private static final Standby ASKED = new Standby("asked", true, true);
  private static final Standby ASKED_COLD = new Standby("asked", true, false);

  private long nanos;
  private final SeatHandoff handoff = new SeatHandoff(() -> nanos);

  @Test
  void aMoveWaitsForALullAndForTheRequestedMachine() {
    assertThat(handoff.chooseSuccessor(MOVE, List.of(READY, ASKED), false)).isEmpty();
    nanos += SeatHandoff.TIMEOUT.toNanos() / 2;
    assertThat(handoff.chooseSuccessor(MOVE, List.of(READY, ASKED), false)).isEmpty();
    assertThat(handoff.chooseSuccessor(MOVE, List.of(READY, ASKED_COLD), true)).isEmpty();
    assertThat(handoff.chooseSuccessor(MOVE, List.of(READY, ASKED), true)).hasValue("asked");
  }

  @Test
  void aStopWaitsForALullAndChoosesAReadyMachine() {
    assertThat(handoff.chooseSuccessor(STOP, List.of(COLD), true)).isEmpty();
    assertThat(handoff.chooseSuccessor(STOP, List.of(COLD, READY), false)).isEmpty();
    assertThat(handoff.chooseSuccessor(STOP, List.of(COLD, READY, ASKED_COLD), true))
        .hasValue("ready");
    assertThat(handoff.chooseSuccessor(STOP, List.of(READY, ASKED), true)).hasValue("asked");
  }

  @Test
  void aHolderWithoutItsSignerYieldsOnlyToAMachineThatHasBeenReadyForAWhile() {
    long patience = SeatHandoff.PATIENCE.toNanos();
    assertThat(handoff.chooseStandbyIfCannotSign(true, List.of(COLD))).isEmpty();
    nanos += patience;
    assertThat(handoff.chooseStandbyIfCannotSign(true, List.of(COLD))).as("away for all").isEmpty();
    assertThat(handoff.chooseStandbyIfCannotSign(true, List.of(READY)))
        .as("back there first")
        .isEmpty();
    nanos += patience;
    assertThat(handoff.chooseStandbyIfCannotSign(false, List.of(READY)))
        .as("back here too")
        .isEmpty();
    assertThat(handoff.chooseStandbyIfCannotSign(true, List.of(READY))).as("a new wait").isEmpty();
    nanos += patience;
    assertThat(handoff.chooseStandbyIfCannotSign(true, List.of(COLD, READY))).hasValue("ready");
  }

  @Test
  void theLastRunningMachineStopsAtOnce() {
    assertThat(handoff.chooseSuccessor(STOP, List.of(), false)).hasValue(SeatHandoff.ANY);
  }

  @Test
  void noWaitOutlastsTheTimeout() {
    assertThat(handoff.chooseSuccessor(STOP, List.of(COLD), false)).isEmpty();
    nanos += SeatHandoff.TIMEOUT.toNanos();
    assertThat(handoff.chooseSuccessor(STOP, List.of(COLD), false)).hasValue(SeatHandoff.ANY);
    assertThat(handoff.chooseSuccessor(STOP, List.of(COLD, READY), false)).hasValue("ready");
    assertThat(handoff.chooseSuccessor(MOVE, List.of(ASKED_COLD), false)).hasValue("asked");
  }

  @Test
  void aMoveToAMachineThatHasDiedLapses() {
    assertThat(handoff.chooseSuccessor(MOVE, List.of(READY, ASKED), false)).isEmpty();
    nanos += SeatHandoff.TIMEOUT.toNanos();
    assertThat(handoff.chooseSuccessor(MOVE, List.of(READY), true)).isEmpty();
    assertThat(handoff.chooseSuccessor(MOVE, List.of(ASKED), false)).as("a new wait").isEmpty();
  }
}
