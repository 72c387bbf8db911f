package org.alphadelta.journal.inspect.explain;

import static org.alphadelta.journal.inspect.explain.BadNight.millis;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Suppliers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.journal.inspect.read.Horizon;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.SkippedPast;
import org.alphadelta.journal.inspect.read.StoppedJournal;
import org.alphadelta.journal.inspect.read.Timeline;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A question about a recent time skips the past, and gets the answer of a whole reading. */
class LongPastTest {
  private static final long HOUR = 3_600;
  private static final long DAY = 24 * HOUR;

  @TempDir private Path directory;
  private final BadNight night = BadNight.ofValidator(1);
  private final Supplier<IncidentStory> whole =
      Suppliers.memoize(
          () ->
              IncidentStory.of(RecordSource.of(night.records()), Histories.CODECS, Long.MAX_VALUE));

  private void addRoutine(long from, long until) {
    for (long second = from; second < until; second += HOUR) {
      night.condition("link-slow", second, second + 20);
    }
  }

  private RecordSource store(List<JournalRecord> records) {
    Forgery.write(directory, records.iterator());
    return StoppedJournal.of(directory).source();
  }

  private static IncidentStory readSince(RecordSource source, long second) {
    return IncidentStory.since(
        millis(second),
        horizon ->
            List.of(
                ObservedJournal.read(
                    "",
                    source,
                    Histories.CODECS,
                    Long.MAX_VALUE,
                    new Horizon(horizon),
                    Long.MAX_VALUE)));
  }

  private String assertTellsAllSince(RecordSource source, long second) {
    List<String> told =
        readSince(source, second).limitToPeriod(millis(second), Long.MAX_VALUE).toText();
    assertThat(told)
        .as("since second %s", second)
        .isEqualTo(whole.get().limitToPeriod(millis(second), Long.MAX_VALUE).toText());
    return String.join("\n", told);
  }

  private IncidentStory assertTellsAllBetween(RecordSource source, long first, long last) {
    IncidentStory story =
        IncidentStory.between(
            millis(first),
            millis(last),
            (horizon, latest) ->
                List.of(
                    ObservedJournal.read(
                        "",
                        source,
                        Histories.CODECS,
                        Long.MAX_VALUE,
                        new Horizon(horizon),
                        latest)));
    assertThat(story.limitToPeriod(millis(first), millis(last)).toText())
        .as("from second %s to %s", first, last)
        .isEqualTo(whole.get().limitToPeriod(millis(first), millis(last)).toText());
    return story;
  }

  @Test
  void keepsNothingFromLongAfterAPeriod() {
    for (long second = HOUR; second < 10 * DAY; second += HOUR) {
      night.condition("link-slow", second, second + 20);
      night.missed(ChainKind.ALPHA, second + 600, second + 610);
    }

    assertThat(assertTellsAllBetween(RecordSource.of(night.records()), DAY, 2 * DAY).incidents())
        .hasSizeBetween(48, 60);
  }

  @Test
  void explainsAllOfAnOutageThatOutlastsAPeriod() {
    for (long second = DAY; second < 3 * DAY; second += HOUR) {
      if (second > 2 * DAY) {
        night.condition("link-slow", second, second + 20);
      }
      night.missed(ChainKind.ALPHA, second, second + HOUR - 1);
    }

    assertThat(assertTellsAllBetween(RecordSource.of(night.records()), DAY, DAY + HOUR).summary())
        .contains(2 * DAY + " heights");
  }

  @Test
  void keepsNothingFromLongAfterAnOutageThatOutlastsAPeriod() {
    night.missed(ChainKind.ALPHA, DAY, DAY + 5 * HOUR);
    addRoutine(DAY + 6 * HOUR, 20 * DAY);

    assertThat(assertTellsAllBetween(RecordSource.of(night.records()), DAY, DAY + HOUR).incidents())
        .hasSizeLessThan(40);
  }

