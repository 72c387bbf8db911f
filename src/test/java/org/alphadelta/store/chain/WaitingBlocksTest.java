package org.alphadelta.store.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.leveldb.LevelFiles;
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
          .map(stored -> stored.certified().orElseThrow())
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
    try (CheckedRecords records = CheckedRecords.open(directory, damage -> {})) {
      byte[] other = records.get(WaitingBlocks.key(2)).orElseThrow();
      records.commit(batch -> batch.put(WaitingBlocks.key(3), other));
    }
    assertThat(new StoreFiles(directory).check(LevelFiles::checkBeforeOpening).damages())
        .hasSize(1);
    assertThatThrownBy(() -> LevelBlockStore.open(directory)).isInstanceOf(StoreDamage.class);
  }
}
