package org.alphadelta.node.api.journal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.SkimmedRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.JournalFiles;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.node.root.JournalView;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * A running node's {@link JournalHistory}. The node does not need its archive, so only one thread
 * ever waits for that disk, and a damaged record there is left out instead of failing the read.
 */
public final class JournalWithArchive implements JournalView {
  /** Shorter than the time for which a command waits for the list of streams. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  /** The archive is opened again after this time, because it may have gone or come back. */
  private static final Duration LIFETIME = Duration.ofSeconds(10);

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_QUEUED = 256;

  private final JournalView own;
  private final HomeLayout home;
  private final MonotonicClock clock;

  private final Executor reader = WholeReads.createReader("archive-reader", MAX_QUEUED);

  private CompletionStage<Earlier> earlier = CompletableFuture.completedStage(Earlier.NONE);
  private long expiresNanos;
  private volatile Optional<List<HashChain>> previousEnds = Optional.empty();

  private record Earlier(List<HashChain> ends, RecordSource records) {
    static final Earlier NONE = new Earlier(List.of(), JournalHistory.NOTHING);
  }

  public JournalWithArchive(JournalView own, HomeLayout home, MonotonicClock clock) {
    this.own = own;
    this.home = home;
    this.clock = clock;
    this.expiresNanos = clock.nanos();
  }

  private synchronized CompletionStage<Earlier> openEarlier() {
    boolean hasBegun =
        own.ends().getOrDefault(Streams.NODE, HashChain.start(Streams.NODE)).sequence() > 0;
    if (hasBegun && clock.nanos() - expiresNanos >= 0) {
      expiresNanos = clock.nanos() + LIFETIME.toNanos();
      earlier =
          readPreviousEnds()
              .thenCompose(this::open)
              .exceptionally(reportedByOwnReads -> Earlier.NONE);
    }
    return earlier;
  }

  private CompletionStage<List<HashChain>> readPreviousEnds() {
    return previousEnds.isPresent()
        ? CompletableFuture.completedStage(previousEnds.get())
        : own.readRecords(Streams.NODE, 1, 1)
            .thenApply(first -> JournalHistory.previousEnds(first.getFirst()));
  }

  private CompletionStage<Earlier> open(List<HashChain> ends) {
    previousEnds = Optional.of(ends);
    return JournalHistory.openEarlier(ends, home.archive().journal(), reader, PATIENCE)
        .thenApply(records -> new Earlier(ends, records));
  }

  @Override
  public CompletionStage<List<String>> readStreams() {
    return own.readStreams()
        .thenCombine(
            openEarlier(),
            (names, found) ->
                Stream.concat(names.stream(), found.records().streams().stream())
                    .sorted()
                    .toList());
  }

  @Override
  public CompletionStage<List<JournalRecord>> readRecords(String stream, long from, int limit) {
    if (!Streams.isEarlier(stream)) {
      return own.readRecords(stream, from, limit);
    }
    return openEarlier()
        .thenApplyAsync(found -> readIntact(found.records(), stream, from, limit), reader)
        .toCompletableFuture()
        .orTimeout(READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** The archive is not skimmed, because the caller's thread must not wait for that disk. */
  @Override
  public void skim(String stream, Predicate<SkimmedRecord> goesOn) {
    JournalFiles.skim(home.journal(), stream, goesOn);
  }

  private static List<JournalRecord> readIntact(
      RecordSource source, String stream, long from, int limit) {
    List<JournalRecord> records = new ArrayList<>();
    source.read(
        stream,
        from,
        entry -> {
          entry
              .asRecord()
              .filter(record -> record.link().equals(record.expectedLink()))
              .ifPresent(records::add);
          return records.size() < limit;
        });
    return records;
  }

  @Override
  public CompletionStage<SortedMap<String, HashChain>> readEnds() {
    return openEarlier()
        .thenApply(
            found -> {
              SortedMap<String, HashChain> all = new TreeMap<>(own.ends());
              if (JournalHistory.hasEarlier(found.records())) {
                found.ends().forEach(end -> all.put(Streams.earlier(end.stream()), end));
              }
              return all;
            });
  }

  @Override
  public SortedMap<String, HashChain> ends() {
    return own.ends();
  }

  @Override
  public List<Journaled<?, ?>> states() {
    return own.states();
  }
}
