/**
 * The Akka Cluster of a clustered validator's machines. The machines use it to check that they
 * share one database server, to move the seat (the right to sign) away from a poorly connected
 * machine, and to forward operator commands to the machine that signs.
 *
 * <p>This package must not depend on SQL or on signing. Start reading at {@link
 * org.alphadelta.actor.machine.SeatCoordinator}, then {@link
 * org.alphadelta.actor.machine.MachineAgent}.
 */
@NullMarked
package org.alphadelta.actor.machine;

import org.jspecify.annotations.NullMarked;
