package org.alphadelta.journal.inspect.explain;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.math.LongMath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
 * Tells the incidents of one or several journals: missed heights, stalls, stops and conditions.
 *
 * @param incidents in the order of their beginnings
 */
public record IncidentStory(List<ObservedJournal> journals, List<Incident> incidents) {
  /** The newest events of each stream that a server reads, which bounds its memory. */
  public static final int RECENT_EVENTS = 10_000;

  /** How far before a period, or before its first incident, the journals are read. */
  private static final long LEAD_MILLIS = Duration.ofHours(2).toMillis();

  /** Tells the story of one journal, from the last {@code maxEvents} of each stream. */
  public static IncidentStory of(RecordSource source, EventCodecs codecs, long maxEvents) {
    return of(List.of(ObservedJournal.read("", source, codecs, maxEvents)));
  }

  /** Joins journals that have distinct names. Each is believed only under its own name. */
  public static IncidentStory of(List<ObservedJournal> journals) {
    return new IncidentStory(journals, IncidentJoiner.join(journals));
  }

  /**
   * Tells at least the incidents that last until {@code sinceMillis} or longer, without reading
   * what ended long before. A condition that is older than that is told without the other
   * observations at its beginning, unless it is a stall.
   *
   * @param readFrom reads the journals with a horizon, see {@link ObservedJournal#read}
   */
  public static IncidentStory since(
      long sinceMillis, LongFunction<List<ObservedJournal>> readFrom) {
    long horizon = firstHorizonMillis(sinceMillis);
    while (true) {
      IncidentStory story = of(readFrom.apply(horizon));
      OptionalLong cut = story.findCutOffBeginning(sinceMillis, horizon + LEAD_MILLIS / 2);
      if (horizon == 0 || cut.isEmpty()) {
        return story;
      }
      if (story.journals.stream().anyMatch(ObservedJournal::hasReadLongPast)) {
        return of(readFrom.apply(0)); // each further step would cost as much
      }
      // At least doubling the lead keeps the work in proportion to the incident's length.
      horizon = Math.max(0, Math.min(cut.getAsLong() - LEAD_MILLIS, 2 * horizon - sinceMillis));
    }
  }

  /** Reads the journals, see {@link ObservedJournal#read}. */
  public interface Reader {
    List<ObservedJournal> read(long horizonMillis, long latestMillis);
  }

  /**
   * Like {@link #since}, but keeps nothing that began long after {@code untilMillis} and after the
   * incidents of the period.
   */
  public static IncidentStory between(long sinceMillis, long untilMillis, Reader reader) {
    long lead = LEAD_MILLIS;
    while (true) {
      long latest = LongMath.saturatedAdd(untilMillis, lead);
      IncidentStory story = since(sinceMillis, horizon -> reader.read(horizon, latest));
      IncidentStory period = story.limitToPeriod(sinceMillis, untilMillis);
      if (latest == Long.MAX_VALUE || !period.goesOnAfter(latest - LEAD_MILLIS / 2)) {
        return story;
      }
      // A stall that has not ended outlasts every step.
      lead = period.goesOnAfter(TimeSpan.OPEN - 1) ? Long.MAX_VALUE : widen(lead);
    }
  }

  /** Each reading goes on to the end of the journals, so a reach grows in a few large steps. */
  static long widen(long reachMillis) {
    return LongMath.saturatedMultiply(reachMillis, 16);
  }

  /** Returns whether later observations may belong to an incident, or explain it. */
  private boolean goesOnAfter(long edgeMillis) {
    return incidents.stream()
        .flatMap(one -> one.observations().stream())
        .anyMatch(
            one ->
                one.certainSpan().fromMillis() > edgeMillis
                    || (one.role() == Observation.Role.GAP
                        && one.span().untilMillis() > edgeMillis));
  }

  /** Returns the horizon with which {@link #since} begins. */
  public static long firstHorizonMillis(long sinceMillis) {
    return Math.max(0, sinceMillis - LEAD_MILLIS);
  }

