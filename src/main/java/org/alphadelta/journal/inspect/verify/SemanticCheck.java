package org.alphadelta.journal.inspect.verify;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/**
 * Checks that the events in a journal could really have happened, for example that no vote precedes
 * its proposal. Each verification creates a new instance. The instance receives every readable
 * event, one stream after another in alphabetical order. {@link JournalVerifier} verifies the
 * record hashes.
 */
public interface SemanticCheck {
  /** Checks one record and passes a description of each problem to {@code wrong}. */
  void checkEvent(JournalRecord record, Canonical event, Consumer<String> wrong);

  /** Notes that the event {@code at} gives a block this time. */
  default void onBlockTime(EventId at, FromBlock.Place block, long millis) {}

  /** Returns whether this checks the steps of upgrades. The mainnet build has no such check. */
  default boolean checksUpgradeSteps() {
    return false;
  }

  /** Runs the checks that need the whole journal. Called after the last event. */
  default void checkAfterLastEvent(Findings findings) {}

  /**
   * Returns the chain pairs that the node may be running, according to the journal events that this
   * check has seen. The verifier compares them with the file {@code chains/current}. The set is
   * empty if this check has no such information.
   */
  default Set<GenesisPairId> possiblyRunningPairs() {
    return Set.of();
  }

  /**
   * Returns the Alpha genesis hashes of the chains that this validator has begun to leave, and
   * whose closing block it has not recorded.
   */
  default Set<Hash> unclosedSourceChains() {
    return Set.of();
  }

  /**
   * Returns the blocks that are mentioned in the journal events that this check has seen. The
   * verifier compares them with the home's block stores.
   */
  default List<BlockClaim> referencedBlocks() {
    return List.of();
  }

  /**
   * Returns the upgrade certificates in the journal events that this check has seen. The verifier
   * checks that each has a copy in {@code signing/certificates}.
   */
  default List<UpgradeCertificate> certificates() {
    return List.of();
  }
}
