package org.alphadelta.journal.inspect.explain;

import static org.alphadelta.journal.inspect.explain.BadNight.millis;
import static org.alphadelta.journal.inspect.explain.BadNight.ofObserver;
import static org.alphadelta.journal.inspect.explain.BadNight.ofValidator;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.explain.Incident.Kind;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.junit.jupiter.api.Test;

class IncidentStoryTest {
  private static IncidentStory told(List<JournalRecord> records) {
    return IncidentStory.of(RecordSource.of(records), Histories.CODECS, Long.MAX_VALUE);
  }

  private static IncidentStory joined(BadNight... nights) {
    return IncidentStory.of(
        IntStream.range(0, nights.length)
            .mapToObj(
                i ->
                    ObservedJournal.read(
                        "v" + (i + 1),
                        RecordSource.of(nights[i].records()),
                        Histories.CODECS,
                        Long.MAX_VALUE))
            .toList());
  }

  /** Returns each incident as its kind, its observations, and its unexplained seconds. */
  private static List<String> outline(IncidentStory story) {
    return story.incidents().stream()
        .map(
            one ->
                one.kind().label()
                    + " "
                    + one.lines().stream()
                        .map(Incident.Line::best)
                        .map(seen -> (seen.label() + " " + seen.origin()).strip())
                        .toList()
                    + one.unexplained().stream()
                        .map(part -> " ?" + part.lengthMillis() / 1_000)
                        .collect(Collectors.joining()))
        .toList();
  }

  private static void assertUnrecorded(IncidentStory story, long from, long until) {
    assertThat(story.incidentsOf(Kind.UNRECORDED))
        .extracting(Incident::span)
        .containsExactly(new TimeSpan(from, until));
  }

  @Test
  void anOutageOfBothChainsIsOneIncidentWithItsEvents() {
    IncidentStory story = told(BadNight.sample(""));

    assertThat(outline(story))
        .containsExactly(
            "missed [stopped, missed] ?25",
            "missed [signer-away, missed]",
            "absent [absent]",
            "stalled [chain-stalled] ?900",
            "unrecorded [unrecorded]",
            "interrupted [unclean-restart, restored]");
    assertThat(story.incidents().getFirst().lead().heights())
        .extracting(Observation.Heights::missed)
        .containsExactly(3_630L, 3_600L);
    assertThat(story.summary()).contains("7830");
  }

  @Test
  void aPeriodSelectsByTheTimesOfTheBlocks() {
    IncidentStory story = told(BadNight.sample(""));

    assertThat(story.limitToPeriod(millis(4_000), millis(4_001)).incidents()).hasSize(1);
    assertThat(story.limitToPeriod(millis(7_231), millis(8_000)).incidents()).isEmpty();
  }

  @Test
  void theJournalEndsWithItsLastEventEvenAfterAWrongClock() {
    assertThat(
            told(new BadNight().starts(3_600, "0.4.0").starts(50, "0.4.0").records()).endsMillis())
        .isEqualTo(millis(50));
  }

  @Test
  void saysWhatTheJournalCannotKnow() {
    List<JournalRecord> night = BadNight.sample("");
    assertUnrecorded(told(night), millis(25_000), millis(27_990));
    assertUnrecorded(told(night).limitToPeriod(millis(-5), millis(5)), 0, millis(0));

    assertUnrecorded(told(List.of(night.get(0), night.get(3))), millis(0), millis(7_200));
    assertUnrecorded(
        IncidentStory.of(RecordSource.of(night), Histories.CODECS, 1), 0, millis(28_000));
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
            .missed(ChainKind.ALPHA, 100, 110)
            .condition("chain-stalled", 200, 300)
            .at(600, sum);

    assertThat(told(night.records()).incidents())
        .extracting(Incident::kind)
        .containsExactly(Kind.MISSED, Kind.MISSED, Kind.STALLED);
  }

