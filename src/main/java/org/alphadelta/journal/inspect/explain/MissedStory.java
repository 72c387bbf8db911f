package org.alphadelta.journal.inspect.explain;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Hash;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.inspect.explain.Incident.Kind;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;

/**
 * Tells when validators missed heights and chains stalled, and what the nodes observed meanwhile.
 *
 * @param incidents in the order of their beginnings
 */
public record MissedStory(List<ObservedJournal> journals, List<Incident> incidents) {
  /** The newest events of each stream that a server reads, which bounds its memory. */
  public static final int RECENT_EVENTS = 10_000;

  /** Tells the story of one journal, from the last {@code maxEvents} of each stream. */
  public static MissedStory of(RecordSource source, EventCodecs codecs, long maxEvents) {
    return of(List.of(ObservedJournal.read("", source, codecs, maxEvents)));
  }

  /** Joins journals that have distinct names. Each is believed only under its own name. */
  public static MissedStory of(List<ObservedJournal> journals) {
    return new MissedStory(journals, IncidentJoiner.join(journals));
  }

  /** Returns the time of the oldest event that was read, or 0. */
  public long beginsMillis() {
    return journals.stream()
        .mapToLong(ObservedJournal::beginsMillis)
        .filter(millis -> millis > 0)
        .min()
        .orElse(0);
  }

  /** Returns the latest time that the journals speak of, or 0. */
  public long endsMillis() {
    return journals.stream().mapToLong(ObservedJournal::endsMillis).max().orElse(0);
  }

  /** Keeps the incidents that touch a period, each as a whole. A {@code since} of 0 is no limit. */
  public MissedStory limitToPeriod(long since, long until) {
    List<Incident> kept = new ArrayList<>(incidents);
    kept.removeIf(one -> one.span().fromMillis() > until || one.span().untilMillis() < since);
    for (ObservedJournal journal : journals) {
      // Nodes that are started together never begin their journals in the same millisecond.
      long begins =
          journal.beginsMillis() - beginsMillis() <= TimeSpan.NEAR_MILLIS
              ? Math.min(journal.beginsMillis(), beginsMillis())
              : journal.beginsMillis();
      boolean isEarlier = (since > 0 ? since : until) < begins;
      if (isEarlier && journal.unrecorded.stream().noneMatch(one -> one.span().fromMillis() == 0)) {
        kept.addFirst(
            Incident.ofUnrecordedPeriod(
                journal.origin(),
                new TimeSpan(0, journal.beginsMillis()),
                "the journal had not begun.",
                List.of()));
      }
    }
    return new MissedStory(journals, kept);
  }

  /** Returns whether an event reports missed heights, an absence or a stall. */
  public static boolean isMissOrStallEvent(EventReading reading) {
    return reading instanceof EventReading.Known known
        && (known.event() instanceof DutyEvent
            || (known.event() instanceof NodeEvent.ConditionStarted started
                && started.code().equals(ConditionCode.CHAIN_STALLED.label())));
  }

  /** Returns the incidents by the hashes of the records that report them. */
  public Map<Hash, Incident> indexByRecord() {
    Map<Hash, Incident> index = new HashMap<>();
    incidents.forEach(one -> one.links().forEach(link -> index.put(link, one)));
    return index;
  }

  public List<Incident> incidentsOf(Kind... kinds) {
    Set<Kind> wanted = Set.of(kinds);
    return incidents.stream().filter(one -> wanted.contains(one.kind())).toList();
  }

