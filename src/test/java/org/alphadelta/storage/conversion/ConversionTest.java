package org.alphadelta.storage.conversion;

import static org.alphadelta.storage.chain.records.SampleStores.HEIGHT;
import static org.alphadelta.storage.chain.records.SampleStores.grow;
import static org.alphadelta.storage.chain.records.SampleStores.readAnswers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.ContiguousSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.alphadelta.TestFiles;
import org.alphadelta.app.release.PackedHome;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.StoredBlocks;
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
import org.alphadelta.storage.leveldb.LevelEngine;
import org.iq80.leveldb.WriteBatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ConversionTest {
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
    OldStores.makeOld(blocks());
    Files.writeString(home().formatFile(), "4\n");
    return answers;
  }

  private void convert(Disk disk, long freeBytes) {
    Conversion.ofHome(disk, home()).withFreeBytes(freeBytes).run(lines::add);
  }

  private void assertConverts(Disk disk, List<Object> answers) {
    convert(disk, Long.MAX_VALUE);
    assertThat(new FormatFile(home()).requireReadable()).isEqualTo(FormatFile.CURRENT);
    assertThat(Conversion.ofHome(disk, home()).isDue()).isFalse();
    assertThat(new AnyStore(new StoreFiles(blocks())).audit(file -> false).damages()).isEmpty();
    try (LevelBlockStore store = LevelBlockStore.open(blocks(), INDEXED)) {
      store.startIndexing();
      await()
          .pollDelay(Duration.ZERO)
          .ignoreException(IndexUnavailable.class)
          .untilAsserted(() -> assertThat(readAnswers(store, 1)).isEqualTo(answers));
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
    try (CheckedRecords records =
        CheckedRecords.open(blocks(), LevelEngine.Tuning.PLAIN, damage -> {})) {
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
    // A compaction may have left a table that no longer counts.
    for (String table : new FileDisk().list(blocks(), name -> name.endsWith(".sst"))) {
      if (Files.size(blocks().resolve(table)) > 100) {
        TestFiles.flipBit(blocks().resolve(table), 100);
      }
    }
    assertRefused(Long.MAX_VALUE, error -> assertThat(error).isInstanceOf(StoreDamage.class));
  }

  @Test
  void deletesNoPageOfAStoreThatDamageMakesLookEmpty() throws IOException {
    writeOldHome(Origin.WHOLE);
    TestFiles.flipBit(blocks().resolve("CURRENT"), 3);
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
            OldKeys.prunedTransaction(0))) {
      byte[] value = StoredBlocks.readValue(blocks(), key).orElseThrow();
      edit(batch -> batch.delete(key).put(BlockKeys.HEAD, BlockKeys.encodeNumber(OLD_HEIGHT)));
      assertThat(new AnyStore(new StoreFiles(blocks())).audit(file -> false).damages()).hasSize(1);
      assertRefused(
          Long.MAX_VALUE, error -> assertThat(error).hasMessageContaining(BlockKeys.describe(key)));
      edit(batch -> batch.put(key, value));
    }
  }

  private void edit(UnaryOperator<WriteBatch> change) {
    try (CheckedRecords records =
        CheckedRecords.open(blocks(), LevelEngine.Tuning.PLAIN, damage -> {})) {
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

  /** A kill leaves the files as a failure does, and each line of progress follows a write. */
  @Test
  void isUndamagedAndGoesOnWhereverItIsInterrupted() throws IOException {
    List<Object> answers = writeOldHome(Origin.PRUNED);
    for (String activity : List.of("account pages, 0 of", "copying blocks", "pruned", "freeing")) {
      assertThatThrownBy(() -> Conversion.ofHome(new FileDisk(), home()).run(failingAt(activity)))
          .isInstanceOf(CancellationException.class);
      assertThat(home().formatFile()).hasContent(String.valueOf(FormatFile.CURRENT));
      assertThat(Conversion.ofHome(new FileDisk(), home()).isDue()).isTrue();
      assertThat(new AnyStore(new StoreFiles(blocks())).audit(file -> false).damages()).isEmpty();
    }
    assertConverts(new FileDisk(), answers);
  }

  @Test
  @Tag("campaign")
  void goesOnAfterAPowerCutAtAnyWrite(@TempDir Path original) throws IOException {
    List<Object> answers = writeOldHome(Origin.PRUNED);
    Directories.copy(directory, original);
    int writes = 0;
    for (boolean isCut = true; isCut; writes++) {
      Directories.delete(home().chains());
      Directories.copy(original.resolve("chains"), home().chains());
      PowerCut power = new PowerCut(writes);
      try {
        convert(InterceptedDisk.of(new FileDisk(), power::before), Long.MAX_VALUE);
        isCut = false;
      } catch (CancellationException cut) {
        assertThat(power.writesLeft).isNegative();
      }
      power.loseWhatIsNotSynced();
      assertConverts(new FileDisk(), answers);
    }
    assertThat(writes).isGreaterThan(10);
  }

  /** Fails all writes outside LevelDB, which syncs each batch, after a number of them. */
  private static final class PowerCut {
    private final Map<Path, Long> syncedBytes = new HashMap<>();
    private final Set<Path> unsyncedNames = new HashSet<>();
    private int writesLeft;

    PowerCut(int writes) {
      this.writesLeft = writes;
    }

    void before(String operation, Path path) {
      if (operation.matches("create|sync.*|delete|rename") && --writesLeft < 0) {
        throw new CancellationException();
      }
      switch (operation) {
        case "create" -> {
          syncedBytes.put(path, 0L);
          unsyncedNames.add(path);
        }
        case "sync" -> syncedBytes.put(path, path.toFile().length());
        case "syncDirectory" -> unsyncedNames.removeIf(file -> path.equals(file.getParent()));
        default -> {}
      }
    }

    void loseWhatIsNotSynced() throws IOException {
      for (Map.Entry<Path, Long> synced : syncedBytes.entrySet()) {
        Path file = synced.getKey();
        if (unsyncedNames.contains(file)) {
          Files.deleteIfExists(file);
        } else if (Files.exists(file)) {
          Files.write(file, Arrays.copyOf(Files.readAllBytes(file), synced.getValue().intValue()));
        }
      }
    }
  }

  private static Consumer<String> failingAt(String activity) {
    return line -> {
      if (line.contains(activity)) {
        throw new CancellationException();
      }
    };
  }

  @Test
  void keepsTheOldRecordsIfTheirCopyHasBeenDamagedSince() throws IOException {
    writeOldHome(Origin.WHOLE);
    assertThatThrownBy(() -> Conversion.ofHome(new FileDisk(), home()).run(failingAt("freeing")))
        .isInstanceOf(CancellationException.class);
    TestFiles.flipBit(TestFiles.first(new StoreFiles(blocks()).segments(), ".blocks"), 100);

    assertRefused(Long.MAX_VALUE, error -> assertThat(error).isInstanceOf(StoreDamage.class));
  }

  @Test
  void deletesNoSegmentThatHasLaterBlocksThanTheOldDatabase() throws IOException {
    writeOldHome(Origin.WHOLE);
    StoreFiles later = new StoreFiles(directory.resolve("later"));
    try (LevelBlockStore store = LevelBlockStore.open(later.directory())) {
      grow(store, HEIGHT, 5);
    }
    Path segments = Files.createDirectories(new StoreFiles(blocks()).segments());
    Files.copy(
        TestFiles.first(later.segments(), ".blocks"), segments.resolve("000000000200.blocks"));

    assertThat(new AnyStore(new StoreFiles(blocks())).audit(file -> false).damages()).hasSize(1);
    assertRefused(Long.MAX_VALUE, error -> assertThat(error).isInstanceOf(StoreDamage.class));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLossOfEitherOldDatabaseIsDamage(boolean keepsBlocks) throws IOException {
    writeOldHome(Origin.WHOLE);
    Path pages = Files.move(new StoreFiles(blocks()).pages(), directory.resolve("pages"));
    if (!keepsBlocks) {
      Directories.delete(blocks());
      Directories.copy(pages, new StoreFiles(blocks()).pages());
    }

    assertThat(new AnyStore(new StoreFiles(blocks())).audit(file -> false).damages()).hasSize(1);
    assertRefused(Long.MAX_VALUE, error -> assertThat(error).isInstanceOf(StoreDamage.class));
  }

  /**
   * The node of this fixture was killed while it held the accounts of its last blocks in memory.
   */
  @Test
  void refusesACrashedStoreWhoseBlocksNowGiveOtherAccounts(@TempDir Path fixture)
      throws IOException {
    PackedHome.unpackRelease("0.3.0", fixture);
    Directories.copy(fixture.resolve("home/chains"), home().chains());
    Files.writeString(home().formatFile(), "4\n");
    Path crashed = new HomeView(home()).stores().getLast().directory();
    byte[] mark = StoredBlocks.readValue(crashed, OldKeys.UNSAVED).orElseThrow();
    ChainParameters dearer = new ChainParameters(400, 5, 8, 2, 100, 3, 2, 0, 0, 0);
    Bytes changed = Bytes.join(List.of(Bytes.copyOfRange(mark, 0, Long.BYTES), dearer.canonical()));
    try (CheckedRecords records =
        CheckedRecords.open(crashed, LevelEngine.Tuning.PLAIN, damage -> {})) {
      records.commit(batch -> batch.put(OldKeys.UNSAVED, changed.toArray()));
    }

    assertRefused(Long.MAX_VALUE, error -> assertThat(error).isInstanceOf(StoreDamage.class));
  }
}
