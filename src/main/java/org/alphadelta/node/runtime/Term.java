package org.alphadelta.node.runtime;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.protocol.ledger.block.SharedBlocks;

/**
 * A period in which a node signs and decides with the same keys, files and journal. A node runs one
 * term at a time. A single machine has one endless term. A cluster's machine alternates between a
 * standby's terms, which have no keys, and a holder's, each of which lasts for one epoch of the
 * seat.
 *
 * <p>The keys in the node's own environment only say which validator it belongs to. Nothing signs
 * with any but a term's, and nothing that was opened for a term outlives it.
 *
 * @param environment has the disk and the home of the signing states and consensus logs
 * @param tenure is present while this machine holds a cluster's seat
 * @param failed takes any failure of the term's work, on any thread. It ends the term if the seat
 *     was lost, and otherwise the node.
 */
public record Term(
    NodeEnvironment environment,
    Journaling journaling,
    UpgradeProtocol.Upgrades upgrades,
    Optional<Tenure> tenure,
    Consumer<Stop> failed) {
  /**
   * One epoch of a cluster's seat.
   *
   * @param isHeld asks the database, and blocks
   */
  public record Tenure(NodeEvent.SeatTaken taken, SharedBlocks blocks, BooleanSupplier isHeld) {}

  /** Returns the keys that may sign now. */
  public Optional<ValidatorKeys> keys() {
    return environment.keys();
  }
}
