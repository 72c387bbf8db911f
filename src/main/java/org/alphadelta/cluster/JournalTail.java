package org.alphadelta.cluster;

import java.util.Optional;

/** Follows the validator's journal in the database, on every machine. */
public final class JournalTail {
  /** Returns why this machine could not replay the journal. Reads only memory. */
  public Optional<String> unreadable() {
    return Optional.empty();
  }
}
