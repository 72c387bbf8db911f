package org.alphadelta.inspect.explain;

import static org.alphadelta.inspect.explain.BadNight.millis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.inspect.Histories;
import org.alphadelta.inspect.explain.Incident.Kind;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.junit.jupiter.api.Test;

class MissedStoryTest {
  private static MissedStory told(List<JournalRecord> records) {
    return MissedStory.of(RecordSource.of(records), Histories.CODECS, Long.MAX_VALUE);
  }

  private static Stream<String> related(Incident incident) {
    return incident.related().stream().map(one -> one.events().getFirst().toString());
  }

  private static void assertUnrecorded(MissedStory story, long from, long until) {
    assertThat(story.only(Kind.UNRECORDED))
        .extracting(Incident::fromMillis, Incident::untilMillis)
        .containsExactly(tuple(from, until));
  }

  @Test
  void anOutageOfBothChainsIsOneIncidentWithItsEvents() {
    MissedStory story = told(BadNight.sample(""));

    assertThat(story.incidents())
        .extracting(one -> one.cause().orElse(one.kind().label()))
        .containsExactly("down", "signer", "absent", "stalled", "unrecorded", "interrupted");
    assertThat(story.incidents().getFirst().heights())
        .extracting(Incident.Heights::missed)
        .containsExactly(3_600L, 3_600L, 30L);
    assertThat(related(story.incidents().getFirst())).containsExactly("node 3", "node 4");
    assertThat(related(story.incidents().get(1))).containsExactly("node 8");
    assertThat(story.summary()).contains("7830", "down 7200, signer 600, behind 30");
  }

  @Test
  void aPeriodSelectsByTheTimesOfTheBlocks() {
    MissedStory story = told(BadNight.sample(""));

    assertThat(story.between(millis(4_000), millis(4_001)).incidents()).hasSize(1);
    assertThat(story.between(millis(7_231), millis(8_000)).incidents()).isEmpty();
  }

  @Test
  void theJournalEndsWithItsLastEventEvenAfterAWrongClock() {
    assertThat(
            told(new BadNight().starts(3_600, "0.3.0").starts(50, "0.3.0").records()).endsMillis())
        .isEqualTo(millis(50));
  }

  @Test
  void saysWhatTheJournalCannotKnow() {
    List<JournalRecord> night = BadNight.sample("");
    assertUnrecorded(told(night), millis(25_000), millis(27_990));
    assertUnrecorded(told(night).between(millis(-5), millis(5)), 0, millis(0));
    assertUnrecorded(told(night.subList(0, 3)), millis(3_600), Incident.OPEN);
    assertUnrecorded(told(List.of(night.get(0), night.get(3))), millis(0), millis(7_200));
    assertUnrecorded(
        MissedStory.of(RecordSource.of(night), Histories.CODECS, 1), 0, millis(28_000));
    BadNight old = new BadNight().starts(0, "0.2.0").starts(50, "0.2.0");
    assertUnrecorded(told(old.records()), millis(0), Incident.OPEN);
    assertUnrecorded(told(old.starts(90, "0.3.0").records()), millis(0), millis(90));
  }

  @Test
  void aSumOfShortStretchesHidesNeitherAnOutageNorAStall() {
    NodeEvent sum =
        new DutyEvent.HeightsMissed(
            Histories.PAIR.chain(ChainKind.ALPHA),
            BadNight.validator(1),
            1,
            600,
            90,
            millis(1),
            millis(600),
            Optional.empty(),
            Optional.empty());
    BadNight night =
        new BadNight()
            .missed(ChainKind.ALPHA, 100, 110, "disk", "")
            .condition("chain-stalled", 200, 300)
            .at(600, sum);

    assertThat(told(night.records()).incidents())
        .extracting(Incident::kind)
        .containsExactly(Kind.MISSED, Kind.MISSED, Kind.STALLED);
  }

  @Test
  void aMachinesOwnEventsGoWithTheValidatorsIncident() {
    BadNight shared =
        new BadNight()
            .starts(0, "1")
            .at(0, new NodeEvent.SeatTaken("m1", 1, "free"))
            .at(110, new NodeEvent.SeatTaken("m2", 2, "expired"))
            .missed(ChainKind.ALPHA, 101, 110, "no-seat", "");
    BadNight machine = new BadNight().starts(0, "1").at(100, new NodeEvent.NodeStopped(10, "disk"));
    SortedMap<String, List<StoredEntry>> streams = new TreeMap<>();
    streams.put("node", RecordSource.of(shared.records()).page("node", 1, 9));
    streams.put("node@m1", RecordSource.of(machine.records()).page("node", 1, 9));

    List<Incident> incidents =
        MissedStory.of(new RecordSource.Listed(streams), Histories.CODECS, 9).incidents();

    assertThat(incidents).hasSize(1);
    assertThat(related(incidents.getFirst())).containsExactly("node@m1 2", "node 3");
  }

  @Test
  void aMachineWithoutItsDatabaseTellsItsOwnEvents() {
    RecordSource own = RecordSource.of(new BadNight().starts(5, "0.3.0").records());
    RecordSource machine =
        new RecordSource() {
          @Override
          public List<String> streams() {
            return List.of();
          }

          @Override
          public List<String> allStreams() {
            return List.of("node@m1");
          }

          @Override
          public void read(String stream, long from, Visitor visitor) {
            own.read("node", from, visitor);
          }
        };

    assertThat(MissedStory.of(machine, Histories.CODECS, Long.MAX_VALUE).story().toString())
        .contains("Started version", "in its database");
  }

  @Test
  void aRestoreIsNotTakenForAStalledChain() {
    assertThat(told(BadNight.sample("")).only(Kind.INTERRUPTED).getFirst().sentence().text())
        .contains("may not know what it missed");
  }
}
