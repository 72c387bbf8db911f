package org.alphadelta.storage.chain.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.alphadelta.TestFiles;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.harness.Directories;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.storage.chain.AccountPages;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.OpenState;
import org.alphadelta.storage.chain.RecordAudit;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.disk.FileCopy;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelCopy;
import org.alphadelta.storage.leveldb.LevelDatabase;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBFactory;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.impl.DbImpl;
import org.iq80.leveldb.impl.Iq80DBFactory;
import org.iq80.leveldb.util.Slices;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Damage that LevelDB's own checksums miss. The store has pruned blocks and pruned states. */
@Tag("slow")
@Isolated("chooses the LevelDB engine of the process")
class DamagedRecordsTest {
  private static final Committee COMMITTEE = Actors.committee(4, 1);
  private static final Retention SHORT = new Retention(1, 2, 0);
  private static final int HEIGHT = 4;
  private static final Hash UNKNOWN = Hash.of(new byte[Hash.LENGTH]);

  @TempDir private Path directory;
  private final TestChains chains = new TestChains(COMMITTEE, 0);
  private final List<StoreDamage> reported = new ArrayList<>();

  @AfterEach
  void useTheNativeEngine() {
    System.clearProperty(LevelEngine.PROPERTY);
  }

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void refusesABlockWhoseFlippedBitWasCompacted(LevelEngine engine) throws IOException {
    use(engine);
    Path store = grow(HEIGHT);
    SortedMap<Bytes, byte[]> records = records(store);
    flipTheCertificate(store);
    // Like another program, this does not ask for paranoid checks.
    DBFactory factory = engine == LevelEngine.JAVA ? Iq80DBFactory.factory : JniDBFactory.factory;
    try (DB db = factory.open(store.toFile(), new Options())) {
      // A new table that spans all keys makes the compaction rewrite the damaged table.
      for (Bytes key : List.of(records.firstKey(), records.lastKey())) {
        db.put(key.toArray(), records.get(key));
      }
      compact(db);
    }
    assertThat(LevelFiles.checkTables(store).damages()).as("LevelDB's checksums").isEmpty();
    try (LevelBlockStore opened = open(store)) {
      assertThatThrownBy(() -> opened.block(3)).isInstanceOf(StoreDamage.class);
      assertThatThrownBy(() -> opened.readSyncResponse(3, 1)).isInstanceOf(StoreDamage.class);
      assertThat(opened.certifiedBlock(4)).contains(chains.alphaBlocks.get(3));
    }
    assertThat(reported).hasSize(2);
    assertThat(RecordAudit.check(store).damages()).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void refusesABlockInADamagedTable(LevelEngine engine) throws IOException {
    use(engine);
    Path store = grow(HEIGHT);
    edit(store, db -> {});
    flipTheCertificate(store);

    assertThatThrownBy(() -> answers(store)).isInstanceOf(StoreDamage.class);
    assertThat(reported).hasSize(1);
  }

  /** Each record in turn is changed, swapped, lost, or replaced by its older version. */
  @Test
  void findsEveryKindOfDamageInEveryRecord() throws IOException {
    SortedMap<Bytes, byte[]> older = records(grow(2));
    Path store = grow(HEIGHT);
    SortedMap<Bytes, byte[]> records = records(store);
    Directories.copy(store, directory.resolve("intact"));
    assertThat(answers(directory.resolve("intact"))).isNotEmpty();
    assertThat(RecordAudit.check(store).damages()).isEmpty();
    assertThat(reported).isEmpty();

    byte[] other = records.get(records.firstKey());
    char kind = 0;
    for (Map.Entry<Bytes, byte[]> record : records.reversed().entrySet()) {
      byte[] key = record.getKey().toArray();
      byte[] value = record.getValue();
      byte[] neighbour = other;
      other = value;
      // The last record of each kind stands for the others.
      if (key[0] == kind && kind != 'm') {
        continue;
      }
      kind = (char) key[0];
      assertThat(assertFound(store, key, db -> db.put(key, flipped(value, 0)))).isTrue();
      assertThat(assertFound(store, key, db -> db.put(key, neighbour))).isTrue();
      assertThat(assertFound(store, key, db -> db.delete(key)))
          .isEqualTo(BlockKeys.hasChecksumCopy(key));
    }
    for (byte[] key :
        List.of(BlockKeys.HEAD, BlockKeys.DROPPED, BlockKeys.SEGMENTS, BlockKeys.stateRoots(2))) {
      assertThat(assertFound(store, key, db -> db.put(key, older.get(Bytes.of(key))))).isTrue();
    }
    byte[] committee = BlockKeys.committee(COMMITTEE.hash());
    assertFound(
        store,
        committee,
        db -> {
          db.delete(committee);
          db.delete(BlockKeys.checksumCopy(committee));
        });
  }

  @Test
  void findsAWaitingPageThatIsChangedOrLost() throws IOException {
    Path store = grow(HEIGHT);
    SortedMap<Bytes, byte[]> pages =
        records(store).headMap(Bytes.of(AccountPages.levelDbPageKey(Long.MAX_VALUE)));
    byte[] key = pages.lastKey().toArray();
    List<Consumer<DB>> damages =
        List.of(db -> db.put(key, flipped(pages.get(pages.lastKey()), 0)), db -> db.delete(key));
    for (Consumer<DB> damage : damages) {
      edit(store, damage);

      assertThat(new StoreFiles(store).check(LevelFiles::checkBeforeOpening).damages()).hasSize(1);
      assertThatThrownBy(() -> answers(store)).isInstanceOf(StoreDamage.class);
    }
    assertThat(reported).hasSize(2);
  }

  @Test
  void findsAccountsThatHaveLostTheirBlocks() {
    StoreFiles store = new StoreFiles(grow(HEIGHT));
    new FileTree(new FileDisk(), store.directory()).deleteAllBut("pages");

    assertThat(store.check(LevelFiles::checkBeforeOpening).damages()).hasSize(1);
  }

  @Test
  void aCopyThatACollectionOvertakesIsFoundAndRepeated() throws IOException {
    StoreFiles store = new StoreFiles(grow(HEIGHT));
    StoreFiles copy = new StoreFiles(directory.resolve("copy"));
    List<Path> copied = new ArrayList<>();
    store.copyTo(
        copy.directory(),
        (from, to) -> {
          new LevelCopy(from, to).updateWithLinks();
          if (copied.isEmpty()) {
            assertThat(OpenState.collect(grow(HEIGHT + 1))).isNotEmpty();
          }
          copied.add(from);
        },
        FileCopy::linkOrCopy);

    assertThat(copied).hasSize(2);
    assertThat(copy.audit(file -> false).damages()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void aPrunedStateIsNoDamage(LevelEngine engine) {
    use(engine);
    Path collected = grow(HEIGHT);
    assertThat(OpenState.collect(collected)).doesNotContain(1L);
    assertThat(new StoreFiles(collected).check(RecordAudit::check).damages()).isEmpty();
    try (LevelBlockStore store = open(collected)) {
      ChainState genesis = store.initialize(chains.alpha.origin()).state();
      assertThatThrownBy(() -> genesis.account(Actors.v(1)))
          .isInstanceOf(IllegalArgumentException.class);
    }
    assertThat(reported).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void aWriterMayReuseItsArrays(LevelEngine engine) {
    use(engine);
    try (CheckedRecords records =
        CheckedRecords.open(directory, LevelEngine.Tuning.PLAIN, reported::add)) {
      byte[] key = BlockKeys.block(1);
      byte[] value = {1, 2, 3};
      records.commit(batch -> batch.put(key, value));
      Arrays.fill(key, (byte) 0);
      Arrays.fill(value, (byte) 0);
      records.get(BlockKeys.block(1)).orElseThrow()[0] = 9;

      assertThat(records.get(BlockKeys.block(1)).orElseThrow()).containsExactly(1, 2, 3);
    }
  }

  /** Between two lookups, both keys are overwritten until their first versions are compacted. */
  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void aReadThatOverlapsCompactionSeesOneVersion(LevelEngine engine) {
    use(engine);
    byte[] one = {'a'};
    byte[] two = {'c'};
    try (LevelDatabase database = LevelDatabase.open(directory)) {
      database.commit(batch -> batch.put(one, new byte[] {0}).put(two, new byte[] {0}));
      AtomicBoolean first = new AtomicBoolean(true);
      Runnable overwrite =
          () -> {
            // Each batch fills the write buffer, and four tables start a compaction.
            for (byte i = 1; i <= 8; i++) {
              byte[] version = {i};
              database.commit(
                  batch ->
                      batch
                          .put(one, version)
                          .put(
                              new byte[] {'b'},
                              new byte[engine == LevelEngine.NATIVE ? 8 << 20 : 4 << 20])
                          .put(two, version));
            }
          };

      List<Optional<Bytes>> read =
          database.readConsistently(
              get -> {
                Optional<Bytes> before = get.apply(one).map(Bytes::of);
                if (first.getAndSet(false)) {
                  CompletableFuture.runAsync(overwrite).join();
                }
                return List.of(before, get.apply(two).map(Bytes::of));
              },
              result -> false);

      assertThat(read).containsOnly(Optional.of(Bytes.of((byte) 8)));
    }
  }

  @Test
  void aReaderSeesNoDamageWhileTheJavaEngineCompacts() {
    use(LevelEngine.JAVA);
    try (CheckedRecords records =
        CheckedRecords.open(directory, LevelEngine.Tuning.PLAIN, reported::add)) {
      byte[] uncached = BlockKeys.header(1);
      records.commit(
          batch ->
              batch
                  .put(BlockKeys.HEAD, BlockKeys.encodeNumber(0))
                  .put(uncached, BlockKeys.encodeNumber(0)));
      CompletableFuture<Void> writer =
          CompletableFuture.runAsync(
              () -> {
                for (long i = 1; i <= 40; i++) {
                  byte[] height = BlockKeys.encodeNumber(i);
                  byte[] block = BlockKeys.block(i % 3);
                  records.commit(
                      batch ->
                          batch
                              .put(BlockKeys.HEAD, height)
                              .put(uncached, height)
                              .put(block, new byte[1 << 20]));
                }
              });
      long seen = 0;
      while (!writer.isDone()) {
        long height = BlockKeys.decodeNumber(records.get(BlockKeys.HEAD).orElseThrow());
        assertThat(height).isGreaterThanOrEqualTo(seen);
        assertThat(records.get(BlockKeys.transaction(UNKNOWN))).isEmpty();
        seen = BlockKeys.decodeNumber(records.get(uncached).orElseThrow());
        assertThat(seen).isGreaterThanOrEqualTo(height);
      }
      writer.join();
    }
    assertThat(reported).isEmpty();
  }

  /**
   * Damages a copy of the store, and asserts that a read notices. Returns whether the audit notices
   * too.
   */
  private boolean assertFound(Path store, byte[] key, Consumer<DB> damage) throws IOException {
    Path copy = directory.resolve("copy");
    Directories.copy(store, copy);
    edit(copy, damage);
    boolean audited = !RecordAudit.check(copy).damages().isEmpty();
    reported.clear();
    assertThatThrownBy(() -> answers(copy), BlockKeys.describe(key))
        .as(BlockKeys.describe(key))
        .isInstanceOf(StoreDamage.class);
    assertThat(reported).hasSize(1);
    Directories.delete(copy);
    return audited;
  }

  /** Reads everything that the store offers, also unknown keys, and then appends a block. */
  private List<Object> answers(Path path) {
    try (LevelBlockStore store = open(path)) {
      List<Object> answers = new ArrayList<>();
      answers.add(store.initialize(chains.alpha.origin()));
      for (int height = 1; height <= HEIGHT; height++) {
        CertifiedBlock block = chains.alphaBlocks.get(height - 1);
        answers.add(store.block(height));
        answers.add(store.header(height));
        answers.add(store.subtrees(height));
        answers.add(store.proveAncestor(height, HEIGHT));
        answers.add(store.block(block.block().hash()));
        answers.add(store.transaction(block.block().transactions().getFirst().id()));
        store
            .state(height)
            .ifPresent(
                state -> state.trees().forEach(t -> t.leaves().forEachRemaining(answers::add)));
      }
      answers.addAll(List.of(store.splitProof(), store.committee(COMMITTEE.hash())));
      answers.addAll(List.of(store.block(UNKNOWN), store.transaction(UNKNOWN)));
      answers.addAll(List.of(store.committee(UNKNOWN), store.readSyncResponse(Long.MAX_VALUE, 1)));
      grow(store, HEIGHT + 1);
      return answers;
    }
  }

  private void flipTheCertificate(Path store) throws IOException {
    Path table = TestFiles.firstLiveTable(store);
    byte[] bytes = Files.readAllBytes(table);
    byte[] signature =
        chains
            .alphaBlocks
            .get(2)
            .certificate()
            .signatures()
            .getFirst()
            .signature()
            .bytes()
            .toArray();
    int at =
        new String(bytes, StandardCharsets.ISO_8859_1)
            .indexOf(new String(signature, StandardCharsets.ISO_8859_1));
    Files.write(table, flipped(bytes, at));
  }

  private static byte[] flipped(byte[] bytes, int at) {
    byte[] changed = bytes.clone();
    changed[at] ^= 1;
    return changed;
  }

  private static void compact(DB db) {
    if (db instanceof DbImpl java) {
      java.flushMemTable();
      java.compactRange(
          0, Slices.wrappedBuffer(new byte[] {0}), Slices.wrappedBuffer(new byte[] {'z'}));
    } else {
      db.compactRange(new byte[] {0}, new byte[] {'z'});
    }
  }

  private static SortedMap<Bytes, byte[]> records(Path store) throws IOException {
    SortedMap<Bytes, byte[]> records = new TreeMap<>();
    try (DB db = LevelEngine.current().open(store);
        DBIterator all = db.iterator()) {
      all.seekToFirst();
      all.forEachRemaining(entry -> records.put(Bytes.of(entry.getKey()), entry.getValue()));
    }
    return records;
  }

  private static void edit(Path store, Consumer<DB> edit) throws IOException {
    try (DB db = LevelEngine.current().open(store)) {
      edit.accept(db);
    }
  }

  private static void use(LevelEngine engine) {
    System.setProperty(LevelEngine.PROPERTY, engine == LevelEngine.JAVA ? "off" : "on");
  }

  private LevelBlockStore open(Path store) {
    return LevelBlockStore.open(new FileDisk(), store, SHORT, reported::add);
  }

  private Path grow(int height) {
    Path path = directory.resolve("store");
    try (LevelBlockStore store = open(path)) {
      // Pruning runs in the background. Waiting for it gives the same writes in every run.
      while (store.height() < height) {
        grow(store, (int) store.height() + 1);
        store.prune();
      }
    }
    return path;
  }

  private void grow(LevelBlockStore store, int height) {
    ChainOrigin origin = store.initialize(chains.alpha.origin());
    for (int next = (int) store.height() + 1; next <= height; next++) {
      if (chains.alphaBlocks.size() < next) {
        Pairs.include(chains, 1 + next % 2, TestChains.pay(Actors.v(2 - next % 2), 1));
      }
      ChainHead head = ChainHead.restore(origin, store);
      LedgerStep step =
          Ledger.apply(head, chains.alphaBlocks.get(next - 1), chains.view, TestChains.VERIFIER);
      ((LedgerStep.Applied) step).storeIn(store);
    }
  }
}
