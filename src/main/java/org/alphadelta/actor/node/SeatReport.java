package org.alphadelta.actor.node;

import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.journal.NodeEvent;

/**
 * Tells a node about the seat, the exclusive right to sign among a clustered validator's machines.
 *
 * @param status supplies the current status; empty if the validator is not clustered
 * @param change the seat event that caused this node to start, which is journaled with the start
 */
public record SeatReport(Supplier<Optional<SeatStatus>> status, Optional<NodeEvent> change) {
  public static final SeatReport ONLY_MACHINE = new SeatReport(Optional::empty, Optional.empty());
}
