package org.alphadelta.ledger;

import org.alphadelta.core.Rejection;

/** The result of executing a block's transactions: the outcome, or the first rejection. */
public sealed interface ExecutionResult {
  record Done(Executed executed) implements ExecutionResult {}

  record Refused(Rejection rejection) implements ExecutionResult {}
}
