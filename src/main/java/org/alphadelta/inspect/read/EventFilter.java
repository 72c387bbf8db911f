package org.alphadelta.inspect.read;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.JournalRecord;

/**
 * Which records somebody wants to see. Both times are inclusive; an empty list means all.
 *
 * @param subject the id of a proposal, of an upgrade, or of the genesis of a joined chain
 * @param kinds kinds of events, see {@link EventCodecs#kind}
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

  /** The streams of a journal in which anything may match. */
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
