package org.alphadelta.inspect.read;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.JournalRecord;

/**
 * Selects journal records by time, subject, stream and event kind. {@code since} and {@code until}
 * are inclusive, and an empty criterion matches everything.
 *
 * @param subject a proposal id, or the Alpha genesis hash of a network that the node joined
 * @param kinds event kinds, see {@link EventCodecs#kind}
 */
public record EventFilter(
    Optional<Instant> since,
    Optional<Instant> until,
    Optional<Hash> subject,
    List<String> streams,
    List<String> kinds) {
  public static final EventFilter ALL =
      new EventFilter(Optional.empty(), Optional.empty(), Optional.empty(), List.of(), List.of());

  public EventFilter {
    streams = List.copyOf(streams);
    kinds = List.copyOf(kinds);
  }

  /**
   * Returns the names of the journal streams in {@code source} that this filter selects, or all
   * names if the filter lists no streams.
   */
  public List<String> streams(RecordSource source) {
    return source.streams().stream()
        .filter(stream -> streams.isEmpty() || streams.contains(stream))
        .toList();
  }

  public boolean matches(JournalRecord record, EventCodecs codecs) {
    Instant time = Instant.ofEpochMilli(record.timeMillis());
    return since.filter(time::isBefore).isEmpty()
        && until.filter(time::isAfter).isEmpty()
        && (kinds.isEmpty() || kinds.contains(EventCodecs.kind(record.manifest())))
        && (subject.isEmpty() || codecs.subject(record).map(Correlation::id).equals(subject));
  }
}
