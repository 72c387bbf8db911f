package org.alphadelta.node.root;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.core.Sha256;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.NodeEvent;
import org.junit.jupiter.api.Test;

class NodeHistoryTest {
  @Test
  void theLossOfTheSeatEndsARunInTheJournalOfAFormerCluster() {
    NodeHistory history =
        NodeHistory.EMPTY.withEvent(new NodeEvent.SeatLost("m1", 2, "told to stop"));
    assertThat(history.describeLastStop(List.of()))
        .isEqualTo("machine m1 left the seat (told to stop)");
  }

  @Test
  void onlyAStartOfAnotherReleaseAnnouncesIt() {
    HomeHistory history = HomeHistory.EMPTY.withEvent(start("1"));
    assertThat(history.startEvents(start("1"))).containsExactly(start("1"));
    assertThat(history.startEvents(start("2")))
        .containsExactly(new HomeEvent.ReleaseChanged("1 (b)", "2 (b)"), start("2"));
  }

  private static NodeEvent.NodeStarted start(String version) {
    return new NodeEvent.NodeStarted("b", version, Sha256.plain(), "", List.of(), List.of());
  }
}
