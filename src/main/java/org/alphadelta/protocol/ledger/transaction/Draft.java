package org.alphadelta.protocol.ledger.transaction;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;

/**
 * A transaction that a node is asked to sign. The node fills in the fields that are empty. A draft
 * without empty fields always yields the same transaction, so it is safe to repeat.
 *
 * @param genesis the genesis hash of the chain for which it is meant; empty for the running chain
 * @param sender one of the validator's keys; empty for the current key
 * @param sequence empty for the number after the sender's pending transactions
 */
public record Draft(
    Optional<Hash> genesis, Optional<PublicKey> sender, Optional<Long> sequence, Payload payload) {
  public Draft {
    checkArgument(sequence.orElse(0L) >= 0, "a sequence number must not be negative");
  }

  /** Returns a draft for the next transaction of the current key. */
  public static Draft of(Payload payload) {
    return new Draft(Optional.empty(), Optional.empty(), Optional.empty(), payload);
  }
}
