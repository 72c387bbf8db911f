package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.core.codec.Canonical;

/**
 * An event together with the hash-linked journal record that stores it. Event-sourced actors
 * persist this pair. The constructor checks that the record's payload encodes the event.
 */
public record Linked<E extends Canonical>(JournalRecord record, E event) {
  public Linked {
    if (!record.payload().equals(event.canonical())) {
      throw new IllegalArgumentException(
          lenientFormat(
              "%s %s: the payload does not encode the event %s",
              record.stream(), record.sequence(), event));
    }
  }

  public long sequence() {
    return record.sequence();
  }
}
