package org.alphadelta.bench.measure;

import java.math.BigDecimal;
import java.util.Optional;
import org.alphadelta.bench.load.LoadGenerator;
import org.alphadelta.node.api.json.Json.Numeric;

/**
 * The throughput, latency and resource use of a network under load, over one measurement period.
 *
 * @param checksPerTx the signatures that each validator verified per transfer
 * @param writtenBytesPerTx what each validator wrote to its disk per transfer
 * @param validatorsBusy the fraction of the machine's CPU that the validators used
 * @param clientBusy the same for this process, which makes the load
 * @param othersBusy the same for unrelated processes, if known
 * @param secondRoundBlocks how many of the {@code blocks} of the loaded chain needed more than one
 *     round. Clients whose posts wait read hardly any block.
 */
public record LoadResult(
    BigDecimal txPerSecond,
    BigDecimal blocksPerSecond,
    BigDecimal p50Ms,
    BigDecimal p99Ms,
    BigDecimal cpuUsPerTx,
    BigDecimal coresPerValidator,
    Optional<BigDecimal> syncsPerBlock,
    BigDecimal checksPerTx,
    BigDecimal writtenBytesPerTx,
    BigDecimal validatorsBusy,
    BigDecimal clientBusy,
    Optional<BigDecimal> othersBusy,
    BigDecimal deltaBlocksPerSecond,
    @Numeric long refused,
    @Numeric long unsent,
    int blocks,
    int secondRoundBlocks) {
  public static LoadResult of(
      NetworkSample from, NetworkSample to, LoadGenerator.Progress progress, int validators) {
    double seconds = to.processor().elapsedSeconds(from.processor());
    double done = (double) progress.done();
    double micros = to.processor().usedCpuMicros(from.processor());
    return new LoadResult(
        Rounded.to(1, progress.done() / seconds),
        Rounded.to(1, (to.alpha() - from.alpha()) / seconds),
        Rounded.to(2, progress.p50Millis()),
        Rounded.to(2, progress.p99Millis()),
        Rounded.ratio(0, micros, done),
        Rounded.to(3, micros / 1e6 / seconds / validators),
        to.syncsPerBlock(from, validators).map(syncs -> Rounded.to(2, syncs)),
        Rounded.ratio(2, (double) (to.checks() - from.checks()), done * validators),
        Rounded.ratio(0, (double) (to.diskBytes() - from.diskBytes()), done * validators),
        Rounded.to(2, to.processor().cpuShare(from.processor(), ProcessorTime::measured)),
        Rounded.to(2, to.processor().cpuShare(from.processor(), ProcessorTime::own)),
        to.processor().otherProcessesShare(from.processor()).map(share -> Rounded.to(2, share)),
        Rounded.to(1, (to.delta() - from.delta()) / seconds),
        progress.refused(),
        progress.unsent(),
        progress.blocks(),
        progress.secondRoundBlocks());
  }
}
