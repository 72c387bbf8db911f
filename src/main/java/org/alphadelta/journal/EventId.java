package org.alphadelta.journal;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/** Identifies a journal record by its stream and sequence number. */
public record EventId(@Field(1) String stream, @Field(2) long sequence) implements Canonical {
  public static final Codec<EventId> CODEC = Codec.of(EventId.class, "event id", Codec.SMALL_BYTES);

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
