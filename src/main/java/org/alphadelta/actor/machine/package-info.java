/**
 * The Akka Cluster of one validator's machines. Over it they compare their databases, move the seat
 * from a machine that nobody hears, and bring an operator's commands to the one that signs.
 *
 * <p>Must not know: SQL, signatures. Read first: {@link
 * org.alphadelta.actor.machine.SeatCoordinator}, {@link org.alphadelta.actor.machine.MachineAgent}.
 */
@NullMarked
package org.alphadelta.actor.machine;

import org.jspecify.annotations.NullMarked;
