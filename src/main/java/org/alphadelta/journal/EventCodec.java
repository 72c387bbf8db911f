package org.alphadelta.journal;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Decoded;

/**
 * Describes how one kind of event is stored and displayed. The layout of a manifest never changes.
 * A new layout gets a new version, and the old one remains readable.
 *
 * @param manifest the stream, kind and version, such as {@code governor.vote-recorded.1}
 * @param codec the codec of the payload; if it yields a type other than {@code type}, the payload
 *     is malformed
 * @param formatter renders the event as a sentence for users
 * @param subject returns the proposal, upgrade or join that the event belongs to
 * @param current whether new events are written in this layout
 */
public record EventCodec<E extends Canonical>(
    String manifest,
    Class<E> type,
    Codec<? super E> codec,
    BiFunction<E, Names, String> formatter,
    Function<E, Optional<Correlation>> subject,
    boolean current) {
  public EventCodec {
    if (!JournalRecord.isManifest(manifest)) {
      throw new IllegalArgumentException(
          "a manifest must have the form 'name.version', found '" + manifest + "'");
    }
  }

  /** Creates a codec for events without a subject. */
  public EventCodec(
      String manifest, Class<E> type, Codec<? super E> codec, Function<E, String> formatter) {
    this(manifest, type, codec, (event, names) -> formatter.apply(event));
  }

  /** Creates a codec for events without a subject whose sentences name validators. */
  EventCodec(
      String manifest,
      Class<E> type,
      Codec<? super E> codec,
      BiFunction<E, Names, String> formatter) {
    this(manifest, type, codec, formatter, event -> Optional.empty(), true);
  }

  /**
   * Returns copies of the codecs that all use {@code subject} to find the proposal or join that an
   * event belongs to.
   */
  public static <F extends Canonical> List<EventCodec<?>> family(
      Function<F, Optional<Correlation>> subject, List<EventCodec<? extends F>> codecs) {
    return codecs.stream().<EventCodec<?>>map(codec -> codec.about(subject)).toList();
  }

  private EventCodec<E> about(Function<? super E, Optional<Correlation>> belongs) {
    return new EventCodec<>(manifest, type, codec, formatter, belongs::apply, current);
  }

  /** Returns a read-only codec for an earlier layout of the same event. */
  EventCodec<E> earlier(String before, Codec<E> layout) {
    return new EventCodec<>(before, type, layout, formatter, subject, false);
  }

  Optional<Correlation> correlation(Object event) {
    return subject.apply(type.cast(event));
  }

  Bytes encode(Object event) {
    return codec.encode(type.cast(event));
  }

  /** Decodes a payload into an event, or reports it as malformed. */
  EventReading read(Bytes payload, Names names) {
    Decoded<?> decoded = codec.decode(payload);
    return switch (decoded) {
      case Decoded.Malformed<?> malformed ->
          new EventReading.Malformed(manifest, malformed.rejection().sentence());
      case Decoded.Ok<?> ok -> known(ok.value(), names);
    };
  }

  private EventReading known(Object value, Names names) {
    if (!type.isInstance(value)) {
      return new EventReading.Malformed(
          manifest,
          "found " + value.getClass().getSimpleName() + ", expected " + type.getSimpleName());
    }
    E event = type.cast(value);
    return new EventReading.Known(event, () -> formatter.apply(event, names));
  }
}
