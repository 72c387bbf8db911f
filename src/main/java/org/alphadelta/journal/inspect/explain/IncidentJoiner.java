package org.alphadelta.journal.inspect.explain;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.inspect.explain.Incident.Heights;
import org.alphadelta.journal.inspect.explain.Incident.Kind;
import org.alphadelta.journal.inspect.explain.ObservedJournal.Stretch;

/**
 * Builds the {@link Incident}s of one or several journals, for every view. It ranks no causes.
 *
 * <ol>
 *   <li>Missed heights, absences and stalls are the <em>gaps</em>. One that lies within a
 *       validator's own record of missed heights is not told again.
 *   <li>Beside each gap go all observations of its validator at that time, and the faults of all
 *       other nodes. An absence leaves out the node that reports it.
 *   <li>Only a validator's own obstacles explain its missed heights. Anybody's explain a stall,
 *       unless that node ran other chains.
 *   <li>A fault that stands beside no gap of its validator, and beside no stall, is an incident by
 *       itself.
 * </ol>
 */
final class IncidentJoiner {
  private static final int MAX_OBSERVATIONS = 16;
  private static final int MAX_CITED = 20;

  /** Whom an event is about: a validator, or else the node of a journal that names none. */
  private record Subject(Optional<PublicKey> validator, String origin) {
    static Subject of(Address validator) {
      return new Subject(Optional.of(validator.key()), "");
    }
  }

  /**
   * An incident that has no observations yet.
   *
   * @param isContinuous false if the validator may have voted for most of its time
   * @param reporters the names of the journals that report it
   */
  private record Draft(
      Incident incident, Subject subject, boolean isContinuous, Set<String> reporters) {}

  private final Map<String, ObservedJournal> byOrigin = new HashMap<>();
  private final Map<String, Subject> subjects = new HashMap<>();
  private final List<Observation> observations;
  private final List<Draft> gaps = new ArrayList<>();
  private final Map<Subject, RangeSet<Long>> toldTimes = new HashMap<>();
  private final Set<Hash> toldRecords = new HashSet<>();

  private IncidentJoiner(List<ObservedJournal> journals) {
    // Two copies of a journal, such as a dump and its home, may differ in their newest ends.
    Map<Hash, Observation> distinct = new LinkedHashMap<>();
    for (ObservedJournal journal : journals) {
      byOrigin.put(journal.origin(), journal);
      subjects.put(
          journal.origin(),
          journal
              .validator()
              .map(Subject::of)
              .orElse(new Subject(Optional.empty(), journal.origin())));
      journal.observations.forEach(
          one ->
              distinct.merge(
                  one.link(),
                  one,
                  (first, copy) -> first.span().isOpen() && !copy.span().isOpen() ? copy : first));
    }
    observations =
        distinct.values().stream()
            .sorted(Comparator.comparingLong(Observation::earliestMillis))
            .toList();
  }

  /** Returns the incidents in the order of their beginnings. */
  static List<Incident> join(List<ObservedJournal> journals) {
    IncidentJoiner joiner = new IncidentJoiner(journals);
    journals.forEach(journal -> joiner.addMissedHeightIncidents(journal, Kind.MISSED));
    joiner.addStallIncidents();
    journals.forEach(journal -> joiner.addMissedHeightIncidents(journal, Kind.ABSENT));
    List<Incident> all = new ArrayList<>(joiner.attachObservations(joiner.gaps));
    all.addAll(joiner.attachObservations(joiner.findFaultsOutsideIncidents()));
    journals.forEach(journal -> all.addAll(journal.unrecorded));
    all.sort(Comparator.comparingLong(one -> one.span().fromMillis()));
    return all;
  }

  private Subject observerOf(Observation observation) {
    return Objects.requireNonNull(subjects.get(observation.origin()));
  }

  private RangeSet<Long> reportedTimesOf(Subject subject) {
    return toldTimes.computeIfAbsent(subject, first -> TreeRangeSet.create());
  }

