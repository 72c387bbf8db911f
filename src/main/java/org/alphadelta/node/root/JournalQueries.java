package org.alphadelta.node.root;

import akka.actor.typed.ActorSystem;
import com.google.common.base.Throwables;
import java.io.NotSerializableException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalDamage;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.node.runtime.JournalReplay;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.StreamStates;

/**
 * Reads the journal of a running node through {@link JournalReplay}, and checks every record before
 * it returns any.
 *
 * <p>The database's checksums are not enough. The pure Java LevelDB never verifies them, and a
 * compaction by either engine gives damaged bytes a correct checksum or drops them. So each record
 * must have its own hash and link to its predecessor, and the stream must reach the newest record
 * that the node remembers.
 */
final class JournalQueries implements JournalView {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final JournalReplay replay;
  private final StreamStates states;

  JournalQueries(ActorSystem<?> system, StreamStates states) {
    this.replay = new JournalReplay(system, TIMEOUT);
    this.states = states;
  }

  @Override
  public SortedMap<String, HashChain> ends() {
    return states.ends();
  }

  @Override
  public List<Journaled<?, ?>> states() {
    return states.all();
  }

  @Override
  public CompletionStage<List<String>> readStreams() {
    List<String> names = states.streams();
    return names.isEmpty()
        ? CompletableFuture.completedStage(names)
        : replay.read(names.getFirst(), 1, 0, 0).thenApply(none -> names);
  }

  /** Also fails if the stream's newest record is changed or missing. */
  @Override
  public CompletionStage<List<JournalRecord>> readRecords(String stream, long from, int limit) {
    // A read snapshot of the pure Java LevelDB can lose a stream's counter to a compaction,
    // although the database is intact. A second read takes a new snapshot.
    return readVerified(stream, from, limit)
        .exceptionallyCompose(
            failure ->
                failure.getCause() instanceof JournalDamage
                    ? readVerified(stream, from, limit)
                    : CompletableFuture.failedStage(failure));
  }

  private CompletionStage<List<JournalRecord>> readVerified(String stream, long from, int limit) {
    HashChain end = states.endOf(stream);
    return (from > end.sequence() ? CompletableFuture.completedStage(end) : confirmStored(end))
        .thenCompose(present -> read(stream, from, Long.MAX_VALUE, limit))
        .thenApply(
            records -> {
              long next = HashChain.requireLinked(stream, from, records);
              if (records.size() < limit && next <= end.sequence()) {
                throw JournalDamage.missing(stream, next);
              }
              return records;
            });
  }

  /** Confirms that the journal has this record. */
  private CompletionStage<HashChain> confirmStored(HashChain end) {
    return read(end.stream(), end.sequence(), end.sequence(), 1)
        .thenApply(
            found -> {
              if (found.stream().map(JournalRecord::link).noneMatch(end.link()::equals)) {
                throw JournalDamage.missing(end.stream(), end.sequence());
              }
              return end;
            });
  }

  private CompletionStage<List<JournalRecord>> read(String stream, long from, long to, int limit) {
    return replay
        .read(stream, from, to, limit)
        .thenApply(events -> events.stream().map(HashLinked::record).toList())
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedStage(
                    isUnreadable(failure) ? JournalDamage.unreadable(stream) : failure));
  }

  /** Returns whether a read failed because of the stored bytes, and not for a passing reason. */
  private static boolean isUnreadable(Throwable failure) {
    return Throwables.getCausalChain(failure).stream()
        .anyMatch(
            cause ->
                cause instanceof NotSerializableException
                    || String.valueOf(cause.getMessage()).startsWith("Corruption"));
  }
}
