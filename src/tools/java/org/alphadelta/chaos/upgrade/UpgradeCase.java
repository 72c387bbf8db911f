package org.alphadelta.chaos.upgrade;

import java.util.Locale;

/** One way of a node to the new chain: where it begins, and what fails where. */
record UpgradeCase(Start start, InjectedFault fault, FaultPoint point) {
  /** What the node has on its disk before its first step. */
  enum Start {
    /** A validator that voted Yes and was killed a few blocks before the activation. */
    BEFORE_ACTIVATION,

    /** Keys and pins of a newcomer, which meets the upgrade while it syncs. */
    BEFORE_GENESIS,

    /** The only validator of a chain, whose operator is about to vote Yes. */
    BEFORE_VOTE,
    /** The only validator of a testnet that it has voted to replace by mainnet. */
    BEFORE_HANDOVER
  }

  /** Whether the node can reach its goal once the cause is gone. */
  boolean isPossible() {
    // No peer has a file that is lost.
    boolean alone = start == Start.BEFORE_VOTE || start == Start.BEFORE_HANDOVER;
    return fault.isPossibleAt(point) && !(alone && fault.losesParameters());
  }

  /**
   * The upgrade outlives a disk that refuses it and is blocked; the store of its files tries again.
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

  /** The same in every run, so that a seed chooses the same cases. */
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
