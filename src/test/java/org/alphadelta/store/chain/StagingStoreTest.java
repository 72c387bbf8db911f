package org.alphadelta.store.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.harness.Directories;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateNode.Branch;
import org.alphadelta.ledger.tree.StateNode.Stored;
import org.alphadelta.ledger.tree.StateTree;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.FileTree;
import org.alphadelta.store.disk.StoreDamage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StagingStoreTest {
  private final Random random = new Random(113);

  @TempDir private Path directory;

  /** Returns a tree in which up to {@code count} of {@code keys} possible entries are new. */
  private StateTree changed(StateTree tree, int count, int keys) {
    Map<Bytes, Bytes> changes = new HashMap<>();
    for (int i = 0; i < count; i++) {
      int key = random.nextInt(keys);
      // Some entries are as large as receipts, which have records of their own.
      String value = "v".repeat(key % 64 == 0 ? 150 : 1) + random.nextLong();
      changes.put(Bytes.utf8("key " + key), Bytes.utf8(value));
    }
    return tree.with(changes);
  }

  /** Returns the number of batches that were written. */
  private static int finish(StagingStore store, StateTree wanted, int changes) {
    int batches = 1;
    while (store.approach(wanted, changes)) {
      assertThat(batches++).isLessThan(20);
    }
    return batches;
  }

  private static <T> T closed(StagingStore store, Function<CheckedRecords, T> reading) {
    store.close();
    try (CheckedRecords records = CheckedRecords.open(store.directory(), damage -> {})) {
      return reading.apply(records);
    }
  }

  private static StateTree staged(CheckedRecords records) {
    return new LevelState(records::get, records::damaged, Retention.STANDARD).trees(0).getFirst();
  }

  /** Records are numbered consecutively, so the root's number counts all that were ever written. */
  private static long written(CheckedRecords records) {
    return staged(records).root() instanceof Stored root ? root.number() : 0;
  }

  /** Counts the records below a node. Reading them verifies their hashes. */
  private static long used(StateTree tree, StateNode node) {
    return (node instanceof Stored ? 1 : 0)
        + (tree.read(node) instanceof Branch branch
            ? used(tree, branch.zero()) + used(tree, branch.one())
            : 0);
  }

  private static void assertHoldsExactly(StagingStore store, StateTree wanted) {
    closed(
        store,
        records -> {
          StateTree tree = staged(records);
          long present =
              LongStream.rangeClosed(1, written(records))
                  .filter(number -> records.get(BlockKeys.stateNode(0, number)).isPresent())
                  .count();
          assertThat(tree.root().hash()).isEqualTo(wanted.root().hash());
          return assertThat(present).isEqualTo(used(tree, tree.root()));
        });
  }

  /** The source changes between batches, and is sometimes an unrelated, smaller or empty tree. */
  @Test
  void theCopyBecomesEqualToAnyTreeAndKeepsNoReplacedRecord() {
    StagingStore store = StagingStore.at(directory);
    for (int size : new int[] {1, 300, 2, 0, 40, 1, 300}) {
      StateTree source = changed(StateTree.EMPTY, size, 500);
      for (int batch = 0; batch < 5; batch++) {
        store.approach(source, 1 + random.nextInt(30));
        source = changed(source, random.nextInt(1 + size / 10), 500);
      }
      finish(store, source, 100);
      assertHoldsExactly(store, source);
    }
  }

  @Test
  void onlyTheDifferenceIsWritten() {
    StagingStore store = StagingStore.at(directory);
    StateTree before = changed(StateTree.EMPTY, 3_000, Integer.MAX_VALUE);
    assertThat(finish(store, before, 1_000)).isEqualTo(3);
    long whole = closed(store, StagingStoreTest::written);

    assertThat(store.approach(before, 1_000)).isFalse();
    assertThat(closed(store, StagingStoreTest::written)).isEqualTo(whole);

    StateTree after = changed(before, 5, Integer.MAX_VALUE);
    assertThat(store.approach(after, 1_000)).isFalse();
    assertThat(whole).isGreaterThan(800);
    assertThat(closed(store, StagingStoreTest::written) - whole).isBetween(5L, 25L);
    assertHoldsExactly(store, after);
  }

  @Test
  void damageIsFoundEvenInASubtreeThatNeedsNoChange() throws IOException {
    StagingStore store = StagingStore.at(directory);
    StateTree source = changed(StateTree.EMPTY, 1_000, Integer.MAX_VALUE);
    finish(store, source, 1_000);
    // Opening the database again moves its log into a table.
    assertHoldsExactly(store, source);
    Path table =
        directory.resolve(
            Iterables.find(new FileDisk().list(directory), name -> name.endsWith(".sst")));
    byte[] bytes = Files.readAllBytes(table);
    bytes[bytes.length / 2] ^= 1;
    Files.write(table, bytes);

    assertThatThrownBy(() -> store.approach(source, 1)).isInstanceOf(StoreDamage.class);
    Runnable delete = new FileTree(new FileDisk(), directory)::delete;
    store.rebuildingIfDamaged(() -> store.approach(source, 1_000), delete);
    assertHoldsExactly(store, source);
  }

  /** A copy of the open files equals the state that a killed process leaves. */
  @Test
  void continuesAfterAKillBetweenAnyTwoBatches() throws IOException {
    StagingStore running = StagingStore.at(directory.resolve("running"));
    StateTree source = changed(StateTree.EMPTY, 200, Integer.MAX_VALUE);
    for (int done = 1; running.approach(source, 50); done++) {
      StagingStore killed = StagingStore.at(directory.resolve("killed-" + done));
      Directories.copy(running.directory(), killed.directory());
      assertThat(finish(killed, source, 50)).isEqualTo(4 - done);
      assertHoldsExactly(killed, source);
    }
    assertHoldsExactly(running, source);
    assertThat(directory.resolve("killed-3")).exists();
  }
}
