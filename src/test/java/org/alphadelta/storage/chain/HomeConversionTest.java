package org.alphadelta.storage.chain;

import static org.alphadelta.storage.chain.records.SampleStores.HEIGHT;
import static org.alphadelta.storage.chain.records.SampleStores.grow;
import static org.alphadelta.storage.chain.records.SampleStores.readAnswers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ContiguousSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.alphadelta.TestFiles;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.records.SampleStores;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.iq80.leveldb.WriteBatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("campaign")
class HomeConversionTest {
  private static final Retention INDEXED = Retention.STANDARD.withAccountIndex(true);
  private static final int OLD_HEIGHT = 140;

  enum Origin {
    WHOLE,
    PRUNED,
    SNAPSHOT,
    EMPTY
  }

  @TempDir private Path directory;
  private final List<String> lines = new ArrayList<>();

  private HomeLayout home() {
    return new HomeLayout(directory);
  }

  private Path blocks() {
    return home().blocks(SampleStores.PAIR.id(), ChainKind.ALPHA);
  }

  /** Writes a home of 0.3.0, and returns the answers of its store. */
  private List<Object> writeOldHome(Origin origin) throws IOException {
    try (LevelBlockStore store = LevelBlockStore.open(blocks(), INDEXED)) {
      if (origin == Origin.SNAPSHOT) {
        SampleStores.begin(store, 50, directory.resolve("scratch"));
      }
      grow(store, origin == Origin.EMPTY ? 0 : OLD_HEIGHT - 5, 20);
      grow(store, origin == Origin.EMPTY ? 0 : OLD_HEIGHT, 1);
    }
    List<Object> answers;
    try (LevelBlockStore store =
        LevelBlockStore.open(
            blocks(),
            new Retention(3, origin == Origin.PRUNED ? 30 : 0, 0).withAccountIndex(true))) {
      store.prune();
      answers = readAnswers(store, 1);
    }
    SampleStores.makeBlocksOld(blocks());
    OpenState.makePagesOld(blocks(), StoredBlocks.readHeight(blocks()));
    Files.writeString(home().formatFile(), "5\n");
    return answers;
  }

  private void convert(Disk disk, long freeBytes) {
    new HomeConversion(disk, home(), folder -> freeBytes, lines::add).run(true);
  }

  private void assertConverts(Disk disk, List<Object> answers) {
    convert(disk, Long.MAX_VALUE);
    assertThat(new FormatFile(home()).requireReadable()).isEqualTo(FormatFile.CURRENT);
    assertThat(new StoreFiles(blocks()).needsConversion()).isFalse();
    assertThat(new StoreFiles(blocks()).audit(file -> false).damages()).isEmpty();
    try (LevelBlockStore store = LevelBlockStore.open(blocks(), INDEXED)) {
      assertThat(readAnswers(store, 1)).isEqualTo(answers);
    }
  }

  @ParameterizedTest
  @EnumSource(Origin.class)
  void keepsEveryAnswerAndCertificateAndGoesOn(Origin origin) throws IOException {
    List<Object> answers = writeOldHome(origin);
    Set<Long> heights =
        StoredBlocks.read(blocks(), ContiguousSet.closed(1L, OLD_HEIGHT)).blocks().keySet();
    StoredBlocks before = StoredBlocks.read(blocks(), heights);

    assertConverts(new FileDisk(), answers);

    assertThat(lines).anyMatch(line -> line.contains(directory.relativize(blocks()).toString()));
    try (CheckedRecords records = CheckedRecords.open(blocks(), damage -> {})) {
      // Pruning has spared the votes and the split.
      assertThat(
              Stream.of("b", "i")
                  .map(Bytes::utf8)
                  .map(kind -> records.listKeys(kind, kind, 9).size()))
          .containsOnly(origin == Origin.PRUNED ? 2 : 0);
    }
    try (LevelBlockStore store = LevelBlockStore.open(blocks(), new Retention(1, 0, 0))) {
      grow(store, HEIGHT, 5);
    }
    assertThat(StoredBlocks.read(blocks(), heights)).isEqualTo(before);
    lines.clear();
    convert(new FileDisk(), 0);
    assertThat(lines).isEmpty();
  }

