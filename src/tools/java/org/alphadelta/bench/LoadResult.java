package org.alphadelta.bench;

import java.math.BigDecimal;
import java.util.Optional;
import org.alphadelta.api.json.Json.Numeric;

/**
 * The throughput, latency and resource use of a network under load, over one measurement period.
 *
 * @param checksPerTx the signatures that each validator verified per transfer
 * @param othersBusy the fraction of the machine's CPU that unrelated processes used, if known
 */
record LoadResult(
    BigDecimal txPerSecond,
    BigDecimal blocksPerSecond,
    BigDecimal p50Ms,
    BigDecimal p99Ms,
    BigDecimal cpuUsPerTx,
    BigDecimal syncsPerBlock,
    BigDecimal checksPerTx,
    Optional<BigDecimal> othersBusy,
    BigDecimal deltaBlocksPerSecond,
    @Numeric long refused,
    @Numeric long unsent,
    BigDecimal bytesPerTx) {
  static LoadResult of(
      NetworkSample from, NetworkSample to, Clients.Progress progress, int validators) {
    double seconds = to.processor().seconds(from.processor());
    double done = Math.max(1, progress.done());
    return new LoadResult(
        Rounded.to(1, progress.done() / seconds),
        Rounded.to(1, (to.alpha() - from.alpha()) / seconds),
        Rounded.to(2, progress.p50Millis()),
        Rounded.to(2, progress.p99Millis()),
        Rounded.to(0, to.processor().micros(from.processor()) / done),
        Rounded.to(2, to.syncsPerBlock(from, validators)),
        Rounded.to(2, (to.checks() - from.checks()) / done / validators),
        to.processor().others(from.processor()).map(share -> Rounded.to(2, share)),
        Rounded.to(1, (to.delta() - from.delta()) / seconds),
        progress.refused(),
        progress.unsent(),
        Rounded.to(0, progress.doneBytes() / done));
  }
}
