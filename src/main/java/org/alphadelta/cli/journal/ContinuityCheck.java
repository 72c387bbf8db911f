package org.alphadelta.cli.journal;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;

/**
 * Detects missing records and breaks in the hash chain while a command reads a journal. Exports and
 * node responses have no checksums that would reveal such damage.
 */
final class ContinuityCheck extends ObservedRecords {
  private static final int MAX_FAULTS = 200;

  private final Set<String> faults = new LinkedHashSet<>();

  /**
   * The last record read from each stream, so that the hash chain can be checked across page
   * boundaries.
   */
  private final Map<String, JournalRecord> last = new HashMap<>();

  ContinuityCheck(RecordSource source) {
    super(source);
  }

  /** Returns one message for each fault found so far, up to a limit. */
  List<String> faults() {
    return List.copyOf(faults);
  }

  @Override
  protected Consumer<StoredEntry> observer(String stream, long from) {
    long[] next = {Math.max(1, from)};
    return entry -> {
      EventId expected = new EventId(stream, next[0]);
      next[0] = entry.sequence() + 1;
      switch (entry) {
        case StoredEntry.Recorded recorded -> check(expected, recorded.record());
        case StoredEntry.Unreadable(long sequence, String why) ->
            add(new Timeline.Skipped(expected, sequence, why).sentence());
      }
    };
  }

  private void check(EventId expected, JournalRecord record) {
    if (record.sequence() > expected.sequence()) {
      add(
          new Timeline.Skipped(expected, record.sequence() - 1, "the record is missing")
              .sentence());
    }
    JournalRecord before = last.put(record.stream(), record);
    boolean followsAnother =
        before != null
            && before.sequence() + 1 == record.sequence()
            && !before.link().equals(record.previous());
    if (followsAnother
        || record.sequence() < expected.sequence()
        || !record.link().equals(record.expectedLink())) {
      add(record.id() + " has a broken hash link. Run 'adn journal verify'.");
    }
  }

  private void add(String fault) {
    if (faults.size() < MAX_FAULTS) {
      faults.add(fault);
    }
  }
}
