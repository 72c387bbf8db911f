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
 * Checks that a sequence of events could really have happened. Each verification creates a new
 * instance. It receives every readable event, stream by stream in alphabetical order. Hash links
 * are verified by {@link JournalVerifier}.
 */
public interface SemanticCheck {
  /** Checks one record and passes a description of each problem to {@code wrong}. */
  void see(JournalRecord record, Canonical event, Consumer<String> wrong);

  /** Runs the checks that need the whole journal. Called after the last event. */
  default void end(Objections objections) {}

  /**
   * Returns the chain pairs that the file {@code chains/current} may name according to the events
   * seen. An empty set means that these events do not restrict it.
   */
  default Set<GenesisPairId> running() {
    return Set.of();
  }

  /** Returns the blocks that these events refer to, for comparison with the home's block stores. */
  default List<BlockClaim> blocks() {
    return List.of();
  }

  /**
   * Returns the certificates in these events, each of which must have a copy in {@code signing/}.
   */
  default List<UpgradeCertificate> certificates() {
    return List.of();
  }

  /** Receives the events that are wrong or cannot be checked. */
  interface Objections {
    void wrong(EventId event, String what);

    void unknown(EventId event, String what);

    /** Reports a file of the home that is too damaged to be compared with the journal. */
    void damaged(StoreDamage damage);
  }
}
