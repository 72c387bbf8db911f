package org.alphadelta.protocol.ledger;

import org.alphadelta.core.Rejection;

/** The result of validating a block against its parent. */
public sealed interface BlockVerdict {
  record Valid(Executed executed) implements BlockVerdict {}

  record Invalid(Rejection rejection) implements BlockVerdict {}

  /**
   * The Delta block refers to the Alpha block at {@code alphaHeight}, and cannot be validated until
   * this node has executed that Alpha block.
   */
  record Waits(long alphaHeight) implements BlockVerdict {}
}
