package org.alphadelta.journal.inspect.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.inspect.read.Timeline;

/**
 * A gap or an interruption, with what the nodes have observed at that time.
 *
 * @param origin the name of the journal that {@code sentence} cites; empty if only one is read
 * @param validator by its first key; present if there are {@code heights}
 * @param links the hashes of the records that report the gap, in any journal
 */
public record Incident(
    Kind kind,
    String origin,
    TimeSpan span,
    Optional<Address> validator,
    List<Heights> heights,
    Story.Sentence sentence,
    Set<Hash> links,
    Meanwhile meanwhile) {
  public enum Kind implements Labeled {
    /** The journal's own validator did not vote. */
    MISSED,
    /** No block arrived. */
    STALLED,
    /** A fault that overlaps no recorded gap. */
    INTERRUPTED,
    /** The journal cannot know what was missed. */
    UNRECORDED,
    /** A node saw no vote of another validator. */
    ABSENT
  }

  /**
   * The {@code missed} heights of a range.
   *
   * @param guess the cause that an old journal has stored for the first of them
   */
  public record Heights(ChainId chain, long first, long last, long missed, Optional<String> guess) {
    Heights plus(Heights other) {
      return new Heights(
          chain,
          Math.min(first, other.first),
          Math.max(last, other.last),
          missed + other.missed,
          guess);
    }

    String text() {
      return chain.kind().label()
          + " g"
          + chain.generation()
          + " "
          + first
          + (last == first ? "" : " to " + last)
          + (missed == last - first + 1 ? "" : " (" + missed + " of them)");
    }
  }

  /**
   * The observations that overlap an incident. They need not be its causes.
   *
   * @param observations in the order of their beginnings
   * @param omitted the number of further observations
   * @param unexplained the parts of a gap at which no obstacle to voting is recorded
   */
  public record Meanwhile(List<Observation> observations, int omitted, List<TimeSpan> unexplained) {
    static final Meanwhile NOTHING = new Meanwhile(List.of(), 0, List.of());
  }

  static Incident of(
      Kind kind, String origin, TimeSpan span, String text, List<EventId> events, Set<Hash> links) {
    return new Incident(
        kind,
        origin,
        span,
        Optional.empty(),
        List.of(),
        new Story.Sentence(span + ": " + text, events),
        links,
        Meanwhile.NOTHING);
  }

  static Incident ofUnrecordedPeriod(
      String origin, TimeSpan span, String why, List<EventId> events) {
    return of(
        Kind.UNRECORDED,
        origin,
        span,
        (origin.isEmpty() ? "" : "on " + origin + ", ") + why,
        events,
        Set.of());
  }

  Incident withConcurrentObservations(Meanwhile found) {
    return new Incident(kind, origin, span, validator, heights, sentence, links, found);
  }

  /**
   * Returns the sentences that follow the observations: what is left out, and what is unexplained.
   */
  public List<String> describeOmittedAndUnexplained() {
    List<String> remarks = new ArrayList<>();
    if (meanwhile.omitted() > 0) {
      remarks.add("'adn journal show' has " + meanwhile.omitted() + " more from this time.");
    }
    describeUnexplained().ifPresent(remarks::add);
    return remarks;
  }

  /** Returns the observations in one line, for a list that has their events too. */
  public String describeConcurrentObservations() {
    String observed =
        meanwhile.observations().stream()
            .filter(one -> one.role() != Observation.Role.CONTEXT)
            .map(Observation::brief)
            .distinct()
            .collect(Collectors.joining(", "));
    return ((observed.isEmpty() ? "" : "Meanwhile: " + observed + ". ")
            + describeUnexplained().orElse(""))
        .strip();
  }

  private Optional<String> describeUnexplained() {
    List<TimeSpan> parts = meanwhile.unexplained();
    if (parts.isEmpty()) {
      return Optional.empty();
    }
    if (parts.contains(span)) {
      return Optional.of("No recorded observation explains this.");
    }
    String amount =
        parts.getLast().isOpen()
            ? "the rest"
            : Durations.format(parts.stream().mapToLong(TimeSpan::lengthMillis).sum());
    return Optional.of(
        "No recorded observation explains "
            + amount
            + " of this, from "
            + Timeline.formatTime(parts.getFirst().fromMillis())
            + ".");
  }
}
