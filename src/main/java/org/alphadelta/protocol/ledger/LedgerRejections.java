package org.alphadelta.protocol.ledger;

import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;

/**
 * Creates the ledger's rejections of transactions, of proposed blocks, and of blocks received
 * through block sync.
 */
public final class LedgerRejections {
  public static final String WRONG_SEQUENCE = "wrong-sequence";
  public static final String INSUFFICIENT_BALANCE = "insufficient-balance";
  public static final String FEE_ABOVE_LIMIT = "fee-above-limit";
  public static final String SEQUENCE_EXHAUSTED = "sequence-exhausted";
  public static final String SEQUENCE_TAKEN = "sequence-taken";
  public static final String MEMPOOL_FULL = "mempool-full";
  public static final String TRANSACTION_EXPIRED = "transaction-expired";
  public static final String EXPIRES_TOO_SOON = "expires-too-soon";
  public static final String NONCE_USED = "nonce-used";
  public static final String NONCE_PENDING = "nonce-pending";

  private LedgerRejections() {}

  // Invalid transactions.

  static Rejection wrongChain(ChainId is, ChainId wanted) {
    return Rejection.of("wrong-chain", "a transaction for chain " + is, "chain " + wanted);
  }

  public static Rejection wrongSequence(PublicKey sender, long is, long wanted) {
    return Rejection.of(
        WRONG_SEQUENCE,
        "sequence " + is,
        "sequence " + wanted + ", the next for sender " + sender.brief());
  }

  static Rejection secondUpgradeProposalInBlock(PublicKey proposer) {
    return Rejection.of(
        "second-proposal",
        "A block may hold only one proposal of validator " + proposer.hex() + ".");
  }

  /** Rejects a transaction whose signature is not its sender's. */
  public static Rejection badSignature(PublicKey sender) {
    return Rejection.of(
        "bad-signature",
        "The transaction's signature is not valid for sender "
            + sender.hex()
            + ". Sign it again with that key.");
  }

  static Rejection transactionTooLarge(long size) {
    return Rejection.of(
        "transaction-too-large",
        "a transaction of " + size + " bytes",
        "at most " + BlockLimits.MAX_TRANSACTION_BYTES);
  }

  static Rejection insufficientBalance(long balance, long amount, long fee) {
    return Rejection.of(
        INSUFFICIENT_BALANCE,
        lenientFormat(
            "The sender's available balance %s does not cover amount %s plus fee %s. Send less, or"
                + " fund the account first.",
            balance, amount, fee));
  }

  static Rejection feeAboveLimit(long fee, long maxFee) {
    return Rejection.of(
        FEE_ABOVE_LIMIT,
        lenientFormat(
            "The fee is %s, but the transfer accepts at most %s. Sign it with the same sequence number and a higher max_fee.",
            fee, maxFee));
  }

  static Rejection balanceOverflow(long balance, long amount) {
    return Rejection.of(
        "balance-overflow",
        lenientFormat(
            "Adding %s to the recipient's balance %s would exceed the maximum of 2^63 - 1. Send"
                + " less.",
            amount, balance));
  }

  static Rejection sequenceExhausted(PublicKey sender) {
    return Rejection.of(
        SEQUENCE_EXHAUSTED,
        "Sender "
            + sender.brief()
            + " has used all its sequence numbers and cannot send more transactions.");
  }

  public static Rejection expired(long lastValidHeight) {
    return Rejection.of(
        TRANSACTION_EXPIRED,
        "The transfer was valid up to height "
            + lastValidHeight
            + ", and the chain has reached that height without it. Sign a new transfer.");
  }

  public static Rejection nonceUsed(Receipt receipt) {
    return Rejection.of(
        NONCE_USED,
        lenientFormat(
            "Transaction %s has already paid with this idempotency key, at height %s of %s. Use"
                + " another key only for another payment.",
            receipt.transaction(), receipt.height(), receipt.chain()));
  }

  // Transactions that the mempool cannot hold.

  public static Rejection noncePending(Hash transaction) {
    return Rejection.of(
        NONCE_PENDING,
        "Transaction "
            + transaction
            + " has the same idempotency key and is already in the mempool. Wait for it.");
  }

  public static Rejection expiresTooSoon(long lastValidHeight, long least) {
    return Rejection.of(
        EXPIRES_TOO_SOON,
        lenientFormat(
            "The transfer is valid only up to height %s, and this node now relays none that ends"
                + " before height %s. Sign it with the same sequence number and a later height.",
            lastValidHeight, least));
  }

  public static Rejection poolFull(String what, int waiting, int most) {
    return Rejection.of(
        MEMPOOL_FULL,
        lenientFormat(
            "The mempool holds %s %s, and its limit is %s. Try again after the next block.",
            waiting, what, most));
  }

  /** The source has used up its reserve in the mempool, and the common part is full. */
  public static final Rejection NO_ROOM =
      Rejection.of(
          MEMPOOL_FULL,
          "The mempool has no room for more transfers from this client. Try again after the next block.");