  /**
   * An event that sums up stretches must not swallow the outages within it, so it has its own lane.
   */
  private void addMissedHeightIncidents(ObservedJournal journal, Kind kind) {
    record Lane(Subject subject, boolean isUnbroken) {}
    Map<Lane, List<Stretch>> lanes = new LinkedHashMap<>();
    for (Stretch one : journal.stretches) {
      boolean isOwn = one.event() instanceof DutyEvent.HeightsMissed;
      if (isOwn == (kind == Kind.MISSED) && toldRecords.add(one.link())) {
        lanes
            .computeIfAbsent(
                new Lane(Subject.of(one.validator()), one.event().isUnbroken()),
                first -> new ArrayList<>())
            .add(one);
      }
    }
    lanes.forEach(
        (lane, stretches) -> {
          RangeSet<Long> told = reportedTimesOf(lane.subject());
          for (List<Stretch> group : groupAdjacent(stretches)) {
            Incident incident = toIncident(kind, journal.origin(), group);
            if (kind == Kind.MISSED || !told.encloses(incident.span().range())) {
              gaps.add(
                  new Draft(incident, lane.subject(), lane.isUnbroken(), Set.of(journal.origin())));
            }
            if (lane.isUnbroken()) {
              told.add(incident.span().rangeWithMargin());
            }
          }
        });
  }

  /** Groups the stretches that are near in time, or whose heights follow each other. */
  private static List<List<Stretch>> groupAdjacent(List<Stretch> stretches) {
    List<List<Stretch>> groups = new ArrayList<>();
    Map<ChainId, Long> nextHeights = new HashMap<>();
    TimeSpan span = TimeSpan.at(0);
    stretches.sort(Comparator.comparingLong(one -> one.span().fromMillis()));
    for (Stretch one : stretches) {
      DutyEvent duty = one.event();
      boolean continues = nextHeights.getOrDefault(duty.chain(), -1L) == duty.firstHeight();
      if (groups.isEmpty() || !(continues || span.isNear(one.span()))) {
        groups.add(new ArrayList<>());
        nextHeights.clear();
      }
      groups.getLast().add(one);
      span = span.extendTo(one.span());
      nextHeights.put(duty.chain(), duty.lastHeight() + 1);
    }
    return groups;
  }

  private static Incident toIncident(Kind kind, String origin, List<Stretch> group) {
    Map<String, Heights> byChain = new TreeMap<>();

    for (Stretch one : group) {
      DutyEvent duty = one.event();
      Optional<String> guess =
          duty instanceof DutyEvent.HeightsMissed own ? own.cause() : Optional.empty();

      byChain.merge(
          duty.chain().toString(),
          new Heights(duty.chain(), duty.firstHeight(), duty.lastHeight(), duty.missed(), guess),
          Heights::plus);
    }
    TimeSpan span = group.stream().map(Stretch::span).reduce(TimeSpan::extendTo).orElseThrow();
    Address validator = group.getLast().validator();
    String text =
        span
            + ": "
            + (origin.isEmpty() ? "" : origin + " ")
            + (kind == Kind.MISSED ? "missed " : "saw no vote of " + validator + " at ")
            + byChain.values().stream().map(Heights::text).collect(Collectors.joining(" and "))
            + "."
            + (group.stream().anyMatch(one -> one.event().firstBlockMillis() == 0)
                ? " The node lacked the first block, so this may have begun earlier."
                : "");
    return new Incident(
        kind,
        origin,
        span,
        Optional.of(validator),
        List.copyOf(byChain.values()),
        new Story.Sentence(text, group.stream().limit(MAX_CITED).map(Stretch::id).toList()),
        group.stream().map(Stretch::link).collect(Collectors.toSet()),
        Incident.Meanwhile.NOTHING);
  }

