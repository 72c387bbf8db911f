package org.alphadelta.bench;

import com.google.common.base.Preconditions;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.store.chain.LevelBlockStore;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.FileTree;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.leveldb.LevelDatabase;
import org.alphadelta.store.leveldb.LevelEngine;

/**
 * The lasting size of an idle node's block store. It is taken from a compacted copy, because
 * LevelDB's log also holds records that have been overwritten.
 */
record StoreSize(long bytes, long height) {
  private static final byte[] LAST_KEY = {-1, -1};

  /** Measures the stores of the network's first validator. */
  static List<StoreSize> ofBothChains(LiveNetwork network) throws IOException {
    HomeLayout home = new HomeLayout(network.members().getFirst().home());
    return List.of(
        of(home.blocks(network.pair(), ChainKind.ALPHA)),
        of(home.blocks(network.pair(), ChainKind.DELTA)));
  }

  /** Returns the growth of all stores together, in millions of bytes, at one block per interval. */
  static BigDecimal megabytesPerDay(List<StoreSize> before, LiveNetwork network)
      throws IOException {
    List<StoreSize> after = ofBothChains(network);
    double perInterval =
        IntStream.range(0, before.size())
            .mapToDouble(i -> after.get(i).perBlockSince(before.get(i)))
            .sum();
    long intervalMillis = network.genesis().alpha().parameters().chain().blockIntervalMillis();
    return Rounded.to(1, perInterval * Duration.ofDays(1).toMillis() / intervalMillis / 1e6);
  }

  private double perBlockSince(StoreSize before) {
    Preconditions.checkState(height > before.height, "a chain has made no block; raise --seconds");
    return (double) (bytes - before.bytes) / (height - before.height);
  }

  private static StoreSize of(Path store) throws IOException {
    try (TemporaryFolder folder = TemporaryFolder.create()) {
      Path copy = folder.path().resolve("blocks");
      new FileTree(new FileDisk(), store).copyTo(copy);
      try (LevelDatabase database = LevelDatabase.open(copy, LevelEngine.Tuning.BLOCKS)) {
        database.compact(new byte[] {0}, LAST_KEY);
      }
      long bytes = tableBytes(copy);
      try (LevelBlockStore blocks = LevelBlockStore.open(copy)) {
        return new StoreSize(bytes, blocks.height());
      }
    }
  }

  private static long tableBytes(Path store) throws IOException {
    try (Stream<Path> files = Files.list(store)) {
      return files
          .filter(file -> file.toString().matches(".*\\.(sst|ldb)"))
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }
}
