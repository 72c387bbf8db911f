package org.alphadelta.journal.inspect.explain;

import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.journal.inspect.explain.Observation.Role;

/**
 * Builds the {@link Incident}s of one or several journals, for every view. It ranks no causes.
 *
 * <p>Observations whose times overlap are one incident, so each is in only one. A gap is explained
 * by the obstacles of the validators whose votes were lacking, and a stall also by those of the
 * node that reports it.
 */
final class IncidentJoiner {
  /**
   * How long a lasting state draws other observations into its incident. Without a limit, a disk
   * that is low or a validator that is absent for a week would make that week one incident.
   */
  private static final long MAX_JOINING_MILLIS = 10 * 60_000;

  /** Whom an observation is about: a validator, or else the node of a journal that names none. */
  private record Subject(Optional<PublicKey> validator, String origin) {
    static Subject of(Address validator) {
      return new Subject(Optional.of(validator.key()), "");
    }
  }

  private final Map<String, Subject> reporters = new HashMap<>();

  /** The times at which an obstacle is recorded, for each subject whose journal was read. */
  private final Map<Subject, RangeSet<Long>> hindered = new HashMap<>();

  private final Map<Subject, RangeSet<Long>> missed = new HashMap<>();

  private IncidentJoiner() {}

  /** Returns the incidents in the order of their beginnings. */
  static List<Incident> join(List<ObservedJournal> journals) {
    IncidentJoiner joiner = new IncidentJoiner();
    List<Incident> all = joiner.joinOverlapping(joiner.collectObservations(journals));
    for (ObservedJournal journal : journals) {
      journal.unrecorded.forEach(one -> all.add(Incident.of(one)));
    }
    all.sort(Comparator.comparingLong(one -> one.span().fromMillis()));
    return all;
  }

  private List<Observation> collectObservations(List<ObservedJournal> journals) {
    // Two copies of a journal, such as a dump and its home, may differ in their newest ends.
    BinaryOperator<Observation> newer =
        BinaryOperator.maxBy(
            Comparator.comparingLong(one -> one.span().isOpen() ? 0 : one.span().untilMillis()));
    Map<Hash, Observation> distinct = new LinkedHashMap<>();
    for (ObservedJournal journal : journals) {
      Subject reporter =
          journal
              .validator()
              .map(Subject::of)
              .orElse(new Subject(Optional.empty(), journal.origin()));
      reporters.put(journal.origin(), reporter);
      hindered.put(reporter, TreeRangeSet.create());
      journal.observations.forEach(one -> distinct.merge(one.links().getFirst(), one, newer));
    }
    List<Observation> all = joinMissesOfSiblings(sortByBeginning(distinct.values().stream()));
    all.forEach(this::noteTimes);
    return all.stream().filter(one -> !repeatsOwnRecord(one)).toList();
  }

  /** Missed heights belong to the validator, whichever of its machines have recorded them. */
  private List<Observation> joinMissesOfSiblings(List<Observation> sorted) {
    List<Observation> all = new ArrayList<>();
    Map<List<Object>, Integer> newest = new HashMap<>();
    for (Observation one : sorted) {
      List<Object> lane = List.of(reporterOf(one), one.subject());
      Integer index = one.is(Observation.MISSED) ? newest.get(lane) : null;
      if (index != null && all.get(index).span().isNear(one.span())) {
        all.set(index, all.get(index).plusMissesOf(one));
      } else {
        if (one.is(Observation.MISSED)) {
          newest.put(lane, all.size());
        }
        all.add(one);
      }
    }
    return all;
  }

  private void noteTimes(Observation one) {
    RangeSet<Long> times = Objects.requireNonNull(hindered.get(reporterOf(one)));
    // Catching up is an effect, so it counts only as the aftermath of an obstacle.
    boolean isAftermath =
        one.is(ConditionCode.NODE_BEHIND.label()) && times.contains(one.span().fromMillis());
    if (one.role().canPreventVoting() || isAftermath) {
      times.add(one.affectedTimes());
    } else if (one.is(Observation.MISSED)) {
      missed
          .computeIfAbsent(reporterOf(one), first -> TreeRangeSet.create())
          .add(one.span().rangeWithMargin());
    }
  }

  /** Returns whether it is an absence that the absent validator has recorded itself. */
  private boolean repeatsOwnRecord(Observation one) {
    return one.is(Observation.ABSENT)
        && missedTimes(Subject.of(one.validators().getFirst())).encloses(one.span().range());
  }

  private RangeSet<Long> missedTimes(Subject subject) {
    return missed.getOrDefault(subject, TreeRangeSet.create());
  }

