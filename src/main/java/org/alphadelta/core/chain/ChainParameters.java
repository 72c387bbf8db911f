package org.alphadelta.core.chain;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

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
 * @param transferFee the flat fee of a transfer, in credits
 */
public record ChainParameters(
    long blockIntervalMillis,
    long votingPeriod,
    long notice,
    long freeze,
    long horizon,
    long resubmissionPause,
    long transferFee)
    implements Canonical {
  public static final Codec<ChainParameters> CODEC =
      Codec.of(
          "chain parameters",
          Codec.SMALL_BYTES,
          Field.of(
              1, "block_interval_millis", FieldType.UINT64, ChainParameters::blockIntervalMillis),
          Field.of(2, "voting_period", FieldType.UINT64, ChainParameters::votingPeriod),
          Field.of(3, "notice", FieldType.UINT64, ChainParameters::notice),
          Field.of(4, "freeze", FieldType.UINT64, ChainParameters::freeze),
          Field.of(5, "horizon", FieldType.UINT64, ChainParameters::horizon),
          Field.of(6, "resubmission_pause", FieldType.UINT64, ChainParameters::resubmissionPause),
          Field.of(7, "transfer_fee", FieldType.UINT64, ChainParameters::transferFee),
          ChainParameters::new);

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
    if (resubmissionPause < 0 || transferFee < 0) {
      throw new IllegalArgumentException(
          "resubmission pause and transfer fee must not be negative, found "
              + resubmissionPause
              + ", "
              + transferFee);
    }
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
