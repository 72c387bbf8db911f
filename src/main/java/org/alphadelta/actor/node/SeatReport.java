package org.alphadelta.actor.node;

import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.journal.NodeEvent;

/**
 * Tells a node about the seat, which is the exclusive right to sign among the machines of a
 * clustered validator. A machine restarts its node whenever it takes or loses the seat.
 *
 * @param status supplies the seat's current status; empty if the validator is not clustered
 * @param change the taking or loss of the seat that caused this start; the node journals it
 */
public record SeatReport(Supplier<Optional<SeatStatus>> status, Optional<NodeEvent> change) {
  public static final SeatReport ONLY_MACHINE = new SeatReport(Optional::empty, Optional.empty());
}
