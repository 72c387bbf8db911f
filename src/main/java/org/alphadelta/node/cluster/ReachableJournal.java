package org.alphadelta.node.cluster;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.JournalUnavailable;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.root.JournalView;
import org.alphadelta.node.runtime.Journaled;

/**
 * The journal that a machine shows. It is normally the database's, so that a client can continue on
 * any machine. The machine's own streams come from its disk while their copies lag, and are the
 * only streams while the database is away.
 *
 * @param isCopied tells whether the copies of the machine's streams are keeping up
 */
record ReachableJournal(
    JournalView whole, JournalView own, String machine, BooleanSupplier isCopied)
    implements JournalView {

  @Override
  public CompletionStage<List<String>> readStreams() {
    CompletionStage<List<String>> shared =
        whole
            .readStreams()
            .exceptionallyCompose(
                failure ->
                    failure.getCause() instanceof JournalUnavailable
                        ? CompletableFuture.completedStage(List.of())
                        : CompletableFuture.failedStage(failure));
    return shared.thenApply(
        names -> {
          SortedSet<String> all = new TreeSet<>(names);
          all.addAll(ownEnds().keySet());
          if (all.isEmpty()) {
            throw new JournalUnavailable();
          }
          return List.copyOf(all);
        });
  }

  @Override
  public CompletionStage<List<JournalRecord>> readRecords(String stream, long from, int limit) {
    return servesOwnStreamsFromDisk() && ownEnds().containsKey(stream)
        ? own.readRecords(Streams.withoutMachine(stream), from, limit)
        : whole.readRecords(stream, from, limit);
  }

  @Override
  public SortedMap<String, HashChain> ends() {
    if (!isAvailable()) {
      return ownEnds();
    }
    SortedMap<String, HashChain> ends = new TreeMap<>(whole.ends());
    if (servesOwnStreamsFromDisk()) {
      ends.putAll(ownEnds());
    }
    return ends;
  }

  private boolean servesOwnStreamsFromDisk() {
    return !isAvailable() || !isCopied.getAsBoolean();
  }

  private SortedMap<String, HashChain> ownEnds() {
    SortedMap<String, HashChain> ends = new TreeMap<>();
    for (HashChain end : own.ends().values()) {
      if (Streams.existsPerMachine(end.stream()) && end.sequence() > 0) {
        String name = Streams.ofMachine(end.stream(), machine);
        ends.put(name, new HashChain(name, end.sequence(), end.link()));
      }
    }
    return ends;
  }

  @Override
  public List<Journaled<?, ?>> states() {
    return whole.states();
  }

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public boolean isAvailable() {
    return whole.isAvailable();
  }
}
