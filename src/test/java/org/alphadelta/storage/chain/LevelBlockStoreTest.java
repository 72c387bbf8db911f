package org.alphadelta.storage.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.alphadelta.TestFiles;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.TransactionLocation;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.alphadelta.storage.leveldb.LevelEntries;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("chooses the LevelDB engine of the process")
class LevelBlockStoreTest {
  private static final Committee COMMITTEE = Actors.committee(4, 1);

  @TempDir Path directory;
  private final TestChains chains = new TestChains(COMMITTEE, 0);

  @BeforeEach
  @AfterEach
  void useTheNativeEngine() {
    System.clearProperty(LevelEngine.PROPERTY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"on", "off"})
  void givesBackBlocksTransactionsCommitteesAndStateAfterReopening(String engine) {
    System.setProperty(LevelEngine.PROPERTY, engine);
    try (LevelBlockStore store = open("a")) {
      grow(store, 8);
      assertHolds(store, 8);
    }
    try (LevelBlockStore again = open("a")) {
      assertHolds(again, 8);
      grow(again, 11);
    }
    try (LevelBlockStore archive = LevelBlockStore.open(directory.resolve("a"))) {
      assertHolds(archive, 11);
    }
  }

  @Test
  void resumesAfterAKillAtAnyBlock() throws IOException {
    List<Path> killed = new ArrayList<>();
    try (LevelBlockStore store = open("running")) {
      store.initialize(chains.alpha.origin());
      killed.add(copy("running", "killed-0"));
      for (int height = 1; height <= 12; height++) {
        grow(store, height);
        killed.add(copy("running", "killed-" + height));
      }
    }
    for (int height = 0; height <= 12; height++) {
      try (LevelBlockStore store = LevelBlockStore.open(killed.get(height))) {
        assertThat(store.height()).isEqualTo(height);
        ChainHead head = ChainHead.restore(chains.alpha.origin(), store);
        assertThat(head).isEqualTo(chains.alphaHeads.get(height));
      }
    }
  }

  @Test
  void dropsATornLastBlockAndSaysSo() throws IOException {
    try (LevelBlockStore store = open("running")) {
      grow(store, 3);
      Path copy = copy("running", "before");
      long before = Files.size(TestFiles.first(copy, ".log"));
      grow(store, 4);
      copy = copy("running", "after");
      byte[] log = Files.readAllBytes(TestFiles.first(copy, ".log"));
      int end = endOf(log);
      for (int cut =
              endOf(Files.readAllBytes(TestFiles.first(directory.resolve("before"), ".log"))) + 1;
          cut < end;
          cut += 97) {
        Path torn = copy("running", "torn-" + cut);
        Files.write(TestFiles.first(torn, ".log"), java.util.Arrays.copyOf(log, cut));
        assertThat(LevelFiles.checkBeforeOpening(torn).torn()).as("cut at " + cut).hasSize(1);
        try (LevelBlockStore found = LevelBlockStore.open(torn)) {
          assertThat(found.height()).as("cut at " + cut).isEqualTo(3);
          assertThat(ChainHead.restore(chains.alpha.origin(), found))
              .isEqualTo(chains.alphaHeads.get(3));
        }
      }
      assertThat(before).isPositive();
    }
  }

  @Test
  void refusesToOpenWhenABitOfAStoredBlockChanged() throws IOException {
    try (LevelBlockStore store = open("running")) {
      grow(store, 3);
    }
    Path log = TestFiles.first(directory.resolve("running"), ".log");
    byte[] bytes = Files.readAllBytes(log);
    bytes[bytes.length / 2] ^= 16;
    Files.write(log, bytes);
    assertThatThrownBy(() -> open("running"))
        .isInstanceOf(StoreDamage.class)
        .hasMessageContaining("at byte " + bytes.length / 2);
  }

  @Test
  void refusesABlockThatIsNotTheNext() {
    try (LevelBlockStore store = open("a")) {
      assertThatThrownBy(() -> append(store)).hasMessageContaining("no genesis");
      grow(store, 2);
      CertifiedBlock second = chains.alphaBlocks.get(1);
      store.append(second, COMMITTEE, chains.alphaHeads.get(2).state());
      assertThat(store.height()).isEqualTo(2);
      chains.alphaTo(4);
      assertThatThrownBy(
              () -> store.append(chains.alphaBlocks.get(3), COMMITTEE, chains.alpha.state()))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("found height 4")
          .hasMessageContaining("expected 3");
      assertThatThrownBy(
              () ->
                  store.append(
                      chains.alphaBlocks.get(2), Actors.committee(1, 0), chains.alpha.state()))
          .isInstanceOf(IllegalStateException.class);
      assertThat(store.height()).isEqualTo(2);
    }
  }

