package org.alphadelta.journal.inspect.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.MergedTimeline.Copy;
import org.alphadelta.journal.inspect.read.MergedTimeline.Line;
import org.alphadelta.journal.inspect.read.MergedTimeline.Origin;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.junit.jupiter.api.Test;

class MergedTimelineTest {
  private static final GovernorEvent YES = Histories.vote(1, Role.GOVERNOR, Ballot.YES, 11);
  private static final GovernorEvent NO = Histories.vote(1, Role.GOVERNOR, Ballot.NO, 11);
  private static final GovernorEvent OWN =
      new GovernorEvent.VoteCast(Histories.CHAIN, Histories.PROPOSAL, Ballot.YES, Optional.empty());

  @Test
  void aFactIsShownOnceAtItsBlockTimeEvenIfOneCopyHasNone() {
    List<Line> lines = merge(copy("old", YES, 3, 3), copy("a", YES, 5, 6), copy("b", YES, 5, 900));

    assertThat(told(lines)).containsExactly("[old, a, b]");
    assertThat(lines.getFirst().occurredMillis()).isEqualTo(5);
  }

  @Test
  void ownEventsShareALineOnlyInViewsOfOneJournal() {
    assertThat(told(merge(copy("a1", OWN, 5, 5), copy("a2", OWN, 5, 5), copy("b", OWN, 5, 5))))
        .containsExactly("[a1, a2]", "[b]");
  }

  @Test
  void anotherContentOrBlockTimeIsDisputed() {
    for (Copy lie : List.of(copy("a", NO, 5, 6), copy("a", YES, 4, 6))) {
      assertThat(told(merge(lie, copy("b", YES, 5, 6), copy("c", YES, 5, 6))))
          .containsExactly("[a]!", "[b, c]!");
    }
  }

  @Test
  void aCopyWithoutABlockTimeHidesNoDisputeAboutIt() {
    assertThat(told(merge(copy("old", YES, 3, 3), copy("a", YES, 4, 6), copy("b", YES, 5, 6))))
        .containsExactly("[old, a]!", "[b]!");
  }

  @Test
  void aJournalCannotConfirmItself() {
    assertThat(told(merge(copy("a", YES, 5, 6), copy("a", YES, 5, 7))))
        .containsExactly("[a]", "[a]");
  }

  @Test
  void aFalseTimeHidesNothingFromAFilter() {
    EventFilter recent = new EventFilter(Set.of(), Set.of(), "", 500, 1_000, "", Severity.INFO);

    assertThat(merge(copy("byzantine", YES, 1, 2), copy("old", YES, 900, 900)))
        .singleElement()
        .matches(line -> line.matches(recent, List::of));
  }

  @Test
  void aLateContradictionOfAPrintedLineIsMarked() {
    List<Line> lines = new ArrayList<>();
    MergedTimeline merged = new MergedTimeline(lines::add);
    for (Copy copy : List.of(copy("a", YES, 5, 6), copy("b", YES, 5, 6), copy("c", NO, 5, 6))) {
      merged.mergeAndEmitOverflow(List.of(List.of(copy).iterator()));
      merged.emitLinesUpTo(merged.lineCount());
    }

    assertThat(told(lines)).hasSize(3).endsWith("[c]!");
  }

  @Test
  void linesLeaveWhenTheWindowIsFull() {
    Iterator<Copy> flood =
        LongStream.range(0, MergedTimeline.WINDOW_BYTES / MergedTimeline.COPY_BYTES)
            .mapToObj(time -> copy("a", OWN, time, time))
            .iterator();

    assertThat(new MergedTimeline(line -> false).mergeAndEmitOverflow(List.of(flood))).isFalse();
  }

  @Test
  void aNameThatSourcesDisagreeOnIsDropped() {
    List<ValidatorNames> claims =
        Stream.of("alice", "bob")
            .map(
                name ->
                    new ValidatorNames(new TreeMap<>(Map.of(Actors.v(1), new DisplayName(name)))))
            .toList();

    assertThat(ValidatorNames.mergeUndisputed(claims).names()).isEmpty();
  }

  /** Names with the same first letter are views of one journal. */
  private static Copy copy(
      String name, GovernorEvent event, long occurredMillis, long recordedMillis) {
    JournalRecord record =
        Histories.linked("governor", List.of(event), recordedMillis).getFirst().record();
    Origin origin =
        new Origin(name, Histories.CODECS, name.substring(0, 1), name, () -> ValidatorNames.NONE);
    return new Copy(origin, new Timeline.Recorded(record.id(), record), occurredMillis);
  }

  private static List<Line> merge(Copy... copies) {
    return MergedTimeline.mergeAll(
        Stream.of(copies).map(copy -> List.of(copy).iterator()).toList());
  }

  private static List<String> told(List<Line> lines) {
    return lines.stream()
        .map(line -> line.journalNames() + (line.isDisputed() ? "!" : ""))
        .toList();
  }
}
