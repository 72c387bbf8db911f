package org.alphadelta.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;

/** The event codecs of one build, by manifest and by event type; assembled at wiring. */
public final class EventCodecs {
  private final Map<String, EventCodec<?>> byManifest = new TreeMap<>();
  private final Map<String, EventCodec<?>> byType = new TreeMap<>();
  private final Names names;

  private EventCodecs(List<EventCodec<?>> codecs, Names names) {
    this.names = names;
    for (EventCodec<?> codec : codecs) {
      if (byManifest.put(codec.manifest(), codec) != null
          || (codec.current() && byType.put(codec.type().getName(), codec) != null)) {
        throw new IllegalArgumentException("two codecs for one manifest or type: " + codec);
      }
    }
  }

  public static EventCodecs of(List<? extends EventCodec<?>> codecs) {
    return new EventCodecs(List.copyOf(codecs), Names.WITHOUT_NETWORK);
  }

  /** These codecs and more. */
  public EventCodecs and(List<? extends EventCodec<?>> more) {
    List<EventCodec<?>> all = new ArrayList<>(all());
    all.addAll(more);
    return new EventCodecs(all, names);
  }

  /** These codecs, whose sentences name validators by their addresses on a network. */
  public EventCodecs on(NetworkId network) {
    return new EventCodecs(List.copyOf(byManifest.values()), names.on(network));
  }

  /** These codecs, whose sentences about a pair have the addresses of its network. */
  public EventCodecs knowing(GenesisPairId pair) {
    return new EventCodecs(all(), names.knowing(pair));
  }

  /** The name of a validator of an Alpha chain, as sentences use it. */
  public String name(Hash chain, PublicKey validator) {
    return names.on(chain).of(validator);
  }

  /** All codecs, by manifest. */
  public List<EventCodec<?>> all() {
    return List.copyOf(byManifest.values());
  }

  /** The types of the events, for a test that covers sealed families. */
  public List<Class<?>> types() {
    return byType.values().stream().<Class<?>>map(EventCodec::type).toList();
  }

  /** The codec of an event; a missing one is a bug. */
  EventCodec<?> codecOf(Object event) {
    EventCodec<?> codec = byType.get(event.getClass().getName());
    if (codec == null) {
      throw new IllegalStateException("no codec for event " + event.getClass().getName());
    }
    return codec;
  }

  /** The kind of event that a manifest names: {@code vote-cast} of {@code governor.vote-cast.1}. */
  public static String kind(String manifest) {
    int end = manifest.lastIndexOf('.');
    return manifest.substring(manifest.lastIndexOf('.', end - 1) + 1, end);
  }

  /** The kinds of events that this build can read, sorted. */
  public List<String> kinds() {
    return byManifest.keySet().stream().map(EventCodecs::kind).distinct().sorted().toList();
  }

  /** What a record belongs to; for one of an earlier version, as its event says. */
  public Optional<Correlation> subject(JournalRecord record) {
    return record
        .correlation()
        .or(
            () ->
                read(record) instanceof EventReading.Known known
                    ? codecOf(known.event()).correlation(known.event())
                    : Optional.empty());
  }

  /** What a record says, or why this build cannot tell. */
  public String sentence(JournalRecord record) {
    return switch (read(record)) {
      case EventReading.Known known -> known.sentence();
      case EventReading.Unknown unknown ->
          "This build cannot read " + unknown.manifest() + ", only verify its link.";
      case EventReading.Malformed malformed ->
          "A malformed " + malformed.manifest() + ": " + malformed.why() + ".";
    };
  }

  public EventReading read(JournalRecord record) {
    EventCodec<?> codec = byManifest.get(record.manifest());
    return codec == null
        ? new EventReading.Unknown(record.manifest())
        : codec.read(record.payload(), names);
  }
}
