package org.alphadelta.ledger;

import org.alphadelta.core.Rejection;

/** The result of validating a block against its parent. */
public sealed interface BlockVerdict {
  record Valid(Executed executed) implements BlockVerdict {}

  record Invalid(Rejection rejection) implements BlockVerdict {}

  /** The Delta block cannot be validated until Alpha has executed this height. */
  record Waits(long alphaHeight) implements BlockVerdict {}
}
