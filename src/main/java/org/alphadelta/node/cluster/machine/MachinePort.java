package org.alphadelta.node.cluster.machine;

import java.util.List;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * The interface through which {@link Machines} and its link use this machine and the validator's
 * database. Implementations must be thread-safe, and must not block.
 */
public interface MachinePort {
  /**
   * One running machine of a validator, as registered in the database that its machines share.
   *
   * @param address the machine's Akka Cluster address
   * @param joined whether the machine is a member of an Akka cluster, and reaches all its members
   */
  record Listed(ListenAddress address, boolean joined) {}

  MachineView view();

  /**
   * Returns the validator's running machines, including this one, as last read from the shared
   * database.
   */
  List<Listed> runningMachines();

  /** Returns the last known address of every machine, whether or not it seems to run. */
  List<ListenAddress> addresses();

  /**
   * Sets the entry that this machine publishes in the shared database's list of running machines.
   */
  void publishOwnEntry(Listed self);

  /**
   * Receives the recent statuses of the validator's other machines. They are compared with this
   * machine's own status, to detect whether two machines write to different database servers.
   */
  void setOtherViews(List<MachineView> others);
}
