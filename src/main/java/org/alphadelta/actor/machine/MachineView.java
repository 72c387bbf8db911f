package org.alphadelta.actor.machine;

import java.util.Optional;

/**
 * One machine's view of the database, the seat (the right to sign) and the other validators.
 *
 * @param server identifies the database server that responds to it; empty if none does
 * @param epoch the seat's epoch on that server
 * @param holds whether the machine holds the seat
 * @param hears the number of other validators that it receives messages from; empty until its
 *     chains are open
 */
public record MachineView(
    String name, Optional<String> server, long epoch, boolean holds, Optional<Integer> hears) {
  /** Returns whether the two machines write to different database servers (a split brain). */
  public boolean contradicts(MachineView other) {
    return !name.equals(other.name)
        && server.isPresent()
        && other.server.isPresent()
        && !server.equals(other.server);
  }

  /**
   * Returns whether this machine is in contact with more than twice as many validators as the
   * machine that signs. The margin prevents a minority of peers from forcing a failover by going
   * silent.
   */
  boolean outdoes(MachineView holder) {
    return server.equals(holder.server)
        && holder.hears.filter(few -> hears.orElse(0) > 2 * few).isPresent();
  }
}
