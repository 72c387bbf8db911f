package org.alphadelta.protocol.governance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainParameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParameterBoundsTest {
  private static final ChainParameters USUAL =
      new ChainParameters(
          2_000, 43_200, 21_600, 600, 2_000_000, 3_600, 50, 1_900, 1, 100, 2, 1 << 20);

  /** A test network, which is outside most ranges. */
  private static final ChainParameters HASTY =
      new ChainParameters(400, 5, 8, 2, 100, 0, 0, 0, 0, 0);

  private static Optional<String> check(ChainParameters before, ChainParameters after) {
    return ParameterBounds.check(before, after, 4).map(Rejection::code);
  }

  private static ChainParameters paced(ChainParameters base, long interval, long period) {
    return new ChainParameters(
        interval,
        period,
        period,
        1,
        2 * period,
        period,
        base.transferFee(),
        interval,
        1,
        1,
        2,
        1 << 20);
  }

  @ParameterizedTest
  @CsvSource({
    "minBlockIntervalMillis, 1800, 1799",
    "votingPeriod, 1800, 1799",
    "votingPeriod, 1296000, 1296001",
    "notice, 1800, 1799",
    "notice, 1296000, 1296001",
    "freeze, 21596, 21597",
    "horizon, 15768000, 15768001",
    "resubmissionPause, 1800, 1799",
    "resubmissionPause, 1296000, 1296001",
    "transferFee, 1, 0",
    "transferFee, 5000, 5001",
    "memoByteFee, 1000, 1001",
    "newAccountFee, 1, 0",
    "newAccountFee, 10000, 10001"
  })
  void eachValueHasALimit(String name, long last, long beyond) {
    assertThat(check(USUAL, Records.with(USUAL, name, last))).isEmpty();
    assertThat(check(USUAL, Records.with(USUAL, name, beyond))).hasValue("parameter-out-of-bounds");
  }

  @ParameterizedTest
  @CsvSource({
    "100, 36000, true",
    "99, 40000, false",
    "100, 35999, false",
    "100, 2000000, true",
    "100, 2000001, false",
    "60000, 100, true",
    "60001, 100, false",
    "60000, 99, false",
    "60000, 43201, false"
  })
  void periodsAreBoundedInBlocksAndInTime(long interval, long period, boolean allowed) {
    assertThat(check(USUAL, paced(USUAL, interval, period)).isEmpty()).isEqualTo(allowed);
  }

  @ParameterizedTest
  @CsvSource({
    "transferFee, 3, true",
    "votingPeriod, 6, true",
    "votingPeriod, 4, false",
    "blockIntervalMillis, 800, true",
    "blockIntervalMillis, 399, false"
  })
  void aValueOutsideItsRangeMayStayOrMoveTowardsIt(String name, long value, boolean allowed) {
    assertThat(check(HASTY, Records.with(HASTY, name, value)).isEmpty()).isEqualTo(allowed);
  }

  @Test
  void withoutAMinimumIntervalNoPeriodFalls() {
    ChainParameters unpaced = Records.with(USUAL, "minBlockIntervalMillis", 0L);
    ChainParameters slow = Records.with(unpaced, "blockIntervalMillis", 4_000L);

    assertThat(check(unpaced, slow)).isEmpty();
    assertThat(check(slow, unpaced)).isPresent();
    assertThat(check(unpaced, Records.with(slow, "votingPeriod", 43_199L))).isPresent();
  }

  @Test
  void theVersionNeverFalls() {
    assertThat(check(USUAL, Records.with(USUAL, "rulesVersion", 4))).isEmpty();
    assertThat(check(USUAL, Records.with(USUAL, "rulesVersion", 1)))
        .hasValue("parameter-out-of-bounds");
  }

  @Test
  void theSizeLimitOfABlockStaysWithinTheMemoryBudget() {
    for (int bytes :
        new int[] {ChainParameters.MIN_BLOCK_BYTES - 1, ChainParameters.MAX_BLOCK_BYTES + 1}) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> new ChainParameters(1, 1, 1, 1, 2, 0, 0, 0, 0, 0, 1, bytes));
    }
  }

  @Test
  void theFirstVersionHasOneEncoding() {
    Bytes written = Bytes.ofHex(HASTY.canonical().hex() + "5801"); // field 11 is 1

    assertThat(ChainParameters.CODEC.decode(written).toOptional()).isEmpty();
    assertThat(ChainParameters.CODEC.decode(HASTY.canonical()).toOptional()).hasValue(HASTY);
    assertThat(ChainParameters.CODEC.decode(USUAL.canonical()).toOptional()).hasValue(USUAL);
  }
}
