package org.alphadelta.node.root;

import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.node.runtime.Journaled;

/** The journal that a node shows to its clients. No method blocks. */
public interface JournalView {
  /** Asks the store for the names of all streams, sorted. */
  CompletionStage<List<String>> readStreams();

  /**
   * Returns up to {@code limit} consecutive records of one of the {@link #readStreams}, starting at
   * {@code from}. Fails with {@link JournalDamage} if a record is changed or missing.
   */
  CompletionStage<List<JournalRecord>> readRecords(String stream, long from, int limit);

  /** Returns the newest durable record of each stream, from memory. */
  SortedMap<String, HashChain> ends();

  /** Like {@link #ends}, and also for the streams that are not in memory. */
  default CompletionStage<SortedMap<String, HashChain>> readEnds() {
    return CompletableFuture.completedStage(ends());
  }

  /** Returns the state of every event-sourced actor as of its newest durable event. */
  List<Journaled<?, ?>> states();
}
