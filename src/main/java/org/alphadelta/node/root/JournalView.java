package org.alphadelta.node.root;

import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.node.runtime.Journaled;

/**
 * The journal that a node shows to its clients. All machines of a cluster show the same one: the
 * validator's streams, and each machine's own. No method blocks.
 */
public interface JournalView {
  /** Asks the store for the names of all streams, sorted. This brings {@link #ends} up to date. */
  CompletionStage<List<String>> readStreams();

  /**
   * Returns up to {@code limit} consecutive records of one of the {@link #readStreams}, starting at
   * {@code from}. Fails with {@link JournalDamage} if a record is changed or missing.
   */
  CompletionStage<List<JournalRecord>> readRecords(String stream, long from, int limit);

  /** Returns the newest durable record of each stream, from memory. */
  SortedMap<String, HashChain> ends();

  /** Returns the state of every event-sourced actor as of its newest durable event. */
  List<Journaled<?, ?>> states();

  /** Returns whether the journal is in a cluster's database. */
  default boolean isShared() {
    return false;
  }

  /**
   * Returns the view whose reads fail where this one leaves streams out. It is the same on all
   * machines.
   */
  default JournalView whole() {
    return this;
  }

  /** Returns false while the database does not answer, so that {@link #whole} cannot be read. */
  default boolean isAvailable() {
    return true;
  }
}