  @Test
  void aPauseThatHaltsTheChainIsAnIncidentAndExplainsTheStallOfOthers() {
    BadNight waiting = ofValidator(1).condition("chain-stalled", 100, 158);
    BadNight frozen = ofValidator(2).condition("node-paused", 100, 157);

    assertThat(outline(told(frozen.records()))).containsExactly("interrupted [node-paused]");
    assertThat(outline(told(waiting.records()))).containsExactly("stalled [chain-stalled] ?58");
    assertThat(outline(joined(waiting, frozen)))
        .containsExactly("stalled [chain-stalled v1, node-paused v2]");
  }

  @Test
  void aFrozenAndAKilledValidatorAreOneIncident() {
    BadNight witness = ofValidator(1).absent(100, 120).stall(120, 162, 2, 3);
    BadNight frozen =
        ofValidator(2).condition("node-paused", 100, 162).missed(ChainKind.ALPHA, 100, 120);
    BadNight killed = ofValidator(3).condition("margin-lost", 105, 110).starts(200, "1");
    IncidentStory story = joined(witness, frozen, killed);

    assertThat(outline(story))
        .containsExactly(
            "missed [missed v2, node-paused v2, unclean-restart v3, chain-stalled v1]");
    assertThat(story.incidents().getFirst().lines().get(2).span())
        .isEqualTo(new TimeSpan(millis(110), millis(200)));
  }

  @Test
  void anObserverThatWasSwitchedOffExplainsNoStall() {
    NodeEvent stop = new NodeEvent.NodeStopped(0, "told to stop");
    for (BadNight waiting :
        List.of(ofValidator(1).stall(100, 158), ofValidator(1).stall(100, 158, 3))) {
      for (BadNight observer :
          List.of(
              ofObserver().at(90, stop),
              ofObserver().starts(160, "1"),
              new BadNight().condition("too-few-peers", 90, 160))) {
        assertThat(joined(waiting, observer).incidentsOf(Kind.STALLED))
            .flatExtracting(Incident::unexplained)
            .containsExactly(new TimeSpan(millis(100), millis(158)));
      }
    }
  }

  @Test
  void anObserverThatWasOffDoesNotExplainTheStallThatItSawItself() {
    BadNight stopped = ofObserver().stallsAtHeight(100, 7);
    stopped.at(110, new NodeEvent.NodeStopped(0, "told to stop"));
    for (BadNight observer : List.of(stopped, ofObserver().stallsAtHeight(100, 7))) {
      observer
          .starts(150, "1")
          .stallsAtHeight(151, 7)
          .at(160, new NodeEvent.ConditionEnded("chain-stalled", "alpha g0", Optional.of(9_000L)));

      assertThat(told(observer.records()).incidents())
          .flatExtracting(Incident::unexplained)
          .containsExactly(new TimeSpan(millis(100), millis(160)));
    }
  }

  /** The halt has cost it no height, and only an event before the window names it. */
  @Test
  void aKillExplainsAHaltEvenIfOnlyTheNewestEventsAreRead() {
    EventCodecs codecs = Histories.CODECS.withNetworkOfPair(Histories.PAIR);
    RecordSource witness = RecordSource.of(ofValidator(1).stall(100, 158, 2).records());
    BadNight killed = ofValidator(2).condition("proposal-open", 10, 20).starts(157, "1");
    ObservedJournal newest =
        ObservedJournal.read("v2", RecordSource.of(killed.records()), codecs, 2);
    IncidentStory story =
        IncidentStory.of(List.of(ObservedJournal.read("v1", witness, codecs, 9), newest));

    assertThat(newest.validator().map(Address::key)).contains(BadNight.validator(2).firstKey());
    assertThat(outline(story)).contains("stalled [unclean-restart v2, chain-stalled v1]");
  }

