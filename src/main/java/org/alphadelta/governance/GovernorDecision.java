package org.alphadelta.governance;

import java.util.List;
import org.alphadelta.core.Rejection;

/**
 * The result of a {@link GovernorCommand}: a rejection, or the events to persist in order. The list
 * is empty if nothing changes.
 */
public sealed interface GovernorDecision {
  record Decided(List<GovernorEvent> events) implements GovernorDecision {
    public Decided {
      events = List.copyOf(events);
    }
  }

  record Refused(Rejection rejection) implements GovernorDecision {}
}
