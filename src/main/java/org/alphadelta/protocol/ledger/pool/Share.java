package org.alphadelta.protocol.ledger.pool;

import java.util.Optional;
import org.alphadelta.core.PublicKey;

/**
 * The part of a mempool to which a transfer is charged.
 *
 * @param holder a validator's key, or any value that tells the holders of one kind apart
 */
public record Share(Kind kind, Object holder) {
  public enum Kind {
    /** A validator, with all its connections and sentries. */
    VALIDATOR,
    /** A configured peer. All of them together weigh as much as one validator. */
    CONFIGURED,
    /** The untrusted peers of a subnet. All subnets together weigh as much as one validator. */
    UNTRUSTED,
    /** Clients of this node, or its own validator. */
    CLIENTS
  }

  // Written out, because the generated methods are slow with the launcher's limits on inlining.
  @Override
  public boolean equals(Object other) {
    return other instanceof Share that && kind == that.kind && holder.equals(that.holder);
  }

  @Override
  public int hashCode() {
    return holder.hashCode();
  }

  public Optional<PublicKey> validator() {
    return kind == Kind.VALIDATOR && holder instanceof PublicKey key
        ? Optional.of(key)
        : Optional.empty();
  }
}
