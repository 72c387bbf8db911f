package org.alphadelta.chaos.upgrade;

import java.util.Locale;

/**
 * One fault test of an upgrade: the node's initial state, a fault, and the point at which it is
 * injected.
 */
record UpgradeCase(Start start, InjectedFault fault, FaultPoint point) {
  /** The state of the node's home at the start of the case. */
  enum Start {
    /** A validator that voted Yes and was killed a few blocks before the activation. */
    BEFORE_ACTIVATION,

    /** A joiner with only keys and a pin file, which encounters the upgrade while it syncs. */
    BEFORE_GENESIS,

    /** The only validator of a chain, whose operator is about to vote Yes. */
    BEFORE_VOTE,
    /** The only validator of a testnet, which has voted for the upgrade to mainnet. */
    BEFORE_HANDOVER
  }

  /** Returns whether the fault applies at this point and the node can recover from it. */
  boolean isPossible() {
    // A single validator has no peer from which to fetch a lost file.
    boolean alone = start == Start.BEFORE_VOTE || start == Start.BEFORE_HANDOVER;
    return fault.isPossibleAt(point) && !(alone && fault.losesParameters());
  }

  /**
   * Returns whether this fault makes the node exit. A disk error does not if it hits the chain
   * swap, which blocks, or the genesis store, which retries.
   */
  boolean endsTheNode() {
    return switch (fault) {
      case KILLED_BEFORE, KILLED_AFTER, SYNC_FAILED -> true;
      case DISK_FULL, PERMISSION_DENIED ->
          !point.actor().equals("ChainSwap")
              && !(point.actor().equals("GenesisStore") && !point.place().startsWith("chains"));
      case PARAMETERS_GONE, PARAMETERS_DAMAGED -> false;
    };
  }

  /** Returns a hash that is stable across runs, so that a seed always chooses the same cases. */
  long hash() {
    return toString().hashCode();
  }

  @Override
  public String toString() {
    return fault.label()
        + " at '"
        + point
        + "', "
        + start.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
