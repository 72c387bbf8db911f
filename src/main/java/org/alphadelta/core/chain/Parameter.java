package org.alphadelta.core.chain;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.alphadelta.core.Quantities;

/** One value of {@link ChainParameters}, as people see it. */
public enum Parameter {
  BLOCK_INTERVAL_MILLIS,
  MIN_BLOCK_INTERVAL_MILLIS,
  VOTING_PERIOD,
  NOTICE,
  FREEZE,
  HORIZON,
  RESUBMISSION_PAUSE,
  TRANSFER_FEE,
  MEMO_BYTE_FEE,
  NEW_ACCOUNT_FEE,
  MAX_BLOCK_BYTES,
  RULES_VERSION;

  /** Returns the parameters that differ. A period also differs if only its time does. */
  public static List<Parameter> differing(ChainParameters before, ChainParameters after) {
    return Stream.of(values())
        .filter(one -> !one.format(before).equals(one.format(after)))
        .toList();
  }

  /** Returns the name in JSON and in text, such as {@code transfer_fee}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the plain number. */
  public long value(ChainParameters of) {
    return switch (this) {
      case BLOCK_INTERVAL_MILLIS -> of.blockIntervalMillis();
      case MIN_BLOCK_INTERVAL_MILLIS -> of.minBlockIntervalMillis();
      case VOTING_PERIOD -> of.votingPeriod();
      case NOTICE -> of.notice();
      case FREEZE -> of.freeze();
      case HORIZON -> of.horizon();
      case RESUBMISSION_PAUSE -> of.resubmissionPause();
      case TRANSFER_FEE -> of.transferFee();
      case MEMO_BYTE_FEE -> of.memoByteFee();
      case NEW_ACCOUNT_FEE -> of.newAccountFee();
      case MAX_BLOCK_BYTES -> of.maxBlockBytes();
      case RULES_VERSION -> of.rulesVersion();
    };
  }

  /** Returns Alpha's value with its unit, such as {@code 43,200 blocks, about 24 h}. */
  public String format(ChainParameters alpha) {
    return format(value(alpha), alpha.blockIntervalMillis());
  }

  /** Returns a value with its unit. Periods are counted in Alpha blocks on both chains. */
  public String format(long value, long alphaIntervalMillis) {
    return switch (this) {
      case BLOCK_INTERVAL_MILLIS, MIN_BLOCK_INTERVAL_MILLIS ->
          Quantities.formatNumber(value) + " ms";
      case VOTING_PERIOD, NOTICE, FREEZE, HORIZON, RESUBMISSION_PAUSE ->
          Quantities.formatBlocksWithHours(value, alphaIntervalMillis);
      case TRANSFER_FEE, MEMO_BYTE_FEE, NEW_ACCOUNT_FEE -> Quantities.formatCredits(value);
      case MAX_BLOCK_BYTES -> Quantities.formatCount(value, "byte");
      case RULES_VERSION -> Long.toString(value);
    };
  }
}
