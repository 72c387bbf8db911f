package org.alphadelta.protocol.ledger.transaction;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.math.LongMath;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Credits;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Family;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;

/** The operation that a transaction performs. Delta accepts only {@link TransferPublic}. */
public sealed interface Payload extends Canonical {
  /** The field number of each operation in an encoded transaction. */
  Family<Payload> FAMILY =
      Family.of(Payload.class)
          .with(4, TransferPublic.class)
          .with(5, SubmitProposal.class)
          .with(6, WithdrawProposal.class)
          .with(7, CastVote.class)
          .with(8, AttestReadiness.class)
          .with(9, ProposeChange.class)
          .with(10, VoteOnChange.class)
          .with(11, ConfirmSync.class)
          .build();

  /**
   * Transfers credits. The sender also pays a fee, which grows with the memo and if the recipient
   * has no account yet. The memo is signed and stored in the block, but the chain does not
   * interpret it.
   *
   * @param nonce empty, or {@link #NONCE_BYTES} bytes that give equal payments different ids
   * @param lastValidHeight the height of the last block that may hold the transfer; 0 for no limit
   * @param idempotent whether the chain stores a {@code Receipt}, and refuses the sender's later
   *     idempotent transfers with this nonce
   * @param maxFee the highest fee that the sender accepts, in credits. A vote can raise the fees
   *     after the transfer was signed. 0 accepts only a free transfer.
   */
  record TransferPublic(
      @Field(1) PublicKey recipient,
      @Field(2) @Credits long amount,
      @Field(3) Bytes memo,
      @Field(4) Bytes nonce,
      @Field(5) long lastValidHeight,
      @Field(6) boolean idempotent,
      @Field(7) @Credits long maxFee)
      implements Payload {
    public static final int NONCE_BYTES = 16;

    /**
     * The maximum memo size in bytes. It keeps a signed transfer at about 1 KiB, so that a full
     * mempool stays small.
     */
    public static final int MAX_MEMO_BYTES = 896;

    public TransferPublic {
      checkArgument(amount >= 1, "a transfer must move at least 1 credit, found %s", amount);
      if (memo.length() > MAX_MEMO_BYTES) {
        throw new IllegalArgumentException(
            "a memo may have at most " + MAX_MEMO_BYTES + " bytes, found " + memo.length());
      }
      checkArgument(
          nonce.isEmpty() || nonce.length() == NONCE_BYTES,
          "a nonce must have %s bytes, found %s",
          NONCE_BYTES,
          nonce.length());
      checkArgument(!idempotent || !nonce.isEmpty(), "an idempotent transfer needs a nonce");
      checkArgument(
          lastValidHeight >= 0,
          "a last valid height must not be negative, found %s",
          lastValidHeight);
      checkArgument(maxFee >= 0, "a highest fee must not be negative, found %s", maxFee);
    }

    /** Creates a transfer that accepts any fee. A wallet must not sign such a transfer. */
    public TransferPublic(PublicKey recipient, long amount, Bytes memo) {
      this(recipient, amount, memo, Bytes.EMPTY, 0, false, Long.MAX_VALUE);
    }

    public TransferPublic(PublicKey recipient, long amount) {
      this(recipient, amount, Bytes.EMPTY);
    }

    public TransferPublic withMaxFee(long credits) {
      return new TransferPublic(
          recipient, amount, memo, nonce, lastValidHeight, idempotent, credits);
    }

    public TransferPublic withNonce(Bytes other) {
      return new TransferPublic(
          recipient, amount, memo, other, lastValidHeight, idempotent, maxFee);
    }

    /** Returns whether a block at this height is too late to hold the transfer. */
    public boolean isExpiredAt(long height) {
      return lastValidHeight != 0 && height > lastValidHeight;
    }

    /**
     * Returns the fee in credits, at most {@code Long.MAX_VALUE}. A receipt costs as much as a new
     * account.
     *
     * @param newAccount whether the recipient has no account when the transfer is executed
     */
    public long fee(ChainParameters prices, boolean newAccount) {
      return LongMath.saturatedAdd(
          prices.fee(memo.length(), newAccount), idempotent ? prices.newAccountFee() : 0);
    }
  }

  @Encoded(maxBytes = BlockLimits.MAX_TRANSACTION_BYTES)
  record SubmitProposal(@Field(1) ProposalTerms terms) implements Payload {}

  record WithdrawProposal(@Field(1) Hash proposal) implements Payload {}

  record CastVote(@Field(1) Hash proposal, @Field(2) Ballot ballot) implements Payload {}

  /**
   * Reports that the sender is ready for an upgrade. {@code alpha} and {@code delta} are the new
   * genesis hashes, which the sender computed from the proposal's parameter files.
   */
  record AttestReadiness(@Field(1) Hash proposal, @Field(2) Hash alpha, @Field(3) Hash delta)
      implements Payload {}

  /** A governor's proposal to change the committee, or a validator's request to rotate or leave. */
  record ProposeChange(@Field(1) ValidatorChange change) implements Payload {}

  /** A governor's Yes or No on the validator change with this id. */
  record VoteOnChange(@Field(1) Hash change, @Field(2) Ballot ballot) implements Payload {

    public VoteOnChange {
      checkArgument(ballot != Ballot.ABSTAIN, "a vote on a validator change must be yes or no");
    }
  }

  /** Shows that the node of a change's incoming key, the sender, has seen a recent Alpha block. */
  record ConfirmSync(@Field(1) Hash change, @Field(2) BlockId block) implements Payload {}
}
