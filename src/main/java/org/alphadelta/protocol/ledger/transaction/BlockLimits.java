package org.alphadelta.protocol.ledger.transaction;

import org.alphadelta.core.chain.ChainParameters;

/**
 * The size limits of blocks and transactions. They are consensus rules of every chain. A chain's
 * {@link ChainParameters#maxBlockBytes} may be lower.
 */
public final class BlockLimits {
  /**
   * The maximum size of a signed transaction in bytes. The largest transaction is an upgrade
   * proposal whose new committee has 200 validators.
   */
  public static final int MAX_TRANSACTION_BYTES = 36 * 1024;

  public static final int MAX_TRANSACTIONS = 10_000;

  /** The maximum total size of the signed transactions in a block. */
  public static final int MAX_TRANSACTION_BYTES_TOTAL = ChainParameters.MAX_BLOCK_BYTES;

  /**
   * The maximum size of a block: its transactions, up to six bytes of framing for each, and the
   * header. It is enforced before decoding.
   */
  public static final int MAX_BLOCK_BYTES =
      MAX_TRANSACTION_BYTES_TOTAL + 6 * MAX_TRANSACTIONS + 4 * 1024;

  private BlockLimits() {}
}