  /** Every block writes a page, and a collection is due after 32 pages for each kept state. */
  @Test
  void collectsPagesThatNoRetainedHeightNeeds() {
    int kept = 1;
    try (LevelBlockStore store =
        LevelBlockStore.open(directory.resolve("a"), new Retention(kept, 0, 0))) {
      for (int height = 1; height <= 40; height++) {
        grow(store, height);
        awaitCollections();
      }
      assertThat(store.files().pages().resolve("000001.pages")).doesNotExist();
    }
    try (OpenState state = new OpenState(directory.resolve("a"), Retention.STANDARD)) {
      assertThat(state.numbers()).hasSizeLessThan(30);
    }
    try (LevelBlockStore store = open("a")) {
      assertThat(ChainHead.restore(chains.alpha.origin(), store)).isEqualTo(chains.alpha);
      assertThat(store.state().account(Actors.v(2)))
          .isEqualTo(chains.alpha.state().account(Actors.v(2)));
      int oldest = (int) store.height() - kept;
      assertThat(store.state(oldest).orElseThrow().account(Actors.v(2)))
          .isEqualTo(chains.alphaHeads.get(oldest).state().account(Actors.v(2)));
      assertThat(List.of(0L, oldest - 1L, store.height() + 1))
          .allMatch(height -> store.state(height).isEmpty());
    }
  }

  @Test
  void aNearlyFullDiskStartsACollectionEarly() {
    assertThat(countBlocksUntilCollection(Integer.MAX_VALUE))
        .isLessThan(countBlocksUntilCollection(0) / 2);
  }

  private long countBlocksUntilCollection(int warnMib) {
    try (LevelBlockStore store = openKeepingOneState(new FileDisk(), new Upkeep(), warnMib)) {
      grow(store, 0);
      Path oldest = store.files().pages().resolve("000001.pages");
      boolean wasWritten = false;
      while ((!wasWritten || Files.exists(oldest)) && store.height() < 40) {
        wasWritten |= Files.exists(oldest);
        append(store);
        awaitCollections();
      }
      return store.height();
    }
  }

  @Test
  void aFailedCollectionIsReportedAndTheNextStartRepeatsIt() {
    Upkeep upkeep = new Upkeep();
    Disk refusing =
        InterceptedDisk.of(
            new FileDisk(),
            (operation, path) -> {
              if (Thread.currentThread().getName().equals("page-collector")) {
                throw new DiskFailure(operation, path, "refused");
              }
            });
    try (LevelBlockStore store = openKeepingOneState(refusing, upkeep, 0)) {
      grow(store, 40);
      awaitCollections();
      assertThat(upkeep.failures())
          .map(Upkeep.Failure::task)
          .containsExactly(UpkeepTask.COLLECTION);
    }
    try (LevelBlockStore store = openKeepingOneState(new FileDisk(), upkeep, 0)) {
      assertThat(store.files().pages().resolve("000001.pages")).exists();
      store.startMaintenance(() -> {});
      awaitCollections();
      assertThat(store.files().pages().resolve("000001.pages")).doesNotExist();
      assertThat(upkeep.failures()).isEmpty();
    }
  }

  private LevelBlockStore openKeepingOneState(Disk disk, Upkeep upkeep, int warnMib) {
    return LevelBlockStore.open(
        disk,
        directory.resolve("warn-" + warnMib),
        new Retention(1, 0, 0),
        damage -> {},
        upkeep,
        warnMib);
  }

  /**
   * Each opening adds a table. LevelDB merges a small one after 100 lookups that pass through it.
   */
  @Test
  void appendingBlocksMergesNoTables() {
    for (int height : List.of(1, 2, 32)) {
      try (LevelBlockStore store = LevelBlockStore.open(directory, new Retention(2, 0, 0))) {
        ChainHead head = ChainHead.restore(store.initialize(chains.alpha.origin()), store);
        while (head.height() < height) {
          LedgerStep step =
              Ledger.apply(head, chains.alphaBlock(), chains.view, TestChains.VERIFIER);
          head = ((LedgerStep.Applied) step).storeIn(store);
        }
      }
    }

    assertThat(directory.resolve("LOG"))
        .content(StandardCharsets.UTF_8)
        .doesNotContain("Compacting");
  }

