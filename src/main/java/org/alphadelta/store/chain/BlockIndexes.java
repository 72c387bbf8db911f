package org.alphadelta.store.chain;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.ledger.AccountIndex;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.BlockStore;
import org.alphadelta.ledger.CommittedBlock;
import org.alphadelta.ledger.IndexUnavailable;
import org.alphadelta.ledger.TransactionLocation;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.StoreClosed;
import org.alphadelta.store.disk.StoreDamage;
import org.iq80.leveldb.WriteBatch;

/**
 * Finds a store's blocks by hash, by transaction and by account. A lookup gives the right answer or
 * throws {@link IndexUnavailable}. A background thread runs while the indexes need work, so a new
 * block never waits for them. Source: docs/adr/0179-indexes-follow-from-blocks.md.
 *
 * <p>Pruning moves an id from the {@link DerivedIndex} to the {@link PrunedIds}, and to LevelDB if
 * its block is kept for ever. Lookups go in the same direction, so they cannot miss a moving id.
 */
final class BlockIndexes {
  static final String HASHES = "index/hashes";
  static final String ACCOUNTS = "index/accounts";

  /** The number of transactions at which a run in memory is full. It then takes about 4 MB. */
  static final int RUN_WEIGHT = 32_000;

  /** The store whose blocks are indexed. The first four methods are those of a block store. */
  interface Source {
    long height();

    long pruned();

    Optional<CommittedBlock> block(long height);

    Optional<Hash> hash(long height);

    /** Returns the height above which {@link #newAccounts} are known. */
    long indexable();

    BitSet newAccounts(long height);

    /** Reads a record of the store's LevelDB. */
    Optional<byte[]> record(byte[] key);

    /** Lists keys of the store's LevelDB. */
    List<Bytes> keys(Bytes prefix, int limit);
  }

  private record Stored(
      BlockStore store, CheckedRecords database, LongSupplier known, LongFunction<BitSet> bitmaps)
      implements Source {
    @Override
    public long height() {
      return store.height();
    }

    @Override
    public long pruned() {
      return store.pruned();
    }

    @Override
    public Optional<CommittedBlock> block(long height) {
      return store.block(height);
    }

    @Override
    public Optional<Hash> hash(long height) {
      return store.hash(height);
    }

    @Override
    public long indexable() {
      return known.getAsLong();
    }

    @Override
    public BitSet newAccounts(long height) {
      return bitmaps.apply(height);
    }

    @Override
    public Optional<byte[]> record(byte[] key) {
      return database.get(key);
    }

    @Override
    public List<Bytes> keys(Bytes prefix, int limit) {
      return database.keys(prefix, prefix, limit);
    }
  }

  private final Path directory;
  private final Source store;
  private final Executor background;
  private final DerivedIndex hashes;
  private final Optional<DerivedIndex> accounts;
  private final List<DerivedIndex> derived;
  private final PrunedIds prunedIds;

  /** Held while files of the derived indexes change. */
  private final Object working = new Object();

  /** Whether a background task has been started and does not work yet. */
  private final AtomicBoolean isQueued = new AtomicBoolean();

  private volatile boolean isClosed;

  BlockIndexes(
      Disk disk,
      Path directory,
      Source store,
      boolean byAccount,
      int runWeight,
      Executor background) {
    this.directory = directory;
    this.store = store;
    this.background = background;
    this.hashes =
        new DerivedIndex(
            new RunFolder(disk, directory.resolve(HASHES), BlockIndexes::logDamage),
            store,
            store::pruned,
            BlockIndexes::hashesOf,
            runWeight);
    this.accounts =
        byAccount
            ? Optional.of(
                new DerivedIndex(
                    new RunFolder(disk, directory.resolve(ACCOUNTS), BlockIndexes::logDamage),
                    store,
                    this::accountFloor,
                    BlockIndexes::partiesOf,
                    runWeight))
            : Optional.empty();
    this.derived = Stream.concat(Stream.of(hashes), accounts.stream()).toList();
    this.prunedIds = new PrunedIds(disk, directory, PrunedIds.REMEMBERED, BlockIndexes::logLoss);
  }

