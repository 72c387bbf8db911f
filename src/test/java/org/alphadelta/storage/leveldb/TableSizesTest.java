package org.alphadelta.storage.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Ints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.iq80.leveldb.DB;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
@Tag("campaign")
class TableSizesTest {
  private static final int KEYS = 2_000;

  @TempDir private Path directory;
  private final Random random = new Random(1);
  private final Map<Integer, byte[]> expected = new HashMap<>();

  @Test
  void theEnginesContinueEachOthersDatabase() throws IOException {
    for (int turn = 0; turn < 2; turn++) {
      for (LevelEngine engine : List.of(LevelEngine.JAVA, LevelEngine.NATIVE)) {
        writeAndCompact(engine);
        assertThat(
                LevelFiles.checkAll(directory, (file, offset, sequence, key, value) -> {})
                    .damages())
            .isEmpty();
      }
    }
  }

  @Test
  void repairsOnceAlsoAfterACrash() throws IOException {
    writeAndCompact(LevelEngine.JAVA);
    Files.write(directory.resolve("000000.dbtmp"), new byte[100_000]);
    Files.write(manifest(), new byte[] {1, 2, 3}, StandardOpenOption.APPEND);
    Object wrong = manifestInode();

    LevelEngine.NATIVE.loadAndRepair(directory);
    Object repaired = manifestInode();
    LevelEngine.NATIVE.loadAndRepair(directory);

    assertThat(manifestInode()).isEqualTo(repaired).isNotEqualTo(wrong);
    writeAndCompact(LevelEngine.JAVA);
  }

  @Test
  void keepsTheSizeOfATableThatHasLostFourBytes() throws IOException {
    writeAndCompact(LevelEngine.NATIVE);
    Path table =
        LevelDirectory.readLiveManifest(directory)
            .orElseThrow()
            .tables()
            .sequencedValues()
            .getFirst()
            .pathIn(directory);
    Files.write(table, Arrays.copyOf(Files.readAllBytes(table), (int) Files.size(table) - 4));
    Object before = manifestInode();

    LevelEngine.NATIVE.loadAndRepair(directory);

    assertThat(manifestInode()).isEqualTo(before);
  }

  /** Checks all keys, and then leaves changes in merged tables and in the log. */
  private void writeAndCompact(LevelEngine engine) throws IOException {
    try (DB db = engine.open(directory)) {
      for (int key = 0; key < KEYS; key++) {
        assertThat(db.get(Ints.toByteArray(key))).isEqualTo(expected.get(key));
      }
      for (int round = 0; round < 3; round++) {
        changeKeys(db);
        Compaction.run(db, directory, Ints.toByteArray(0), Ints.toByteArray(KEYS));
      }
      changeKeys(db);
    }
  }

  private void changeKeys(DB db) {
    for (int i = 0; i < KEYS / 2; i++) {
      int key = random.nextInt(KEYS);
      if (i % 10 == 0) {
        db.delete(Ints.toByteArray(key));
        expected.remove(key);
      } else {
        byte[] value = new byte[2_000];
        random.nextBytes(value);
        db.put(Ints.toByteArray(key), value);
        expected.put(key, value);
      }
    }
  }

  private Path manifest() throws IOException {
    return directory.resolve(Files.readString(directory.resolve("CURRENT")).strip());
  }

  private Object manifestInode() throws IOException {
    return Files.getAttribute(manifest(), "unix:ino");
  }
}