  @Test
  void theJavaEngineReadsCompressedTables() {
    try (LevelBlockStore store = open("a")) {
      grow(store, 8);
    }
    open("a").close();
    assertThat(RecordAudit.check(directory.resolve("a")).damages()).isEmpty();

    System.setProperty(LevelEngine.PROPERTY, "off");
    try (LevelBlockStore store = open("a")) {
      assertHolds(store, 8);
    }
  }

  private int stateNodes(String name) {
    Set<Bytes> seen = new HashSet<>();
    int[] count = {0};
    LevelEntries.walk(
        directory.resolve(name),
        new LevelEntries.Range(BlockKeys.stateNode(0, 0), BlockKeys.stateNode(1, 0)),
        entry -> {
          boolean newest = seen.add(Bytes.of(entry.key()));
          count[0] += newest && entry.value().isPresent() ? 1 : 0;
          return true;
        });
    return count[0];
  }

  @Test
  void refusesAnotherGenesis() {
    try (LevelBlockStore store = open("a")) {
      store.initialize(chains.alpha.origin());
      store.initialize(chains.alpha.origin());
      assertThatThrownBy(() -> store.initialize(chains.delta.origin()))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("belongs to genesis");
    }
  }

  @Test
  void refusesUseAfterClosing() {
    LevelBlockStore store = open("a");
    store.initialize(chains.alpha.origin());
    store.close();
    store.close();
    assertThatThrownBy(() -> store.committee(COMMITTEE.hash()))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("closed");
  }

  private LevelBlockStore open(String name) {
    return LevelBlockStore.open(directory.resolve(name));
  }

  /** Blocks with one payment each, as the ledger stores them. */
  private void grow(LevelBlockStore store, int height) {
    store.initialize(chains.alpha.origin());
    while (store.height() < height) {
      append(store);
    }
  }

  private void append(LevelBlockStore store) {
    int next = (int) store.height() + 1;
    if (chains.alphaBlocks.size() < next) {
      Pairs.include(chains, 1 + next % 2, TestChains.pay(Actors.v(2 - next % 2), 1));
    }
    ChainHead head = ChainHead.restore(chains.alpha.origin(), store);
    LedgerStep step =
        Ledger.apply(head, chains.alphaBlocks.get(next - 1), chains.view, TestChains.VERIFIER);
    ((LedgerStep.Applied) step).storeIn(store);
  }

  private void assertHolds(LevelBlockStore store, int height) {
    assertThat(store.height()).isEqualTo(height);
    ChainHead head = chains.alphaHeads.get(height);
    assertThat(ChainHead.restore(head.origin(), store)).isEqualTo(head);
    assertThat(store.committee(COMMITTEE.hash())).contains(COMMITTEE);
    assertThat(store.block(0)).isEmpty();
    assertThat(store.block(height + 1)).isEmpty();
    for (int at = 1; at <= height; at++) {
      CertifiedBlock block = chains.alphaBlocks.get(at - 1);
      Hash id = block.block().transactions().get(0).id();
      assertThat(store.certifiedBlock(at)).contains(block);
      assertThat(store.header(at)).contains(block.block().header());
      assertThat(store.block(block.block().hash())).contains(CommittedBlock.of(block));
      assertThat(store.transaction(id)).contains(new TransactionLocation(at, 0));
      for (Hash hash : List.of(id, block.block().hash())) {
        assertThat(store.findHashesByPrefix(hash.bytes().slice(0, 4), 2)).containsExactly(hash);
      }
    }
    assertThat(store.transaction(Hash.of(new byte[32]))).isEmpty();
    assertThat(store.block(Hash.of(new byte[32]))).isEmpty();
    assertThat(new StoredAlphaView(head.origin(), store).newest().hash()).isEqualTo(head.hash());
  }

  private Path copy(String from, String to) {
    Directories.copy(directory.resolve(from), directory.resolve(to));
    return directory.resolve(to);
  }

  /** Returns the offset at which the preallocated zeros begin. */
  private static int endOf(byte[] log) {
    int end = log.length;
    while (end > 0 && log[end - 1] == 0) {
      end--;
    }
    return end;
  }

  /** An append starts no collection while the previous one runs. */
  private static void awaitCollections() {
    Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("page-collector"))
        .forEach(Uninterruptibles::joinUninterruptibly);
  }
}
