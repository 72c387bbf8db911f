package org.alphadelta.actor;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;

/**
 * Tracks the newest journal record about each subject (a proposal, an upgrade or a joined network)
 * across all streams. The next record about that subject names it as its cause. Thread-safe.
 */
public final class Causes {
  public static final int MAX_SUBJECTS = 1_024;

  private final BoundedMap<Hash, Latest> newest = new BoundedMap<>(MAX_SUBJECTS);

  /** A record's id and timestamp. The timestamp orders records of different streams. */
  private record Latest(long timeMillis, EventId event) {}

  synchronized Optional<EventId> of(Hash subject) {
    return newest.get(subject).map(Latest::event);
  }

  /** Adds a durable record. Records of the same stream must be added in order. */
  synchronized void add(JournalRecord record) {
    if (record.correlation().isPresent()) {
      Hash subject = record.correlation().get().id();
      if (newest.get(subject).filter(l -> l.timeMillis() > record.timeMillis()).isEmpty()) {
        newest.put(subject, new Latest(record.timeMillis(), record.id()));
      }
    }
  }
}
