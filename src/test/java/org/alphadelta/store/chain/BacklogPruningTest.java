package org.alphadelta.store.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.governance.Actors;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.TestChains;
import org.alphadelta.store.leveldb.LevelEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An idle store that has kept all its blocks, and is now to keep ten. */
@Tag("slow")
@Isolated("chooses the LevelDB engine of the process")
class BacklogPruningTest {
  private static final long HEIGHT = 2_000;
  private static final Retention TEN = new Retention(1, 10, 0);

  @TempDir private Path directory;

  @AfterEach
  void useTheNativeEngine() {
    System.clearProperty(LevelEngine.PROPERTY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"on", "off"})
  void freesTheSpaceOnDiskEvenIfItIsInterrupted(String nativeEngine) {
    System.setProperty(LevelEngine.PROPERTY, nativeEngine);
    fill();
    long before = bytesOnDisk();
    try (CheckedRecords records = open()) {
      BlockPruning pruning =
          new BlockPruning(records::get, new BlockRecords(records::get, records::damaged), TEN);
      BacklogPruning interrupted =
          new BacklogPruning(
              records,
              pruning,
              () -> {
                if (pruning.pruned() == HEIGHT - 10) {
                  throw new IllegalStateException("the node stops before the last compaction");
                }
                return HEIGHT;
              });
      assertThatThrownBy(interrupted::run).isInstanceOf(IllegalStateException.class);
    }

    try (CheckedRecords records = open()) {
      BacklogPruning backlog =
          new BacklogPruning(
              records,
              new BlockPruning(records::get, new BlockRecords(records::get, records::damaged), TEN),
              () -> HEIGHT);
      assertThat(backlog.isDue()).isTrue();
      backlog.run();

      assertThat(backlog.isDue()).isFalse();
      assertThat(records.get(BlockKeys.block(HEIGHT - 10))).isEmpty();
      assertThat(records.get(BlockKeys.block(HEIGHT - 9))).isPresent();
      assertThat(records.get(BlockKeys.header(HEIGHT - 10 - 2 * HeaderPruning.GROUP))).isEmpty();
      assertThat(bytesOnDisk()).isLessThan(before / 5);
    }
    assertThat(RecordAudit.check(directory).damages()).isEmpty();
  }

  private CheckedRecords open() {
    return CheckedRecords.open(directory, damage -> {});
  }

  /** Stores the same block of four transfers with memos at every height. */
  private void fill() {
    TestChains chains = new TestChains(Actors.committee(4, 1), 0);
    SignedTransaction[] transfers =
        IntStream.range(0, 4)
            .mapToObj(
                i ->
                    TestChains.sign(
                        chains.alpha.chain(),
                        Actors.pair(1),
                        i,
                        new Payload.TransferPublic(Actors.v(2), 1, Bytes.of(new byte[800]))))
            .toArray(SignedTransaction[]::new);
    CertifiedBlock certified = chains.alphaBlock(transfers);
    byte[] block = BlockRecords.pack(certified.block());
    byte[] header = certified.block().header().canonical().toArray();
    try (CheckedRecords records = open()) {
      for (long from = 1; from <= HEIGHT; from += 100) {
        long first = from;
        records.commit(
            batch -> {
              IntStream.range(0, 100)
                  .forEach(
                      i ->
                          batch
                              .put(BlockKeys.block(first + i), block)
                              .put(BlockKeys.header(first + i), header));
              return batch;
            });
      }
    }
  }

  private long bytesOnDisk() {
    return Stream.of(directory.toFile().listFiles())
        .filter(file -> file.getName().endsWith(".sst"))
        .mapToLong(File::length)
        .sum();
  }
}
