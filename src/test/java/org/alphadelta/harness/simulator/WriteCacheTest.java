package org.alphadelta.harness.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.iq80.leveldb.DB;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test cuts the power with many seeds, and names all states that the disk may then have. */
class WriteCacheTest {
  private static final int SEEDS = 60;

  private final WriteCache cache = new WriteCache(path -> true);
  @TempDir private Path directory;

  private interface Work {
    void in(Path root) throws IOException;
  }

  @Test
  void aNewFileNeedsTheSyncsOfItsContentAndItsName() throws IOException {
    assertThat(states(root -> sync(write(root.resolve("b"), "1")))).containsOnly("a=0", "a=0 b=1");
    assertThat(
            states(
                root -> {
                  write(root.resolve("b"), "1");
                  sync(root);
                }))
        .containsOnly("a=0 b=", "a=0 b=\0", "a=0 b=1");
    assertThat(
            states(
                root -> {
                  sync(write(root.resolve("b"), "1"));
                  sync(root);
                }))
        .containsOnly("a=0 b=1");
  }

  @Test
  void aRenameIsLostWholeOrKeptWhole() throws IOException {
    assertThat(
            states(
                root -> {
                  Path from = root.resolve("b");
                  Path to = root.resolve("a");
                  sync(write(from, "1"));
                  cache.runRecordingNameChange(
                      () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE), from, to);
                }))
        .containsOnly("a=0", "a=0 b=1", "a=1");
  }

  @Test
  void aLinkAndADeletionAreLostInAnyOrder() throws IOException {
    assertThat(
            states(
                root -> {
                  cache.runRecordingNameChange(
                      () -> Files.createLink(root.resolve("b"), root.resolve("a")),
                      root.resolve("b"));
                  delete(root.resolve("a"));
                }))
        .containsOnly("", "a=0", "b=0", "a=0 b=0");
  }

  @Test
  void aDirectoryVanishesAndReturnsWithItsFiles() throws IOException {
    assertThat(
            states(
                root -> {
                  Path made = cache.recordCreatedPath(Files.createDirectory(root.resolve("d")));
                  sync(write(made.resolve("b"), "1"));
                  sync(made);
                }))
        .containsOnly("a=0", "a=0 d/b=1");
    assertThat(
            states(
                root -> {
                  Path old = Files.createDirectory(root.resolve("d"));
                  delete(Files.move(root.resolve("a"), old.resolve("a")));
                  delete(old);
                }))
        .containsOnly("", "d/a=0");
  }

  @Test
  void aFileStaysAtRiskWhenAnotherProgramMovesIt() throws IOException {
    assertThat(states(root -> Files.move(write(root.resolve("a"), "1"), root.resolve("b"))))
        .containsOnly("b=0", "b=1");
  }

  @Test
  void aTruncationMayBeLost() throws IOException {
    assertThat(states(root -> write(root.resolve("a"), ""))).containsOnly("a=0", "a=");
  }

  @Test
  void theSeedDecidesWhichSectorsAreKept() throws IOException {
    Work work =
        root -> write(Files.writeString(root.resolve("a"), "0".repeat(1024)), "1".repeat(1024));
    assertThat(states(work))
        .isEqualTo(states(work))
        .map(state -> state.replaceAll("(.)\\1{511}", "$1"))
        .containsOnly("a=00", "a=01", "a=10", "a=11");
  }

  @Test
  void levelDbLosesOnlyASuffixOfItsUnsyncedBatches() throws IOException {
    Set<List<Integer>> kept = new HashSet<>();
    for (int seed = 0; seed < SEEDS && kept.size() < 3; seed++) {
      Path root = Files.createTempDirectory(directory, "");
      try (DB database = LevelEngine.current().open(root)) {
        cache.onOpened(database, root);
        for (byte key = 0; key < 3; key++) {
          database.put(new byte[] {key}, new byte[20_000]);
          cache.recordUnsyncedBatch(database);
          if (key == 0) {
            cache.markBatchesSynced(database);
          }
        }
      }
      cache.loseUnsyncedChanges(root, new SplittableRandom(seed));
      try (DB database = LevelEngine.current().open(root)) {
        kept.add(
            Stream.of(0, 1, 2)
                .filter(key -> database.get(new byte[] {key.byteValue()}) != null)
                .toList());
      }
    }
    assertThat(kept).isEqualTo(Set.of(List.of(0), List.of(0, 1), List.of(0, 1, 2)));
  }

  /** The work begins with a durable file "a" that holds "0". */
  private List<String> states(Work work) throws IOException {
    List<String> states = new ArrayList<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      Path root = Files.createTempDirectory(directory, "");
      Files.writeString(root.resolve("a"), "0");
      work.in(root);
      cache.loseUnsyncedChanges(root, new SplittableRandom(seed));
      List<String> found = new ArrayList<>();
      try (Stream<Path> paths = Files.walk(root)) {
        for (Path file : paths.filter(Files::isRegularFile).sorted().toList()) {
          found.add(root.relativize(file) + "=" + Files.readString(file));
        }
      }
      states.add(String.join(" ", found));
    }
    return states;
  }

  private Path write(Path file, String text) throws IOException {
    return cache.runRecordingFileWrite(() -> Files.writeString(file, text), file);
  }

  private void delete(Path path) throws IOException {
    cache.runRecordingNameChange(() -> Files.deleteIfExists(path), path);
  }

  private void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      cache.onOpened(channel, path);
      cache.markSynced(channel);
      cache.onClosed(channel);
    }
  }
}
