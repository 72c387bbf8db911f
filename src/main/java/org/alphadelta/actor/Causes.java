package org.alphadelta.actor;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;

/**
 * The newest record of every proposal, upgrade and joined network in this node's journal, whatever
 * its stream: a new record names it as its cause. Any thread may use it.
 */
public final class Causes {
  public static final int MAX_SUBJECTS = 1_024;

  private final BoundedMap<Hash, Latest> newest = new BoundedMap<>(MAX_SUBJECTS);

  /** A record and its time, by which records of different streams are compared. */
  private record Latest(long timeMillis, EventId event) {}

  synchronized Optional<EventId> of(Hash subject) {
    return newest.get(subject).map(Latest::event);
  }

  /** Takes a durable record; of one stream in order, of several in any. */
  synchronized void add(JournalRecord record) {
    if (record.correlation().isPresent()) {
      Hash subject = record.correlation().get().id();
      if (newest.get(subject).filter(l -> l.timeMillis() > record.timeMillis()).isEmpty()) {
        newest.put(subject, new Latest(record.timeMillis(), record.id()));
      }
    }
  }
}
