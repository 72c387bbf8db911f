package org.alphadelta.journal;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/** Identifies a journal record by its stream and sequence number. */
public record EventId(String stream, long sequence) implements Canonical {
  public static final Codec<EventId> CODEC =
      Codec.of(
          "event id",
          Codec.SMALL_BYTES,
          Field.of(1, "stream", FieldType.TEXT, EventId::stream),
          Field.of(2, "sequence", FieldType.UINT64, EventId::sequence),
          EventId::new);

  /**
   * Parses the output of {@link #toString}.
   *
   * @throws IllegalArgumentException if the text has any other form
   */
  public static EventId parse(String text) {
    int space = text.indexOf(' ');
    return new EventId(
        text.substring(0, Math.max(0, space)), Digits.toLong(text.substring(space + 1)));
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }

  @Override
  public String toString() {
    return stream + " " + sequence;
  }
}
