package org.alphadelta.inspect.explain;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.chain.Address;
import org.alphadelta.inspect.explain.Incident.Kind;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.Streams;

/**
 * Explains when and why a validator missed heights.
 *
 * @param validator the journal's own validator, if an event names it
 * @param beginsMillis the time of the oldest event that was read, or 0
 * @param endsMillis the time of the newest event that was read, or 0
 * @param incidents in the order of their beginnings
 */
public record MissedStory(
    Optional<Address> validator, long beginsMillis, long endsMillis, List<Incident> incidents) {
  /** The newest events of each stream that a server reads, which bounds its memory. */
  public static final int RECENT_EVENTS = 10_000;

  /** Reads the last {@code maxEvents} of the stream {@code node}, and of each machine's own. */
  public static MissedStory of(RecordSource source, EventCodecs codecs, long maxEvents) {
    return new IncidentReader(codecs).read(source, maxEvents);
  }

  /** Keeps the incidents that touch a period, each as a whole. A {@code since} of 0 is no limit. */
  public MissedStory between(long since, long until) {
    List<Incident> kept =
        new ArrayList<>(incidents.stream().filter(one -> one.overlaps(since, until)).toList());
    boolean isEarlier = (since > 0 ? since : until) < beginsMillis;
    if (isEarlier && kept.stream().noneMatch(one -> one.fromMillis() == 0)) {
      kept.addFirst(
          Incident.of(
              Kind.UNRECORDED,
              0,
              beginsMillis,
              "the journal had not begun.",
              List.of(new EventId(Streams.NODE, 1))));
    }
    return new MissedStory(validator, beginsMillis, endsMillis, kept);
  }

  public List<Incident> only(Kind... kinds) {
    Set<Kind> wanted = Set.of(kinds);
    return incidents.stream().filter(one -> wanted.contains(one.kind())).toList();
  }

  public String summary() {
    List<Incident> missed = only(Kind.MISSED);
    long absent = only(Kind.ABSENT).stream().map(Incident::validator).distinct().count();
    return (missed.isEmpty()
            ? "The journal records no missed height."
            : lenientFormat(
                "This validator missed %s (%s) in %s. By cause: %s.",
                count(heights(missed).mapToLong(Incident.Heights::missed).sum(), "height"),
                sums(missed, part -> part.chain().kind().label()),
                count(missed.size(), "incident"),
                sums(missed, part -> part.cause().orElse("not recorded"))))
        + ifAny(" No block arrived in %s.", only(Kind.STALLED).size(), "period")
        + ifAny(" The journal cannot know about %s.", only(Kind.UNRECORDED).size(), "period")
        + ifAny(" This node saw absences of %s.", absent, "other validator");
  }

  /** Returns the summary, this node's incidents, the limits of its knowledge, and then absences. */
  public Story story() {
    List<Story.Sentence> all = new ArrayList<>();
    all.add(new Story.Sentence(summary(), List.of()));
    for (Incident one :
        Iterables.concat(
            only(Kind.MISSED, Kind.STALLED, Kind.INTERRUPTED),
            only(Kind.UNRECORDED),
            only(Kind.ABSENT))) {
      all.add(one.sentence());
      one.related()
          .forEach(event -> all.add(new Story.Sentence("  " + event.text(), event.events())));
    }
    if (endsMillis > 0) {
      all.add(
          new Story.Sentence(
              "The node's last event is from "
                  + Timeline.time(endsMillis)
                  + ". A recent or unfinished stretch may not be recorded yet.",
              List.of()));
    }
    return new Story(all);
  }

  private static Stream<Incident.Heights> heights(List<Incident> incidents) {
    return incidents.stream().flatMap(one -> one.heights().stream());
  }

  private static String sums(List<Incident> incidents, Function<Incident.Heights, String> key) {
    Map<String, Long> sums = new TreeMap<>();
    heights(incidents).forEach(part -> sums.merge(key.apply(part), part.missed(), Long::sum));
    return sums.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .map(sum -> sum.getKey() + " " + sum.getValue())
        .collect(Collectors.joining(", "));
  }

  private static String ifAny(String sentence, long number, String noun) {
    return number == 0 ? "" : lenientFormat(sentence, count(number, noun));
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
