package org.alphadelta.inspect.explain;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import com.google.common.math.LongMath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.inspect.explain.Incident.Heights;
import org.alphadelta.inspect.explain.Incident.Kind;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;

/** Finds the {@link Incident}s of a journal, and the events that go with each. */
final class IncidentReader {
  /** Events this close to an incident go with it, because a block's time is not the node's. */
  private static final long NEAR_MILLIS = 3_000;

  private static final int MAX_RELATED = 8;
  private static final int MAX_CITED = 20;
  private static final String RELEASE_WITHOUT_MISSES = "0.2.0";

  private final EventCodecs codecs;
  private final List<Incident> incidents = new ArrayList<>();
  private final Map<DutyEvent, Note> duties = new LinkedHashMap<>();
  private final List<Note> notes = new ArrayList<>();
  private final List<Note> stalls = new ArrayList<>();
  private Optional<Address> validator = Optional.empty();
  private long beginsMillis;
  private long endsMillis;

  /** An event, and the period that it speaks of. */
  private static final class Note {
    private final EventId id;
    private final NodeEvent event;
    private final String text;
    private long from;
    private long until;
    private boolean mayHaveLasted;

    private Note(EventId id, NodeEvent event, String text, long millis) {
      this.id = id;
      this.event = event;
      this.text = text;
      this.from = millis;
      this.until = millis;
    }

    private Story.Sentence sentence() {
      return new Story.Sentence(Timeline.time(from) + ": " + text, List.of(id));
    }
  }

  IncidentReader(EventCodecs codecs) {
    this.codecs = codecs;
  }

  MissedStory read(RecordSource source, long maxEvents) {
    for (String stream : source.allStreams()) {
      if (Streams.stored(stream).equals(Streams.NODE)) {
        new NodeStream(stream).read(source, maxEvents);
      }
    }
    joinDuties();
    joinStalls();
    if (source.hasOnlyMachines()) {
      addMachinesAlone();
    }
    incidents.sort(Comparator.comparingLong(Incident::fromMillis));
    return new MissedStory(validator, beginsMillis, endsMillis, related());
  }

  /** Reads one stream. That of a cluster's machine only adds notes to the validator's incidents. */
  private final class NodeStream {
    private final String name;
    private final Map<String, Note> conditions = new HashMap<>();
    private Optional<Note> start = Optional.empty();
    private Optional<Note> stop = Optional.empty();
    private Optional<Note> oldRelease = Optional.empty();
    private Optional<Story.Sentence> unread = Optional.empty();

    /** The time of the last event, apart from those that a new run writes before its start. */
    private long lastMillis;

    /** The time of the last record. After a wrong clock, an earlier record may have a later one. */
    private long newestMillis;

    /** Release 0.2.0 cannot replay an informational event, so no later run is of that release. */
    private boolean hasInformational;

    /** Whether a restore or recovery has followed the last start. */
    private boolean hasLostState;

    private NodeStream(String name) {
      this.name = name;
    }

    private void read(RecordSource source, long maxEvents) {
      long skipped = maxEvents == Long.MAX_VALUE ? 0 : Math.max(0, source.last(name) - maxEvents);
      if (skipped > 0) {
        unread =
            Optional.of(
                new Story.Sentence(
                    "only 'adn journal explain missed' reads these older events.",
                    List.of(new EventId(name, skipped))));
      }
      Timeline.after(source, Map.of(name, skipped), Map.of()).forEachRemaining(this::take);
      endsMillis = Math.max(endsMillis, newestMillis);
      endUnread(Incident.OPEN);
      endOldRelease(Incident.OPEN);
      stop.ifPresent(
          at ->
              add(
                  Kind.UNRECORDED,
                  at.from,
                  Incident.OPEN,
                  (at.event instanceof NodeEvent.SeatLost
                          ? "the seat was left, and no takeover"
                          : "the node stopped, and no start")
                      + " follows in this journal.",
                  at.id));
    }

    private void take(Timeline.Item item) {
      Optional<EventReading> reading = item.readable().map(codecs::read);
      if (reading.isEmpty() || reading.get() instanceof EventReading.Malformed) {
        unread =
            Optional.of(
                new Story.Sentence(
                    "events cannot be read. Run 'adn journal verify'.", List.of(item.at())));
      } else if (reading.get() instanceof EventReading.Known known
          && known.event() instanceof NodeEvent event) {
        JournalRecord record = item.readable().orElseThrow();
        Note note = new Note(item.at(), event, known.sentence(), codecs.occurredMillis(record));
        endUnread(record.timeMillis());
        followRelease(note);
        interpret(note, record.timeMillis());
        beginsMillis = beginsMillis == 0 ? record.timeMillis() : beginsMillis;
        newestMillis = record.timeMillis();
      }
    }

