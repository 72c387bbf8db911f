package org.alphadelta.storage.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ForwardingList;
import com.google.common.collect.Maps;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.DiskFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Looks up a key in the files of a LevelDB, while its owner replaces them. */
class LevelEntriesTest {
  private static final byte[] KEY = {1};
  @TempDir private Path directory;
  private byte version;

  @Test
  void readsAgainIfACompactionHasDeletedATable() {
    rewriteTable();
    assertThat(
            lookUp(
                () -> {
                  if (version == 1) {
                    rewriteTable();
                  }
                }))
        .containsExactly(Bytes.of(new byte[] {2}));
  }

  @Test
  void readsAgainIfAFileVanishesJustAsItIsOpened() {
    rewriteTable();
    assertThat(
            lookUp(
                () -> {
                  if (version == 1) {
                    rewriteTable();
                    failToOpen();
                  }
                }))
        .containsExactly(Bytes.of(new byte[] {2}));
    assertThatThrownBy(() -> lookUp(this::failToOpen))
        .as("without a compaction")
        .isInstanceOf(DiskFailure.class);
  }

  @Test
  void neverCallsAKeyAbsentBecauseItWasAlwaysOvertaken() {
    rewriteTable();
    assertThatThrownBy(() -> lookUp(this::rewriteTable)).isInstanceOf(DiskFailure.class);
  }

  @Test
  void findsTheValuesThatLevelDbHasAmongVersionsAndDeletions() {
    Random random = new Random(1);
    Map<Bytes, Bytes> stored = new HashMap<>();
    for (int table = 0; table < 4; table++) { // Each opening turns the log into a table.
      try (LevelDatabase database = LevelDatabase.open(directory)) {
        for (int change = 0; change < 60; change++) {
          byte[] key = {(byte) (4 * random.nextInt(64))};
          byte[] value = new byte[1_500]; // A table has many blocks.
          random.nextBytes(value);
          if (random.nextInt(3) == 0) {
            database.commit(batch -> batch.delete(key));
            stored.remove(Bytes.of(key));
          } else {
            database.commit(batch -> batch.put(key, value));
            stored.put(Bytes.of(key), Bytes.of(value));
          }
        }
      }
    }

    for (int count = 1; count < 300; count += 7) {
      List<byte[]> keys =
          random.ints(count, 0, 128).mapToObj(half -> new byte[] {(byte) (2 * half)}).toList();
      Map<Bytes, Bytes> expected = new HashMap<>(stored);
      expected.keySet().retainAll(keys.stream().map(Bytes::of).toList());

      Map<Bytes, byte[]> found = LevelEntries.readValues(directory, LevelLog.Content.OWN, keys);

      assertThat(Maps.transformValues(found, Bytes::of)).isEqualTo(expected);
    }
  }

  private void failToOpen() {
    throw new DiskFailure("read", directory, "no such file");
  }

  private void rewriteTable() {
    version++;
    try (LevelDatabase database = LevelDatabase.open(directory)) {
      database.commit(batch -> batch.put(KEY, new byte[] {version}));
      database.compact(new byte[] {0}, new byte[] {2});
    }
  }

  /** Runs {@code meanwhile} in each attempt, between the logs and the tables. */
  private List<Bytes> lookUp(Runnable meanwhile) {
    List<byte[]> keys =
        new ForwardingList<>() {
          @Override
          protected List<byte[]> delegate() {
            return List.of(KEY);
          }

          @Override
          public void forEach(Consumer<? super byte[]> action) {
            meanwhile.run();
            delegate().forEach(action);
          }
        };
    return LevelEntries.readValues(directory, LevelLog.Content.OWN, keys).values().stream()
        .map(Bytes::of)
        .toList();
  }
}
