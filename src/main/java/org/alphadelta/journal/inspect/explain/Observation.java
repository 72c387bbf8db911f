package org.alphadelta.journal.inspect.explain;

import com.google.common.collect.Range;
import java.util.List;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.EventId;

/**
 * Something that a node has recorded about itself, such as a condition or a stop.
 *
 * @param origin the name of the journal; empty if only one is read
 * @param label a condition's code, or a word such as {@code stopped}
 * @param earliestMillis the beginning of {@code span}, or earlier for what is noticed late. For
 *     example, only the next start shows a kill, which may lie anywhere after the last record.
 * @param text what was observed, in whole sentences
 * @param link the hash of its first record, which is the same in every copy of the journal
 */
public record Observation(
    String origin,
    String label,
    Role role,
    TimeSpan span,
    long earliestMillis,
    String text,
    List<EventId> events,
    Hash link) {
  /** What an observation means for a reader who looks for the reason of a gap. */
  public enum Role {
    /** It can keep a validator from voting, and is an incident even if it has cost nothing. */
    FAULT,
    /** It can keep a validator from voting, but also occurs in normal operation, like a stop. */
    OBSTACLE,
    /** It is an incident, but explains no gap, like a jump of the clock. */
    NOTABLE,
    /** It may be a mere effect of the gap. */
    CONTEXT;

    public boolean canPreventVoting() {
      return this == FAULT || this == OBSTACLE;
    }

    boolean isIncident() {
      return this == FAULT || this == NOTABLE;
    }
  }

  /** Like {@link TimeSpan#affectedBlockTimeRange}, from {@link #earliestMillis} on. */
  Range<Long> widestAffectedTimeRange() {
    return new TimeSpan(earliestMillis, span.untilMillis()).affectedBlockTimeRange();
  }

  /** Returns a few words, such as "node-paused on v2 for 57 s". */
  String brief() {
    return label
        + (origin.isEmpty() ? "" : " on " + origin)
        + (span.isOpen() || span.lengthMillis() < 1_000
            ? ""
            : " for " + Durations.format(span.lengthMillis()));
  }

  public Story.Sentence sentence() {
    return new Story.Sentence(
        span + (origin.isEmpty() ? "" : ", on " + origin) + ": " + text, events);
  }

  Observation endingAt(long millis, String remark, EventId end) {
    return new Observation(
        origin,
        label,
        role,
        new TimeSpan(span.fromMillis(), millis),
        earliestMillis,
        text + remark,
        List.of(events.getFirst(), end),
        link);
  }

  Observation withEarliestMillis(long millis) {
    return new Observation(
        origin, label, role, span, Math.min(millis, span.fromMillis()), text, events, link);
  }
}
