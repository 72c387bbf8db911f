package org.alphadelta.protocol.ledger.pool;

import org.alphadelta.core.Rejection;
import org.alphadelta.protocol.ledger.LedgerRejections;

/**
 * The reasons for which the mempool drops a transaction. A transaction that has become invalid for
 * another reason, such as a vote after the deadline, is dropped with the rejection of that rule.
 */
public final class DropReasons {
  public static final Rejection EXPIRED =
      Rejection.of(
          "expired", "No block included the transaction in time. Send it again, or replace it.");

  public static final Rejection EARLIER_DROPPED =
      Rejection.of(
          "earlier-dropped",
          "An earlier transaction of this sender was dropped, and this one depends on it. Send"
              + " them again in the order of their sequence numbers.");

  public static final Rejection SEQUENCE_USED =
      Rejection.of(
          "sequence-used", "A block holds another transaction with the same sequence number.");

  /**
   * For a stored transaction whose sequence number was used while no mempool held it. Unlike {@link
   * #SEQUENCE_USED}, this does not say by which transaction. A lookup finds that in the blocks, but
   * a node that began from a snapshot lacks old blocks.
   */
  public static final Rejection SEQUENCE_PASSED =
      Rejection.of(
          "sequence-passed",
          "The transaction's sequence number is used, but this node has not seen by which transaction."
              + " It may be this one. Ask a node that has all blocks before you pay again.");

  public static final Rejection CHAIN_LEFT =
      Rejection.of(
          "chain-left",
          "This node has left the transaction's chain in an upgrade, or that chain has ended. The"
              + " transaction is not valid on the new chain. Sign a new one only when the old chain has ended without it.");

  public static final Rejection SIGNED_AGAIN =
      Rejection.of(
          "signed-again",
          "The node has signed this idempotent order again. Look up its successor, and do not pay with another key.");

  public static final Rejection NOT_COVERED =
      Rejection.of(
          LedgerRejections.INSUFFICIENT_BALANCE,
          "The sender's balance no longer covers the transfer. Fund the account and send it again.");

  private DropReasons() {}

  /**
   * Returns whether a reason follows from final blocks, so that no node can include the transaction
   * later.
   */
  public static boolean isFinal(String code) {
    return code.equals(SEQUENCE_USED.code())
        || code.equals(LedgerRejections.TRANSACTION_EXPIRED)
        || code.equals(LedgerRejections.NONCE_USED);
  }
}
