package org.alphadelta.bench;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.alphadelta.bench.load.BenchChain;
import org.alphadelta.bench.measure.Consumption;
import org.alphadelta.bench.measure.Rounded;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;

/** Fills one chain's store with transfers in this process, and counts what goes to the disk. */
final class StoreLoad implements AutoCloseable {
  /** The transfers in a typical block of four validators under heavy load. */
  static final int BLOCK_TRANSFERS = 500;

  private static final int SAMPLE_BLOCKS = 50;
  private static final int MAX_UNCOLLECTED_TRANSFERS = 3_000_000;
  private static final Duration QUIET = Duration.ofSeconds(2);

  /**
   * The cost of some successive transfers.
   *
   * @param keptBytesPerTx the mean of the store's size, divided by all transfers up to that moment
   * @param collections how often the garbage among the account pages was collected
   */
  record Stretch(
      int transfers, BigDecimal writtenBytesPerTx, BigDecimal keptBytesPerTx, int collections) {}

  private final Path directory;
  private final LevelBlockStore store;
  private final UnsignedBlocks blocks;
  private ChainHead head;

  StoreLoad(Path directory, int accounts, Retention retention) {
    this.directory = directory;
    this.store = LevelBlockStore.open(directory, retention);
    this.blocks = new UnsignedBlocks(accounts);
    this.head = ChainHead.genesis(store.initialize(BenchChain.genesisWithFundedAccounts(accounts)));
  }

  /**
   * Appends at least so many transfers.
   *
   * @param untilCollected whether to go on to the end of a collection, so that whole cycles count
   */
  Stretch appendTransfersAndMeasure(int least, boolean untilCollected) throws IOException {
    long before = awaitStableWrittenBytes();
    DoubleSummaryStatistics kept = new DoubleSummaryStatistics();
    int transfers = 0;
    int collections = 0;
    boolean collected = false;
    while (transfers < least || (untilCollected && !collected)) {
      if (transfers - least > MAX_UNCOLLECTED_TRANSFERS) {
        throw new IOException("the store has not collected its garbage");
      }
      head =
          blocks.append(head, store, new StoredAlphaView(head.origin(), store), 0, BLOCK_TRANSFERS);
      transfers += BLOCK_TRANSFERS;
      collected = awaitStatePruningIfRunning();
      collections += collected ? 1 : 0;
      if (head.height() % SAMPLE_BLOCKS == 0 || transfers == least) {
        kept.accept(
            (double) new FileTree(new FileDisk(), directory).bytes()
                / (head.height() * BLOCK_TRANSFERS));
      }
    }
    return new Stretch(
        transfers,
        Rounded.ratio(0, (double) (awaitStableWrittenBytes() - before), transfers),
        Rounded.to(0, kept.getAverage()),
        collections);
  }

  /**
   * Returns whether a collection was running. Waiting makes it independent of the machine's load.
   */
  private static boolean awaitStatePruningIfRunning() {
    Thread[] threads = new Thread[2 * Thread.activeCount()];
    Optional<Thread> collector =
        Arrays.stream(threads, 0, Thread.enumerate(threads))
            .filter(thread -> thread.getName().equals("page-collector"))
            .findAny();
    collector.ifPresent(StoreLoad::joinWithoutPauses);
    return collector.isPresent();
  }

  /** The collector pauses for the sake of new blocks, but none is appended meanwhile. */
  private static void joinWithoutPauses(Thread collector) {
    while (collector.isAlive()) {
      LockSupport.unpark(collector);
      Uninterruptibles.joinUninterruptibly(collector, Duration.ofMillis(1));
    }
  }

  /** Returns what this process has written, as soon as the merges in the background have ended. */
  private static long awaitStableWrittenBytes() throws IOException {
    long self = ProcessHandle.current().pid();
    long written;
    do {
      written = Consumption.of(self).diskBytes();
      Uninterruptibles.sleepUninterruptibly(QUIET);
    } while (Consumption.of(self).diskBytes() != written);
    return written;
  }

  @Override
  public void close() {
    store.close();
  }
}
