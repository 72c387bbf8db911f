package org.alphadelta.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.journal.NodeEvent;
import org.junit.jupiter.api.Test;

class NodeHistoryTest {
  @Test
  void theLossOfTheSeatEndsARunOnlyInTheJournalOfAFormerCluster() {
    NodeHistory history = NodeHistory.EMPTY.after(new NodeEvent.SeatLost("m1", 2, "told to stop"));
    assertThat(history.lastEnd(false)).isEqualTo("machine m1 left the seat (told to stop)");
    assertThat(history.lastEnd(true)).contains("killed");
  }
}