    private void interpret(Note note, long recordedMillis) {
      switch (note.event) {
        case DutyEvent duty -> {
          note.until = duty.lastBlockMillis() > 0 ? duty.lastBlockMillis() : recordedMillis;
          note.from = Math.min(duty.firstBlockMillis(), note.until);
          duties.putIfAbsent(duty, note);
        }
        case NodeEvent.SignStateCreated created ->
            validator =
                Optional.of(new Address(created.chain().network(), created.key().firstKey()));
        case NodeEvent.JournalBegan began when !began.before().isEmpty() ->
            add(
                Kind.UNRECORDED,
                0,
                note.from,
                "the node had another journal, which this one replaced.",
                note.id);
        case HomeEvent home -> {
          hasLostState |= home.mayHaveLostEvents() || home instanceof HomeEvent.Recovered;
          notes.add(note);
          if (home instanceof HomeEvent.Restored restored) {
            note.until = recordedMillis;
            add(
                Kind.UNRECORDED,
                restored.backupMillis(),
                note.from,
                "any events between the backup and its restore are lost.",
                note.id);
          } else if (home.mayHaveLostEvents()) {
            add(
                Kind.UNRECORDED,
                lastMillis,
                note.from,
                "events may be lost. " + note.text,
                note.id);
          }
        }
        case NodeEvent.SignStateRaised raised when !raised.isForEver() -> {
          notes.add(note);
          add(
              Kind.UNRECORDED,
              note.from,
              note.from,
              "the watermark of "
                  + raised.chain()
                  + " was raised, so misses up to height "
                  + raised.height()
                  + " may have no record.",
              note.id);
        }
        case NodeEvent.NodeStarted started -> begin(note);
        case NodeEvent.SeatTaken taken -> begin(note);
        case NodeEvent.NodeStopped stopped -> end(note);
        // A machine runs on without the seat.
        case NodeEvent.SeatLost lost when Streams.isOfMachine(name) -> notes.add(note);
        case NodeEvent.SeatLost lost -> end(note);
        case NodeEvent.ConditionStarted started when !isRoutine(started) -> {
          note.from = started.sinceMillis();
          note.until = Incident.OPEN;
          conditions.put(started.key(), note);
          notes.add(note);
          if (started.code().equals(ConditionCode.CHAIN_STALLED.label())
              && !Streams.isOfMachine(name)) {
            stalls.add(note);
          }
        }
        case NodeEvent.ConditionEnded ended ->
            Optional.ofNullable(conditions.remove(ended.key()))
                .ifPresent(
                    one ->
                        one.until =
                            ended
                                .lastedMillis()
                                .map(lasted -> one.from + lasted)
                                .orElse(lastMillis));
        default -> {}
      }
      if (!(note.event instanceof HomeEvent)) {
        lastMillis = recordedMillis;
      }
    }

    private void begin(Note note) {
      if (start.isPresent() && !isFirstSeat(note)) {
        add(
            Kind.INTERRUPTED,
            stop.orElse(note).from,
            note.from,
            (note.event instanceof NodeEvent.SeatTaken ? "a takeover" : "a restart")
                + (stop.isEmpty() ? " after a gap of unknown length" : "")
                + ", for which no missed height is recorded. "
                + (hasLostState
                    ? "After a restore or recovery, the node may not know what it missed."
                    : "The chains may have made no block meanwhile."),
            note.id);
      }
      endConditions(lastMillis);
      stop.ifPresent(at -> at.until = note.from);
      stop = Optional.empty();
      start = Optional.of(note);
      hasLostState = false;
      notes.add(note);
    }

    /** A start precedes a cluster's first takeover, and in release 0.2.0 every takeover. */
    private boolean isFirstSeat(Note note) {
      return note.event instanceof NodeEvent.SeatTaken
          && start.filter(at -> at.event instanceof NodeEvent.NodeStarted).isPresent();
    }

    private void end(Note note) {
      endConditions(note.from);
      stop = Optional.of(note);
      notes.add(note);
    }

    /** A condition is known to have lasted only until its run's last event. */
    private void endConditions(long millis) {
      for (Note one : conditions.values()) {
        one.until = millis;
        one.mayHaveLasted = true;
      }
      conditions.clear();
    }

    private void followRelease(Note note) {
      if (note.event instanceof NodeEvent.Informational) {
        hasInformational = true;
        // The events about a home precede the start of the run that writes them.
        endOldRelease((note.event instanceof HomeEvent ? note : start.orElse(note)).from);
      } else if (note.event instanceof NodeEvent.NodeStarted started) {
        if (hasInformational || !started.version().equals(RELEASE_WITHOUT_MISSES)) {
          endOldRelease(note.from);
        } else if (oldRelease.isEmpty()) {
          oldRelease = Optional.of(note);
        }
      } else if (note.event instanceof NodeEvent.SeatTaken && !isFirstSeat(note)) {
        endOldRelease(note.from);
      }
    }

