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
 * @param isKept whether the node keeps this idempotent transfer until it is paid, and may sign it
 *     again with another sequence number
 */
public record Draft(
    Optional<Hash> genesis,
    Optional<PublicKey> sender,
    Optional<Long> sequence,
    Payload payload,
    boolean isKept) {
  public Draft {
    checkArgument(sequence.orElse(0L) >= 0, "a sequence number must not be negative");
    checkArgument(!isKept || isIdempotent(payload), "only an idempotent transfer may be kept");
  }

  /** Creates a draft that is signed once. */
  public Draft(
      Optional<Hash> genesis,
      Optional<PublicKey> sender,
      Optional<Long> sequence,
      Payload payload) {
    this(genesis, sender, sequence, payload, false);
  }

  public boolean isIdempotent() {
    return isIdempotent(payload);
  }

  private static boolean isIdempotent(Payload payload) {
    return payload instanceof Payload.TransferPublic transfer && transfer.idempotent();
  }

  /** Returns a draft for the next transaction of the current key. */
  public static Draft of(Payload payload) {
    return new Draft(Optional.empty(), Optional.empty(), Optional.empty(), payload);
  }
}
