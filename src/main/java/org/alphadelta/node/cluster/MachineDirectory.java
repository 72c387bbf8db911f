package org.alphadelta.node.cluster;

import java.util.List;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Tells {@link Membership} which machines run. Implementations are thread-safe, and do not block.
 */
public interface MachineDirectory {
  /**
   * One running machine of a validator.
   *
   * @param address the machine's Akka Cluster address
   * @param joined whether the machine is a member of an Akka cluster, and reaches all its members
   */
  record Listed(ListenAddress address, boolean joined) {}

  /** Returns the running machines. This machine founds a cluster only if it is among them. */
  List<Listed> runningMachines();

  /** Sets the entry that the other machines get for this one. */
  void publishOwnEntry(Listed self);
}
