package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;

/**
 * An event together with the hash-linked journal record that stores it. Event-sourced actors
 * persist this pair. The constructor checks that the record's payload encodes the event.
 */
public record HashLinked<E extends Canonical>(JournalRecord record, E event) {
  public HashLinked {
    Bytes encoded = event.canonical();
    if (!record.payload().equals(encoded)
        && !BlockEvent.CODEC
            .decode(record.payload())
            .toOptional()
            .map(BlockEvent::event)
            .equals(Optional.of(encoded))) {
      throw new IllegalArgumentException(
          lenientFormat(
              "%s %s: the payload does not encode the event %s",
              record.stream(), record.sequence(), event));
    }
  }

  /** Returns a new record of a {@link FromBlock} event in the version that has its block's time. */
  public HashLinked<E> withBlockTime(long blockMillis, EventCodecs codecs) {
    JournalRecord open =
        new JournalRecord(
            record.stream(),
            record.sequence(),
            record.previous(),
            codecs.codecOf(event).nextManifest().orElseThrow(),
            new BlockEvent(event.canonical(), blockMillis).canonical(),
            record.timeMillis(),
            record.link(),
            record.correlation(),
            record.cause());
    return new HashLinked<>(open.withComputedLink(), event);
  }

  public long sequence() {
    return record.sequence();
  }
}