  @Test
  void theSearchForAnObserversValidatorDoesNotGrowWithItsJournal() {
    BadNight observer = ofObserver();
    for (int second = 10; second < 3 * ObservedJournal.FIRST_EVENTS; second++) {
      observer.starts(second, "1");
    }
    AtomicInteger read = new AtomicInteger();
    RecordSource source =
        RecordSource.of(observer.records()).withEntryCallback(read::incrementAndGet);
    source.readLastSequence(Streams.NODE);
    int toFindTheEnd = read.getAndSet(0);

    assertThat(ObservedJournal.read("", source, Histories.CODECS, 2).validator()).isEmpty();
    assertThat(read.get() - toFindTheEnd).isLessThan(2 * ObservedJournal.FIRST_EVENTS);
  }

  @Test
  void aKillDoesNotDrawInWhatHappenedWhileItsValidatorStillVoted() {
    BadNight killed = ofValidator(2).starts(300, "1").missed(ChainKind.ALPHA, 200, 303);
    BadNight other = ofValidator(1).missed(ChainKind.ALPHA, 100, 100);

    assertThat(outline(joined(other, killed)))
        .containsExactly("missed [missed v1] ?0", "missed [unclean-restart v2, missed v2]");
  }

  @Test
  void aKilledObserverDoesNotJoinTheIncidentsBeforeItsStart() {
    BadNight validator = ofValidator(1).stall(100, 120).stall(200, 220);

    assertThat(joined(validator, ofObserver().starts(300, "1")).incidents())
        .extracting(Incident::kind)
        .containsExactly(Kind.STALLED, Kind.STALLED, Kind.INTERRUPTED);
  }

  /** It may be a candidate, may have left the committee, or may run other chains. */
  @Test
  void aValidatorThatAStallDoesNotLackDoesNotExplainIt() {
    BadNight other = ofValidator(2).condition("node-paused", 100, 157);

    assertThat(outline(joined(ofValidator(1).stall(100, 158, 3), other)))
        .containsExactly("stalled [chain-stalled v1, node-paused v2] ?58");
  }

  @Test
  void aStallNamesTheValidatorsThatWentMissingLater() {
    List<Integer> numbers = List.of(2, 3);
    var keys = numbers.stream().map(n -> BadNight.validator(n).firstKey()).toList();
    BadNight night =
        ofValidator(1)
            .at(
                100,
                new NodeEvent.ConditionStarted(
                    "chain-stalled",
                    "alpha g0",
                    millis(100),
                    "why",
                    keys.subList(0, 1),
                    Optional.empty(),
                    0))
            .at(110, new NodeEvent.ConditionChanged("chain-stalled", "alpha g0", "more", keys));

    assertThat(told(night.records()).incidents().getFirst().lead().validators())
        .extracting(Address::key)
        .isEqualTo(keys);
  }

  @Test
  void aStallAtTheSameHeightLastsAcrossACrash() {
    BadNight night =
        ofValidator(1)
            .stallsAtHeight(600, 7)
            .starts(3_000, "1")
            .stallsAtHeight(3_001, 7)
            .at(
                3_100,
                new NodeEvent.ConditionEnded("chain-stalled", "alpha g0", Optional.of(99_000L)))
            .stallsAtHeight(4_000, 8);

    assertThat(told(night.records()).incidents())
        .extracting(Incident::span)
        .containsExactly(
            new TimeSpan(millis(600), millis(3_100)), new TimeSpan(millis(4_000), TimeSpan.OPEN));
  }

  @Test
  void aListShowsBesideAGapOnlyTheObstaclesOfItsOwnTime() {
    BadNight first =
        ofValidator(1).condition("disk-slow", 100, 120).missed(ChainKind.ALPHA, 100, 200);
    BadNight second =
        ofValidator(2).condition("node-paused", 190, 300).missed(ChainKind.ALPHA, 190, 300);

    assertThat(joined(first, second).indexByRecord())
        .hasEntrySatisfying(
            second.records().getLast().link(),
            text -> assertThat(text.get()).contains("node-paused").doesNotContain("disk-slow"));
  }