  /** Returns where the incidents of a period begin that may go on before {@code edgeMillis}. */
  private OptionalLong findCutOffBeginning(long sinceMillis, long edgeMillis) {
    return limitToPeriod(sinceMillis, Long.MAX_VALUE).incidents.stream()
        .filter(one -> one.kind() != Kind.UNRECORDED)
        .flatMap(one -> one.observations().stream())
        .filter(one -> one.span().fromMillis() < edgeMillis)
        .filter(
            one ->
                one.role() == Observation.Role.GAP
                    || one.is(Observation.STOPPED)
                    || one.span().untilMillis() < edgeMillis)
        .mapToLong(one -> one.span().fromMillis())
        .min();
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
  public IncidentStory limitToPeriod(long since, long until) {
    List<Incident> kept = new ArrayList<>(incidents);
    kept.removeIf(
        one ->
            one.observations().stream()
                .map(Observation::certainSpan)
                .allMatch(span -> span.fromMillis() > until || span.untilMillis() < since));
    for (ObservedJournal journal : journals) {
      // Nodes that are started together never begin their journals in the same millisecond.
      long begins =
          journal.beginsMillis() - beginsMillis() <= TimeSpan.NEAR_MILLIS
              ? Math.min(journal.beginsMillis(), beginsMillis())
              : journal.beginsMillis();
      boolean isEarlier = (since > 0 ? since : until) < begins;
      if (isEarlier && journal.unrecorded.stream().noneMatch(one -> one.span().fromMillis() == 0)) {
        Observation before =
            journal.unrecordedPeriod(
                0, journal.beginsMillis(), "the journal had not begun.", List.of());
        kept.addFirst(Incident.of(before));
      }
    }
    return new IncidentStory(journals, kept);
  }

  /** Returns whether an event reports missed heights, an absence or a stall. */
  public static boolean isMissOrStallEvent(EventReading reading) {
    return reading instanceof EventReading.Known known
        && (known.event() instanceof DutyEvent
            || (known.event() instanceof NodeEvent.ConditionStarted started
                && started.code().equals(ConditionCode.CHAIN_STALLED.label())));
  }

  /** Returns what was observed during each gap, by the hashes of the records that report it. */
  public Map<Hash, Supplier<String>> indexByRecord() {
    Map<Hash, Supplier<String>> index = new HashMap<>();
    for (Incident one : incidents) {
      for (Observation seen : one.observations()) {
        seen.links().forEach(link -> index.put(link, () -> one.describeObstaclesAround(seen)));
      }
    }
    return index;
  }

  public List<Incident> incidentsOf(Kind kind) {
    return incidents.stream().filter(one -> one.kind() == kind).toList();
  }

  private Stream<Observation> observations(String label) {
    return incidents.stream()
        .flatMap(one -> one.observations().stream())
        .filter(one -> one.is(label));
  }

  /** Returns the verdict, in a few sentences. */
  public String summary() {
    int unrecorded = incidentsOf(Kind.UNRECORDED).size();
    int told = incidents.size() - unrecorded;
    long stalls = incidents.stream().filter(Incident::hasStall).count();
    String misses =
        journals.stream()
            .flatMap(one -> summarizeMisses(one).stream())
            .collect(Collectors.joining(" "));
    if (misses.isEmpty()) {
      misses =
          unrecorded > 0
              ? "Whether heights were missed is not fully known."
              : "No missed height is recorded.";
    }
    return (told == 0 ? "No incident" : formatCount(told, "incident"))
        + ". "
        + Incident.nameOffenders(observations(Observation.EVIDENCE).toList())
            .map(names -> "Double signing by " + names + "; see 'adn journal explain evidence'. ")
            .orElse("")
        + misses
        + (stalls == 0
            ? ""
            : lenientFormat(
                " In %s, blocks stopped arriving on %s.",
                formatCount(stalls, "incident"),
                Incident.nameStalledNodes(observations(Observation.STALLED).toList())))
        + formatIfNonZero(
            " The recorded observations do not fully explain %s.",
            incidents.stream().filter(one -> !one.unexplained().isEmpty()).count(), "incident")
        + formatIfNonZero(" The record is incomplete for %s.", unrecorded, "period");
  }

  private Optional<String> summarizeMisses(ObservedJournal journal) {
    boolean isAlone = journal.origin().isEmpty();
    if (!journal.hasMissedHeightsStream()) {
      return Optional.of(
          "Whether "
              + (isAlone ? "this validator" : journal.origin())
              + " missed heights is unknown.");
    }
    List<String> machines =
        journals.stream()
            .filter(one -> one.equals(journal) || one.isOfSameValidatorAs(journal))
            .map(ObservedJournal::origin)
            .toList();
    Map<String, Long> byChain = new TreeMap<>();
    Observation.joinByChain(
            observations(Observation.MISSED)
                .filter(one -> machines.contains(one.origin()))
                .flatMap(one -> one.heights().stream()))
        .forEach(part -> byChain.merge(part.chain().kind().label(), part.missed(), Long::sum));
    if (byChain.isEmpty() || !machines.getFirst().equals(journal.origin())) {
      return Optional.empty();
    }
    return Optional.of(
        lenientFormat(
            "%s missed %s (%s).",
            isAlone
                ? "This validator"
                : (machines.size() > 1 ? "The validator of " : "") + String.join(", ", machines),
            formatCount(byChain.values().stream().mapToLong(Long::longValue).sum(), "height"),
            byChain.entrySet().stream()
                .map(sum -> sum.getKey() + " " + sum.getValue())
                .collect(Collectors.joining(", "))));
  }

  /** Returns the summary, the incidents, and the time at which the record ends. */
  public List<String> toText() {
    List<String> all = new ArrayList<>(List.of(summary()));
    for (Incident one : incidents) {
      List<String> lines = one.lines().stream().map(line -> line.sentence().toString()).toList();
      all.add("");
      all.add(lines.size() == 1 ? lines.getFirst() : one.headline());
      // The first line has the date.
      String date = Timeline.formatTime(one.span().fromMillis()).replaceFirst("T.*", "T");
      Stream.concat(lines.size() == 1 ? Stream.of() : lines.stream(), one.remarks().stream())
          .forEach(line -> all.add("  " + line.replace(date, "")));
    }
    journals.stream()
        .filter(one -> one.endsMillis() > 0)
        .min(Comparator.comparingLong(ObservedJournal::endsMillis))
        .ifPresent(
            first ->
                all.addAll(
                    List.of(
                        "",
                        "The record "
                            + (journals.size() > 1
                                ? "of " + first.origin() + " ends first,"
                                : "ends")
                            + " at "
                            + Timeline.formatTime(first.endsMillis())
                            + ". It may still lack the newest missed heights, or a kill.")));
    return all;
  }

  private static String formatIfNonZero(String sentence, long number, String noun) {
    return number == 0 ? "" : lenientFormat(sentence, formatCount(number, noun));
  }

  private static String formatCount(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
