package org.alphadelta.protocol.consensus.engine;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The consensus write-ahead log of one chain. It holds the entries of a single height.
 *
 * <p>Calls may block on the disk and must not be concurrent. After any {@link IOException} the
 * engine stops signing and never calls the log again (consensus rule 20).
 */
public interface ConsensusLog {
  /** Returns the height of the entries, or 0 if no height was ever started. */
  long height();

  /**
   * Returns the entries in the order in which they were appended. A partly written last entry is
   * dropped, and any earlier damage is an error.
   */
  Entries entries() throws IOException;

  /** Reads entries one at a time, so that the log need not fit in memory. */
  interface Entries {
    Optional<LogEntry> next() throws IOException;
  }

  /**
   * Drops all log entries and starts an empty log for the given height. A crash leaves either the
   * complete old log or the new empty log. The change need not be durable before the next {@link
   * #sync()}.
   */
  void startHeight(long height) throws IOException;

  /**
   * Replaces the entries of the height, durably. A crash leaves either the old or the new entries.
   */
  void replace(List<LogEntry> entries) throws IOException;

  /** Appends an entry. It may stay in a buffer until {@link #sync()}. */
  void append(LogEntry entry) throws IOException;

  /** Makes all entries appended so far durable. */
  void sync() throws IOException;
}