    private void endOldRelease(long millis) {
      oldRelease
          .filter(at -> at.from < millis)
          .ifPresent(
              at ->
                  add(
                      Kind.UNRECORDED,
                      at.from,
                      millis,
                      "the node reported version 0.2.0. If that was the published release, it recorded no missed heights.",
                      at.id));
      oldRelease = Optional.empty();
    }

    private void endUnread(long millis) {
      unread.ifPresent(
          why -> add(Kind.UNRECORDED, lastMillis, millis, why.text(), why.events().getFirst()));
      unread = Optional.empty();
    }

    private void add(Kind kind, long from, long until, String text, EventId event) {
      if (!Streams.isOfMachine(name)) {
        incidents.add(Incident.of(kind, from, until, text, List.of(event)));
      }
    }
  }

  /** Tells what the machines have seen, because the validator's stream is absent. */
  private void addMachinesAlone() {
    incidents.add(
        Incident.of(
            Kind.UNRECORDED,
            beginsMillis,
            Incident.OPEN,
            "a cluster records missed heights in its database, whose streams this journal lacks.",
            List.of()));
    for (List<Note> group : groups(notes)) {
      incidents.add(
          Incident.of(
              Kind.INTERRUPTED,
              group.getFirst().from,
              until(group),
              "events of a machine. Whether the validator missed heights then is unknown.",
              cited(group)));
    }
  }

  private static boolean isRoutine(NodeEvent.ConditionStarted started) {
    return Labeled.of(ConditionCode.class, started.code())
        .filter(code -> code.severity() == Severity.INFO)
        .isPresent();
  }

  /** An event that sums up stretches, or lacks a time, must not swallow the outages within it. */
  private void joinDuties() {
    record Lane(Address validator, boolean isOwn, boolean isUnbroken, long undatedMinute) {}
    Map<Lane, List<Note>> lanes = new LinkedHashMap<>();
    duties.forEach(
        (duty, note) ->
            lanes
                .computeIfAbsent(
                    new Lane(
                        new Address(duty.chain().network(), duty.validator().firstKey()),
                        duty instanceof DutyEvent.HeightsMissed,
                        duty.isUnbroken(),
                        note.from == 0 ? note.until / 60_000 : -1),
                    lane -> new ArrayList<>())
                .add(note));
    lanes.forEach(
        (lane, all) -> {
          groups(all)
              .forEach(group -> incidents.add(ofDuties(lane.validator(), lane.isOwn(), group)));
          if (lane.isOwn()) {
            validator = Optional.of(lane.validator());
          }
        });
  }

  private static Incident ofDuties(Address who, boolean isOwn, List<Note> group) {
    Map<Optional<String>, Map<String, Heights>> byCause = new LinkedHashMap<>();
    Map<Optional<String>, String> reasons = new HashMap<>();
    for (Note note : group) {
      DutyEvent duty = (DutyEvent) note.event;
      Optional<String> cause = Optional.empty();
      if (duty instanceof DutyEvent.HeightsMissed own) {
        cause = own.cause();
        reasons.putIfAbsent(cause, "");
      }
      byCause
          .computeIfAbsent(cause, any -> new TreeMap<>())
          .merge(
              duty.chain().toString(),
              new Heights(
                  duty.chain(), duty.firstHeight(), duty.lastHeight(), duty.missed(), cause),
              Heights::plus);
    }
    List<String> parts = new ArrayList<>();
    byCause.forEach(
        (cause, chains) ->
            parts.add(
                chains.values().stream().map(Heights::text).collect(Collectors.joining(" and "))
                    + "."
                    + reasons.getOrDefault(cause, "")));
    long from = group.getFirst().from;
    String text =
        Incident.period(from, until(group))
            + (isOwn ? ": missed " : ": saw no vote of " + who + " at ")
            + String.join(" Also ", parts);
    return new Incident(
        isOwn ? Kind.MISSED : Kind.ABSENT,
        from == 0 ? until(group) : from,
        until(group),
        Optional.of(who),
        byCause.values().stream().flatMap(chains -> chains.values().stream()).toList(),
        new Story.Sentence(text, cited(group)),
        List.of());
  }

