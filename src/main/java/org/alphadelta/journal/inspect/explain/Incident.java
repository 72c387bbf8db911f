package org.alphadelta.journal.inspect.explain;

import com.google.common.collect.Range;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.journal.inspect.explain.Observation.Role;
import org.alphadelta.journal.inspect.read.Timeline;

/**
 * Observations whose times overlap, and how they are told. None of them need be another's cause.
 *
 * @param observations in the order of their beginnings
 * @param lasting the obstacles that an earlier incident has told, and that had not ended
 * @param unexplained the parts of its gaps at which no obstacle to voting is recorded
 */
public record Incident(
    List<Observation> observations, List<Observation> lasting, List<TimeSpan> unexplained) {
  /** So many lines fit on a screen. */
  private static final int MAX_LINES = 16;

  /** An incident has the first of these kinds for which it has an observation. */
  public enum Kind implements Labeled {
    /** A journal's own validator did not vote. */
    MISSED,
    /** No block arrived. */
    STALLED,
    /** A node saw no vote of another validator. */
    ABSENT,
    /** The journal cannot know what happened. */
    UNRECORDED,
    /** Any other trouble. */
    INTERRUPTED;

    static Kind of(Observation one) {
      return one.is(Observation.STALLED)
          ? STALLED
          : Labeled.of(Kind.class, one.label()).orElse(INTERRUPTED);
    }
  }

  /** One thing that happened, with its reports from both chains and from all nodes. */
  public record Line(List<Observation> reports) {
    /** Returns the report that names the most validators, and Alpha's before Delta's. */
    public Observation best() {
      return Collections.min(
          reports,
          Comparator.comparingInt((Observation one) -> -one.validators().size())
              .thenComparing(Observation::subject));
    }

    public TimeSpan span() {
      return reports.stream().map(Observation::span).reduce(TimeSpan::extendTo).orElseThrow();
    }

    /** The sentence cites the journal that it names first. */
    public Story.Sentence sentence() {
      Observation best = best();
      String places =
          joinDistinct(Stream.concat(Stream.of(best), reports.stream()), Observation::origin);
      String otherChain =
          joinDistinct(
              reports.stream()
                  .map(Observation::subject)
                  .filter(other -> !other.equals(best.subject())),
              other -> other);
      return new Story.Sentence(
          (best.is(Observation.UNCLEAN_STOP)
                  ? "After " + Timeline.formatTime(span().fromMillis())
                  : span())
              + (places.isEmpty() ? "" : ", on " + places)
              + ": "
              + best.text()
              + (otherChain.isEmpty() ? "" : " Likewise " + otherChain + "."),
          reports.stream()
              .filter(one -> one.origin().equals(best.origin()))
              .flatMap(one -> one.events().stream())
              .distinct()
              .toList());
    }

    /** A stall begins with the last block, so one that began at another time is another stall. */
    private boolean accepts(Observation other) {
      TimeSpan own = reports.getFirst().span();
      return other.is(Observation.STALLED)
          ? TimeSpan.at(own.fromMillis()).isNear(TimeSpan.at(other.span().fromMillis()))
          : own.range().isConnected(other.span().range());
    }
  }

  static Incident of(Observation alone) {
    return new Incident(List.of(alone), List.of(), List.of());
  }

  boolean hasStall() {
    return observations.stream().anyMatch(one -> one.is(Observation.STALLED));
  }

  public Kind kind() {
    return Kind.of(lead());
  }

  /** Returns the first observation that gives the incident its kind. */
  public Observation lead() {
    return observations.stream()
        .min(Comparator.comparing(Kind::of).thenComparing(Observation::role))
        .orElseThrow();
  }

  /** Returns the time of its gaps, or else that of its most important observations. */
  public TimeSpan span() {
    return having(lead().role())
        .map(Observation::certainSpan)
        .reduce(TimeSpan::extendTo)
        .orElseThrow();
  }

  private Stream<Observation> having(Role role) {
    return observations.stream().filter(one -> one.role() == role);
  }

  private List<Address> absentValidators() {
    return having(Role.GAP).flatMap(one -> one.validators().stream()).distinct().toList();
  }

  /** Says what the incident cost, whose votes were lacking, and who signed twice. */
  public String headline() {
    if (kind() == Kind.UNRECORDED) {
      return lines().getFirst().sentence().text();
    }
    String validators = joinDistinct(absentValidators().stream(), Address::toString);
    List<String> costs = new ArrayList<>();
    if (!validators.isEmpty()) {
      costs.add("no votes from " + validators);
    }
    if (hasStall()) {
      costs.add(
          "blocks stopped arriving on "
              + nameStalledNodes(observations)
              + (costs.isEmpty() ? "" : " meanwhile"));
    }
    if (costs.isEmpty()) {
      costs.add(joinDistinct(having(lead().role()), Observation::brief));
    }
    nameOffenders(observations)
        .ifPresent(names -> costs.add("evidence of double signing by " + names));
    return span() + ": " + String.join("; ", costs) + ".";
  }

  /** A node that reports a stall may be the only one that received no block. */
  static String nameStalledNodes(List<Observation> some) {
    return joinDistinct(
        some.stream().filter(one -> one.is(Observation.STALLED)),
        one -> one.origin().isEmpty() ? "this node" : one.origin());
  }

  /** Returns empty if no evidence was found. An old record may name no validator. */
  static Optional<String> nameOffenders(List<Observation> some) {
    List<Observation> found = some.stream().filter(one -> one.is(Observation.EVIDENCE)).toList();
    String names =
        joinDistinct(found.stream().flatMap(one -> one.validators().stream()), Address::toString);
    return found.stream().findAny().map(any -> names.isEmpty() ? "a validator" : names);
  }

  /** If there are too many lines, repetitions give way first, and then the less important. */
  public List<Line> lines() {
    List<List<Line>> topics = linesByTopic();
    return Stream.iterate(0, n -> n + 1)
        .limit(MAX_LINES)
        .flatMap(n -> topics.stream().filter(all -> n < all.size()).map(all -> all.get(n)))
        .limit(MAX_LINES)
        .sorted(Comparator.comparingLong(line -> line.span().fromMillis()))
        .toList();
  }

  private List<List<Line>> linesByTopic() {
    List<Address> absent = absentValidators();
    Map<List<String>, List<Line>> byTopic = new HashMap<>();
    List<List<Line>> topics = new ArrayList<>();
    for (Observation one : observations) {
      if (one.is(ConditionCode.MARGIN_LOST.label())
          && !absent.isEmpty()
          && absent.containsAll(one.validators())) {
        continue; // it only repeats whose votes were lacking
      }
      List<Line> lines = byTopic.computeIfAbsent(one.topic(), first -> new ArrayList<>());
      if (lines.isEmpty()) {
        topics.add(lines);
      }
      if (lines.isEmpty() || one.is(Observation.MISSED) || !lines.getLast().accepts(one)) {
        lines.add(new Line(new ArrayList<>()));
      }
      lines.getLast().reports().add(one);
    }
    topics.sort(Comparator.comparing(lines -> lines.getFirst().best().role()));
    return topics;
  }

  /** Returns the sentences that follow the lines. */
  public List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    int omitted = linesByTopic().stream().mapToInt(List::size).sum() - MAX_LINES;
    if (omitted > 0) {
      remarks.add("'adn journal show' has " + omitted + " more from this time.");
    }
    if (!lasting.isEmpty()) {
      remarks.add(
          "Not ended since an earlier incident: "
              + joinDistinct(lasting.stream(), Observation::brief)
              + ".");
    }
    describeUnexplained(unexplained, span()).ifPresent(remarks::add);
    return remarks;
  }

  /** Returns the obstacles around one observation in a line, for a list that has their events. */
  String describeObstaclesAround(Observation gap) {
    Range<Long> time = gap.span().range();
    List<Observation> near =
        Stream.concat(observations.stream(), lasting.stream())
            .filter(one -> one.role().canPreventVoting() && one.affectedTimes().isConnected(time))
            .toList();
    Predicate<Observation> hadEnded = one -> one.span().untilMillis() < gap.span().fromMillis();
    String during = joinDistinct(near.stream().filter(hadEnded.negate()), Observation::brief);
    String before = joinDistinct(near.stream().filter(hadEnded), Observation::brief);
    List<TimeSpan> parts =
        unexplained.stream().filter(part -> part.range().isConnected(time)).toList();
    return ((during.isEmpty() ? "" : "Meanwhile: " + during + ". ")
            + (before.isEmpty() ? "" : "Ended just before: " + before + ". ")
            + describeUnexplained(parts, gap.span()).orElse(""))
        .strip();
  }

  private static Optional<String> describeUnexplained(List<TimeSpan> unexplained, TimeSpan whole) {
    if (unexplained.isEmpty()) {
      return Optional.empty();
    }
    if (unexplained.contains(whole)) {
      return Optional.of("No recorded observation explains this.");
    }
    String amount =
        unexplained.getLast().isOpen()
            ? "the rest"
            : formatPart(unexplained.stream().mapToLong(TimeSpan::lengthMillis).sum());
    return Optional.of(
        "No recorded observation explains "
            + amount
            + " of this, from "
            + Timeline.formatTime(unexplained.getFirst().fromMillis())
            + ".");
  }

  /** A single missed height has no length. */
  private static String formatPart(long millis) {
    return millis < 1_000 ? "a moment" : Durations.format(millis);
  }

  private static <T> String joinDistinct(Stream<T> items, Function<T, String> name) {
    List<String> all = items.map(name).filter(text -> !text.isEmpty()).distinct().toList();
    int more = all.size() - Condition.MAX_NAMED;
    return all.stream().limit(Condition.MAX_NAMED).collect(Collectors.joining(", "))
        + (more > 0 ? " and " + more + " more" : "");
  }
}
