package org.alphadelta.protocol.ledger.pool;

/**
 * The account to which a transfer is charged. It has a reserve in the mempool ({@link
 * PoolCapacity}), and a turn wherever transfers wait ({@link RoundRobin}).
 *
 * @param holder a validator's key, or any value that tells the holders of one kind apart
 */
public record Share(Kind kind, Object holder) {
  public enum Kind {
    /** A validator, with all its connections and sentries. */
    VALIDATOR,
    /** A peer that the operator has configured. */
    CONFIGURED,
    /** The untrusted peers of one subnet. */
    UNTRUSTED,
    /** The clients of one subnet. */
    REMOTE_CLIENTS,
    /** The clients on the node's own machine. */
    LOCAL_CLIENTS,
    /** The validator that this node signs for. */
    OWN,
    /** Clients of an earlier run, whose addresses the node has not stored. */
    RESTORED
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
}