  @Test
  void aStateThatLastsForDaysIsToldOnceAndJoinsNoLaterIncidents() {
    BadNight night =
        ofValidator(1)
            .condition("link-slow", 100, 900_000)
            .condition("disk-low", 100, 900_000)
            .absent(100, 900_000)
            .stall(10_000, 10_020)
            .stall(20_000, 20_020);
    IncidentStory story = told(night.records());

    assertThat(outline(story))
        .containsExactly(
            "absent [absent, link-slow, disk-low]",
            "stalled [chain-stalled]",
            "stalled [chain-stalled]");
    assertThat(story.incidents().getLast().lasting())
        .extracting(Observation::label)
        .containsExactly("link-slow");
  }

  @Test
  void repetitionsGiveWaySoThatAnIncidentFitsOnAScreen() {
    BadNight night = ofValidator(1).missed(ChainKind.ALPHA, 100, 2_000);
    for (long second = 100; second < 1_900; second += 20) {
      night.condition("disk-slow", second, second + 5);
    }
    IncidentStory story = told(night.condition("clock-jumped", 1_990, 1_991).records());

    assertThat(story.toText()).hasSizeLessThan(24);
    assertThat(outline(story)).singleElement().asString().contains("missed, ", "clock-jumped");
  }

  @Test
  void theLastLossOfTheSeatEndsTheRunOfAFormerCluster() {
    BadNight night =
        ofValidator(1)
            .at(1, new NodeEvent.SeatTaken("m2", 1, "free"))
            .at(30, new NodeEvent.SeatLost("m2", 1, "maintenance"))
            .starts(40, "1");

    assertThat(outline(told(night.records()))).containsExactly("interrupted [seat-lost]");
  }

  @Test
  void journalsThatBeganTogetherAreCompleteFromTheFirstBeginning() {
    IncidentStory story = joined(ofValidator(1), ofValidator(2), new BadNight().starts(60, "1"));

    assertUnrecorded(story.limitToPeriod(story.beginsMillis(), millis(99)), 0, millis(60));
  }

  @Test
  void aStallThatSeveralNodesSawIsToldOnce() {
    assertThat(
            outline(
                joined(
                    ofValidator(1).condition("chain-stalled", 100, 120),
                    ofValidator(2).condition("chain-stalled", 101, 120))))
        .containsExactly("stalled [chain-stalled v1] ?20");
  }

  @Test
  void anEffectExplainsNothingByItself() {
    BadNight night =
        ofValidator(1)
            .condition("node-suspended", 100, 125)
            .condition("node-behind", 126, 160)
            .missed(ChainKind.ALPHA, 100, 160)
            .condition("node-behind", 300, 360)
            .condition(
                "not-signing", 320, 360, "this validator has voted on none of the last 20 blocks")
            .missed(ChainKind.ALPHA, 300, 360);

    assertThat(outline(told(night.records())))
        .containsExactly(
            "missed [missed, node-suspended, node-behind]",
            "missed [missed, node-behind, not-signing] ?60");
  }

  @Test
  void aFaultDoesNotExplainAnEarlierMiss() {
    BadNight night =
        ofValidator(1).condition("disk-slow", 104, 106).missed(ChainKind.ALPHA, 100, 100);

    assertThat(outline(told(night.records()))).containsExactly("missed [missed, disk-slow] ?0");
  }

  @Test
  void anotherValidatorsFaultDoesNotExplainAMiss() {
    assertThat(
            outline(
                joined(
                    ofValidator(1).missed(ChainKind.ALPHA, 100, 120),
                    ofValidator(2).condition("disk-slow", 100, 120))))
        .containsExactly("missed [missed v1, disk-slow v2] ?20");
  }

  @Test
  void aNormalStopIsToldAndExplainsAnAbsence() {
    NodeEvent stop = new NodeEvent.NodeStopped(0, "told to stop");
    BadNight stopped = ofValidator(2).at(50, stop).starts(51, "1").at(100, stop);

    assertThat(outline(told(stopped.records())))
        .containsExactly("interrupted [stopped]", "interrupted [stopped]");
    assertThat(outline(joined(ofValidator(1).absent(101, 900), stopped)))
        .containsExactly("interrupted [stopped v2]", "absent [stopped v2, absent v1]");
  }

