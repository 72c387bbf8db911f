package org.alphadelta.storage.chain.segments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.records.SampleStores;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelDatabase;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.alphadelta.storage.leveldb.LevelEntries;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.alphadelta.storage.leveldb.LevelLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WaitingBlocksTest {
  @TempDir private Path directory;

  @Test
  void smallBlocksShareASyncOfTheirSegmentAndAreReadableBeforeIt() {
    List<Path> synced = new ArrayList<>();
    Disk disk =
        InterceptedDisk.of(
            new FileDisk(),
            (operation, path) -> {
              if (operation.equals("sync") && path.toString().endsWith(".blocks")) {
                synced.add(path);
              }
            });
    List<Object> answers;
    try (LevelBlockStore store =
        LevelBlockStore.open(disk, directory, Retention.STANDARD, damage -> {})) {
      SampleStores.grow(store, 41, 1);
      answers = SampleStores.readAnswers(store, 1);
      assertThat(StoredBlocks.read(directory, Set.of(40L)).blocks().values())
          .map(stored -> stored.toCertified().orElseThrow())
          .containsExactly(SampleStores.block(40));
    }
    assertThat(synced).as("for blocks 1 and 32").hasSize(2);
    try (LevelBlockStore store = LevelBlockStore.open(directory)) {
      assertThat(SampleStores.readAnswers(store, 1)).isEqualTo(answers);
    }
  }

  @Test
  void aSlotWithAnotherBlockIsDamage() {
    try (LevelBlockStore store = LevelBlockStore.open(directory)) {
      SampleStores.grow(store, 4, 1);
    }
    try (CheckedRecords records =
        CheckedRecords.open(directory, LevelEngine.Tuning.PLAIN, damage -> {})) {
      byte[] other = records.get(WaitingBlocks.key(2)).orElseThrow();
      records.commit(batch -> batch.put(WaitingBlocks.key(3), other));
    }
    assertThat(new StoreFiles(directory).check(LevelFiles::checkBeforeOpening).damages())
        .hasSize(1);
    assertThatThrownBy(() -> LevelBlockStore.open(directory)).isInstanceOf(StoreDamage.class);
  }

  @Test
  void everyFlippedBitAndEveryCutOfAWaitingBlockIsDamage() {
    try (LevelBlockStore store = LevelBlockStore.open(directory)) {
      SampleStores.grow(store, 3, 1);
    }
    byte[] key = WaitingBlocks.key(2);
    byte[] stored =
        LevelEntries.reader(directory, LevelLog.Content.OF_PEERS).apply(key).orElseThrow();
    try (LevelDatabase database = LevelDatabase.open(directory)) {
      database.commit(batch -> batch.put(key, flipBit(stored, stored.length * Byte.SIZE / 2)));
    }
    assertThatThrownBy(() -> StoredBlocks.read(directory, Set.of(2L)))
        .isInstanceOf(StoreDamage.class);
    assertThatThrownBy(() -> LevelBlockStore.open(directory)).isInstanceOf(StoreDamage.class);

    // Both readers pass this check, which is much cheaper than opening a store for each bit.
    Stream.concat(
            IntStream.range(0, stored.length * Byte.SIZE).mapToObj(bit -> flipBit(stored, bit)),
            IntStream.range(0, stored.length).mapToObj(length -> Arrays.copyOf(stored, length)))
        .forEach(
            damaged ->
                assertThatThrownBy(
                        () -> CheckedRecords.verifyAndStripChecksum(directory, key, damaged))
                    .isInstanceOf(StoreDamage.class));
  }

  private static byte[] flipBit(byte[] bytes, int bit) {
    byte[] changed = bytes.clone();
    changed[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
    return changed;
  }
}