  @Test
  void readsTheJournalOnlyTwiceWhileTheChainIsStillStalled() {
    night.stallsAtHeight(HOUR, 7);
    addRoutine(2 * HOUR, 3 * DAY);
    RecordSource source = RecordSource.of(night.records());
    AtomicLong readings = new AtomicLong();

    IncidentStory story =
        IncidentStory.between(
            0,
            millis(2 * HOUR),
            (horizon, latest) -> {
              readings.incrementAndGet();
              return List.of(
                  ObservedJournal.read(
                      "", source, Histories.CODECS, Long.MAX_VALUE, new Horizon(horizon), latest));
            });

    assertThat(story.toText()).isEqualTo(whole.get().toText());
    assertThat(readings).hasValue(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readsTheNotesOfAListingOnlyAsFarAsItGoes(boolean isClockSetBack) {
    for (long second = HOUR; second < 40 * DAY; second += 6 * HOUR) {
      night.condition("link-slow", second, second + 20);
      night.missed(ChainKind.ALPHA, second + 5, second + 15);
    }
    RecordSource source = RecordSource.of(night.records());
    List<JournalRecord> gaps =
        night.records().stream()
            .filter(record -> IncidentStory.isMissOrStallEvent(Histories.CODECS.decode(record)))
            .toList();
    List<Integer> kept = new ArrayList<>();
    GapNotes notes =
        new GapNotes(
            (since, until) -> {
              IncidentStory story =
                  IncidentStory.between(
                      since,
                      until,
                      (horizon, latest) ->
                          List.of(
                              ObservedJournal.read(
                                  "",
                                  source,
                                  Histories.CODECS,
                                  Long.MAX_VALUE,
                                  new Horizon(horizon),
                                  latest)));
              kept.add(story.incidents().size());
              return story;
            },
            true,
            true);
    var expected = whole.get().indexByRecord();

    for (int line = 0; line < 10; line++) {
      int number = 80 + (isClockSetBack ? -line : line);
      JournalRecord gap = gaps.get(number);
      assertThat(notes.describe(gap, millis(HOUR + number * 6 * HOUR + 15)))
          .contains(expected.get(gap.link()).get());
    }

    assertThat(kept).hasSize(2).allMatch(count -> count < gaps.size() * 0.6);
    assertThat(kept.getFirst()).isLessThan(12);
  }

  @Test
  void followsMissedHeightsAcrossALongPauseOfTheChain() {
    night.missed(ChainKind.ALPHA, DAY, DAY + 9);
    night.at(
        3 * DAY,
        new DutyEvent.HeightsMissed(
            Histories.PAIR.chain(ChainKind.ALPHA),
            BadNight.validator(1),
            DAY + 10,
            DAY + 19,
            10,
            millis(2 * DAY),
            millis(2 * DAY + 9),
            Optional.empty(),
            Optional.empty()));

    assertThat(assertTellsAllBetween(RecordSource.of(night.records()), DAY, DAY + HOUR).summary())
        .contains("20 heights");
  }

  @Test
  void followsAChainOfConditionsBeyondAPeriod() {
    for (long second = DAY; second < DAY + 5 * HOUR; second += 300) {
      night.condition("link-slow", second, second + 299);
    }

    assertTellsAllBetween(RecordSource.of(night.records()), DAY, DAY + HOUR);
  }

  @Test
  void decodesAndKeepsOnlyTheRecentEvents() {
    addRoutine(HOUR, 30 * DAY);
    RecordSource files = store(night.records());
    AtomicLong decoded = new AtomicLong();
    Timeline.skippingPast(files, List.of(Streams.NODE), new Horizon(millis(29 * DAY)))
        .forEachRemaining(item -> decoded.incrementAndGet());

    assertThat(decoded).hasValueBetween(48, 100);
    assertTellsAllSince(files, 29 * DAY);
    for (RecordSource source : List.of(files, RecordSource.of(night.records()))) {
      assertThat(readSince(source, 29 * DAY).incidents()).hasSizeBetween(24, 30);
    }
  }

  @Test
  void tellsAConditionThatBeganLongBefore() {
    night.at(1_800, started("disk-low", 1_800));
    addRoutine(HOUR, 30 * DAY);

    assertThat(assertTellsAllSince(store(night.records()), 29 * DAY)).contains("disk-low");
  }

  @Test
  void forgetsAConditionOfAnEarlierRun() {
    night.at(1_800, started("disk-low", 1_800)).starts(2_000, "1").starts(2_500, "1");
    addRoutine(HOUR, 30 * DAY);

    assertThat(assertTellsAllSince(store(night.records()), 29 * DAY)).doesNotContain("disk-low");
  }

  private static NodeEvent started(String code, long second) {
    return new NodeEvent.ConditionStarted(
        code, "data", millis(second), "why", List.of(), Optional.empty(), 0);
  }

  @Test
  void countsAllHeightsOfAnOutageThatBeganLongBefore() {
    addRoutine(HOUR, 20 * DAY);
    for (long second = 20 * DAY + 60; second < 30 * DAY; second += HOUR) {
      night.missed(ChainKind.ALPHA, second, second + HOUR - 1);
    }

    assertThat(assertTellsAllSince(store(night.records()), 29 * DAY))
        .contains(10 * DAY + " heights");
  }

  @Test
  void readsAJournalThatCannotBeSkimmedAtMostTwice() {
    for (long second = 60; second < 30 * DAY; second += HOUR) {
      night.missed(ChainKind.ALPHA, second, second + HOUR - 1);
    }
    RecordSource export = RecordSource.of(night.records());
    AtomicLong readings = new AtomicLong();

    IncidentStory story =
        IncidentStory.since(
            millis(29 * DAY),
            horizon -> {
              readings.incrementAndGet();
              return List.of(
                  ObservedJournal.read(
                      "",
                      export,
                      Histories.CODECS,
                      Long.MAX_VALUE,
                      new Horizon(horizon),
                      Long.MAX_VALUE));
            });

    assertThat(story.summary()).contains(30 * DAY + " heights");
    assertThat(readings).hasValue(2);
  }

  @Test
  void datesAStallByItsFirstReportBeforeALongStop() {
    night.stallsAtHeight(600, 7);
    addRoutine(HOUR, 2 * DAY);
    night
        .at(2 * DAY, new NodeEvent.NodeStopped(0, "told"))
        .starts(29 * DAY, "1")
        .at(29 * DAY, new NodeEvent.ConditionEnded("chain-stalled", "alpha g0", Optional.empty()))
        .stallsAtHeight(29 * DAY + 60, 7);

    assertTellsAllSince(store(night.records()), 29 * DAY + HOUR);
  }

  @Test
  void forgetsAStallThatHasEnded() {
    night
        .stallsAtHeight(600, 7)
        .at(700, new NodeEvent.ConditionEnded("chain-stalled", "alpha g0", Optional.of(100_000L)));
    addRoutine(HOUR, 30 * DAY);
    RecordSource files = store(night.records());

    assertThat(readSince(files, 29 * DAY).incidents()).noneMatch(Incident::hasStall);
  }

  @Test
  void findsTheEventsFromBeforeTheClockWasSetBack() {
    addRoutine(HOUR, 10 * DAY);
    night.condition("disk-slow", 29 * DAY + 100, 29 * DAY + 200);
    addRoutine(10 * DAY, 28 * DAY);

    assertThat(assertTellsAllSince(store(night.records()), 29 * DAY)).contains("disk-slow");
  }

  @Test
  void findsAnEventThatIsDatedAfterItsRecord() {
    addRoutine(HOUR, 10 * DAY);
    night.at(10 * DAY, started("disk-slow", 29 * DAY));
    long sequence = night.records().size();
    addRoutine(11 * DAY, 28 * DAY);

    SkippedPast past = new Horizon(millis(29 * DAY)).findPast(store(night.records()), Streams.NODE);

    assertThat(past.last()).isPositive().isLessThan(sequence);
  }

  @Test
  void skipsNothingAfterAMissingRecord() {
    addRoutine(HOUR, 30 * DAY);
    List<JournalRecord> records = new ArrayList<>(night.records());
    records.remove(100);

    assertThat(new Horizon(millis(29 * DAY)).findPast(store(records), Streams.NODE).last())
        .isLessThan(100);
  }

  @Test
  void explainsAJoinFromItsLandmarks() {
    addRoutine(HOUR, 10 * DAY);
    night.at(
        10 * DAY, new HomeEvent.Restored(millis(10 * DAY), "nightly", 1, List.of(), List.of()));
    addRoutine(11 * DAY, 30 * DAY);
    List<JournalRecord> records = new ArrayList<>(night.records());
    records.addAll(Histories.stream("genesis", Histories.genesis()));

    Story story = NodeStories.explainJoin(Optional.empty(), store(records), Histories.CODECS);

    assertThat(story.toString()).contains("nightly");
    assertThat(story)
        .isEqualTo(
            NodeStories.explainJoin(Optional.empty(), RecordSource.of(records), Histories.CODECS));
  }

  @ParameterizedTest
  @Tag("campaign")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void tellsADrawnHistoryFromAnyTime(long seed) {
    Random random = new Random(seed);
    long second = 100;
    while (second < 20 * DAY) {
      long end = second + 1 + random.nextInt(random.nextInt(8) == 0 ? 9_000 : 60);
      switch (random.nextInt(8)) {
        case 0 -> night.at(second, new NodeEvent.NodeStopped(0, "told")).starts(end, "1");
        case 1 -> night.starts(end, "1");
        case 2 -> night.stall(second, end, 2);
        case 3 -> night.absent(second, end);
        case 4 -> night.missed(ChainKind.ALPHA, second, end);
        case 5 -> night.condition("signer-away", second, end).missed(ChainKind.DELTA, second, end);
        default -> night.condition("link-slow", second, end);
      }
      second = end + 31 + random.nextInt(4_000);
    }
    RecordSource files = store(night.records());

    for (int i = 0; i < 8; i++) {
      assertTellsAllSince(files, random.nextLong(20 * DAY));
    }
    for (int i = 0; i < 3; i++) {
      long first = random.nextLong(20 * DAY);
      assertTellsAllBetween(files, first, first + random.nextLong(DAY));
    }
  }
}
