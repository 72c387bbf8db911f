package org.alphadelta.storage.chain;

import static org.alphadelta.storage.chain.records.SampleStores.SPLIT;
import static org.alphadelta.storage.chain.records.SampleStores.block;
import static org.alphadelta.storage.chain.records.SampleStores.grow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.alphadelta.TestFiles;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An idle store has kept all its blocks in three segments, and is now to keep five blocks. */
class BlockPruningTest {
  private static final Retention FIVE = new Retention(1, 5, 0);

  @TempDir private Path directory;

  @BeforeEach
  void fill() {
    try (LevelBlockStore store = LevelBlockStore.open(directory)) {
      grow(store, 140, 32);
    }
  }

  private Path segments() {
    return new StoreFiles(directory).segments();
  }

  @Test
  void freesTheSpaceOnDisk() {
    long before = new FileTree(new FileDisk(), segments()).bytes();
    try (LevelBlockStore store = LevelBlockStore.open(directory, FIVE)) {
      store.prune();
      assertThat(store.block(135)).isEmpty();
      assertThat(store.block(136)).isPresent();
      assertThat(store.header(128)).isEmpty();
      assertThat(store.certifiedBlock(SPLIT)).contains(block(SPLIT));
    }
    assertThat(new FileTree(new FileDisk(), segments()).bytes()).isLessThan(before / 5);
    assertThat(new StoreFiles(directory).audit(file -> false).damages()).isEmpty();
  }

  @Test
  void afterAnInterruptionItFreesSpaceBeforeItNeedsAny() {
    for (String refused : List.of("delete", "create")) {
      AtomicBoolean isOpen = new AtomicBoolean();
      Disk disk =
          InterceptedDisk.of(
              new FileDisk(),
              (operation, path) -> {
                boolean isHit = refused.equals("create") || path.startsWith(segments());
                if (isOpen.get() && isHit && operation.equals(refused)) {
                  throw new DiskFailure(operation, path, FreeSpaceCheck.NO_SPACE);
                }
              });
      assertThat(new FileDisk().list(segments())).hasSize(3);
      try (LevelBlockStore store = LevelBlockStore.open(disk, directory, FIVE, damage -> {})) {
        isOpen.set(true);
        assertThatThrownBy(store::prune).isInstanceOf(DiskFailure.class);
      }
    }
    assertThat(new FileDisk().list(segments())).hasSize(2);
  }

  @Test
  void aFailureInTheBackgroundIsReported() {
    Upkeep upkeep = new Upkeep();
    Disk disk =
        InterceptedDisk.of(
            new FileDisk(),
            (operation, path) -> {
              if (operation.equals("delete") && path.startsWith(segments())) {
                throw new DiskFailure(operation, path, "refused");
              }
            });
    try (LevelBlockStore store =
        LevelBlockStore.open(disk, directory, FIVE, damage -> {}, upkeep, 0)) {
      store.startMaintenance(() -> {});
      await().until(() -> !upkeep.failures().isEmpty());
      assertThat(upkeep.failures()).map(Upkeep.Failure::task).containsExactly(UpkeepTask.PRUNING);
    }
  }

  /** The block may hold a vote, so it cannot be skipped. The report stops a node. */
  @Test
  void reportsADamagedBlockAndDeletesNothing() throws IOException {
    Path oldest = segments().resolve("000000000001.blocks");
    TestFiles.flipBit(oldest, 1_000);
    List<StoreDamage> found = new ArrayList<>();
    try (LevelBlockStore store =
        LevelBlockStore.open(new FileDisk(), directory, FIVE, found::add)) {
      assertThatThrownBy(store::prune).isInstanceOf(StoreDamage.class);
      assertThat(store.prunedHeight()).isZero();
    }
    assertThat(found).map(StoreDamage::file).containsExactly(oldest);
    assertThat(new StoreFiles(directory).audit(file -> false).damages())
        .map(LevelFiles.Damage::file)
        .containsExactly(oldest);
  }

  @Test
  void aReadThatPruningOvertakesFindsTheKeptBlock() {
    Queue<Runnable> meanwhile = new ArrayDeque<>();
    Disk disk =
        InterceptedDisk.of(
            new FileDisk(),
            (operation, path) -> {
              if (operation.equals("open") && !meanwhile.isEmpty()) {
                meanwhile.remove().run();
              }
            });
    try (LevelBlockStore store = LevelBlockStore.open(disk, directory, FIVE, damage -> {})) {
      meanwhile.add(store::prune);
      assertThat(store.certifiedBlock(SPLIT)).contains(block(SPLIT));
      assertThat(meanwhile).isEmpty();
    }
  }
}
