package org.alphadelta.operator.forensics;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.SkimmedRecord;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;

/**
 * Detects missing records and breaks in the hash chain while a command reads a journal. Exports and
 * node responses have no checksums that would reveal such damage.
 */
public final class ContinuityCheck implements RecordSource {
  private static final int MAX_FAULTS = 200;

  private final RecordSource source;
  private final Set<String> faults = new LinkedHashSet<>();

  /**
   * The last record read from each stream, so that the hash chain can be checked across page
   * boundaries.
   */
  private final Map<String, JournalRecord> last = new HashMap<>();

  public ContinuityCheck(RecordSource source) {
    this.source = source;
  }

  /** Returns one message for each fault found so far, up to a limit. */
  List<String> faults() {
    return List.copyOf(faults);
  }

  @Override
  public List<String> streams() {
    return source.streams();
  }

  @Override
  public OptionalLong storedSequenceCounter(String stream) {
    return source.storedSequenceCounter(stream);
  }

  @Override
  public void read(String stream, long from, Visitor visitor) {
    long[] next = {Math.max(1, from)};
    source.read(
        stream,
        from,
        entry -> {
          if (entry.sequence() > next[0]) {
            addFault(Timeline.Skipped.missing(stream, next[0], entry.sequence() - 1).sentence());
          }
          switch (Timeline.Item.of(stream, entry)) {
            case Timeline.Recorded recorded -> checkHashLink(next[0], recorded);
            case Timeline.Skipped skipped -> addFault(skipped.sentence());
          }
          next[0] = entry.sequence() + 1;
          return visitor.visit(entry);
        });
  }

  @Override
  public void skim(String stream, Predicate<SkimmedRecord> goesOn) {
    source.skim(stream, goesOn);
  }

  private void checkHashLink(long expected, Timeline.Recorded recorded) {
    JournalRecord record = recorded.record();
    JournalRecord before = last.put(recorded.at().stream(), record);
    boolean followsAnother =
        before != null
            && before.sequence() + 1 == record.sequence()
            && !before.link().equals(record.previous());
    if (followsAnother
        || record.sequence() < expected
        || !record.link().equals(record.expectedLink())) {
      addFault(recorded.at() + " has a broken hash link. Run 'adn journal verify'.");
    }
  }

  private void addFault(String fault) {
    if (faults.size() < MAX_FAULTS) {
      faults.add(fault);
    }
  }
}