  private Subject reporterOf(Observation one) {
    return Objects.requireNonNull(reporters.get(one.origin()));
  }

  private List<Incident> joinOverlapping(List<Observation> observations) {
    List<List<Observation>> groups = new ArrayList<>();
    TimeSpan reach = TimeSpan.at(0);
    for (Observation one :
        observations.stream()
            .sorted(Comparator.comparingLong(one -> joiningSpan(one).fromMillis()))
            .toList()) {
      if (groups.isEmpty() || !reach.isNear(joiningSpan(one))) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(one);
      reach = reach.extendTo(joiningSpan(one));
    }
    List<Incident> incidents = new ArrayList<>();
    List<Observation> lasting = new ArrayList<>();
    for (List<Observation> group : groups) {
      if (group.stream().anyMatch(one -> one.role().isIncident())) {
        long begins = joiningSpan(group.getFirst()).fromMillis();
        lasting.removeIf(one -> one.span().untilMillis() < begins);
        incidents.add(toIncident(sortByBeginning(group.stream()), lasting));
        group.stream().filter(one -> one.role().canPreventVoting()).forEach(lasting::add);
      }
    }
    return incidents;
  }

  /** Returns the time in which an observation belongs together with others. */
  private TimeSpan joiningSpan(Observation one) {
    long from = one.span().fromMillis();
    long until = one.span().untilMillis();
    if (one.is(Observation.UNCLEAN_STOP)) {
      if (one.role() != Role.FAULT || missedTimes(reporterOf(one)).contains(until)) {
        // It has cost nothing, or its missed heights show since when it has.
        return one.certainSpan();
      }
      // The node still ran at its last event, which is often the end of the incident before.
      long earliest = Math.max(from + 2 * TimeSpan.NEAR_MILLIS, until - MAX_JOINING_MILLIS);
      return new TimeSpan(Math.min(earliest, until), until);
    }
    if (one.role() == Role.CONTEXT || isSumOfStretches(one)) {
      return TimeSpan.at(from);
    }
    boolean isOutage = one.is(Observation.MISSED) || one.is(Observation.STALLED);
    return isOutage && !one.span().isOpen()
        ? one.span()
        : new TimeSpan(from, Math.min(until, from + MAX_JOINING_MILLIS));
  }

  /** The validator may have voted for most of such a time. */
  private static boolean isSumOfStretches(Observation one) {
    return one.subject().equals(ObservedJournal.SUM_OF_STRETCHES);
  }

  private Incident toIncident(List<Observation> group, List<Observation> lasting) {
    Set<Subject> present =
        group.stream()
            .map(this::reporterOf)
            .filter(reporter -> reporter.validator().isPresent())
            .collect(Collectors.toSet());
    RangeSet<Long> unexplained = TreeRangeSet.create();
    List<Subject> suspects = new ArrayList<>();
    for (Observation gap : group.stream().filter(one -> one.role() == Role.GAP).toList()) {
      List<Subject> own = new ArrayList<>(gap.validators().stream().map(Subject::of).toList());
      if (gap.is(Observation.STALLED)) {
        // A node that hears no validator directly cannot name the missing ones.
        own.addAll(own.isEmpty() ? present : Set.of());
        own.add(reporterOf(gap));
      }
      findUnexplained(gap, own).forEach(part -> unexplained.add(part.range()));
      suspects.addAll(own);
    }
    return new Incident(
        group,
        lasting.stream().filter(one -> suspects.contains(reporterOf(one))).toList(),
        toSpans(unexplained).toList());
  }

  private List<TimeSpan> findUnexplained(Observation gap, List<Subject> suspects) {
    List<RangeSet<Long>> known =
        suspects.stream().flatMap(one -> Stream.ofNullable(hindered.get(one))).toList();
    RangeSet<Long> rest = TreeRangeSet.create(List.of(gap.span().range()));
    known.forEach(times -> rest.removeAll(times.subRangeSet(gap.span().range())));
    if (rest.encloses(gap.span().range())) {
      // Only its own journal could explain another validator's absence.
      return known.isEmpty() ? List.of() : List.of(gap.span());
    }
    return toSpans(rest)
        .filter(part -> part.lengthMillis() >= 1_000 && !isSumOfStretches(gap))
        .toList();
  }

  private static Stream<TimeSpan> toSpans(RangeSet<Long> times) {
    return times.asRanges().stream()
        .map(part -> new TimeSpan(part.lowerEndpoint(), part.upperEndpoint()));
  }

  private static List<Observation> sortByBeginning(Stream<Observation> some) {
    return some.sorted(Comparator.comparingLong(one -> one.span().fromMillis())).toList();
  }
}
