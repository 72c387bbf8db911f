package org.alphadelta.bench;

import java.nio.file.Path;
import java.util.Map;

/**
 * A governor's journal in the store that {@code settings} select, with a snapshot after each
 * proposal.
 */
public record RecordedJournal(Map<String, Object> settings) {
  /**
   * Recovers the journal and appends a hundred events. Returns the number of records that the
   * recovery read.
   */
  public long recoverAndRecord(Path snapshots, int proposal) {
    try (RecorderRun run = new RecorderRun(settings, snapshots, RecordedProposal.EVENTS)) {
      run.record(new RecordedProposal(proposal).events());
      return run.recovered().records();
    }
  }
}
