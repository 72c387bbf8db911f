package org.alphadelta.actor.machine;

import java.util.Optional;

/**
 * What a machine sees.
 *
 * @param server names the running database server that answers it; empty when none does
 * @param epoch of the seat there
 * @param holds whether this machine holds it
 * @param hears how many other validators; empty until its chains are open
 */
public record MachineView(
    String name, Optional<String> server, long epoch, boolean holds, Optional<Integer> hears) {
  /** Whether two servers take writes for this one validator. */
  public boolean contradicts(MachineView other) {
    return !name.equals(other.name)
        && server.isPresent()
        && other.server.isPresent()
        && !server.equals(other.server);
  }

  /**
   * Whether the validator would be heard far better from this machine. More than twice as well, so
   * that no minority of peers can move the seat by falling silent.
   */
  boolean outdoes(MachineView holder) {
    return server.equals(holder.server)
        && holder.hears.filter(few -> hears.orElse(0) > 2 * few).isPresent();
  }
}