  /** Creates the indexes of a store, and reads nothing yet. */
  static BlockIndexes of(
      Disk disk,
      CheckedRecords database,
      BlockStore store,
      LongSupplier indexable,
      LongFunction<BitSet> newAccounts,
      Retention retention) {
    // A store that keeps few states, as in tests, has short runs too.
    int runWeight = Math.clamp(retention.states(), 8, 1_000) * (RUN_WEIGHT / 1_000);
    return new BlockIndexes(
        disk,
        database.directory(),
        new Stored(store, database, indexable, newAccounts),
        retention.accountIndex(),
        runWeight,
        work -> Thread.ofPlatform().daemon().name("block-index").start(work));
  }

  private static Stream<IndexEntry> hashesOf(Block block) {
    return Stream.concat(
        Stream.of(IndexEntry.ofBlock(block.hash().bytes(), block.height())),
        IndexEntry.ofTransactions(block));
  }

  private static Stream<IndexEntry> partiesOf(Block block) {
    return block.transactions().stream()
        .flatMap(signed -> AccountIndex.parties(signed).stream())
        .map(owner -> IndexEntry.ofBlock(owner.bytes(), block.height()));
  }

  private static void logDamage(StoreDamage damage) {
    LogCode.STORAGE_INDEX_DAMAGED.log(
        "{}; the node indexes these blocks again", damage.getMessage());
  }

  private static void logLoss(StoreDamage damage) {
    LogCode.STORAGE_PRUNED_IDS_LOST.log("{}; see docs/monitoring/damage.md", damage.getMessage());
  }

  /** Loads the indexes once the store can be read. It starts no thread. */
  void open() {
    // A store without a genesis has pruned nothing, so no run is compared with this hash.
    Hash genesis = genesis().orElse(Hash.of(new byte[Hash.LENGTH]));
    prunedIds
        .open(genesis, store.pruned())
        .forEach(gap -> logLoss(IndexFiles.lost(directory, gap)));
    derived.forEach(DerivedIndex::open);
  }

  private Optional<Hash> genesis() {
    return store.record(BlockKeys.ORIGIN).map(Hash::of);
  }

  /** Notes that a store begins with a snapshot. Call it before the commit of its first block. */
  void beginAfter(Hash genesis, long height) {
    prunedIds.beginAfter(genesis, height);
  }

  /**
   * Adds the next blocks in memory. Call it after their commit, before the store's height rises.
   */
  void add(List<Block> blocks) {
    for (Block block : blocks) {
      for (DerivedIndex index : derived) {
        if (index.add(block)) {
          startWork();
        }
      }
    }
  }

  /** Durably remembers the transactions up to a height. Call it before their blocks are pruned. */
  void rememberUpTo(long height) {
    prunedIds.remember(store, genesis().orElseThrow(), height);
  }

  /** Writes the entries of a block that pruning keeps for ever. */
  static void keep(WriteBatch batch, Block block) {
    batch.put(BlockKeys.heightOf(block.hash()), BlockKeys.number(block.height()));
    IndexEntry.ofTransactions(block)
        .forEach(
            entry ->
                batch.put(
                    BlockKeys.transaction(new Hash(entry.key())),
                    BlockKeys.place(entry.transaction().orElseThrow())));
  }

  /** Returns the height of a block, which may be pruned. */
  Optional<Long> heightOf(Hash block) {
    return ask(
        () ->
            IndexUnavailable.firstOf(
                Stream.of(
                    () ->
                        hashes
                            .find(block.bytes())
                            .filter(entry -> entry.transaction().isEmpty())
                            .map(IndexEntry::height),
                    () -> readKept(BlockKeys.heightOf(block)).map(BlockKeys::number))));
  }

  Optional<TransactionLocation> transaction(Hash id) {
    return ask(
        () ->
            IndexUnavailable.firstOf(
                Stream.of(
                    () -> hashes.find(id.bytes()).flatMap(IndexEntry::transaction),
                    () ->
                        prunedIds.find(id.bytes(), store.pruned()).flatMap(IndexEntry::transaction),
                    () -> readKept(BlockKeys.transaction(id)).map(BlockKeys::place))));
  }

