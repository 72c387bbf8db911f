package org.alphadelta.journal.inspect.read;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.SkimmedRecord;
import org.alphadelta.journal.Streams;

/**
 * A node's journal together with the one that its handover to mainnet has archived. The archived
 * streams appear under {@link Streams#earlier} names.
 *
 * <p>The first record of the newer journal holds the last hash of each older stream. Only those
 * hashes decide whether an archive belongs to the journal, and where its streams end. What the
 * archive's own process has appended since is no part of the node's history.
 */
public record JournalHistory(RecordSource own, RecordSource earlier) implements RecordSource {
  public static final RecordSource NOTHING = RecordSource.of(List.of());

  /** An operator may delete the archive, so its absence is no error. */
  public static final Finding MISSING =
      Finding.of(
          Finding.Kind.UNCHECKED,
          new EventId(Streams.NODE, 1),
          "the events from before the handover to mainnet are missing; they belong in archive/journal of the node's home");

  /** Why an answer may be incomplete if {@link #replacesRetired} holds. */
  public static final String RETIRED =
      "this journal replaces a retired one, whose events are missing";

  private static final EventCodecs CODECS = NodeEvents.codecs();

  /** The first start follows the first record and the few events that waited for it. */
  private static final int FIRST_RECORDS = 20;

  /** Returns where the streams of the previous journal ended, given a journal's first record. */
  public static List<HashChain> previousEnds(JournalRecord first) {
    return CODECS.decode(first) instanceof EventReading.Known known
            && known.event() instanceof NodeEvent.JournalBegan began
        ? began.before().stream().filter(end -> Streams.isKnown(end.stream())).toList()
        : List.of();
  }

  public static List<HashChain> readPreviousEnds(RecordSource source) {
    return source
        .find(new EventId(Streams.NODE, 1))
        .flatMap(StoredEntry::asRecord)
        .map(JournalHistory::previousEnds)
        .orElse(List.of());
  }

  /**
   * Opens the earlier streams in an archive's journal, which another process may be writing. The
   * result is {@link #NOTHING} if the files are gone, unreadable, or on a disk that does not answer
   * in time.
   */
  public static CompletableFuture<RecordSource> openEarlier(
      List<HashChain> ends, Path journal, Executor reader, Duration patience) {
    if (ends.isEmpty()) {
      return CompletableFuture.completedFuture(NOTHING);
    }
    return CompletableFuture.completedFuture(journal)
        .thenApplyAsync(
            directory -> {
              RecordSource found = selectEarlier(ends, JournalFiles.open(directory));
              // The start of the archive's process replaces the files.
              return found.streams().isEmpty()
                  ? selectEarlier(ends, JournalFiles.open(directory))
                  : found;
            },
            reader)
        .exceptionally(unreadable -> NOTHING)
        .completeOnTimeout(NOTHING, patience.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Returns the earlier streams in {@code archived}, or {@link #NOTHING} if that is another
   * journal. One intact end is enough, so that damage to the other streams is reported as such.
   */
  public static RecordSource selectEarlier(List<HashChain> ends, RecordSource archived) {
    RecordSource earlier = new GrowingFiles(new Renamed(ends, archived));
    return ends.stream()
            .anyMatch(end -> earlier.findRecordHash(earlierId(end)).equals(Optional.of(end.link())))
        ? earlier
        : NOTHING;
  }

  /** Returns the id under which readers find the record at the end of an earlier stream. */
  public static EventId earlierId(HashChain end) {
    return new EventId(Streams.earlier(end.stream()), end.sequence());
  }

  public static boolean hasEarlier(RecordSource source) {
    return source.streams().stream().anyMatch(Streams::isEarlier);
  }

  /** Returns whether a journal began with a handover, and the source lacks the events before it. */
  public static boolean lacksEarlier(RecordSource source) {
    return !hasEarlier(source) && beganWithHandover(source);
  }

  /** Returns whether a journal began after {@code adn journal retire}, on any network. */
  public static boolean replacesRetired(RecordSource source) {
    return !hasEarlier(source) && !readPreviousEnds(source).isEmpty() && !beganWithHandover(source);
  }

  /**
   * A retired journal is replaced alike. But the mainnet build writes no steps of upgrades, so if
   * it has replaced a journal with such steps, it has taken over from another build.
   */
  public static boolean beganWithHandover(RecordSource source) {
    List<JournalRecord> first =
        source.readPage(Streams.NODE, 1, FIRST_RECORDS).stream()
            .flatMap(entry -> entry.asRecord().stream())
            .toList();
    return !first.isEmpty()
        && HashChain.findOrStart(previousEnds(first.getFirst()), Streams.SUCCESSION).sequence() > 0
        && first.stream().anyMatch(JournalHistory::isMainnetStart);
  }

  private static boolean isMainnetStart(JournalRecord record) {
    return CODECS.decode(record) instanceof EventReading.Known known
        && known.event() instanceof NodeEvent.NodeStarted started
        && started.build().equals("mainnet");
  }

  @Override
  public List<String> streams() {
    return Stream.concat(own.streams().stream(), earlier.streams().stream())
        .distinct()
        .sorted()
        .toList();
  }

  @Override
  public OptionalLong storedSequenceCounter(String stream) {
    return holderOf(stream).storedSequenceCounter(stream);
  }

  @Override
  public void read(String stream, long from, Visitor visitor) {
    holderOf(stream).read(stream, from, visitor);
  }

  @Override
  public void skim(String stream, Predicate<SkimmedRecord> goesOn) {
    holderOf(stream).skim(stream, goesOn);
  }

  private RecordSource holderOf(String stream) {
    return earlier.streams().contains(stream) ? earlier : own;
  }

  /** Its counters are the ends, at which {@link GrowingFiles} stops. */
  private record Renamed(List<HashChain> ends, RecordSource archived) implements RecordSource {
    @Override
    public List<String> streams() {
      return ends.stream().map(end -> Streams.earlier(end.stream())).sorted().toList();
    }

    @Override
    public OptionalLong storedSequenceCounter(String stream) {
      return OptionalLong.of(
          Streams.isEarlier(stream)
              ? HashChain.findOrStart(ends, Streams.storedName(stream)).sequence()
              : 0);
    }

    @Override
    public void read(String stream, long from, Visitor visitor) {
      archived.read(
          Streams.storedName(stream),
          from,
          entry ->
              visitor.visit(
                  entry instanceof StoredEntry.Recorded(long sequence, JournalRecord record)
                      ? new StoredEntry.Recorded(sequence, record.asEarlier())
                      : entry));
    }

    @Override
    public void skim(String stream, Predicate<SkimmedRecord> goesOn) {
      long end = storedSequenceCounter(stream).orElse(0);
      archived.skim(
          Streams.storedName(stream), record -> record.sequence() <= end && goesOn.test(record));
    }
  }
}
