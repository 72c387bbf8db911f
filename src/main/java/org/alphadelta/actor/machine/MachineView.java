package org.alphadelta.actor.machine;

import java.util.Optional;

/**
 * The status report of one machine of a validator that runs on several machines. Only the machine
 * that holds the seat may sign.
 *
 * @param server identifies the database server that the machine is connected to; empty if none
 *     responds
 * @param epoch a counter on that server, which increases whenever the seat is taken or released
 * @param holds whether the machine holds the seat
 * @param hears the number of other validators that the machine receives messages from; empty until
 *     its chains are open, and while it cannot sign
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
   * Returns whether this machine is so much better connected that it should take over signing. A
   * clustered validator runs on several machines, and {@code holder} is the one that signs now.
   * This machine must receive messages from more than twice as many other validators as {@code
   * holder} does. With a smaller margin, a few validators could force a failover by going silent.
   */
  boolean outdoes(MachineView holder) {
    return server.equals(holder.server)
        && holder.hears.filter(few -> hears.orElse(0) > 2 * few).isPresent();
  }
}
