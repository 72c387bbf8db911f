package org.alphadelta.core.chain;

import java.util.Locale;
import org.alphadelta.core.Credits;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * The parameters of a chain. Its genesis sets them, and the governors can replace them by a vote
 * (see {@link Committee#parameters}). Periods are measured in blocks of the Alpha chain.
 *
 * @param blockIntervalMillis the delay before an empty block is proposed
 * @param votingPeriod the number of blocks after a proposal's inclusion in which votes count
 * @param notice the minimum number of blocks between the end of voting and an upgrade's activation,
 *     and between the winning vote and the approval of new parameters
 * @param freeze how many blocks before activation validators must have reported that they are ready
 * @param horizon the maximum number of blocks between a proposal's inclusion and its activation
 * @param resubmissionPause the number of blocks that a proposer must wait after its last proposal
 *     closed
 * @param transferFee the fee that every transfer pays, in credits
 * @param minBlockIntervalMillis the least time between two Alpha blocks, from 0 (no minimum) to
 *     {@code blockIntervalMillis}. It keeps traffic from shortening the periods. Validators enforce
 *     it by delaying their prevotes, so it is not a rule of block validity. Delta ignores it.
 * @param memoByteFee the additional fee for each byte of a transfer's memo, in credits
 * @param newAccountFee the additional fee of a transfer that creates its recipient's account, and
 *     of an idempotent transfer's receipt, in credits
 * @param rulesVersion the version of the rules by which blocks are executed, from {@link
 *     #FIRST_VERSION} on
 * @param maxBlockBytes the maximum total size of the signed transactions in a block, from {@link
 *     #MIN_BLOCK_BYTES} to {@link #MAX_BLOCK_BYTES}
 */
public record ChainParameters(
    @Field(1) long blockIntervalMillis,
    @Field(2) long votingPeriod,
    @Field(3) long notice,
    @Field(4) long freeze,
    @Field(5) long horizon,
    @Field(6) long resubmissionPause,
    @Field(7) @Credits long transferFee,
    @Field(8) long minBlockIntervalMillis,
    @Field(9) @Credits long memoByteFee,
    @Field(10) @Credits long newAccountFee,
    @Field(11) int rulesVersion,
    @Field(12) int maxBlockBytes)
    implements Canonical {
  public static final int FIRST_VERSION = 1;

  /** The lowest limit for a block's transactions. The largest governance transaction fits. */
  public static final int MIN_BLOCK_BYTES = 64 * 1024;

  /** The highest limit for a block's transactions. A node's memory budget is sized for it. */
  public static final int MAX_BLOCK_BYTES = 2 * 1024 * 1024;

  public static final Codec<ChainParameters> CODEC =
      Codec.of(ChainParameters.class)
          .with(11, fieldWithDefault(FIRST_VERSION))
          .with(12, fieldWithDefault(MAX_BLOCK_BYTES));

  public ChainParameters {
    if (blockIntervalMillis < 1 || votingPeriod < 1 || freeze < 1) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "the block interval, voting period and freeze must be at least 1, found %s ms, %s blocks and %s blocks",
              blockIntervalMillis,
              votingPeriod,
              freeze));
    }
    if (notice < freeze) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "the notice of %s blocks must not be shorter than the freeze of %s blocks; lower the freeze too",
              notice,
              freeze));
    }
    if (horizon < votingPeriod || horizon - votingPeriod < notice) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "the horizon of %s blocks must hold the voting period of %s blocks and the notice of %s blocks",
              horizon,
              votingPeriod,
              notice));
    }
    if (minBlockIntervalMillis < 0 || minBlockIntervalMillis > blockIntervalMillis) {
      throw new IllegalArgumentException(
          "the minimum block interval must be from 0 to the block interval of "
              + blockIntervalMillis
              + " ms, found "
              + minBlockIntervalMillis
              + " ms");
    }
    if (resubmissionPause < 0) {
      throw new IllegalArgumentException(
          "the resubmission pause must not be negative, found " + resubmissionPause);
    }
    if (transferFee < 0 || memoByteFee < 0 || newAccountFee < 0) {
      throw new IllegalArgumentException(
          "fees must not be negative, found "
              + transferFee
              + " per transfer, "
              + memoByteFee
              + " per memo byte and "
              + newAccountFee
              + " per new account");
    }
    if (rulesVersion < FIRST_VERSION) {
      throw new IllegalArgumentException(
          "the version of the rules must be at least 1, found " + rulesVersion);
    }
    if (maxBlockBytes < MIN_BLOCK_BYTES || maxBlockBytes > MAX_BLOCK_BYTES) {
      throw new IllegalArgumentException(
          "the size limit of a block must be from "
              + MIN_BLOCK_BYTES
              + " to "
              + MAX_BLOCK_BYTES
              + " bytes, found "
              + maxBlockBytes);
    }
  }

  /** Creates parameters with the first version of the rules and the largest blocks. */
  public ChainParameters(
      long blockIntervalMillis,
      long votingPeriod,
      long notice,
      long freeze,
      long horizon,
      long resubmissionPause,
      long transferFee,
      long minBlockIntervalMillis,
      long memoByteFee,
      long newAccountFee) {
    this(
        blockIntervalMillis,
        votingPeriod,
        notice,
        freeze,
        horizon,
        resubmissionPause,
        transferFee,
        minBlockIntervalMillis,
        memoByteFee,
        newAccountFee,
        FIRST_VERSION,
        MAX_BLOCK_BYTES);
  }

  /** Encodes a positive number whose usual value is written as an absent field, and only so. */
  private static FieldType<Integer> fieldWithDefault(int usual) {
    return FieldType.UINT32.as(
        found -> {
          if (found == usual) {
            throw new IllegalArgumentException("the default value " + usual + " must be omitted");
          }
          return found == 0 ? usual : found;
        },
        value -> value == usual ? 0 : value);
  }

  /**
   * Returns the default minimum block interval for a block interval, both in milliseconds. It is 95
   * % of the block interval, rounded up. No period may pass in less than 90 % of its stated time,
   * and the rest is a margin for clocks that run at different rates.
   */
  public static long defaultMinBlockIntervalMillis(long blockIntervalMillis) {
    return blockIntervalMillis - blockIntervalMillis / 20;
  }

  /**
   * Returns the fee of a transfer without a receipt, in credits. If the sum does not fit in 63
   * bits, returns {@code Long.MAX_VALUE}, which no balance covers together with an amount.
   *
   * @param newAccount whether the recipient has no account when the transfer is executed
   */
  public long fee(int memoBytes, boolean newAccount) {
    try {
      long forBytes = Math.addExact(transferFee, Math.multiplyExact(memoByteFee, memoBytes));
      return Math.addExact(forBytes, newAccount ? newAccountFee : 0);
    } catch (ArithmeticException tooLarge) {
      return Long.MAX_VALUE;
    }
  }
}
