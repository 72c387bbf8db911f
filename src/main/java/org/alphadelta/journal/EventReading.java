package org.alphadelta.journal;

import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.codec.Canonical;

/** The result of decoding a record's payload. */
public sealed interface EventReading {
  /** Returns the word for this result in the HTTP API. */
  default String label() {
    return switch (this) {
      case Known known -> "known";
      case Unknown unknown -> "unknown";
      case Malformed malformed -> "malformed";
    };
  }

  /**
   * A decoded event. The sentence that describes it is built on demand, because that costs more
   * than decoding.
   *
   * @param blockMillis the time of the event's block, if the payload is a {@link BlockEvent}
   */
  record Known(Canonical event, Optional<Long> blockMillis, Supplier<String> telling)
      implements EventReading {
    /** Returns the time that the event carries, in its own fields or beside them. */
    public Optional<Long> eventTimeMillis() {
      return event instanceof Dated dated
          ? Optional.of(dated.occurredMillis()).filter(millis -> millis > 0)
          : blockMillis;
    }

    public String sentence() {
      return telling.get();
    }
  }

  /**
   * This build has no codec for the record's event type (manifest). It can verify the record's hash
   * but not its content.
   */
  record Unknown(String manifest) implements EventReading {}

  /**
   * The record's payload cannot be decoded as the event type that the record names in {@code
   * manifest}.
   */
  record Malformed(String manifest, String why) implements EventReading {}
}
