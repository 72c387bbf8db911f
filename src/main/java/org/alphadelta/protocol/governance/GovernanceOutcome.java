package org.alphadelta.protocol.governance;

import org.alphadelta.core.Rejection;

/** The result of a governance transaction: the new state or a rejection. */
public sealed interface GovernanceOutcome {
  record Accepted(GovernanceState state) implements GovernanceOutcome {}

  record Refused(Rejection rejection) implements GovernanceOutcome {}
}
