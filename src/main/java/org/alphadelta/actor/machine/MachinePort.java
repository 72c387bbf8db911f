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
   * A running machine as listed in the database.
   *
   * @param address its cluster address
   * @param joined whether it gets replies from a coordinator
   */
  record Listed(ListenAddress address, boolean joined) {}

  MachineView view();

  /** Returns the machines that the database listed at the last poll, including this machine. */
  List<Listed> listed();

  /** Sets this machine's entry in the database's list. */
  void list(Listed self);

  /**
   * Compares the other machines' reports with this machine's own, to detect that they use different
   * database servers.
   */
  void compare(List<MachineView> others);

  /**
   * Requests that the seat (the right to sign) move to {@code machine}, unless {@code epoch} is
   * outdated. Blocks, and does not report failures.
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
