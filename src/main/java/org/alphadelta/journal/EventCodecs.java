package org.alphadelta.journal;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.condition.Severity;

/**
 * All codecs for journal events that this build of adn knows. Reading finds a codec by the type
 * name stored in a record (its manifest), and writing finds it by the event's class.
 */
public final class EventCodecs {
  /**
   * Marks the event types that older builds may skip. No signature or upgrade may depend on one.
   */
  private static final String INFORMATIONAL = Streams.NODE + ".info.";

  private final Map<String, EventCodec<?>> byManifest = new LinkedHashMap<>();
  private final Map<String, EventCodec<?>> byType = new TreeMap<>();
  private final Names names;

  private EventCodecs(List<EventCodec<?>> codecs, Names names) {
    this.names = names;
    for (EventCodec<?> codec : codecs) {
      if (byManifest.put(codec.manifest(), codec) != null
          || codec.nextManifest().map(dated -> byManifest.put(dated, codec)).isPresent()
          || byType.put(codec.type().getName(), codec) != null) {
        throw new IllegalArgumentException("two codecs for one manifest or type: " + codec);
      }
    }
  }

  public static EventCodecs of(List<? extends EventCodec<?>> codecs) {
    return new EventCodecs(List.copyOf(codecs), Names.WITHOUT_NETWORK);
  }

  /**
   * Returns a copy of these codecs that uses this network's address prefix when it describes an
   * event that mentions a validator.
   */
  public EventCodecs withNetwork(NetworkId network) {
    return new EventCodecs(all(), names.withNetwork(network));
  }

  /**
   * Returns a copy of these codecs that knows which network a chain pair belongs to. When it
   * describes an event of those chains, it prints validator addresses with that network's prefix.
   */
  public EventCodecs withNetworkOfPair(GenesisPairId pair) {
    return new EventCodecs(all(), names.withNetworkOfPair(pair));
  }

  /**
   * Returns a validator's name for display: its address if the network is known, otherwise the
   * first digits of its key. {@code chain} is an Alpha genesis hash and selects the network.
   */
  public String validatorName(Hash chain, PublicKey validator) {
    return names.forChain(chain).format(validator);
  }

  /** Returns the network of events that name no chain, if it is known. */
  public Optional<NetworkId> network() {
    return names.network();
  }

  /** Returns all codecs, sorted by manifest. */
  public List<EventCodec<?>> all() {
    return byType.values().stream()
        .sorted(Comparator.comparing(codec -> codec.manifest()))
        .toList();
  }

  /** Returns the codec for an event. A missing codec is a bug. */
  EventCodec<?> codecOf(Object event) {
    EventCodec<?> codec = byType.get(event.getClass().getName());
    if (codec == null) {
      throw new UnsafeState("no codec for event " + event.getClass().getName());
    }
    return codec;
  }

  /**
   * Returns the event kind in a manifest, such as {@code vote-cast} for {@code
   * governor.vote-cast.1}.
   */
  public static String kindOf(String manifest) {
    int end = manifest.lastIndexOf('.');
    return manifest.substring(manifest.lastIndexOf('.', end - 1) + 1, end);
  }

  /** Returns the event kinds that this build can read, sorted. */
  public List<String> kinds() {
    return byManifest.keySet().stream().map(EventCodecs::kindOf).distinct().sorted().toList();
  }

  /**
   * Describes a record's event in one sentence for users. If the event cannot be decoded, the
   * sentence says why.
   */
  public String describe(JournalRecord record) {
    return switch (decode(record)) {
      case EventReading.Known known -> known.sentence();
      case EventReading.Unknown unknown ->
          "This build cannot read events of type "
              + unknown.manifest()
              + " and can only verify their links.";
      case EventReading.Malformed malformed ->
          "Malformed event " + malformed.manifest() + ": " + malformed.why() + ".";
    };
  }

  /** Returns when a record's event happened or, if that is unknown, when it was recorded. */
  public long occurredMillis(JournalRecord record) {
    return findEventTimeMillis(record).orElse(record.timeMillis());
  }

  /** Returns the time that an event carries, which is that of its block. */
  public Optional<Long> findEventTimeMillis(JournalRecord record) {
    return decode(record) instanceof EventReading.Known known
        ? known.eventTimeMillis()
        : Optional.empty();
  }

  /** Rates a record's event. One of an unknown type may be important, so it is a warning. */
  public Severity severity(JournalRecord record) {
    return switch (decode(record)) {
      case EventReading.Known known -> EventSeverity.of(kindOf(record.manifest()), known.event());
      case EventReading.Unknown unknown -> Severity.WARNING;
      case EventReading.Malformed malformed -> Severity.CRITICAL;
    };
  }

  /** Like {@link #severity}, but rates a recovery like the trouble that it ends. */
  public Severity severityOfUnderlyingTrouble(JournalRecord record) {
    return decode(record) instanceof EventReading.Known known
        ? EventSeverity.ofTrouble(kindOf(record.manifest()), known.event())
        : severity(record);
  }

  public EventReading decode(JournalRecord record) {
    return decode(record.manifest(), record.payload());
  }

  public EventReading decode(String manifest, Bytes payload) {
    EventCodec<?> codec = byManifest.get(manifest);
    return codec == null
        ? new EventReading.Unknown(manifest)
        : codec.decode(manifest, payload, names);
  }

  /** Returns whether a build that lacks this record's event type may skip it. */
  public static boolean isInformational(JournalRecord record) {
    return (Streams.is(record.stream(), Streams.NODE) || Streams.isAudit(record.stream()))
        && record.manifest().startsWith(INFORMATIONAL);
  }

  /** Returns whether this build knows an event type or may skip it, in the type's own stream. */
  public boolean canReplay(String manifest) {
    return byManifest.containsKey(manifest) || manifest.startsWith(INFORMATIONAL);
  }

  /**
   * Returns the event for a replay, which may be a {@link SkippedEvent}. Returns empty if the
   * replay must stop.
   */
  public Optional<Canonical> decodeForReplay(JournalRecord record) {
    return switch (decode(record)) {
      case EventReading.Known known -> Optional.of(known.event());
      case EventReading.Unknown(String manifest) ->
          isInformational(record)
                  || (canReplay(manifest) && manifest.startsWith(record.stream() + "."))
              ? Optional.of(new SkippedEvent(record.payload()))
              : Optional.empty();
      case EventReading.Malformed malformed -> Optional.empty();
    };
  }
}
