package org.alphadelta.node.runtime;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;

/**
 * Remembers the newest journal record about each proposal, upgrade or joined network. When an actor
 * writes the next record about the same subject, it cites the remembered record as the cause, even
 * if the two records are in different journal streams. Thread-safe.
 */
public final class Causes {
  private static final int MAX_SUBJECTS = 1_024;

  private final BoundedMap<Hash, Latest> newest = new BoundedMap<>(MAX_SUBJECTS);

  /**
   * The id and timestamp of the newest journal record about a subject. The timestamp decides which
   * of two records is newer when they are in different journal streams.
   */
  private record Latest(long timeMillis, EventId event) {}

  synchronized Optional<EventId> findNewest(Hash subject) {
    return newest.get(subject).map(Latest::event);
  }

  /**
   * Remembers a durable journal record as the newest about its subject (such as a proposal), unless
   * a newer record is known. Records of the same journal stream must be added in order.
   */
  synchronized void add(JournalRecord record) {
    if (record.correlation().isPresent()) {
      Hash subject = record.correlation().get().id();
      if (newest.get(subject).filter(l -> l.timeMillis() > record.timeMillis()).isEmpty()) {
        newest.put(subject, new Latest(record.timeMillis(), record.id()));
      }
    }
  }
}
