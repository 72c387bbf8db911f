package org.alphadelta.node.root;

import java.util.List;
import java.util.Optional;
import org.alphadelta.journal.JournalRecord;

/**
 * Reads the journals of the validator's other machines, like {@link JournalView}. Each method
 * blocks for a limited time, and returns empty if no sibling of that name has supplied the answer.
 */
public interface SiblingJournals {
  Optional<List<String>> readStreams(String machine);

  /** May return fewer records than {@code limit}, but none only at the stream's end. */
  Optional<List<JournalRecord>> readRecords(String machine, String stream, long from, int limit);
}
