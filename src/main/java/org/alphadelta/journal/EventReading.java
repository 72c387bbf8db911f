package org.alphadelta.journal;

import java.util.function.Supplier;
import org.alphadelta.core.codec.Canonical;

/** Result of decoding a record's payload. */
public sealed interface EventReading {
  /** {@code telling}: makes the sentence, which costs more than reading the event. */
  record Known(Canonical event, Supplier<String> telling) implements EventReading {
    public String sentence() {
      return telling.get();
    }
  }

  /** This build has no codec for the manifest: links can be verified, the meaning cannot. */
  record Unknown(String manifest) implements EventReading {}

  /** The codec refuses the payload. */
  record Malformed(String manifest, String why) implements EventReading {}
}