  private void assertRefused(long freeBytes, Consumer<Throwable> expected) {
    Map<String, Hash> before = TestFiles.contents(directory);
    assertThatThrownBy(() -> convert(new FileDisk(), freeBytes)).satisfies(expected);
    assertThat(TestFiles.contents(directory)).isEqualTo(before);
  }

  @Test
  void changesNothingWithoutRoomOrWithAFlippedBit() throws IOException {
    writeOldHome(Origin.WHOLE);
    assertRefused(
        (long) FreeSpaceCheck.SPARE_MIB << 20,
        error -> assertThat(((OperatorError) error).exitCode()).isEqualTo(ExitCode.NO_ROOM));
    TestFiles.flipBit(TestFiles.first(blocks(), ".sst"), 100);
    assertRefused(Long.MAX_VALUE, error -> assertThat(error).isInstanceOf(StoreDamage.class));
  }

  @Test
  void theAuditFindsEachKindOfRecordThatTheConversionWouldMiss() throws IOException {
    writeOldHome(Origin.PRUNED);
    for (byte[] key :
        List.of(
            BlockKeys.block(111),
            BlockKeys.header(100),
            BlockKeys.subtrees(OLD_HEIGHT),
            BlockKeys.prunedTransaction(0))) {
      byte[] value = StoredBlocks.readValue(blocks(), key).orElseThrow();
      edit(batch -> batch.delete(key).put(BlockKeys.HEAD, BlockKeys.encodeNumber(OLD_HEIGHT)));
      assertThat(new StoreFiles(blocks()).audit(file -> false).damages()).hasSize(1);
      assertRefused(
          Long.MAX_VALUE, error -> assertThat(error).hasMessageContaining(BlockKeys.describe(key)));
      edit(batch -> batch.put(key, value));
    }
  }

  private void edit(UnaryOperator<WriteBatch> change) {
    try (CheckedRecords records = CheckedRecords.open(blocks(), damage -> {})) {
      records.commit(change);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsTheSegmentsOfAnInterruptedStartIfTheyAreIntact(boolean isDamaged) throws IOException {
    List<Object> answers = writeOldHome(Origin.WHOLE);
    Path first = new StoreFiles(blocks()).segments().resolve("000000000001.blocks");
    Disk failing =
        InterceptedDisk.of(
            new FileDisk(),
            (operation, path) -> {
              if (operation.equals("sync") && path.endsWith("000000000129.blocks")) {
                throw new DiskFailure(operation, path, "killed");
              }
            });
    assertThatThrownBy(() -> convert(failing, Long.MAX_VALUE)).isInstanceOf(DiskFailure.class);
    assertThat(new FormatFile(home()).requireReadable()).isEqualTo(FormatFile.CURRENT);
    if (isDamaged) {
      TestFiles.flipBit(first, 100);
    }

    List<String> calls = new ArrayList<>();
    assertConverts(
        InterceptedDisk.of(new FileDisk(), (operation, path) -> calls.add(operation + path)),
        answers);

    assertThat(calls.contains("create" + first)).isEqualTo(isDamaged);
  }

  @Test
  void isUndamagedBetweenTheRemovalsOfOldRecords() throws IOException {
    List<Object> answers = writeOldHome(Origin.PRUNED);
    for (long kinds : List.of(0L, 1L, 3L, 7L)) {
      BlockConversion.Progress killing =
          (step, done, total) -> {
            if (step.startsWith("freeing") && done == kinds) {
              throw new CancellationException();
            }
          };
      assertThatThrownBy(
              () -> LevelBlockStore.open(new FileDisk(), blocks(), INDEXED, damage -> {}, killing))
          .isInstanceOf(CancellationException.class);
      assertThat(new StoreFiles(blocks()).audit(file -> false).damages()).isEmpty();
    }
    assertConverts(new FileDisk(), answers);
  }
}
