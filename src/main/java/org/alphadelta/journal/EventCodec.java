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
 * One kind of event: its manifest ({@code governor.vote-recorded.1}: stream, kind, version), the
 * codec of its canonical bytes, its sentence for people, and what it belongs to. The layout of a
 * version never changes: a new layout gets a new manifest, and the older one is still read.
 *
 * @param codec may also read siblings of {@code type}; their payload under this manifest is
 *     malformed
 * @param current whether new events are written in this layout
 */
public record EventCodec<E extends Canonical>(
    String manifest,
    Class<E> type,
    Codec<? super E> codec,
    BiFunction<E, Names, String> teller,
    Function<E, Optional<Correlation>> subject,
    boolean current) {
  public EventCodec {
    if (!JournalRecord.isManifest(manifest)) {
      throw new IllegalArgumentException("a manifest is 'name.version', found '" + manifest + "'");
    }
  }

  /** A codec of events that belong to no story. */
  public EventCodec(
      String manifest, Class<E> type, Codec<? super E> codec, Function<E, String> teller) {
    this(manifest, type, codec, (event, names) -> teller.apply(event));
  }

  /** As above, of events that name validators. */
  EventCodec(
      String manifest, Class<E> type, Codec<? super E> codec, BiFunction<E, Names, String> teller) {
    this(manifest, type, codec, teller, event -> Optional.empty(), true);
  }

  /** The codecs of a family whose events say what they belong to. */
  public static <F extends Canonical> List<EventCodec<?>> family(
      Function<F, Optional<Correlation>> subject, List<EventCodec<? extends F>> codecs) {
    return codecs.stream().<EventCodec<?>>map(codec -> codec.about(subject)).toList();
  }

  private EventCodec<E> about(Function<? super E, Optional<Correlation>> belongs) {
    return new EventCodec<>(manifest, type, codec, teller, belongs::apply, current);
  }

  /** An earlier layout of the same event. */
  EventCodec<E> earlier(String before, Codec<E> layout) {
    return new EventCodec<>(before, type, layout, teller, subject, false);
  }

  Optional<Correlation> correlation(Object event) {
    return subject.apply(type.cast(event));
  }

  Bytes encode(Object event) {
    return codec.encode(type.cast(event));
  }

  /** Decodes a payload; never {@code Unknown}. */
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
    return new EventReading.Known(event, () -> teller.apply(event, names));
  }
}
