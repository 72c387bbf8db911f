package org.alphadelta.inspect.verify;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.store.disk.StoreDamage;

/**
 * Checks whether a sequence of events is possible. A check is created for each verification, sees
 * every event that this build can read, stream by stream in the order of their names, and keeps
 * what it needs. Links are verified elsewhere.
 */
public interface SemanticCheck {
  /** {@code wrong} takes a sentence about this record. */
  void see(JournalRecord record, Canonical event, Consumer<String> wrong);

  /** Called after the last event, for what only the whole journal shows. */
  default void end(Objections objections) {}

  /**
   * The pairs of which {@code chains/current} must name one; empty when these events do not say.
   */
  default Set<GenesisPairId> running() {
    return Set.of();
  }

  /** The blocks that these events name, of which a home has its own. */
  default List<BlockClaim> blocks() {
    return List.of();
  }

  /** The certificates that these events hold, of which {@code signing/} has copies. */
  default List<UpgradeCertificate> certificates() {
    return List.of();
  }

  /** Takes what is wrong with any event, or cannot be judged. */
  interface Objections {
    void wrong(EventId event, String what);

    void unknown(EventId event, String what);

    /** A file of the home that cannot be compared with, because it is damaged. */
    void damaged(StoreDamage damage);
  }
}