  /** Returns the verdict, in a few sentences. */
  public String summary() {
    List<String> sentences = new ArrayList<>();
    journals.forEach(journal -> summarizeMisses(journal).ifPresent(sentences::add));
    boolean hasNoMiss = sentences.isEmpty();
    summarizePeriods("Blocks stopped arriving", incidentsOf(Kind.STALLED))
        .ifPresent(sentences::add);
    summarizePeriods(
            (journals.size() > 1 ? "A" : "The")
                + " node was "
                + (sentences.isEmpty() ? "" : "also ")
                + "interrupted",
            incidentsOf(Kind.INTERRUPTED))
        .ifPresent(sentences::add);
    if (hasNoMiss) {
      sentences.add(
          !incidentsOf(Kind.UNRECORDED).isEmpty()
              ? "Whether heights were missed is not fully known."
              : sentences.isEmpty()
                  ? "No missed height is recorded."
                  : "No missed height is recorded, but a chain that halts has no heights to miss.");
    }
    long unexplained =
        incidents.stream().filter(one -> !one.meanwhile().unexplained().isEmpty()).count();
    long absent = incidentsOf(Kind.ABSENT).stream().map(Incident::validator).distinct().count();
    return String.join(" ", sentences)
        + formatIfNonZero(
            " The recorded observations do not fully explain %s.", unexplained, "incident")
        + formatIfNonZero(
            " The record is incomplete for %s.", incidentsOf(Kind.UNRECORDED).size(), "period")
        + formatIfNonZero(" Votes of %s did not arrive for a while.", absent, "validator");
  }

  private Optional<String> summarizeMisses(ObservedJournal journal) {
    boolean isAlone = journal.origin().isEmpty();
    if (!journal.hasMissedHeightsStream()) {
      return Optional.of(
          "Whether "
              + (isAlone ? "this validator" : journal.origin())
              + " missed heights is unknown.");
    }
    List<Incident> missed =
        incidentsOf(Kind.MISSED).stream()
            .filter(one -> one.origin().equals(journal.origin()))
            .toList();
    if (missed.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Long> byChain = new TreeMap<>();
    missed.stream()
        .flatMap(one -> one.heights().stream())
        .forEach(part -> byChain.merge(part.chain().kind().label(), part.missed(), Long::sum));
    return Optional.of(
        lenientFormat(
            "%s missed %s (%s) in %s.",
            isAlone ? "This validator" : journal.origin(),
            formatCount(byChain.values().stream().mapToLong(Long::longValue).sum(), "height"),
            byChain.entrySet().stream()
                .map(sum -> sum.getKey() + " " + sum.getValue())
                .collect(Collectors.joining(", ")),
            formatCount(missed.size(), "incident")));
  }

  private static Optional<String> summarizePeriods(String what, List<Incident> some) {
    if (some.isEmpty()) {
      return Optional.empty();
    }
    TimeSpan longest =
        some.stream()
            .map(Incident::span)
            .max(Comparator.comparingLong(TimeSpan::lengthMillis))
            .orElseThrow();
    String times = what + (some.size() == 1 ? " once" : " " + some.size() + " times");
    if (longest.isOpen()) {
      return Optional.of(times + ", and no end is recorded.");
    }
    String length =
        (some.size() == 1 ? ", for " : ", for up to ") + Durations.format(longest.lengthMillis());
    return Optional.of(times + (longest.lengthMillis() < 1_000 ? "" : length) + ".");
  }

  /** Returns the summary, the incidents, the limits of the journals, and then the absences. */
  public Story toStory() {
    List<Story.Sentence> all = new ArrayList<>();
    all.add(new Story.Sentence(summary(), List.of()));
    for (Incident one :
        Iterables.concat(
            incidentsOf(Kind.MISSED, Kind.STALLED, Kind.INTERRUPTED),
            incidentsOf(Kind.UNRECORDED),
            incidentsOf(Kind.ABSENT))) {
      all.add(one.sentence());
      one.meanwhile().observations().stream()
          .map(Observation::sentence)
          .forEach(seen -> all.add(new Story.Sentence("  " + seen.text(), seen.events())));
      one.describeOmittedAndUnexplained()
          .forEach(remark -> all.add(new Story.Sentence("  " + remark, List.of())));
    }
    if (endsMillis() > 0) {
      String ends =
          journals.stream()
              .filter(one -> one.endsMillis() > 0)
              .map(
                  one ->
                      Timeline.formatTime(one.endsMillis())
                          + (one.origin().isEmpty() ? "" : " on " + one.origin()))
              .collect(Collectors.joining(", "));
      all.add(
          new Story.Sentence(
              "The record ends at "
                  + ends
                  + ". Heights that were missed since then, or shortly before, may not be in it yet.",
              List.of()));
    }
    return new Story(all);
  }

  private static String formatIfNonZero(String sentence, long number, String noun) {
    return number == 0 ? "" : lenientFormat(sentence, formatCount(number, noun));
  }

  private static String formatCount(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
