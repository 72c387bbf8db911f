package org.alphadelta.protocol.ledger;

import org.alphadelta.core.Rejection;

/**
 * The result of executing a block's transactions: either the new state, or the reason why the first
 * invalid transaction was rejected.
 */
public sealed interface ExecutionResult {
  record Done(Executed executed) implements ExecutionResult {}

  record Refused(Rejection rejection) implements ExecutionResult {}
}
