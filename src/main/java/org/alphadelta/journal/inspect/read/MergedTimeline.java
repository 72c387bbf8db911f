package org.alphadelta.journal.inspect.read;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterators;
import com.google.common.collect.ListMultimap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.protocol.consensus.message.Offence;
import org.alphadelta.protocol.governance.governor.ChangeEvent;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent;

/**
 * Interleaves the events of several journals. Each journal keeps its own order, even where its
 * times step back. The times only decide which journal's next event comes first.
 *
 * <p>Copies of a fact of the chain share a line, and so do copies of one record, as in a home and
 * its dump. The line has the place and the event id of the copy that came first.
 *
 * <p>No journal is trusted. Copies are compared by content, each is read once, and each ends up in
 * exactly one line. Lines wait in a window of limited size. Copies that are further apart get a
 * line each.
 */
public final class MergedTimeline {
  /** The window's size, which is enough for about 7,000 events. */
  static final long WINDOW_BYTES = 8 << 20;

  /** About what a copy takes in memory, besides its payload. */
  static final int COPY_BYTES = 1024;

  /** Later copies are compared with only this many of one journal's lines about a subject. */
  private static final int MAX_REPEATS = 8;

  /**
   * One of the merged journals.
   *
   * @param lineage is equal for two views of one journal. Other journals may have equal records by
   *     chance.
   * @param earlierLineage the same for the streams from before a handover
   */
  public record Origin(
      String name,
      EventCodecs codecs,
      String lineage,
      String earlierLineage,
      Supplier<ValidatorNames> names) {
    /** The first record has only a time, so the second identifies a journal. */
    public static Origin of(
        String name, RecordSource source, EventCodecs codecs, Supplier<ValidatorNames> names) {
      Function<String, String> lineage =
          node -> source.findRecordHash(new EventId(node, 2)).map(Hash::hex).orElse(name);
      return new Origin(
          name,
          codecs,
          lineage.apply(Streams.NODE),
          lineage.apply(Streams.earlier(Streams.NODE)),
          names);
    }

    /**
     * Returns items as this journal's copies. An unreadable item gets the time of the one before.
     */
    public Iterator<Copy> toCopies(Iterator<Timeline.Item> items) {
      long[] millis = {0};
      return Iterators.transform(
          items,
          item -> {
            item.asRecord().ifPresent(record -> millis[0] = codecs.occurredMillis(record));
            return new Copy(this, item, millis[0]);
          });
    }
  }

  /** An event as one journal has it. */
  public record Copy(Origin origin, Timeline.Item item, long occurredMillis) {
    public long recordedMillis() {
      return item.asRecord().map(JournalRecord::timeMillis).orElse(occurredMillis);
    }

    /** The events of old journals have only the time of recording. */
    private boolean hasSeparateEventTime() {
      return occurredMillis != recordedMillis();
    }

    /** Estimates the memory that this copy takes. */
    public long estimatedBytes() {
      return (long) COPY_BYTES + item.asRecord().map(record -> record.payload().length()).orElse(0);
    }
  }

  /** Equal copies of an event, at most one from each journal. */
  public static final class Line {
    private final List<Copy> copies = new ArrayList<>();
    private boolean isDisputed;

    public Line(Copy first) {
      copies.add(first);
    }

    /** Returns the copy to show, which is the first. */
    public Copy firstCopy() {
      return copies.getFirst();
    }

    /** Returns the event's Unix time, from a copy that has a block time if there is one. */
    public long occurredMillis() {
      return findCopyWithEventTime().orElse(firstCopy()).occurredMillis();
    }

    private Optional<Copy> findCopyWithEventTime() {
      return copies.stream().filter(Copy::hasSeparateEventTime).findFirst();
    }

    /** Returns the journals' names, beginning with that of {@link #firstCopy}. */
    public List<String> journalNames() {
      return copies.stream().map(copy -> copy.origin().name()).toList();
    }

    /** Returns whether another line says something else about the same fact. */
    public boolean isDisputed() {
      return isDisputed;
    }

    public Severity severity() {
      return isDisputed
          ? Severity.CRITICAL
          : firstCopy().item().severity(firstCopy().origin().codecs());
    }

    /** One matching copy is enough, or a journal could hide an event by dating its own copy. */
    public boolean matches(EventFilter filter, Supplier<List<ValidatorNames>> names) {
      return copies.stream().anyMatch(copy -> filter.includes(copy.item().at().stream()))
          && copies.stream()
              .anyMatch(copy -> filter.matches(copy.item(), copy.origin().codecs(), names))
          && (isDisputed
              || filter.isUrgentEnough(firstCopy().item(), firstCopy().origin().codecs()));
    }
  }

  /** What a copy is about, and what it says. Honest journals say the same about a subject. */
  private record Claim(List<?> subject, List<?> content) {}

  private record Waiting(Line line, Claim claim, long number) {
    private boolean agrees(Claim other, Copy copy) {

      return claim.equals(other)
          && (line.findCopyWithEventTime().isEmpty()
              || !copy.hasSeparateEventTime()
              || line.occurredMillis() == copy.occurredMillis());
    }
  }

