package org.alphadelta.bench;

import java.nio.file.Path;
import java.util.Map;

/** A governor's journal in any store, with a snapshot after each proposal. */
public record RecordedJournal(Map<String, Object> settings) {
  /** Recovers, then records a hundred events; returns how many records the recovery has read. */
  public long recoverAndRecord(Path snapshots, int proposal) {
    try (RecorderRun run = new RecorderRun(settings, snapshots, RecordedProposal.EVENTS)) {
      run.record(new RecordedProposal(proposal).events());
      return run.recovered().records();
    }
  }
}
