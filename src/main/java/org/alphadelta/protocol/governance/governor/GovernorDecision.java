package org.alphadelta.protocol.governance.governor;

import java.util.List;
import org.alphadelta.core.Rejection;

/**
 * The result of a {@link GovernorCommand}: a refusal, a delay, or the events to persist in order.
 * The list is empty if nothing changes.
 */
public sealed interface GovernorDecision {
  record Decided(List<GovernorEvent> events) implements GovernorDecision {
    public Decided {
      events = List.copyOf(events);
    }
  }

  /** A Yes needs files or attestations that may arrive at any moment. */
  record Postponed(Rejection missing) implements GovernorDecision {}

  record Refused(Rejection rejection) implements GovernorDecision {}
}
