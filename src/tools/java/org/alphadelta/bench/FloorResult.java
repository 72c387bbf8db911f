package org.alphadelta.bench;

import java.math.BigDecimal;
import java.util.List;

/**
 * The measurements of one validator in the baseline benchmark ({@link Floor}), or the mean over all
 * validators.
 *
 * @param cpuMicros one validator's CPU time per block
 * @param syncs one validator's disk syncs per block
 * @param p50Millis the median time from the start of a height until its block is durable
 */
record FloorResult(double blocksPerSecond, double cpuMicros, double syncs, double p50Millis) {
  record Report(
      int transactionsPerBlock,
      int bytesPerTx,
      BigDecimal txPerSecond,
      BigDecimal blocksPerSecond,
      BigDecimal p50Ms,
      BigDecimal cpuUsPerTx,
      BigDecimal syncsPerBlock) {}

  static FloorResult mean(List<FloorResult> all) {
    return new FloorResult(
        all.stream().mapToDouble(FloorResult::blocksPerSecond).average().orElseThrow(),
        all.stream().mapToDouble(FloorResult::cpuMicros).average().orElseThrow(),
        all.stream().mapToDouble(FloorResult::syncs).average().orElseThrow(),
        all.stream().mapToDouble(FloorResult::p50Millis).average().orElseThrow());
  }

  /**
   * Converts this result to the report format of {@code adn bench agreement}. Each block held
   * {@code transactions} transactions of {@code bytes} bytes.
   */
  Report report(int validators, int transactions, int bytes) {
    return new Report(
        transactions,
        bytes,
        Rounded.to(1, blocksPerSecond * transactions),
        Rounded.to(1, blocksPerSecond),
        Rounded.to(2, p50Millis),
        Rounded.to(0, cpuMicros * validators / transactions),
        Rounded.to(2, syncs));
  }
}
