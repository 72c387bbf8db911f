package org.alphadelta.actor.machine;

import java.time.Duration;
import java.util.List;
import org.alphadelta.wire.ListenAddress;

/** Port to this machine and to the validator's database. Safe for many threads. */
public interface MachinePort {
  /** A running machine, where it listens for the others, and whether a coordinator answers it. */
  record Listed(ListenAddress address, boolean joined) {}

  MachineView view();

  /** The machines that the database last named, this one among them. */
  List<Listed> listed();

  /** Has the database name this machine so. */
  void list(Listed self);

  /** Takes what the other machines see now. */
  void compare(List<MachineView> others);

  /** Has the seat move, unless its epoch has passed. Blocks; a failure is not reported. */
  void move(long epoch, String machine);

  /**
   * Takes a lease that is free, expired or this owner's, for so long by the database's clock; zero
   * ends it. Blocks; false also when the database does not answer.
   */
  boolean lease(String name, String owner, Duration time);
}
