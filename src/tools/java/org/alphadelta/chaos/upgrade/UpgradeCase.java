package org.alphadelta.chaos.upgrade;

import java.util.Locale;

/**
 * One fault test of an upgrade: the node's initial state, a fault, and the point at which it is
 * injected.
 */
record UpgradeCase(Start start, InjectedFault fault, FaultPoint point) {
  /** The state of the node's home directory at the start of a fault test. */
  enum Start {
    /**
     * The node is a validator that voted Yes on an upgrade and was killed a few blocks before the
     * activation height.
     */
    BEFORE_ACTIVATION,

    /**
     * The node is new and has no genesis yet. It downloads the genesis from its peers, and
     * encounters the upgrade while it syncs the blocks.
     */
    BEFORE_GENESIS,

    /**
     * The node is the only validator of its network, and its operator is about to vote Yes on an
     * upgrade.
     */
    BEFORE_VOTE,
    /** The node is the only validator of a testnet and has voted Yes on an upgrade to mainnet. */
    BEFORE_HANDOVER
  }

  /** Returns whether the fault applies at this point and the node can recover from it. */
  boolean isPossible() {
    // A single validator has no peer from which to fetch a lost file.
    boolean alone = start == Start.BEFORE_VOTE || start == Start.BEFORE_HANDOVER;
    return fault.isPossibleAt(point) && !(alone && fault.losesParameters());
  }

  /**
   * Returns whether this fault makes the node exit. The node survives a full disk or a denied
   * permission in three places: {@code ChainSwap} pauses the upgrade, and {@code GenesisStore} and
   * the copy of inherited accounts retry the write.
   */
  boolean endsTheNode() {
    return switch (fault) {
      case KILLED_BEFORE, KILLED_AFTER, SYNC_FAILED -> true;
      case DISK_FULL, PERMISSION_DENIED ->
          !point.actor().equals("ChainSwap")
              && !point.copiesAccounts()
              && !(point.actor().equals("GenesisStore") && !point.place().startsWith("chains"));
      case PARAMETERS_GONE, PARAMETERS_DAMAGED -> false;
    };
  }

  /**
   * Returns a hash of this test case that is the same in every run, so that a given seed always
   * selects the same test cases.
   */
  long hash() {
    return toString().hashCode();
  }

  @Override
  public String toString() {
    String state = start.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return fault.label() + " at '" + point + "', " + state;
  }
}
