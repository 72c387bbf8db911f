package org.alphadelta.storage.chain;

import static org.alphadelta.storage.chain.records.SampleStores.grow;
import static org.alphadelta.storage.chain.records.SampleStores.readAnswers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.TestFiles;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Cuts the power before each disk call of a whole store. LevelDB is on the real disk and syncs
 * every write. The other files are in memory, and lose unsynced changes.
 */
@Tag("slow")
class StoreCrashTest {
  private static final Retention SHORT = new Retention(3, 5, 0);

  @TempDir private Path directory;

  private Path fill(int height) {
    Path path = directory.resolve("original");
    try (LevelBlockStore store = LevelBlockStore.open(path)) {
      grow(store, height, 16);
    }
    return path;
  }

  @Test
  @Tag("full")
  void anAppendIsWholeOrAbsent() throws IOException {
    AtomicLong confirmed = new AtomicLong();
    cutBeforeEachCall(
        fill(60),
        Retention.STANDARD,
        store -> {
          assertThat(store.height())
              .isIn(60L, 63L, 66L, 69L)
              .isGreaterThanOrEqualTo(confirmed.get());
          while (store.height() < 69) {
            grow(store, store.height() + 3, 3);
            confirmed.set(store.height());
          }
          confirmed.set(0);
        });
  }

  @Test
  void pruningGoesOn() throws IOException {
    cutBeforeEachCall(fill(70), SHORT, LevelBlockStore::prune);
  }

  /** After each cut, the work is repeated, and must leave what it leaves without a cut. */
  private void cutBeforeEachCall(Path original, Retention retention, Consumer<LevelBlockStore> work)
      throws IOException {
    Path copy = directory.resolve("copy");
    FaultyDisk files = load(original, copy);
    Function<Disk, List<Object>> run =
        disk -> {
          try (LevelBlockStore store = LevelBlockStore.open(disk, copy, retention, damage -> {})) {
            work.accept(store);
            return List.of(readAnswers(store, 2), disk.list(store.files().segments()));
          }
        };
    Directories.copy(original, copy);
    FaultyDisk whole = files.copy();
    List<Object> expected = run.apply(whole);
    assertThat(whole.countOperations()).isPositive();
    Random random = new Random(1);
    for (long calls = 0; calls <= whole.countOperations(); calls++) {
      Directories.delete(copy);
      Directories.copy(original, copy);
      FaultyDisk disk = files.copy();
      try {
        assertThat(run.apply(failAfter(disk, calls))).isEqualTo(expected);
      } catch (DiskFailure cut) {
        assertThat(cut.reason()).isEqualTo("no power");
      }
      assertThat(run.apply(disk.afterPowerLoss(random)))
          .as("after %s calls", calls)
          .isEqualTo(expected);
    }
  }

  private static Disk failAfter(FaultyDisk disk, long calls) {
    Set<String> reads = Set.of("open", "read", "size", "close", "exists", "list");
    return InterceptedDisk.of(
        disk,
        (operation, path) -> {
          if (disk.countOperations() >= calls && !reads.contains(operation)) {
            throw new DiskFailure(operation, path, "no power");
          }
        });
  }

  private static FaultyDisk load(Path from, Path to) throws IOException {
    FaultyDisk disk = new FaultyDisk();
    try (Stream<Path> all = Files.walk(from)) {
      for (Path path : all.toList()) {
        Path target = to.resolve(from.relativize(path));
        if (Files.isDirectory(path)) {
          disk.mkdirs(target);
        } else {
          disk.create(target).write(0, Bytes.of(Files.readAllBytes(path)));
        }
      }
    }
    return disk;
  }

  @Test
  void anOlderOrLostDatabaseIsDamageAndCostsNoBlock() {
    StoreFiles older = new StoreFiles(directory.resolve("older"));
    Directories.copy(fill(40), older.directory());
    Directories.delete(older.segments());
    Path segments = new StoreFiles(fill(90)).segments();

    for (StoreFiles store : List.of(older, new StoreFiles(directory.resolve("lost")))) {
      new FileDisk().mkdirs(store.directory());
      Directories.copy(segments, store.segments());
      assertThat(store.check(LevelFiles::checkBeforeOpening).damages()).hasSize(1);
      assertThatThrownBy(() -> LevelBlockStore.open(store.directory()))
          .isInstanceOf(StoreDamage.class);
      assertThat(TestFiles.contents(store.segments())).isEqualTo(TestFiles.contents(segments));
    }
  }
}
