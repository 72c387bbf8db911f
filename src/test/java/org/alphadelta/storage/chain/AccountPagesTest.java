package org.alphadelta.storage.chain;

import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.alphadelta.core.chain.NetworkId.DEVNET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateNode.Stored;
import org.alphadelta.storage.chain.PageList.PageFile;
import org.alphadelta.storage.chain.StateNodes.Page;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelCopy;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountPagesTest {
  private static final Retention KEPT = new Retention(1, 0, 0);
  private static final Disk REAL = new FileDisk();

  @TempDir private Path directory;
  private final List<ChainState> expected = new ArrayList<>();
  private final Random random = new Random(1);

  private StoreFiles store() {
    return new StoreFiles(directory.resolve("store"));
  }

  private OpenState open(Disk disk) {
    return new OpenState(disk, store().directory(), KEPT);
  }

  /** Stores the next state, in which a few of 40 accounts have changed. */
  private void grow(OpenState open, boolean isSmall) {
    int height = expected.size();
    SortedMap<PublicKey, Account> changes = new TreeMap<>();
    for (int i = 0; i < (height == 0 ? 40 : 3); i++) {
      changes.put(
          new PublicKey(Sha256.plain(Bytes.of((byte) random.nextInt(40))).bytes()),
          new Account(1 + height, 0));
    }
    ChainState before = height == 0 ? ChainState.empty(DEVNET, DELTA) : expected.getLast();
    expected.add(before.with(changes, GovernanceState.EMPTY));
    ChainState after =
        (height == 0 ? before : before.withStoredTrees(open.level.readTrees(height - 1)))
            .with(changes, GovernanceState.EMPTY);
    open.database.commit(
        batch -> {
          open.level.put(batch, height - 1, height, after, isSmall);
          return batch.put(BlockKeys.HEAD, BlockKeys.encodeNumber(height));
        });
  }

  private void assertIntact(StoreFiles store) {
    assertThat(store.audit(file -> false).damages()).isEmpty();
    try (OpenState open = new OpenState(store.directory(), KEPT)) {
      long head = open.database.get(BlockKeys.HEAD).map(BlockKeys::decodeNumber).orElse(-1L);
      for (long height = Math.max(0, head - KEPT.states()); height <= head; height++) {
        assertThat(ImmutableList.copyOf(open.level.readTrees(height).getFirst().leaves()))
            .isEqualTo(
                ImmutableList.copyOf(expected.get((int) height).trees().getFirst().leaves()));
      }
      assertThat(REAL.list(store.pages())).hasSameSizeAs(open.list().files());
      // New pages must not collide with anything that the cut has left.
      long next =
          1
              + (head < 0
                  ? 0
                  : LevelState.recordNumberOf(open.level.readTrees(head).getFirst().root()));
      open.database.commit(batch -> open.pages.add(batch, pages(next, 1, 9), false));
      assertThat(open.pages.get(next).orElseThrow()).hasSize(9);
    }
  }

  /**
   * Checks what a power cut would leave before each sync and deletion. LevelDB syncs every batch.
   */
  private final class PowerCuts {
    private final Map<Path, Long> syncedBytes = new HashMap<>();
    private final Set<String> syncedNames = new HashSet<>(REAL.list(store().pages()));
    private final Disk disk = InterceptedDisk.of(REAL, this::before);
    private int cuts;

    private void before(String operation, Path path) {
      if (operation.startsWith("sync") || operation.equals("delete")) {
        cut();
      }
      switch (operation) {
        case "create" -> syncedBytes.put(path, 0L);
        case "sync" -> syncedBytes.put(path, path.toFile().length());
        case "syncDirectory" -> syncedNames.addAll(REAL.list(path));
        default -> {}
      }
    }

    /** Unsynced bytes are lost together with unsynced names, or they turn into zeros. */
    void cut() {
      for (boolean losesAll : List.of(true, false)) {
        StoreFiles left = new StoreFiles(directory.resolve("cut" + cuts++));
        try {
          new LevelCopy(store().directory(), left.directory()).updateWithLinks();
          Files.createDirectory(left.pages());
          for (String name :
              REAL.list(store().pages(), name -> !losesAll || syncedNames.contains(name))) {
            Path file = store().pages().resolve(name);
            byte[] all = Files.readAllBytes(file);
            byte[] synced =
                Arrays.copyOf(all, syncedBytes.getOrDefault(file, (long) all.length).intValue());
            Files.write(
                left.pages().resolve(name), losesAll ? synced : Arrays.copyOf(synced, all.length));
          }
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        assertIntact(left);
      }
    }
  }

  @Test
  @Tag("campaign")
  void survivesAPowerCutAtEverySyncOfBlocksAndCollections() {
    PowerCuts power = new PowerCuts();
    try (OpenState open = open(power.disk)) {
      for (int height = 0; height < 12; height++) {
        grow(open, height % 5 != 0);
        power.cut();
        if (height == 7 || height == 11) {
          open.collect();
        }
      }
    }
    assertThat(store().pages().resolve("000001.pages")).doesNotExist();
  }

  private static List<Page> pages(long first, int count, int bytes) {
    return LongStream.range(first, first + count)
        .mapToObj(number -> new Page(number, ByteBuffer.allocate(bytes).putLong(number).array()))
        .toList();
  }

  @Test
  void findsAndPlacesEveryFlippedBitAndEveryCut() throws IOException {
    try (PageFiles files = new PageFiles(REAL, directory)) {
      PageFile shorter = files.append(PageFile.empty(1), pages(1, 2, 9));
      PageFile file = files.append(shorter, pages(3, 2, 12));
      Path path = files.path(file);
      byte[] intact = Files.readAllBytes(path);
      TreeSet<Integer> starts = new TreeSet<>(List.of(0, shorter.length()));
      files.readSlots(file).forEach(slot -> starts.add(slot.offset()));
      for (int bit = 0; bit < 8 * intact.length; bit++) {
        byte[] flipped = intact.clone();
        flipped[bit / 8] ^= (byte) (1 << (bit % 8));
        Files.write(path, flipped, StandardOpenOption.WRITE);
        assertDamage(files, file, starts.headSet(bit / 8, true).last());
      }
      for (int length = 0; length < intact.length; length++) {
        Files.write(path, Arrays.copyOf(intact, length));
        assertDamage(files, file, length);
        assertThatThrownBy(() -> files.verifyLength(file)).isInstanceOf(StoreDamage.class);
      }
      Files.delete(path);
      assertDamage(files, file, 0);
      // Another store's file has the same name and length.
      files.append(files.append(PageFile.empty(1), pages(1, 2, 12)), pages(3, 2, 9));
      assertDamage(files, file, 0);
    }
  }

  private static void assertDamage(PageFiles files, PageFile file, long offset) {
    files.releaseOpenFiles();
    for (Runnable reading :
        List.<Runnable>of(
            () -> files.verify(file),
            () ->
                LongStream.rangeClosed(1, file.last())
                    .forEach(number -> assertThat(files.find(file, number)).isPresent()))) {
      StoreDamage damage = catchThrowableOfType(StoreDamage.class, reading::run);
      assertThat(damage.file()).isEqualTo(files.path(file));
      assertThat(damage.offset()).isEqualTo(offset);
    }
  }

  @Test
  void theAuditFindsAFlippedBitAndAStartFindsACut() throws IOException {
    for (int opening = 0; opening < 2; opening++) {
      try (OpenState open = open(REAL)) {
        grow(open, false);
      }
    }
    Path file = store().pages().resolve("000001.pages");
    byte[] bytes = Files.readAllBytes(file);
    assertThat(StoreFiles.readDigest(file))
        .isPresent()
        .isNotEqualTo(StoreFiles.readDigest(file.resolveSibling("000002.pages")));
    bytes[bytes.length - 1] ^= 1;
    Files.write(file, bytes);
    assertThat(store().audit(any -> false).damages())
        .extracting(LevelFiles.Damage::file)
        .containsExactly(file);
    assertThat(store().audit(file::equals).damages()).isEmpty();

    Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
    assertThat(StoreFiles.readDigest(file)).isEmpty();
    assertThat(store().check(LevelFiles::checkBeforeOpening).damages()).hasSize(1);
    assertThatThrownBy(() -> open(REAL)).isInstanceOf(StoreDamage.class);
  }

  @Test
  void aFullFileIsFollowedByANewOne() {
    int count = 2 * AccountPages.APPEND_PAGES + 1;
    try (OpenState open = open(REAL)) {
      open.database.commit(batch -> open.pages.add(batch, pages(1, count, 1024), true));

      assertThat(open.list().files()).hasSize(2);
      assertThat(LongStream.rangeClosed(1, count))
          .allMatch(
              number -> ByteBuffer.wrap(open.pages.get(number).orElseThrow()).getLong() == number);
    }
  }

  @Test
  void aCollectionOnAFullDiskStillDeletesDeadFiles() {
    AtomicBoolean isFull = new AtomicBoolean();
    Disk disk =
        InterceptedDisk.of(
            REAL,
            (operation, path) -> {
              if (isFull.get() && operation.equals("write")) {
                throw new DiskFailure(operation, path, "full");
              }
            });
    try (OpenState open = open(disk)) {
      for (int height = 0; height < 20; height++) {
        grow(open, false);
        assertThat(open.pages.sealFilesUpTo(Long.MAX_VALUE)).hasSize(height + 1);
      }
      isFull.set(true);
      assertThatThrownBy(open::collect).isInstanceOf(DiskFailure.class);
      assertThat(REAL.list(store().pages())).hasSizeLessThan(20).hasSameSizeAs(open.list().files());

      isFull.set(false);
      open.collect();
      assertThat(REAL.list(store().pages())).hasSize(2);
    }
    assertIntact(store());
  }

  @Test
  void theNextCollectionDeletesTheFilesThatAFailedOneHasLeft() {
    AtomicBoolean refuses = new AtomicBoolean();
    Disk disk =
        InterceptedDisk.of(
            REAL,
            (operation, path) -> {
              if (refuses.get() && operation.equals("delete")) {
                throw new DiskFailure(operation, path, "refused");
              }
            });
    try (OpenState open = open(disk)) {
      IntStream.range(0, 12).forEach(height -> grow(open, false));
      refuses.set(true);
      assertThatThrownBy(open::collect).isInstanceOf(DiskFailure.class);

      refuses.set(false);
      open.collect();
      assertThat(REAL.list(store().pages())).hasSameSizeAs(open.list().files());
    }
  }

  @Test
  void aReadThatACollectionOvertakesFindsThePageInItsNewFile() {
    List<Runnable> beforeOpen = new ArrayList<>();
    Disk disk =
        InterceptedDisk.of(
            REAL,
            (operation, path) -> {
              if (operation.equals("open") && !beforeOpen.isEmpty()) {
                beforeOpen.removeFirst().run();
              }
            });
    try (OpenState open = open(disk)) {
      IntStream.range(0, 12).forEach(height -> grow(open, false));
      open.pages.releaseOpenFiles();
      beforeOpen.add(open::collect);

      assertThat(open.pages.get(open.list().lastPage())).isPresent();
      assertThat(store().pages().resolve("000001.pages")).doesNotExist();
    }
  }

  @Test
  void aLinkedCopyAndItsOriginalGrowIndependently() throws IOException {
    StoreFiles copy = new StoreFiles(directory.resolve("copy"));
    try (OpenState open = open(REAL)) {
      grow(open, false);
      store().copyWithHardLinksTo(copy.directory());
      grow(open, false);
      assertIntact(copy);
      grow(open, false);
    }
    assertIntact(store());
  }

  @Test
  void anInterruptedLoadBeginsAgain() {
    try (OpenState open = open(REAL)) {
      open.database.commit(batch -> open.pages.add(batch, pages(1, 100, 9), false));
      open.pages.clear();
      grow(open, false);
    }
    assertIntact(store());
  }

  @Test
  void aBlockRewritesTheListOnlyIfItBeginsAFile() {
    try (OpenState open = open(REAL)) {
      grow(open, false);
      byte[] list = open.database.get(BlockKeys.PAGE_FILES).orElseThrow();
      grow(open, false);
      assertThat(open.database.get(BlockKeys.PAGE_FILES).orElseThrow()).isEqualTo(list);
    }
    assertIntact(store());
  }

  @Test
  void aCollectionKeepsExactlyTheLivePages() {
    int count = 20_000;
    List<Long> live = random.longs(1, count).distinct().limit(50).sorted().boxed().toList();
    List<Stored> roots =
        live.stream().map(number -> new Stored(number, Sha256.plain(Bytes.EMPTY))).toList();
    try (OpenState open = open(REAL)) {
      open.database.commit(
          batch -> open.pages.add(batch, pages(1, live.getLast().intValue(), 8), false));
      for (int run = 0; run < 2; run++) {
        new PageCollector(open.pages, page -> new StateNode.Empty(), roots, pause -> {}, () -> 0)
            .run();
        List<PageFiles.Slot> kept =
            open.pages.readAndReportDamage(
                files -> files.readSlots(open.list().files().getFirst()));
        assertThat(kept).extracting(PageFiles.Slot::number).isEqualTo(live);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 1000000, 4", "5, 1000000, 2", "8, 1000000, 0", "0, 1000, 0"})
  void markingPausesOnlyWhileItIsAheadOfTheBlocksAndTheDiskHasRoom(
      int writtenSteps, long roomBytes, int expectedPauses) {
    int live = 4 * PageCollector.STEP_PAGES;
    List<Stored> roots =
        LongStream.rangeClosed(1, live)
            .mapToObj(number -> new Stored(number, Sha256.plain(Bytes.EMPTY)))
            .toList();
    List<Duration> pauses = new ArrayList<>();
    try (OpenState open = open(REAL)) {
      open.database.commit(batch -> open.pages.add(batch, pages(1, live, 8), false));
      PageCollector collector =
          new PageCollector(
              open.pages,
              page -> new StateNode.Empty(),
              roots,
              pauses::add,
              () -> PageCollector.SPARE_BYTES + roomBytes);
      open.database.commit(
          batch ->
              open.pages.add(
                  batch, pages(live + 1, writtenSteps * PageCollector.STEP_PAGES, 8), false));

      assertThat(collector.run().live()).isEqualTo(live);
    }
    assertThat(pauses).hasSize(expectedPauses);
  }

  @Test
  void anHeirTakesNoFileThatIsCutShort() throws IOException {
    try (OpenState source = open(REAL);
        OpenState heir = new OpenState(directory.resolve("heir"), KEPT)) {
      grow(source, false);
      Files.write(store().pages().resolve("000001.pages"), new byte[1]);
      assertThatThrownBy(
              () ->
                  heir.pages.sharePagesFrom(
                      source.pages, source.list().lastPage(), (file, link) -> {}))
          .isInstanceOf(StoreDamage.class);
    }
  }
}
