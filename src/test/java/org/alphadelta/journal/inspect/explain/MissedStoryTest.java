package org.alphadelta.journal.inspect.explain;

import static org.alphadelta.journal.inspect.explain.BadNight.millis;
import static org.alphadelta.journal.inspect.explain.BadNight.ofValidator;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.explain.Incident.Kind;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.junit.jupiter.api.Test;

class MissedStoryTest {
  private static MissedStory told(List<JournalRecord> records) {
    return MissedStory.of(RecordSource.of(records), Histories.CODECS, Long.MAX_VALUE);
  }

  private static MissedStory joined(BadNight... nights) {
    return MissedStory.of(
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
  private static List<String> outline(MissedStory story) {
    return story.incidents().stream()
        .map(
            one ->
                one.kind().label()
                    + " "
                    + one.meanwhile().observations().stream()
                        .map(seen -> (seen.label() + " " + seen.origin()).strip())
                        .toList()
                    + one.meanwhile().unexplained().stream()
                        .map(part -> " ?" + part.lengthMillis() / 1_000)
                        .collect(Collectors.joining()))
        .toList();
  }

  private static void assertUnrecorded(MissedStory story, long from, long until) {
    assertThat(story.incidentsOf(Kind.UNRECORDED))
        .extracting(Incident::span)
        .containsExactly(new TimeSpan(from, until));
  }

  @Test
  void anOutageOfBothChainsIsOneIncidentWithItsEvents() {
    MissedStory story = told(BadNight.sample(""));

    assertThat(outline(story))
        .containsExactly(
            "missed [stopped] ?25",
            "missed [signer-away]",
            "absent []",
            "stalled [chain-stalled] ?900",
            "unrecorded []",
            "interrupted [restored]",
            "interrupted [unclean-restart]");
    assertThat(story.incidents().getFirst().heights())
        .extracting(Incident.Heights::missed)
        .containsExactly(3_630L, 3_600L);
    assertThat(story.summary()).contains("7830");
  }

  @Test
  void aPeriodSelectsByTheTimesOfTheBlocks() {
    MissedStory story = told(BadNight.sample(""));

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
        MissedStory.of(RecordSource.of(night), Histories.CODECS, 1), 0, millis(28_000));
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
        .containsExactly("stalled [node-paused v2, chain-stalled v1]");
  }

  @Test
  void aFaultOnOtherChainsDoesNotExplainAStall() {
    BadNight remaining = ofValidator(1).condition("chain-stalled", 100, 158);
    BadNight mover = ofValidator(2).upgrades(50).condition("node-paused", 100, 157);

    assertThat(outline(joined(remaining, mover)))
        .containsExactly(
            "stalled [chain-stalled v1, node-paused v2] ?58", "interrupted [node-paused v2]");
  }

  @Test
  void aFaultBeforeItsValidatorsUpgradeExplainsAStallOfEitherGeneration() {
    BadNight late = ofValidator(2).condition("node-paused", 100, 157).upgrades(158);

    for (BadNight waiting : List.of(ofValidator(1), ofValidator(1).upgrades(50))) {
      assertThat(outline(joined(waiting.condition("chain-stalled", 100, 158), late)))
          .containsExactly("stalled [node-paused v2, chain-stalled v1]");
    }
  }

  @Test
  void journalsThatBeganTogetherAreCompleteFromTheFirstBeginning() {
    MissedStory story = joined(ofValidator(1), ofValidator(2), new BadNight().starts(60, "1"));

    assertUnrecorded(story.limitToPeriod(story.beginsMillis(), millis(99)), 0, millis(60));
  }

  @Test
  void aStallHasTheViewOfEachNode() {
    assertThat(
            outline(
                joined(
                    ofValidator(1).condition("chain-stalled", 100, 120),
                    ofValidator(2).condition("chain-stalled", 101, 120))))
        .containsExactly("stalled [chain-stalled v1, chain-stalled v2] ?20");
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
            "missed [node-suspended, node-behind]", "missed [node-behind, not-signing] ?60");
  }

  @Test
  void aFaultDoesNotExplainAnEarlierMiss() {
    BadNight night =
        ofValidator(1).condition("disk-slow", 104, 106).missed(ChainKind.ALPHA, 100, 100);

    assertThat(outline(told(night.records())))
        .containsExactly("missed [] ?0", "interrupted [disk-slow]");
  }

  @Test
  void anotherValidatorsFaultDoesNotExplainAMiss() {
    assertThat(
            outline(
                joined(
                    ofValidator(1).missed(ChainKind.ALPHA, 100, 120),
                    ofValidator(2).condition("disk-slow", 100, 120))))
        .containsExactly("missed [disk-slow v2] ?20", "interrupted [disk-slow v2]");
  }

  @Test
  void aNormalStopIsNoIncidentButExplainsAnAbsence() {
    NodeEvent stop = new NodeEvent.NodeStopped(0, "told to stop");
    BadNight stopped = ofValidator(2).at(50, stop).starts(51, "1").at(100, stop);

    assertThat(told(stopped.records()).incidents()).isEmpty();
    assertThat(outline(joined(ofValidator(1).absent(101, 900), stopped)))
        .containsExactly("absent [stopped v2]");
  }

  @Test
  void aNodesOwnRestartIsNotListedUnderTheAbsenceThatItReports() {
    BadNight restarted = ofValidator(1).starts(100, "1").absent(101, 120);
    assertThat(outline(told(restarted.records())))
        .containsExactly("interrupted [unclean-restart]", "absent []");
  }

  @Test
  void aKillAfterAQuietDayIsNotTakenForADayOfDowntime() {
    BadNight killed = ofValidator(2).starts(86_400, "1").missed(ChainKind.ALPHA, 86_300, 86_401);
    BadNight other = ofValidator(1).condition("chain-stalled", 500, 520).absent(86_300, 86_401);

    assertThat(outline(joined(other, killed)))
        .containsExactly("stalled [chain-stalled v1] ?20", "missed [unclean-restart v2]");
  }

  @Test
  void aClockThatWasSetBackBreaksNothing() {
    BadNight night =
        ofValidator(1)
            .at(5_000, new NodeEvent.NodeStopped(10, "disk"))
            .starts(1_400, "1")
            .missed(ChainKind.ALPHA, 5_001, 5_004);

    assertThat(outline(told(night.records()))).containsExactly("missed [stopped]");
  }

  @Test
  void twoCopiesOfAJournalCountOnce() {
    BadNight night =
        ofValidator(1).condition("disk-slow", 100, 120).missed(ChainKind.ALPHA, 100, 120);

    assertThat(outline(joined(night, night))).containsExactly("missed [disk-slow v1]");
  }
}
