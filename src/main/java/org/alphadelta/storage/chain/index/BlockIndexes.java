package org.alphadelta.storage.chain.index;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.protocol.ledger.AccountIndex;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.TransactionLocation;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.StoreClosed;
import org.alphadelta.storage.disk.StoreDamage;
import org.iq80.leveldb.WriteBatch;

/**
 * Finds a store's blocks by hash, by transaction and by account. A lookup gives the right answer or
 * throws {@link IndexUnavailable}. A background thread runs while the indexes need work, so a new
 * block never waits for them. Source: docs/design.md#indexes.
 *
 * <p>Pruning moves an id from the {@link DerivedIndex} to the {@link PrunedIds}, and to LevelDB if
 * its block is kept for ever. Lookups go in the same direction, so they cannot miss a moving id.
 */
public final class BlockIndexes {
  public static final String HASHES = "index/hashes";
  public static final String ACCOUNTS = "index/accounts";

  /** The number of transactions at which a run in memory is full. It then takes about 1.5 MB. */
  static final int RUN_WEIGHT = 32_000;

  /** After failed work, lookups and new blocks start no more for this long. */
  private static final long RETRY_MILLIS = 10_000;

  /**
   * The store whose blocks are indexed.
   *
   * @param records reads a record of its LevelDB
   * @param keys lists the keys there that begin with a prefix, up to a limit
   */
  record Source(
      BlockStore blocks,
      LongFunction<BitSet> newAccounts,
      Function<byte[], Optional<byte[]>> records,
      BiFunction<Bytes, Integer, List<Bytes>> keys) {}

  /** How large runs in memory get, and where and by which clock the work on them runs. */
  record Schedule(int runWeight, Executor background, MonotonicClock clock, Upkeep upkeep) {}

  private final Path directory;
  private final Source source;
  private final BlockStore store;
  private final MonotonicClock clock;
  private final Executor background;
  private final Upkeep upkeep;
  private final DerivedIndex hashes;
  private final Optional<DerivedIndex> accounts;
  private final List<DerivedIndex> derived;
  private final PrunedIds prunedIds;

  /** Held while files of the derived indexes change. */
  private final Object working = new Object();

  /** Whether a background task has been started and does not work yet. */
  private final AtomicBoolean isQueued = new AtomicBoolean();

  private volatile long retryAtMillis;
  private volatile boolean hasFailed;
  private volatile boolean isClosed;

  BlockIndexes(Disk disk, Path directory, Source source, boolean byAccount, Schedule schedule) {
    this.directory = directory;
    this.source = source;
    this.store = source.blocks();
    this.clock = schedule.clock();
    this.retryAtMillis = clock.millis();
    this.background = schedule.background();
    this.upkeep = schedule.upkeep();
    this.hashes =
        new DerivedIndex(
            new RunFolder(disk, directory.resolve(HASHES), BlockIndexes::logDamage),
            store,
            store::prunedHeight,
            BlockIndexes::hashEntriesOf,
            schedule.runWeight());
    this.accounts =
        byAccount
            ? Optional.of(
                new DerivedIndex(
                    new RunFolder(disk, directory.resolve(ACCOUNTS), BlockIndexes::logDamage),
                    store,
                    this::accountIndexFloorHeight,
                    BlockIndexes::accountEntriesOf,
                    schedule.runWeight()))
            : Optional.empty();
    this.derived = Stream.concat(Stream.of(hashes), accounts.stream()).toList();
    this.prunedIds = new PrunedIds(disk, directory, PrunedIds.REMEMBERED, this::reportLoss);
  }

  /** Creates the indexes of a store, and reads nothing yet. */
  public static BlockIndexes of(
      Disk disk,
      CheckedRecords database,
      BlockStore store,
      LongFunction<BitSet> newAccounts,
      Retention retention,
      Upkeep upkeep) {
    return new BlockIndexes(
        disk,
        database.directory(),
        new Source(
            store,
            newAccounts,
            database::get,
            (prefix, limit) -> database.listKeys(prefix, prefix, limit)),
        retention.accountIndex(),
        new Schedule(
            RUN_WEIGHT,
            work -> Thread.ofPlatform().daemon().name("block-index").start(work),
            MonotonicClock.system(),
            upkeep));
  }

  private static Stream<IndexEntry> hashEntriesOf(Block block) {
    return Stream.concat(
        Stream.of(IndexEntry.ofBlock(block.hash().bytes(), block.height())),
        IndexEntry.ofTransactions(block));
  }

  private static Stream<IndexEntry> accountEntriesOf(Block block) {
    return block.transactions().stream()
        .flatMap(signed -> AccountIndex.parties(signed).stream())
        .map(owner -> IndexEntry.ofBlock(owner.bytes(), block.height()));
  }

  private static void logDamage(StoreDamage damage) {
    LogCode.STORAGE_INDEX_DAMAGED.log(
        "{}; the node indexes these blocks again", damage.getMessage());
  }

