package org.alphadelta.actor.machine;

import java.time.Duration;
import java.util.List;
import org.alphadelta.wire.ListenAddress;

/**
 * The interface through which the cluster actors use this machine and the validator's database.
 * Implementations must be thread-safe.
 */
public interface MachinePort {
  /**
   * One running machine of a validator, as registered in the database that its machines share.
   *
   * @param address the machine's Akka Cluster address
   * @param joined whether the machine gets replies from a {@link SeatCoordinator}
   */
  record Listed(ListenAddress address, boolean joined) {}

  MachineView view();

  /**
   * Returns the validator's running machines, including this one, as last read from the shared
   * database.
   */
  List<Listed> listed();

  /** Returns the last known address of every machine, whether or not it seems to run. */
  List<ListenAddress> addresses();

  /**
   * Sets the entry that this machine publishes in the shared database's list of running machines.
   */
  void list(Listed self);

  /**
   * Receives the status reports of the validator's machines. They are compared with this machine's
   * own status, to detect whether two machines write to different database servers.
   */
  void compare(List<MachineView> others);

  /**
   * Asks the database to move the seat (the right to sign for the validator) to {@code machine}.
   * Nothing happens if the seat has changed hands since {@code epoch}. Blocks, and does not report
   * failures to the caller.
   */
  void move(long epoch, String machine);

  /**
   * Acquires or renews a lease, a named lock in the database that expires. It succeeds if the lease
   * is free, expired or already held by {@code owner}. Blocks.
   *
   * @param time the duration by the database's clock; zero releases the lease
   * @return false if another owner holds the lease or the database does not respond
   */
  boolean lease(String name, String owner, Duration time);
}
