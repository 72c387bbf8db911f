package org.alphadelta.journal;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.OwnDecision;

/**
 * Describes how one kind of journal event is stored and displayed. A stored encoding never changes.
 * A new encoding gets a new version number.
 *
 * @param manifest the name stored with each event: its stream, kind and version, such as {@code
 *     governor.vote-recorded.1}
 * @param formatter renders the event as a sentence for users
 * @param subject returns the proposal, upgrade or joining of a network that the event is about
 */
public record EventCodec<E extends Canonical>(
    String manifest,
    Class<E> type,
    BiFunction<E, Names, String> formatter,
    Function<E, Optional<Correlation>> subject) {
  public EventCodec {
    if (!JournalRecord.isValidManifest(manifest)) {
      throw new IllegalArgumentException(
          "a manifest must have the form 'name.version', found '" + manifest + "'");
    }
  }

  /**
   * Creates a codec whose events have no {@link Correlation}, the tag that groups the journal
   * records about one proposal, one upgrade or this node's joining of a network. {@code formatter}
   * renders an event as a sentence for users.
   */
  public EventCodec(String manifest, Class<E> type, Function<E, String> formatter) {
    this(manifest, type, (event, names) -> formatter.apply(event));
  }

  /**
   * Creates a codec whose events have no {@link Correlation}, the tag that groups related journal
   * records. {@code formatter} renders an event as a sentence, and uses {@link Names} to print
   * validator addresses.
   */
  EventCodec(String manifest, Class<E> type, BiFunction<E, Names, String> formatter) {
    this(manifest, type, formatter, event -> Optional.empty());
  }

  /**
   * Returns copies of {@code codecs} that all use {@code subject} to find an event's {@link
   * Correlation}. That tag groups the journal records about one proposal, one upgrade or this
   * node's joining of a network.
   */
  public static <F extends Canonical> List<EventCodec<?>> allWithCorrelation(
      Function<F, Optional<Correlation>> subject, List<EventCodec<? extends F>> codecs) {
    return codecs.stream().<EventCodec<?>>map(codec -> codec.withCorrelation(subject)).toList();
  }

  private EventCodec<E> withCorrelation(Function<? super E, Optional<Correlation>> belongs) {
    return new EventCodec<>(manifest, type, formatter, belongs::apply);
  }

  /**
   * Returns the manifest of the type's second form, if it has one. That of a {@link FromBlock}
   * event wraps it in a {@link BlockEvent}, and that of an {@link OwnDecision} names the voter.
   */
  Optional<String> nextManifest() {
    int version = manifest.lastIndexOf('.') + 1;
    return FromBlock.class.isAssignableFrom(type) || OwnDecision.class.isAssignableFrom(type)
        ? Optional.of(
            manifest.substring(0, version) + (Digits.toLong(manifest.substring(version)) + 1))
        : Optional.empty();
  }

  /** Returns the manifest under which an event is stored without its block's time. */
  String manifestOf(Object event) {
    return event instanceof OwnDecision decision && decision.voter().isPresent()
        ? nextManifest().orElseThrow()
        : manifest;
  }

  Optional<Correlation> correlation(Object event) {
    return subject.apply(type.cast(event));
  }

  /** Decodes a payload into an event, or reports it as malformed. */
  EventReading decode(String stored, Bytes payload, Names names) {
    if (stored.equals(manifest) || !FromBlock.class.isAssignableFrom(type)) {
      return decode(stored, payload, Optional.empty(), names);
    }
    return switch (BlockEvent.CODEC.decode(payload)) {
      case Decoded.Malformed<BlockEvent> malformed ->
          new EventReading.Malformed(stored, malformed.rejection().sentence());
      case Decoded.Ok<BlockEvent> ok ->
          decode(stored, ok.value().event(), Optional.of(ok.value().blockTimeMillis()), names);
    };
  }

  private EventReading decode(String stored, Bytes event, Optional<Long> blockMillis, Names names) {
    return switch (Codec.forType(type).decode(event)) {
      case Decoded.Malformed<E> malformed ->
          new EventReading.Malformed(stored, malformed.rejection().sentence());
      case Decoded.Ok<E> ok when blockMillis.isEmpty() && !stored.equals(manifestOf(ok.value())) ->
          new EventReading.Malformed(stored, "it has the fields of another version");
      case Decoded.Ok<E> ok ->
          new EventReading.Known(ok.value(), blockMillis, () -> formatter.apply(ok.value(), names));
    };
  }
}