  /**
   * A stall begins with the last block, so all nodes that see the same one give it the same time.
   */
  private void addStallIncidents() {
    Stream<Observation> stalls =
        observations.stream()
            .filter(one -> one.label().equals(ConditionCode.CHAIN_STALLED.label()))
            .filter(one -> !reportedTimesOf(observerOf(one)).encloses(one.span().range()));
    for (List<Observation> group : groupByBeginning(stalls)) {
      gaps.add(
          toDraft(
              Kind.STALLED,
              group,
              "blocks stopped arriving" + describeObservingNodes(group) + "."));
    }
  }

  /** Faults that begin together are one incident, such as a power cut of all machines. */
  private List<Draft> findFaultsOutsideIncidents() {
    List<Draft> found = new ArrayList<>();
    Stream<Observation> untold =
        observations.stream()
            .filter(one -> one.role().isIncident() && !toldRecords.contains(one.link()));
    for (List<Observation> group : groupByBeginning(untold)) {
      String labels =
          group.stream().map(Observation::label).distinct().collect(Collectors.joining(", "));
      found.add(
          toDraft(
              Kind.INTERRUPTED,
              group,
              "an interruption" + describeObservingNodes(group) + " (" + labels + ")."));
    }
    return found;
  }

  private static String describeObservingNodes(List<Observation> group) {
    String places =
        group.stream()
            .map(Observation::origin)
            .filter(place -> !place.isEmpty())
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return places.isEmpty() ? "" : " at " + places;
  }

  private static List<List<Observation>> groupByBeginning(Stream<Observation> some) {
    List<List<Observation>> groups = new ArrayList<>();
    for (Observation one : sortByBeginning(some)) {
      if (groups.isEmpty()
          || one.span().fromMillis() - groups.getLast().getFirst().span().fromMillis()
              > TimeSpan.NEAR_MILLIS) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(one);
    }
    return groups;
  }

  private static List<Observation> sortByBeginning(Stream<Observation> some) {
    return some.sorted(Comparator.comparingLong(one -> one.span().fromMillis())).toList();
  }

  private Draft toDraft(Kind kind, List<Observation> group, String text) {
    Observation first = group.getFirst();
    TimeSpan span = group.stream().map(Observation::span).reduce(TimeSpan::extendTo).orElseThrow();
    List<EventId> events =
        group.stream()
            .filter(one -> one.origin().equals(first.origin()))
            .limit(MAX_CITED)
            .map(one -> one.events().getFirst())
            .toList();
    Set<Hash> links = group.stream().map(Observation::link).collect(Collectors.toSet());
    return new Draft(
        Incident.of(kind, first.origin(), span, text, events, links),
        observerOf(first),
        true,
        group.stream().map(Observation::origin).collect(Collectors.toSet()));
  }

  /** Goes through the incidents and the observations in one pass. */
  private List<Incident> attachObservations(List<Draft> drafts) {
    Deque<Observation> later = new ArrayDeque<>(observations);
    Deque<Observation> begun = new ArrayDeque<>();
    List<Incident> all = new ArrayList<>();
    drafts.sort(Comparator.comparingLong(draft -> draft.incident().span().fromMillis()));
    for (Draft draft : drafts) {
      Range<Long> time = draft.incident().span().rangeWithMargin();
      while (!later.isEmpty() && later.element().earliestMillis() <= time.lowerEndpoint()) {
        begun.add(later.remove());
      }
      begun.removeIf(one -> one.span().untilMillis() < time.lowerEndpoint());
      List<Observation> beside =
          Stream.concat(
                  begun.stream(),
                  later.stream().takeWhile(one -> time.contains(one.earliestMillis())))
              .filter(one -> isShownWith(draft, one))
              .toList();
      all.add(
          draft
              .incident()
              .withConcurrentObservations(selectObservationsAndMarkShown(draft, beside)));
    }
    return all;
  }

