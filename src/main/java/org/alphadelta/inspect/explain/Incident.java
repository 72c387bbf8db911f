package org.alphadelta.inspect.explain;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.EventId;

/**
 * A period in the story of the missed heights. Times are milliseconds since 1970.
 *
 * @param untilMillis {@link #OPEN} if the journal records no end
 * @param validator by its first key; present if there are {@code heights}
 * @param related the events of the same time, which need not be causes
 */
public record Incident(
    Kind kind,
    long fromMillis,
    long untilMillis,
    Optional<Address> validator,
    List<Heights> heights,
    Story.Sentence sentence,
    List<Story.Sentence> related) {
  public static final long OPEN = Long.MAX_VALUE;

  public enum Kind implements Labeled {
    /** This validator did not vote. */
    MISSED,
    /** No block arrived. */
    STALLED,
    /** A restart or takeover for which no missed height is recorded. */
    INTERRUPTED,
    /** The journal cannot know what was missed. */
    UNRECORDED,
    /** This node saw no vote of another validator. */
    ABSENT
  }

  /** The {@code missed} heights of a range that have one cause. An absence has none. */
  public record Heights(ChainId chain, long first, long last, long missed, Optional<String> cause) {
    Heights plus(Heights other) {
      return new Heights(
          chain,
          Math.min(first, other.first),
          Math.max(last, other.last),
          missed + other.missed,
          cause);
    }

    boolean isUnbroken() {
      return missed == last - first + 1;
    }

    String text() {
      return chain.kind().label()
          + " g"
          + chain.generation()
          + " "
          + first
          + (last == first ? "" : " to " + last)
          + (isUnbroken() ? "" : " (" + missed + " of them)");
    }
  }

  static Incident of(Kind kind, long from, long until, String text, List<EventId> events) {
    return new Incident(
        kind,
        Math.min(from, until),
        until,
        Optional.empty(),
        List.of(),
        new Story.Sentence(period(Math.min(from, until), until) + ": " + text, events),
        List.of());
  }

  static String period(long from, long until) {
    if (from == 0) {
      return until == OPEN ? "At an unknown time" : "Before " + Timeline.time(until);
    }
    if (until == OPEN) {
      return "Since " + Timeline.time(from);
    }
    return Timeline.time(from)
        + (until - from < 1_000 ? "" : ", for " + Durations.text(until - from));
  }

  /**
   * Returns the cause with the most heights. Catching up follows most outages, so it comes last.
   */
  public Optional<String> cause() {
    Optional<String> behind = Optional.of("behind");
    return heights.stream()
        .max(Comparator.comparingLong(part -> part.cause().equals(behind) ? 0 : part.missed()))
        .flatMap(Heights::cause);
  }

  boolean overlaps(long from, long until) {
    return fromMillis <= until && untilMillis >= from;
  }

  Incident with(List<Story.Sentence> events) {
    return new Incident(kind, fromMillis, untilMillis, validator, heights, sentence, events);
  }
}
