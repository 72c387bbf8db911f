package org.alphadelta.journal.inspect.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;

class ConditionStoryTest {
  private static final String STALL = "chain-stalled";
  private static final String ALPHA = "alpha g0";
  private static final long MINUTE = 60_000;

  private final List<JournalRecord> records = new ArrayList<>();
  private HashChain end = HashChain.start(Streams.NODE);

  private void at(long minute, NodeEvent event) {
    HashLinked<NodeEvent> next = end.buildNextRecord(event, Histories.CODECS, minute * MINUTE);
    records.add(next.record());
    end = end.withRecord(next);
  }

  private void stalls(long minute, long height) {
    at(
        minute,
        new NodeEvent.ConditionStarted(
            STALL, ALPHA, minute * MINUTE, "why", List.of(), Optional.of(height), 0));
  }

  private void ends(long minute, Optional<Long> lastedMinutes) {
    at(minute, new NodeEvent.ConditionEnded(STALL, ALPHA, lastedMinutes.map(n -> n * MINUTE)));
  }

  private void starts(long minute) {
    at(minute, new NodeEvent.NodeStarted("b", "1", Histories.CHAIN, "", List.of(), List.of()));
  }

  private List<String> told() {
    return ConditionStory.of(STALL::equals, RecordSource.of(records), Histories.CODECS)
        .sentences()
        .stream()
        .map(Story.Sentence::text)
        .toList();
  }

  @Test
  void tellsWhenAndHowLongAChainStalledAndAllWhoWereMissing() {
    List<PublicKey> seven = IntStream.rangeClosed(1, 7).mapToObj(Actors::v).toList();
    starts(0);
    stalls(10, 7);
    at(11, new NodeEvent.ConditionStarted("disk-low", "/", 0, "", List.of(), Optional.empty(), 0));
    at(12, new NodeEvent.ConditionChanged(STALL, ALPHA, "more", seven));
    ends(101, Optional.of(90L));

    assertThat(told())
        .satisfiesExactly(
            verdict -> assertThat(verdict).startsWith("None is active"),
            start -> assertThat(start).contains(Timeline.formatTime(10 * MINUTE), "why"),
            change -> assertThat(change).contains(seven.stream().map(PublicKey::brief).toList()),
            over -> assertThat(over).contains(Timeline.formatTime(101 * MINUTE), "1 h 30 min"));
  }

  private List<Story.Sentence> lastStop() {
    return NodeStories.explainStop(Optional.empty(), RecordSource.of(records), Histories.CODECS)
        .sentences();
  }

  @Test
  void theLastLossOfTheSeatEndsTheRunOfAFormerCluster() {
    starts(0);
    at(1, new NodeEvent.SeatTaken("m2", 1, "free"));
    stalls(10, 7);
    at(30, new NodeEvent.SeatLost("m2", 1, "maintenance"));
    assertThat(told().getLast()).contains("m2", "20 min 0 s");

    starts(40); // after 'adn cluster leave'

    assertThat(lastStop().getFirst().text()).contains("m2", "maintenance");
  }

  @Test
  void aStallAtTheSameHeightLastsAcrossACrash() {
    starts(0);
    stalls(10, 7);
    starts(20);
    ends(20, Optional.empty());
    stalls(21, 7);
    ends(30, Optional.of(9L));
    assertThat(told().getLast()).contains("20 min 0 s");

    stalls(40, 8);
    at(45, new NodeEvent.NodeStopped(0, "told to stop"));
    assertThat(told().getLast()).contains("5 min 0 s", Timeline.formatTime(45 * MINUTE));
  }
}