  private void reportLoss(StoreDamage damage) {
    upkeep.reportFailure(UpkeepTask.PRUNED_IDS, directory, damage);
  }

  /** Loads the indexes once the store can be read. It starts no thread. */
  public void open() {
    // A store without a genesis has pruned nothing, so no run is compared with this hash.
    Hash genesis = genesis().orElse(Hash.of(new byte[Hash.LENGTH]));
    prunedIds
        .openAndListLostRanges(genesis, store.prunedHeight())
        .forEach(gap -> reportLoss(PrunedIds.lostIdsError(directory, gap)));
    derived.forEach(DerivedIndex::open);
  }

  private Optional<Hash> genesis() {
    return source.records().apply(BlockKeys.ORIGIN).map(Hash::of);
  }

  /** Notes that a store begins with a snapshot. Call it before the commit of its first block. */
  public void recordSnapshotStart(Hash genesis, long height) {
    prunedIds.resetAtHeight(genesis, height);
  }

  /**
   * Adds the next blocks in memory. Call it after their commit, before the store's height rises.
   */
  public void add(List<Block> blocks) {
    if (hasFailed && clock.millis() >= retryAtMillis) {
      postponeIndexing();
      startIndexing();
    }
    for (Block block : blocks) {
      for (DerivedIndex index : derived) {
        if (index.add(block)) {
          startIndexing();
        }
      }
    }
  }

  /** Durably remembers the transactions up to a height. Call it before their blocks are pruned. */
  public void saveTransactionIdsBeforePruning(long height) {
    prunedIds.saveIdsUpTo(store, genesis().orElseThrow(), height);
  }

  /** Writes the entries of a block that pruning keeps for ever. */
  public static void putPermanentEntries(WriteBatch batch, Block block) {
    batch.put(BlockKeys.heightOf(block.hash()), BlockKeys.encodeNumber(block.height()));
    IndexEntry.ofTransactions(block)
        .forEach(
            entry ->
                batch.put(
                    BlockKeys.transaction(new Hash(entry.key())),
                    BlockKeys.encodeLocation(entry.transaction().orElseThrow())));
  }

  /** Returns the height of a block, which may be pruned. */
  public Optional<Long> findHeight(Hash block) {
    return lookUpOrStartIndexing(
        () ->
            IndexUnavailable.firstFoundOrRethrow(
                Stream.of(
                    () ->
                        hashes
                            .find(block.bytes())
                            .filter(entry -> entry.transaction().isEmpty())
                            .map(IndexEntry::height),
                    () ->
                        readPermanentIndexEntry(BlockKeys.heightOf(block))
                            .map(BlockKeys::decodeNumber))));
  }

  public Optional<TransactionLocation> findTransaction(Hash id) {
    return lookUpOrStartIndexing(
        () ->
            IndexUnavailable.firstFoundOrRethrow(
                Stream.of(
                    () -> hashes.find(id.bytes()).flatMap(IndexEntry::transaction),
                    () ->
                        prunedIds
                            .find(id.bytes(), store.prunedHeight())
                            .flatMap(IndexEntry::transaction),
                    () ->
                        readPermanentIndexEntry(BlockKeys.transaction(id))
                            .map(BlockKeys::decodeLocation))));
  }

  private Optional<byte[]> readPermanentIndexEntry(byte[] key) {
    return store.prunedHeight() == 0 ? Optional.empty() : source.records().apply(key);
  }

  public List<Hash> findByPrefix(Bytes prefix, int limit) {
    List<Bytes> keys =
        new ArrayList<>(lookUpOrStartIndexing(() -> hashes.findByPrefix(prefix, limit)));
    keys.addAll(prunedIds.findByPrefix(prefix, limit, store.prunedHeight()));
    BlockKeys.prefixesForHash(prefix).stream()
        .flatMap(start -> source.keys().apply(start, limit).stream())
        .filter(key -> key.length() == 1 + Hash.LENGTH)
        .forEach(key -> keys.add(key.slice(1, key.length())));
    return keys.stream().distinct().limit(limit).map(Hash::new).toList();
  }

  public Optional<AccountIndex> byAccount() {
    return accounts.map(ByAccount::new);
  }

  public Optional<BitSet> findTransfersCreatingAccounts(long height) {
    BitSet found = source.newAccounts().apply(height); // Read first, because pruning may pass it.
    return height > accountIndexFloorHeight() ? Optional.of(found) : Optional.empty();
  }

  /** Returns the height above which the store has the blocks, and knows their new accounts. */
  private long accountIndexFloorHeight() {
    long head = store.height(); // Read first, because the next append writes the record.
    return Math.max(
        store.prunedHeight(),
        source.records().apply(BlockKeys.INDEXABLE).map(BlockKeys::decodeNumber).orElse(head));
  }

  /** Runs a lookup, and has the gap filled that stops it. */
  private <T> T lookUpOrStartIndexing(Supplier<T> lookup) {
    try {
      return lookup.get();
    } catch (IndexUnavailable unknown) {
      if (clock.millis() >= retryAtMillis && hasGaps()) {
        startIndexing();
      }
      throw unknown;
    }
  }

