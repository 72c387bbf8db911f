package org.alphadelta.inspect.verify;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.governance.GovernorEvent.ReadinessRecorded;
import org.alphadelta.governance.GovernorEvent.StatusRecorded;
import org.alphadelta.governance.GovernorEvent.TallyRecorded;
import org.alphadelta.governance.GovernorEvent.VoteRecorded;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.StreamPruned;
import org.alphadelta.journal.Streams;

/**
 * Selects the records that pruning must keep in the journal stream {@code governor}, which records
 * upgrade proposals and votes. Only records about proposals that ended without approval can be
 * deleted. For such a proposal, pruning deletes the votes, the validators' reports that they are
 * ready to upgrade, and every vote count except the last.
 */
public final class LiveRecords {
  private final EventCodecs codecs;
  private final Map<Hash, Long> lastTally = new HashMap<>();
  private final Set<Hash> ended = new HashSet<>();
  private long firstTimeMillis;
  private long records;
  private long counting;

  /**
   * Reads the whole journal stream {@code governor} to determine which of its records pruning must
   * keep.
   */
  public LiveRecords(RecordSource source, EventCodecs codecs) {
    this.codecs = codecs;
    visit(source, this::see);
    visit(source, record -> counting += counts(record) ? 1 : 0);
  }

  public interface Visitor {
    void take(JournalRecord record);
  }

  public static void visit(RecordSource source, Visitor visitor) {
    source.read(
        Streams.GOVERNOR,
        1,
        entry -> {
          if (entry instanceof StoredEntry.Recorded recorded) {
            visitor.take(recorded.record());
          }
          return true;
        });
  }

  public long records() {
    return records;
  }

  public long counting() {
    return counting;
  }

  public long firstTimeMillis() {
    return firstTimeMillis;
  }

  private void see(JournalRecord record) {
    firstTimeMillis = records == 0 ? record.timeMillis() : firstTimeMillis;
    records += StreamPruned.of(record).isEmpty() ? 1 : 0;
    if (codecs.read(record) instanceof EventReading.Known(Canonical event, var telling)) {
      if (event instanceof TallyRecorded tally) {
        lastTally.put(tally.proposal(), record.sequence());
      } else if (event instanceof StatusRecorded status
          && status.status() != ProposalStatus.APPROVED) {
        ended.add(status.proposal());
      }
    }
  }

  /**
   * Returns whether pruning must keep this record. Records that this build cannot decode are always
   * kept.
   */
  public boolean counts(JournalRecord record) {
    return !(codecs.read(record) instanceof EventReading.Known(Canonical event, var telling))
        || counts(record, event);
  }

  private boolean counts(JournalRecord record, Canonical event) {
    return switch (event) {
      case VoteRecorded vote -> !ended.contains(vote.proposal());
      case ReadinessRecorded ready -> !ended.contains(ready.proposal());
      case TallyRecorded tally ->
          !ended.contains(tally.proposal())
              || record.sequence() == lastTally.getOrDefault(tally.proposal(), 0L);
      case StreamPruned earlier -> false;
      default -> true;
    };
  }
}