  public static Rejection sequenceTaken(long sequence) {
    return Rejection.of(
        SEQUENCE_TAKEN,
        "Another transaction of this sender with sequence "
            + sequence
            + " is already in the mempool. Use the next free sequence number only if no node has received this transaction before.");
  }

  // Invalid blocks.

  /** Rejects a block whose header field differs from the value that this node computed. */
  static Rejection fieldDiffers(String field, String is, String wanted) {
    return Rejection.of("wrong-" + field, field + " " + is, wanted);
  }

  static Rejection chainEnded(long height) {
    return Rejection.of(
        "chain-concluded",
        "The chain ended at height "
            + height
            + " because all its validators left in an upgrade. Use the target chain.");
  }

  static Rejection timeNotAfterParent(long timeMillis, long parentMillis) {
    return Rejection.of(
        "time-not-after-parent",
        "block time " + timeMillis + " ms",
        "a time after the parent's " + parentMillis + " ms");
  }

  /**
   * Reports that a newly proposed block's timestamp is too far ahead of the local clock. The block
   * is not invalid; its validation is only postponed.
   */
  static Rejection timeAhead(long timeMillis, long latestMillis) {
    return Rejection.of(
        "time-ahead",
        "block time " + timeMillis + " ms",
        "at most " + latestMillis + " ms by the local clock");
  }

  static Rejection proposerNotInCommittee(PublicKey proposer) {
    return Rejection.of(
        "proposer-not-a-member", "Block proposer " + proposer.hex() + " is not in the committee.");
  }

  static Rejection blockTooLarge(String what, long size, long limit) {
    return Rejection.of("block-too-large", size + " " + what, "at most " + limit);
  }

  static Rejection badTransaction(int index, Hash id, Rejection why) {
    return Rejection.of(
        "bad-transaction",
        "The block's transaction " + index + " (" + id.brief() + ") is invalid: " + why.sentence());
  }

  static Rejection anchorBelowParentAnchor(long anchor, long parent) {
    return Rejection.of(
        "anchor-falls", "anchor height " + anchor, "at least the parent's anchor height " + parent);
  }

  static Rejection anchorHashMismatch(BlockId anchor, Hash executed) {
    return Rejection.of(
        "anchor-unknown",
        "alpha block " + anchor.height() + " with hash " + anchor.hash(),
        executed.hex());
  }

  /**
   * Rejects a Delta block that refers to an Alpha block above an upgrade's activation height. That
   * is allowed only after a Delta block that refers to exactly the activation height is final.
   */
  static Rejection anchorPassesActivation(long anchor, long activation) {
    return Rejection.of(
        "anchor-passes-activation",
        lenientFormat(
            "The Delta block is anchored at Alpha height %s, but a block anchored exactly at the"
                + " activation height %s must be final first.",
            anchor, activation));
  }

  /**
   * Rejects a first Delta block that refers to an Alpha height below {@code
   * delta_min_alpha_blocks}.
   */
  static Rejection anchorBelowMinAlphaHeight(long anchor, long deltaMinAlphaBlocks) {
    return Rejection.of(
        "anchor-below-gate",
        "anchor height " + anchor,
        "at least delta_min_alpha_blocks " + deltaMinAlphaBlocks);
  }

  // Invalid blocks from block sync. The peer that sent them is at fault.

  static Rejection wrongHeight(long is, long wanted) {
    return Rejection.of("sync-wrong-height", "a synced block at height " + is, "height " + wanted);
  }

  /** Rejects a block that came with another block's certificate. */
  static Rejection certificateForOtherBlock(Hash is, Hash wanted) {
    return Rejection.of(
        "sync-foreign-certificate",
        "a certificate for block " + is,
        "a certificate for block " + wanted);
  }

  /** Rejects a certificate signed by a key that left the chain in an upgrade. */
  static Rejection departedSigner(PublicKey key, long height, long lastHeight) {
    return Rejection.of(
        "departed-signer",
        lenientFormat(
            "The certificate at height %s is signed by %s, which left the chain after height %s.",
            height, key.hex(), lastHeight));
  }

  /** Rejects a block whose certificate is valid but whose transactions do not match its header. */
  static Rejection transactionRootMismatch(Hash is, Hash wanted) {
    return Rejection.of("sync-foreign-transactions", "transaction root " + is, wanted.hex());
  }

  /** Rejects a block in a batch whose next block names another parent. */
  static Rejection brokenLink(long height) {
    return Rejection.of(
        "sync-broken-link", "Block " + height + " is not the parent of the block after it.");
  }

  /** Rejects a batch that goes on after block 1, a validator change or a split. */
  static Rejection certificateMissing(long height) {
    return Rejection.of(
        "sync-certificate-missing", "Block " + height + " needs a certificate of its own.");
  }
}