  private Optional<byte[]> readKept(byte[] key) {
    return store.pruned() == 0 ? Optional.empty() : store.record(key);
  }

  List<Hash> completions(Bytes prefix, int limit) {
    List<Bytes> keys = new ArrayList<>(ask(() -> hashes.complete(prefix, limit)));
    keys.addAll(prunedIds.complete(prefix, limit, store.pruned()));
    BlockKeys.abbreviated(prefix).stream()
        .flatMap(start -> store.keys(start, limit).stream())
        .filter(key -> key.length() == 1 + Hash.LENGTH)
        .forEach(key -> keys.add(key.slice(1, key.length())));
    return keys.stream().distinct().limit(limit).map(Hash::new).toList();
  }

  Optional<AccountIndex> byAccount() {
    return accounts.map(ByAccount::new);
  }

  private long accountFloor() {
    return Math.max(store.pruned(), store.indexable());
  }

  /** Runs a lookup, and has the gap filled that stops it. */
  private <T> T ask(Supplier<T> lookup) {
    try {
      return lookup.get();
    } catch (IndexUnavailable unknown) {
      if (unknown.isBuilding()) {
        startWork();
      }
      throw unknown;
    }
  }

  /** Runs {@link #catchUp} in the background. After a failure, the next call tries again. */
  void startWork() {
    if (!isClosed && !isQueued.getAndSet(true)) {
      background.execute(
          () -> {
            try {
              catchUp();
            } catch (RuntimeException e) {
              if (!isClosed) {
                LogCode.STORAGE_INDEXING_FAILED.log(
                    "{} stopped indexing its blocks: {}", directory, e.getMessage());
              }
            }
          });
    }
  }

  /**
   * Blocks until all gaps are filled and all runs saved and merged, as far as the disk has room.
   */
  void catchUp() {
    synchronized (working) {
      isQueued.set(false);
      pause();
      boolean hadGaps = hasGaps();
      if (hadGaps) {
        LogCode.STORAGE_INDEXING.log("{} is indexing its blocks, the newest first", directory);
      }
      for (boolean isDue = true; isDue; ) {
        isDue = false;
        for (DerivedIndex index : derived) {
          pause();
          isDue |= index.work(this::pause);
        }
      }
      if (hasGaps()) {
        LogCode.STORAGE_INDEXING_FAILED.log(
            "{} needs more free space to index its blocks", directory);
      } else if (hadGaps) {
        LogCode.STORAGE_INDEXED.log("{} has indexed its blocks", directory);
      }
    }
  }

  private boolean hasGaps() {
    return derived.stream().anyMatch(index -> !index.gaps().isEmpty());
  }

  /** Long work must neither delay a stop nor let full runs pile up in memory. */
  private void pause() {
    if (isClosed) {
      throw new StoreClosed(directory);
    }
    derived.forEach(DerivedIndex::save);
  }

  /** Closes the files until the next lookup. */
  void release() {
    derived.forEach(index -> index.folder().release());
    prunedIds.release();
  }

  /** Ends the background work, and saves the entries in memory for a quick start. */
  void close() {
    isClosed = true;
    synchronized (working) {
      for (DerivedIndex index : derived) {
        try {
          index.endRun();
          index.save();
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
    public long floor() {
      return accountFloor();
    }

    @Override
    public long height() {
      return store.height();
    }

    @Override
    public LongStream upFrom(PublicKey owner, long least) {
      return LongStream.iterate(
          stepUp(owner, Math.max(least, floor() + 1)),
          at -> at != END,
          at -> at == 0 ? END : stepUp(owner, at + 1));
    }

    private long stepUp(PublicKey owner, long from) {
      long next = ask(() -> index.next(owner.bytes(), from, true)).orElse(END);
      return from <= floor() ? 0 : next;
    }

    @Override
    public LongStream downFrom(PublicKey owner, long most) {
      return LongStream.iterate(
          stepDown(owner, most), at -> at > floor(), at -> stepDown(owner, at - 1));
    }

    private long stepDown(PublicKey owner, long from) {
      return ask(() -> index.next(owner.bytes(), from, false)).orElse(END);
    }

    @Override
    public BitSet newAccounts(long height) {
      return store.newAccounts(height);
    }
  }
}
