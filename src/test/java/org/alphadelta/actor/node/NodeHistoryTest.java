package org.alphadelta.actor.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.alphadelta.journal.NodeEvent;
import org.junit.jupiter.api.Test;

class NodeHistoryTest {
  private static final NodeEvent TAKEN = new NodeEvent.SeatTaken("m1", 2, "it was free");
  private static final NodeEvent LOST = new NodeEvent.SeatLost("m1", 2, "the database restarted");

  @Test
  void aMissingStopMeansAKillOnlyOnASingleMachine() {
    NodeHistory running =
        NodeHistory.EMPTY.after(new NodeEvent.ConditionEnded("disk-low", "node", Optional.empty()));
    assertThat(running.lastEnd(Optional.empty())).contains("killed");
    assertThat(running.lastEnd(Optional.of(TAKEN))).doesNotContain("killed");
  }

  @Test
  void aStandbyKnowsWhetherItsProcessHasOutlivedTheSeat() {
    NodeHistory paused =
        NodeHistory.EMPTY.after(new NodeEvent.NodeStopped(0, NodeEvent.NodeStopped.TAKING_SEAT));
    assertThat(paused.lastEnd(Optional.of(LOST))).contains("same process");
    assertThat(paused.lastEnd(Optional.empty())).contains("ended").doesNotContain("exit code");
  }
}