  /**
   * Runs {@link #buildAndMergeIndexes} in the background. After a failure, the next call tries
   * again.
   */
  public void startIndexing() {
    if (!isClosed && !isQueued.getAndSet(true)) {
      background.execute(
          () -> {
            try {
              buildAndMergeIndexes();
            } catch (RuntimeException e) {
              if (!isClosed) {
                postponeIndexing();
                upkeep.reportFailure(UpkeepTask.INDEXING, directory, e);
              }
            }
          });
    }
  }

  /**
   * Blocks until all gaps are filled and all runs saved and merged, as far as the disk has room.
   */
  public void buildAndMergeIndexes() {
    synchronized (working) {
      isQueued.set(false);
      requireOpenAndSaveRuns();
      boolean hadGaps = hasGaps();
      if (hadGaps) {
        LogCode.STORAGE_INDEXING.log("{} is indexing its blocks, the newest first", directory);
      }
      for (boolean isDue = true; isDue; ) {
        isDue = false;
        for (DerivedIndex index : derived) {
          requireOpenAndSaveRuns();
          isDue |= index.runMaintenanceStep(this::requireOpenAndSaveRuns);
        }
      }
      if (hasGaps()) {
        postponeIndexing();
        upkeep.reportFailure(
            UpkeepTask.INDEXING, directory, PublicText.of("the disk has too little free space"));
        return;
      }
      hasFailed = false;
      upkeep.clear(UpkeepTask.INDEXING, directory);
      if (hadGaps) {
        LogCode.STORAGE_INDEXED.log("{} has indexed its blocks", directory);
      }
    }
  }

  private void postponeIndexing() {
    retryAtMillis = clock.millis() + RETRY_MILLIS;
    hasFailed = true;
  }

  private boolean hasGaps() {
    return derived.stream().anyMatch(index -> !index.unindexedHeightRanges().isEmpty());
  }

  /** Long work must neither delay a stop nor let full runs pile up in memory. */
  private void requireOpenAndSaveRuns() {
    if (isClosed) {
      throw new StoreClosed(directory);
    }
    derived.forEach(DerivedIndex::saveFinishedRuns);
  }

  /** Closes the files until the next lookup. */
  public void releaseOpenFiles() {
    derived.forEach(index -> index.folder().releaseOpenFiles());
    prunedIds.releaseOpenFiles();
  }

  /** Ends the background work, and saves the entries in memory for a quick start. */
  public void close() {
    isClosed = true;
    synchronized (working) {
      upkeep.clear(UpkeepTask.INDEXING, directory);
      upkeep.clear(UpkeepTask.PRUNED_IDS, directory);
      for (DerivedIndex index : derived) {
        try {
          index.sealInMemoryRun();
          index.saveFinishedRuns();
        } catch (DiskFailure unwritable) {
          // Nothing is lost: the next opening reads these blocks again, as after a crash.
        }
        index.folder().close();
      }
    }
    prunedIds.close();
  }

  /** Each step is a lookup of its own, so a stream holds no file and outlasts merges. */
  private final class ByAccount implements AccountIndex {
    private static final long END = -1;

    private final DerivedIndex index;

    ByAccount(DerivedIndex index) {
      this.index = index;
    }

    @Override
    public long highestUnindexedHeight() {
      return accountIndexFloorHeight();
    }

    @Override
    public LongStream heightsUpFrom(PublicKey owner, long least) {
      return LongStream.iterate(
          findHeightAtOrAbove(owner, Math.max(least, highestUnindexedHeight() + 1)),
          at -> at != END,
          at -> at == 0 ? END : findHeightAtOrAbove(owner, at + 1));
    }

    private long findHeightAtOrAbove(PublicKey owner, long from) {
      long next =
          lookUpOrStartIndexing(() -> index.findNearestHeight(owner.bytes(), from, true))
              .orElse(END);
      return from <= highestUnindexedHeight() ? 0 : next;
    }

    @Override
    public LongStream heightsDownFrom(PublicKey owner, long most) {
      return LongStream.iterate(
          findHeightAtOrBelow(owner, most),
          at -> at > highestUnindexedHeight(),
          at -> findHeightAtOrBelow(owner, at - 1));
    }

    private long findHeightAtOrBelow(PublicKey owner, long from) {
      return lookUpOrStartIndexing(() -> index.findNearestHeight(owner.bytes(), from, false))
          .orElse(END);
    }

    @Override
    public List<PublicKey> findOwnersByPrefix(Bytes prefix, int limit) {
      return lookUpOrStartIndexing(() -> index.findByPrefix(prefix, limit)).stream()
          .map(PublicKey::new)
          .toList();
    }

    @Override
    public BitSet transfersCreatingAccounts(long height) {
      return source.newAccounts().apply(height);
    }
  }
}
