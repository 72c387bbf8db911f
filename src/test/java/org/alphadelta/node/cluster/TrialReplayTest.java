package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.node.root.JournaledActors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialReplayTest {
  private final TrialReplay replay =
      new TrialReplay(NodeEvents.codecs(), JournaledActors.initialStates());

  private Optional<String> advance(List<JournalRecord> records) {
    RecordSource source = RecordSource.of(records);
    return replay.replayNewRecords(source, source.streams(), List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "node, node.info.weather.1, true",
    "node, node.weather.1, false",
    "node, node.seat-lost.1, false",
    "node, succession.activated.1, false",
    "ratifier, node.info.weather.1, false",
    "ratifier, ratifier.info.weather.1, false"
  })
  void skipsOnlyInformationalEventsOfTheNodeStream(String stream, String manifest, boolean skips) {
    List<JournalRecord> known =
        stream.equals("node")
            ? Histories.stream(stream, List.of(new NodeEvent.JournalBegan(List.of())))
            : Histories.decisions(1);

    assertThat(advance(Histories.withUnknown(known, manifest)).isEmpty()).isEqualTo(skips);
    assertThat(replay.states().getFirst().chain().sequence()).isEqualTo(skips ? 2 : 1);
    assertThat(advance(known)).as("after a restore").isEmpty();
    assertThat(replay.states().getFirst().chain().sequence()).isOne();
  }

  @Test
  void readsOnlyTheEndOfTheAudit() {
    List<JournalRecord> audit = Histories.audit(5_000);
    AtomicInteger read = new AtomicInteger();
    RecordSource source = RecordSource.of(audit).withEntryCallback(read::incrementAndGet);

    assertThat(replay.replayNewRecords(source, source.streams(), List.of())).isEmpty();
    assertThat(read).hasValueLessThan(1_100);
    assertThat(advance(Histories.withUnknown(audit, "node.info.weather.1"))).isEmpty();
    assertThat(advance(Histories.withUnknown(audit, "node.weather.1")).orElseThrow())
        .contains("audit 5001");
  }

  @Test
  void stopsAtAHoleUntilItIsFilled() {
    List<JournalRecord> all = Histories.decisions(5);

    assertThat(advance(List.of(all.get(0), all.get(2))).orElseThrow()).contains("ratifier 2");
    assertThat(advance(all)).isEmpty();
    assertThat(replay.states().getFirst().chain().link()).isEqualTo(all.getLast().link());
  }
}
