package org.alphadelta.node.root;

import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.SkimmedRecord;
import org.alphadelta.node.runtime.Journaled;

/** The journal that a node shows to its clients. Only {@link #skim} blocks. */
public interface JournalView {
  /** Asks the store for the names of all streams, sorted. */
  CompletionStage<List<String>> readStreams();

  /**
   * Returns up to {@code limit} consecutive records of one of the {@link #readStreams}, starting at
   * {@code from}. Fails with {@link JournalDamage} if a record is changed or missing.
   */
  CompletionStage<List<JournalRecord>> readRecords(String stream, long from, int limit);

  /** Like {@code RecordSource.skim}. It blocks on the disk. */
  default void skim(String stream, Predicate<SkimmedRecord> goesOn) {}

  /** Returns the newest durable record of each stream, from memory. */
  SortedMap<String, HashChain> ends();

  /** Like {@link #ends}, and also for the streams that are not in memory. */
  default CompletionStage<SortedMap<String, HashChain>> readEnds() {
    return CompletableFuture.completedStage(ends());
  }

  /** Returns the state of every event-sourced actor as of its newest durable event. */
  List<Journaled<?, ?>> states();
}