  @Test
  void aKillAfterAQuietDayIsNotTakenForADayOfDowntime() {
    BadNight killed = ofValidator(2).starts(86_400, "1").missed(ChainKind.ALPHA, 86_300, 86_401);
    BadNight other = ofValidator(1).condition("chain-stalled", 500, 520).absent(86_300, 86_401);

    assertThat(outline(joined(other, killed)))
        .containsExactly(
            "stalled [chain-stalled v1] ?20", "missed [unclean-restart v2, missed v2]");
  }

  @Test
  void aClockThatWasSetBackBreaksNothing() {
    BadNight night =
        ofValidator(1)
            .at(5_000, new NodeEvent.NodeStopped(10, "disk"))
            .starts(1_400, "1")
            .missed(ChainKind.ALPHA, 5_001, 5_004);

    assertThat(outline(told(night.records()))).containsExactly("missed [stopped, missed]");
  }

  @Test
  void theHeadlinesNameTheNodesThatSawAStall() {
    IncidentStory story = joined(ofValidator(1), ofValidator(2).stall(100, 120));

    assertThat(List.of(story.summary(), story.incidents().getFirst().headline()))
        .allSatisfy(line -> assertThat(line).contains("on v2").doesNotContain("v1"));
  }

  @Test
  void theHeadlinesNameEveryValidatorThatSignedTwice() {
    List<PublicKey> keys =
        List.of(BadNight.validator(3).firstKey(), BadNight.validator(4).firstKey());
    BadNight night =
        ofValidator(1)
            .condition("disk-slow", 100, 120)
            .at(
                121,
                new NodeEvent.ConditionStarted(
                    "evidence-found",
                    "node",
                    millis(121),
                    "why",
                    keys.subList(0, 1),
                    Optional.empty(),
                    0))
            .at(122, new NodeEvent.ConditionChanged("evidence-found", "node", "why", keys));
    IncidentStory story = told(night.records());

    for (PublicKey key : keys) {
      String offender =
          new Address(Histories.PAIR.chain(ChainKind.ALPHA).network(), key).toString();
      assertThat(story.summary()).contains(offender);
      assertThat(story.incidents().getFirst().headline()).contains(offender);
    }
  }

  @Test
  void anObstacleThatHadEndedIsNotSaidToHoldMeanwhile() {
    BadNight back = ofValidator(1).condition("node-paused", 50, 98);
    BadNight slow =
        ofValidator(2).condition("disk-slow", 100, 120).missed(ChainKind.ALPHA, 100, 120);

    assertThat(joined(back, slow).indexByRecord())
        .hasEntrySatisfying(
            slow.records().getLast().link(),
            text ->
                assertThat(text.get()).containsSubsequence("disk-slow", "before", "node-paused"));
  }

  @Test
  void whatBeganByAWrongClockIsDatedByItsEnd() {
    BadNight night = ofValidator(1);
    for (String code : List.of("clock-wrong", "disk-slow")) {
      night.at(
          700,
          new NodeEvent.ConditionStarted(
              code, "node", millis(700), "why", List.of(), Optional.empty(), 0));
    }
    night
        .at(110, new NodeEvent.ConditionEnded("disk-slow", "node", Optional.of(10_000L)))
        .at(120, new NodeEvent.ConditionEnded("clock-wrong", "node", Optional.of(20_000L)))
        .at(140, new NodeEvent.NodeStopped(0, "told to stop"));
    IncidentStory story = told(night.records());

    assertThat(outline(story))
        .containsExactly("interrupted [disk-slow, clock-wrong]", "interrupted [stopped]");
    assertThat(story.incidents().getFirst().span())
        .isEqualTo(new TimeSpan(millis(100), millis(120)));
  }

  @Test
  void twoCopiesOfAJournalCountOnce() {
    BadNight night =
        ofValidator(1).condition("disk-slow", 100, 120).missed(ChainKind.ALPHA, 100, 120);

    assertThat(outline(joined(night, night))).containsExactly("missed [missed v1, disk-slow v1]");
  }
}
