package org.alphadelta.chaos.twins;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.protocol.consensus.engine.ConsensusLog;
import org.alphadelta.protocol.consensus.engine.LogEntry;

/** An in-memory write-ahead log that never fails. */
final class MemoryLog implements ConsensusLog {
  private final List<LogEntry> entries = new ArrayList<>();
  private long height;

  @Override
  public long height() {
    return height;
  }

  @Override
  public Entries entries() {
    Iterator<LogEntry> all = List.copyOf(entries).iterator();
    return () -> all.hasNext() ? Optional.of(all.next()) : Optional.empty();
  }

  @Override
  public void startHeight(long next) {
    entries.clear();
    height = next;
  }

  @Override
  public void append(LogEntry entry) {
    entries.add(entry);
  }

  @Override
  public void sync() {}

  @Override
  public void replace(List<LogEntry> kept) {
    entries.clear();
    entries.addAll(kept);
  }
}
