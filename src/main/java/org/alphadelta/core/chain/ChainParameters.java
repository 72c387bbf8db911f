package org.alphadelta.core.chain;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * The parameters of a chain, fixed by its genesis. Most of them set the timing of upgrade
 * proposals, measured in blocks of the Alpha chain.
 *
 * @param blockIntervalMillis the delay before an empty block is proposed
 * @param votingPeriod the number of blocks after a proposal's inclusion in which votes count
 * @param notice the minimum number of blocks between the end of voting and activation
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
 */
public record ChainParameters(
    @Field(1) long blockIntervalMillis,
    @Field(2) long votingPeriod,
    @Field(3) long notice,
    @Field(4) long freeze,
    @Field(5) long horizon,
    @Field(6) long resubmissionPause,
    @Field(7) long transferFee,
    @Field(8) long minBlockIntervalMillis,
    @Field(9) long memoByteFee,
    @Field(10) long newAccountFee)
    implements Canonical {
  public static final Codec<ChainParameters> CODEC =
      Codec.of(ChainParameters.class, "chain parameters", Codec.SMALL_BYTES);

  public ChainParameters {
    if (blockIntervalMillis < 1
        || votingPeriod < 1
        || freeze < 1
        || notice < freeze
        || horizon < votingPeriod
        || horizon - votingPeriod < notice) {
      throw new IllegalArgumentException(
          "block interval, voting period and freeze must be at least 1, with notice >= "
              + "freeze and horizon >= voting period + notice; found interval "
              + blockIntervalMillis
              + ", voting "
              + votingPeriod
              + ", notice "
              + notice
              + ", freeze "
              + freeze
              + ", horizon "
              + horizon);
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

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