  private boolean isShownWith(Draft draft, Observation one) {
    Incident incident = draft.incident();
    boolean overlaps = one.span().affectedBlockTimeRange().isConnected(incident.span().range());
    boolean isOwn = observerOf(one).equals(draft.subject());
    boolean mayBeSentry = observerOf(one).validator().isEmpty();
    // A node counts an absence only at heights at which it has voted and seen a quorum itself.
    if (incident.kind() == Kind.ABSENT
        && !isOwn
        && observerOf(one).equals(subjects.get(incident.origin()))) {
      return false;
    }
    return switch (incident.kind()) {
      // Had a killed node still run after its last record, it would have recorded this gap.
      case MISSED, ABSENT ->
          isOwn
              ? overlaps || one.earliestMillis() < incident.span().untilMillis()
              : overlaps
                  && (mayBeSentry
                      ? one.role().canPreventVoting()
                      : one.role() == Observation.Role.FAULT);
      case STALLED ->
          overlaps
              && (isOwn
                  || incident.links().contains(one.link())
                  || one.role() != Observation.Role.CONTEXT);
      case INTERRUPTED, UNRECORDED -> overlaps && (isOwn || one.role() != Observation.Role.CONTEXT);
    };
  }

  private boolean canAffectIncidentSubject(Draft draft, Observation one) {
    if (draft.incident().kind() != Kind.STALLED) {
      return observerOf(one).equals(draft.subject());
    }
    ObservedJournal observer = Objects.requireNonNull(byOrigin.get(one.origin()));
    return draft.reporters().stream()
        .map(origin -> Objects.requireNonNull(byOrigin.get(origin)))
        .anyMatch(stalled -> observer.canCauseStallOf(stalled, one.span().fromMillis()));
  }

  /** Shows each kind of context once. If there are too many, other nodes and context give way. */
  private Incident.Meanwhile selectObservationsAndMarkShown(Draft draft, List<Observation> beside) {
    Set<List<String>> kinds = new HashSet<>();
    List<Observation> kept = new ArrayList<>();
    Comparator<Observation> order =
        Comparator.comparing((Observation one) -> !canAffectIncidentSubject(draft, one))
            .thenComparing(Observation::role);
    for (Observation one : beside.stream().sorted(order).toList()) {
      if (kinds.add(List.of(one.origin(), one.label())) || one.role() != Observation.Role.CONTEXT) {
        kept.add(one);
      }
    }
    List<Observation> shown = sortByBeginning(kept.stream().limit(MAX_OBSERVATIONS));
    shown.stream()
        .filter(one -> canAffectIncidentSubject(draft, one))
        .forEach(one -> toldRecords.add(one.link()));
    return new Incident.Meanwhile(
        shown, kept.size() - shown.size(), findUnexplainedSpans(draft, beside));
  }

  private List<TimeSpan> findUnexplainedSpans(Draft draft, List<Observation> beside) {
    TimeSpan span = draft.incident().span();
    // Only its own journal could explain another validator's absence.
    if (draft.incident().kind() == Kind.INTERRUPTED || !subjects.containsValue(draft.subject())) {
      return List.of();
    }
    RangeSet<Long> explained = TreeRangeSet.create();
    for (Observation one : beside) {
      // Catching up is an effect, so it counts only as the aftermath of an obstacle.
      boolean isAftermath =
          one.label().equals(ConditionCode.NODE_BEHIND.label())
              && explained.contains(one.span().fromMillis());
      if (canAffectIncidentSubject(draft, one) && (one.role().canPreventVoting() || isAftermath)) {
        explained.add(one.widestAffectedTimeRange());
      }
    }
    if (explained.isEmpty()) {
      return List.of(span);
    }
    if (!draft.isContinuous()) {
      return List.of();
    }
    return explained.complement().subRangeSet(span.range()).asRanges().stream()
        .map(part -> new TimeSpan(part.lowerEndpoint(), part.upperEndpoint()))
        .filter(part -> part.lengthMillis() >= 1_000)
        .toList();
  }
}
