package org.alphadelta.protocol.ledger;

import org.alphadelta.core.Rejection;
import org.alphadelta.protocol.ledger.block.Block;

/** The result of building a block. */
public sealed interface BuiltBlock {
  /** The new block, with its execution result and the selected and rejected transactions. */
  record Built(Block block, Selection selection) implements BuiltBlock {}

  /**
   * The Delta chain's first block cannot be built until the Alpha chain has reached {@code
   * alphaHeight}.
   */
  record BeforeGate(long alphaHeight) implements BuiltBlock {}

  record Refused(Rejection rejection) implements BuiltBlock {}
}