  /**
   * Adds the stalls, and drops the stalls and interruptions that missed heights already tell of.
   */
  private void joinStalls() {
    RangeSet<Long> missed = TreeRangeSet.create();
    RangeSet<Long> unbroken = TreeRangeSet.create();
    for (Incident one : incidents) {
      if (one.kind() == Kind.MISSED) {
        Range<Long> period = Range.closed(one.fromMillis() - NEAR_MILLIS, near(one.untilMillis()));
        missed.add(period);
        if (one.heights().stream().allMatch(Heights::isUnbroken)) {
          unbroken.add(period);
        }
      }
    }
    incidents.removeIf(
        one ->
            one.kind() == Kind.INTERRUPTED
                && missed.intersects(Range.closed(one.fromMillis(), one.untilMillis())));
    for (List<Note> group : groups(stalls)) {
      long from = Math.min(group.getFirst().from, until(group));
      Range<Long> period = Range.closed(from, until(group));
      if (!unbroken.encloses(period)) {
        String chains =
            group.stream()
                .map(note -> ((NodeEvent.OfCondition) note.event).subject())
                .distinct()
                .sorted()
                .collect(Collectors.joining(" and "));
        incidents.add(
            Incident.of(
                Kind.STALLED,
                from,
                until(group),
                "blocks of "
                    + chains
                    + " stopped arriving"
                    + (group.getLast().mayHaveLasted
                        ? ", perhaps for longer: the run or term ended first."
                        : ".")
                    + (missed.intersects(period)
                        ? ""
                        : " No missed height is recorded. If the chain stalled for everybody, there was none to miss."),
                cited(group)));
      }
    }
  }

  /** Groups the notes that overlap in time, or whose heights follow each other. */
  private static List<List<Note>> groups(List<Note> notes) {
    List<List<Note>> groups = new ArrayList<>();
    Map<ChainId, Long> nextHeights = new HashMap<>();
    long until = Long.MIN_VALUE;
    for (Note note : byTime(notes)) {
      boolean continues =
          note.event instanceof DutyEvent duty
              && nextHeights.getOrDefault(duty.chain(), -1L) == duty.firstHeight();
      if (groups.isEmpty() || (!continues && note.from > near(until))) {
        groups.add(new ArrayList<>());
        nextHeights.clear();
      }
      groups.getLast().add(note);
      until = Math.max(until, note.until);
      if (note.event instanceof DutyEvent duty) {
        nextHeights.put(duty.chain(), duty.lastHeight() + 1);
      }
    }
    return groups;
  }

  /** Gives this node's incidents their notes, in one pass over both. */
  private List<Incident> related() {
    Deque<Note> later = new ArrayDeque<>(byTime(notes));
    List<Note> current = new ArrayList<>();
    List<Incident> all = new ArrayList<>();
    for (Incident one : incidents) {
      if (one.kind() == Kind.ABSENT || one.kind() == Kind.UNRECORDED) {
        all.add(one);
        continue;
      }
      long until = near(one.untilMillis());
      while (!later.isEmpty() && later.element().from <= until) {
        current.add(later.remove());
      }
      current.removeIf(note -> near(note.until) < one.fromMillis());
      all.add(one.with(select(current.stream().takeWhile(note -> note.from <= until).toList())));
    }
    return all;
  }

  /**
   * Keeps the first of equal conditions, and one of the two copies that a seat's holder writes.
   * Conditions are the first to give way if there are too many notes.
   */
  private static List<Story.Sentence> select(List<Note> near) {
    Map<Object, Note> distinct = new LinkedHashMap<>();
    for (Note note : near) {
      Object key =
          switch (note.event) {
            case NodeEvent.OfCondition condition -> condition.code();
            case NodeEvent.SeatLost lost -> lost;
            default -> note.id;
          };
      distinct.putIfAbsent(key, note);
    }
    List<Note> ranked =
        distinct.values().stream()
            .sorted(Comparator.comparing(note -> note.event instanceof NodeEvent.OfCondition))
            .toList();
    int shown = Math.min(MAX_RELATED, ranked.size());
    List<Story.Sentence> sentences = new ArrayList<>();
    byTime(ranked.subList(0, shown)).forEach(note -> sentences.add(note.sentence()));
    if (shown < ranked.size()) {
      sentences.add(
          new Story.Sentence(
              "And " + (ranked.size() - shown) + " more.",
              cited(ranked.subList(shown, ranked.size()))));
    }
    return sentences;
  }

  private static List<Note> byTime(List<Note> notes) {
    return notes.stream().sorted(Comparator.comparingLong(note -> note.from)).toList();
  }

  private static long until(List<Note> group) {
    return group.stream().mapToLong(note -> note.until).max().orElseThrow();
  }

  private static long near(long millis) {
    return LongMath.saturatedAdd(millis, NEAR_MILLIS);
  }

  private static List<EventId> cited(List<Note> group) {
    return group.stream().limit(MAX_CITED).map(note -> note.id).toList();
  }
}
