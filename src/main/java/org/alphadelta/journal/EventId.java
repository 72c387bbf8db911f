package org.alphadelta.journal;

import org.alphadelta.core.Digits;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;

/** Identifies a journal record by its stream and sequence number. */
public record EventId(@Field(1) String stream, @Field(2) long sequence) implements Canonical {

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

  /** Returns the id that this event had when it was written; see {@link Streams#earlier}. */
  public EventId asStored() {
    return new EventId(Streams.storedName(stream), sequence);
  }

  @Override
  public String toString() {
    return stream + " " + sequence;
  }
}
