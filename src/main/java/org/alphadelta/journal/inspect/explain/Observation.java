package org.alphadelta.journal.inspect.explain;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.journal.EventId;

/**
 * Something that a node has recorded, such as a condition, a stop or missed heights.
 *
 * @param origin the name of the journal; empty if only one is read
 * @param label a condition's code, or a word such as {@code stopped}
 * @param subject what it is about, such as a disk or a chain
 * @param span for an unclean stop, from the last event of its run to the next start
 * @param text what was observed, in whole sentences
 * @param links the hashes of the records that report it, which are the same in every copy
 * @param validators the validators whose votes were lacking or who signed twice, by their first
 *     keys
 */
public record Observation(
    String origin,
    String label,
    String subject,
    Role role,
    TimeSpan span,
    String text,
    List<EventId> events,
    List<Hash> links,
    List<Address> validators,
    List<Heights> heights) {
  static final String MISSED = "missed";
  static final String ABSENT = "absent";
  static final String STALLED = ConditionCode.CHAIN_STALLED.label();
  static final String EVIDENCE = ConditionCode.EVIDENCE_FOUND.label();
  static final String STOPPED = "stopped";
  static final String UNCLEAN_STOP = "unclean-restart";

  /** What an observation means for a reader, the most important first. */
  public enum Role {
    /** Votes or blocks were lacking, which asks for an explanation. */
    GAP,
    /** It can keep a validator from voting, and is an incident even if it has cost nothing. */
    FAULT,
    /** It can keep a validator from voting, but is part of normal operation, like an upgrade. */
    OBSTACLE,
    /** It is an incident, but explains no gap, like a jump of the clock. */
    NOTABLE,
    /** It is shown only in an incident that something else has caused. */
    CONTEXT;

    public boolean canPreventVoting() {
      return this == FAULT || this == OBSTACLE;
    }

    boolean isIncident() {
      return this != OBSTACLE && this != CONTEXT;
    }
  }

  /** A journal's record of {@code count} missed heights in a range, which includes both ends. */
  public record Part(String origin, long first, long last, long count) {
    private boolean isUnbroken() {
      return count == last - first + 1;
    }

    private Range<Long> range() {
      return Range.closedOpen(first, last + 1);
    }
  }

  /**
   * The heights that a validator has missed on a chain. The machines of a cluster record some of
   * them more than once.
   *
   * @param guess the cause that an old journal has stored for the first of them
   */
  public record Heights(
      Address validator, ChainId chain, List<Part> parts, Optional<String> guess) {
    public long first() {
      return parts.stream().mapToLong(Part::first).min().orElseThrow();
    }

    public long last() {
      return parts.stream().mapToLong(Part::last).max().orElseThrow();
    }

    /**
     * Counts each height once. A sum of short stretches does not say which heights it has, so it
     * counts only as far as other journals cannot have recorded the same ones.
     */
    public long missed() {
      RangeSet<Long> known = TreeRangeSet.create();
      parts.stream().filter(Part::isUnbroken).forEach(one -> known.add(one.range()));
      long count = sizeOf(known);
      RangeSet<Long> summed = TreeRangeSet.create();
      for (Part sum : parts.stream().filter(one -> !one.isUnbroken()).toList()) {
        RangeSet<Long> ofOthers = TreeRangeSet.create(summed);
        parts.stream()
            .filter(one -> one.isUnbroken() && !one.origin().equals(sum.origin()))
            .forEach(one -> ofOthers.add(one.range()));
        count += Math.max(0, sum.count() - sizeOf(ofOthers.subRangeSet(sum.range())));
        summed.add(sum.range());
      }
      return count;
    }

    private static long sizeOf(RangeSet<Long> heights) {
      return heights.asRanges().stream()
          .mapToLong(one -> one.upperEndpoint() - one.lowerEndpoint())
          .sum();
    }

    String text() {
      return chain.kind().label()
          + " g"
          + chain.generation()
          + " "
          + first()
          + (last() == first() ? "" : " to " + last())
          + (missed() == last() - first() + 1 ? "" : " (" + missed() + " of them)");
    }
  }

  /** Joins the heights of each chain. */
  static List<Heights> joinByChain(Stream<Heights> all) {
    Map<String, List<Heights>> byChain =
        all.collect(
            Collectors.groupingBy(
                one -> one.chain().toString(), TreeMap::new, Collectors.toList()));
    return byChain.values().stream()
        .map(
            some ->
                new Heights(
                    some.getFirst().validator(),
                    some.getFirst().chain(),
                    some.stream().flatMap(one -> one.parts().stream()).toList(),
                    some.getFirst().guess()))
        .toList();
  }

  static String describe(List<Heights> heights) {
    return heights.stream().map(Heights::text).collect(Collectors.joining(" and "));
  }

  /** Adds what another machine of the same validator has missed. It cites only this journal. */
  Observation plusMissesOf(Observation sibling) {
    List<Heights> all = joinByChain(Stream.concat(heights.stream(), sibling.heights.stream()));
    return new Observation(
        origin,
        label,
        subject,
        role,
        span.extendTo(sibling.span),
        "the validator missed " + describe(all) + ", counted over its machines.",
        events,
        Stream.concat(links.stream(), sibling.links.stream()).toList(),
        validators,
        all);
  }

  boolean is(String wanted) {
    return label.equals(wanted);
  }

  /** Returns the time at which it certainly held. An unclean stop is known only at its end. */
  public TimeSpan certainSpan() {
    return is(UNCLEAN_STOP) ? TimeSpan.at(span.untilMillis()) : span;
  }

  /**
   * Returns what its reports have in common. Both chains of a pair are one topic, and so is what
   * several nodes say about the chains or about other validators.
   */
  List<String> topic() {
    if (is(ConditionCode.QUORUM_UNHEARD.label())) {
      return List.of(text); // only its sentence names the validators
    }
    boolean isShared = is(STALLED) || (!validators.isEmpty() && !is(MISSED));
    return List.of(label, subject.replaceFirst("^(alpha|delta) ", ""), isShared ? "" : origin);
  }

  /** Returns the times of the blocks that it can have cost, if it is an obstacle. */
  Range<Long> affectedTimes() {
    Range<Long> times = span.affectedBlockTimeRange();
    return is(UNCLEAN_STOP) ? times.intersection(Range.greaterThan(span.fromMillis())) : times;
  }

  /** Returns a few words, such as "node-paused on v2". */
  String brief() {
    return label + (origin.isEmpty() ? "" : " on " + origin);
  }

  /** The chains do not need an observer, so its downtime is told but explains nothing. */
  Observation ofObserver() {
    return is(STOPPED) || is(UNCLEAN_STOP)
        ? new Observation(
            origin, label, subject, Role.NOTABLE, span, text, events, links, validators, heights)
        : this;
  }

  Observation endingAt(long millis, String remark, EventId end) {
    return lasting(new TimeSpan(span.fromMillis(), millis), remark, end);
  }

  Observation lasting(TimeSpan time, String remark, EventId end) {
    return new Observation(
        origin,
        label,
        subject,
        role,
        time,
        text + remark,
        List.of(events.getFirst(), end),
        links,
        validators,
        heights);
  }

  Observation naming(List<Address> named, String newText) {
    return new Observation(
        origin,
        label,
        subject,
        role,
        span,
        newText,
        events,
        links,
        Stream.concat(validators.stream(), named.stream()).distinct().toList(),
        heights);
  }
}
