package org.alphadelta.node.cluster.machine;

import java.util.List;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * The interface through which {@link Machines} and its link use this machine and the validator's
 * database. Implementations must be thread-safe, and must not block.
 */
public interface MachinePort extends MachineDirectory {

  MachineView view();

  /** Returns the last known address of every machine, whether or not it seems to run. */
  List<ListenAddress> addresses();

  /**
   * Receives the recent statuses of the validator's other machines. They are compared with this
   * machine's own status, to detect whether two machines write to different database servers.
   */
  void setOtherViews(List<MachineView> others);
}