  private final Deque<Waiting> window = new ArrayDeque<>();
  private final ListMultimap<List<?>, Waiting> bySubject = ArrayListMultimap.create();
  private final Predicate<Line> output;
  private long bytes;
  private long lines;

  /** Lines below this number have been passed on. They stay only to reveal later contradictions. */
  private long released;

  /** Creates a timeline whose {@code output} returns false to stop it. */
  public MergedTimeline(Predicate<Line> output) {
    this.output = output;
  }

  /** Returns all lines of journals that fit in memory. */
  public static List<Line> mergeAll(List<Iterator<Copy>> journals) {
    List<Line> all = new ArrayList<>();
    MergedTimeline merged = new MergedTimeline(all::add);
    merged.mergeAndEmitOverflow(journals);
    merged.emitLinesUpTo(merged.lineCount());
    return all;
  }

  /**
   * Reads journals to their ends, and passes on what the window cannot hold. Returns false if
   * stopped.
   */
  public boolean mergeAndEmitOverflow(List<Iterator<Copy>> journals) {
    Iterator<Copy> copies =
        Iterators.mergeSorted(
            journals,
            Comparator.comparingLong(Copy::occurredMillis)
                .thenComparing(copy -> copy.origin().name()));
    while (copies.hasNext()) {
      mergeIntoLineOrAppend(copies.next());
      while (bytes > WINDOW_BYTES) {
        Waiting oldest = window.removeFirst();
        bySubject.remove(oldest.claim().subject(), oldest);
        bytes -= oldest.line().copies.stream().mapToLong(Copy::estimatedBytes).sum();
        if (oldest.number() >= released && !output.test(oldest.line())) {
          return false;
        }
      }
    }
    return true;
  }

  /** Returns the number of lines so far. */
  public long lineCount() {
    return lines;
  }

  /**
   * Passes on the lines that existed when {@link #lineCount} was {@code count}. Returns false if
   * stopped.
   */
  public boolean emitLinesUpTo(long count) {
    long from = released;
    released = Math.max(from, count);
    return window.stream()
        .filter(one -> one.number() >= from && one.number() < count)
        .map(Waiting::line)
        .allMatch(output);
  }

  private void mergeIntoLineOrAppend(Copy copy) {
    bytes += copy.estimatedBytes();
    Claim claim = toSubjectAndContent(copy);
    List<Waiting> related = bySubject.get(claim.subject());
    for (Waiting other : related) {
      if (other.number() >= released
          && other.agrees(claim, copy)
          && !other.line().journalNames().contains(copy.origin().name())) {
        other.line().copies.add(copy);
        return;
      }
    }
    Waiting fresh = new Waiting(new Line(copy), claim, lines++);
    for (Waiting other : related) {
      if (!other.agrees(claim, copy)) {
        other.line().isDisputed = true;
        fresh.line().isDisputed = true;
      }
    }
    if (related.stream()
            .filter(one -> one.line().journalNames().contains(copy.origin().name()))
            .count()
        < MAX_REPEATS) {
      related.add(fresh);
    }
    window.add(fresh);
  }

  private static Claim toSubjectAndContent(Copy copy) {
    Origin origin = copy.origin();
    EventId id = copy.item().at();
    if (!(copy.item() instanceof Timeline.Recorded recorded)) {
      return new Claim(List.of(origin.name(), id), List.of());
    }
    JournalRecord record = recorded.record();
    if (origin.codecs().decode(record) instanceof EventReading.Known known) {
      List<?> fact = sharedFactKey(known.event());
      if (!fact.isEmpty()) {
        // The event is encoded again, because the versions of a manifest have different payloads.
        return new Claim(
            List.of(id.asStored().stream(), fact),
            List.of(
                known.event().getClass(),
                Sha256.plain(known.event().canonical()),
                record.correlation()));
      }
    }
    String lineage = Streams.isEarlier(id.stream()) ? origin.earlierLineage() : origin.lineage();
    return new Claim(List.of(lineage, id.asStored(), record.expectedLink()), List.of());
  }

  /**
   * Identifies a fact that every node learns alike. Returns an empty list for a node's own event.
   */
  private static List<?> sharedFactKey(Canonical event) {
    return switch (event) {
      case GovernorEvent.ProposalRecorded e -> List.of("proposal", e.proposal().id());
      case GovernorEvent.VoteRecorded e ->
          List.of("vote", e.proposal(), e.voter(), e.cast().height());
      case GovernorEvent.ReadinessRecorded e -> List.of("readiness", e.proposal(), e.voter());
      case GovernorEvent.TallyRecorded e -> List.of("tally", e.proposal(), e.height());
      case GovernorEvent.StatusRecorded e -> List.of("status", e.proposal());
      case RatifierEvent e -> List.of("decision", e.proposal());
      case ChangeEvent.BallotCounted e -> List.of("ballot", e.id(), e.voter(), e.height());
      case ChangeEvent.ChangeScheduled e -> List.of("decision", e.id());
      case ChangeEvent.ChangeClosed e -> List.of("decision", e.id());
      case ChangeEvent.Step e -> List.of(e.getClass(), e.id());
      case ChangeEvent.DeltaFollowed e -> List.of("delta", e.id());
      case Offence e -> List.of(Sha256.plain(e.canonical()));
      default -> List.of();
    };
  }
}
