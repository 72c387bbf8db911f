package org.alphadelta.chaos.twins;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.consensus.engine.ConsensusLog;
import org.alphadelta.protocol.consensus.engine.LogEntry;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignState;

/**
 * An in-memory write-ahead log and signing state that never fail. Nodes that are not subject to
 * disk faults use them.
 */
final class MemoryPorts implements ConsensusLog, SignState {
  private final List<LogEntry> entries = new ArrayList<>();
  private long height;
  private SignRecord record;

  MemoryPorts(ChainId chain, PublicKey key) {
    record = SignRecord.initial(chain, new ValidatorId(key));
  }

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

  @Override
  public Optional<SignRecord> load() {
    return Optional.of(record);
  }

  @Override
  public void store(SignRecord next) {
    record = next;
  }
}
