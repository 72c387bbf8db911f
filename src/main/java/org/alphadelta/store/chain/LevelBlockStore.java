package org.alphadelta.store.chain;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.Inheritance;
import org.alphadelta.ledger.AccountIndex;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.BlockBatch;
import org.alphadelta.ledger.BlockStore;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainOrigin;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.CommittedBlock;
import org.alphadelta.ledger.CommitteeChange;
import org.alphadelta.ledger.SplitProof;
import org.alphadelta.ledger.StateSnapshot;
import org.alphadelta.ledger.TransactionLocation;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateTree;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.chain.PageList.Sweep;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.leveldb.LevelEngine;
import org.iq80.leveldb.WriteBatch;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;

/**
 * Stores one chain's blocks and recent states in LevelDB. New blocks are synced before {@link
 * #append} returns, and a crash keeps all or none. Any thread may read, but only one may append.
 * Blocks must be validated before they are appended.
 *
 * <p>Every read is verified ({@link CheckedRecords}) and throws {@link StoreDamage} rather than
 * return wrong data. An empty result means that the data was never stored or has been pruned.
 */
public final class LevelBlockStore implements BlockStore, AutoCloseable {
  private final Disk disk;
  private final CheckedRecords database;
  private final AccountPages pages;
  private final Retention retention;
  private final LevelState state;

  private final BlockRecords blocks;
  private final BlockPruning pruning;
  private final LevelAccountIndex index;
  private final boolean isIndexing;
  private volatile long height;
  private volatile boolean isClosed;

  /** The last collection of garbage. Empty while one runs. */
  private volatile Optional<Sweep> swept;

  /** Each Delta block needs the committee of its anchor, which is rarely another one. */
  private volatile Optional<Map.Entry<Hash, Committee>> lastCommittee = Optional.empty();

  /** The state that {@link #append} returned last. Its cache holds the next block's recipients. */
  private volatile Optional<ChainState> newest = Optional.empty();

  /** The hash of the block that {@link #append} stored last. */
  private Optional<Hash> newestHash = Optional.empty();

  /** The heights of the blocks that change the committee; null until they are first needed. */
  private @Nullable TreePSet<Long> changeHeights;

  private LevelBlockStore(
      Disk disk, CheckedRecords database, AccountPages pages, Retention retention) {
    this.disk = disk;
    this.database = database;
    this.pages = pages;
    this.retention = retention;
    this.swept = Optional.of(pages.sweep());
    this.state = new LevelState(database::get, database::damaged, pages, retention);
    this.blocks = new BlockRecords(database::get, database::damaged);
    this.pruning = new BlockPruning(database::get, blocks, retention);
    this.index = new LevelAccountIndex(database::get, database::damaged);
    this.isIndexing = retention.accountIndex();
    this.height = get(BlockKeys.HEAD).map(BlockKeys::number).orElse(0L);
  }

  /**
   * Opens a chain's store, or creates an empty one. Opening verifies LevelDB's manifest, logs and
   * table indexes. The data inside the tables is verified only when it is read.
   *
   * @param found receives each damage that a read finds, on the reading thread. The read also
   *     throws it.
   * @throws StoreDamage if the verification finds damage
   */
  public static LevelBlockStore open(
      Disk disk, Path directory, Retention retention, Consumer<StoreDamage> found) {
    CheckedRecords database = CheckedRecords.open(directory, LevelEngine.Tuning.BLOCKS, found);
    return closingAtFailure(
        database,
        () ->
            new LevelBlockStore(
                disk, database, AccountPages.open(disk, database, retention), retention));
  }

  private static LevelBlockStore closingAtFailure(
      CheckedRecords records, Supplier<LevelBlockStore> opening) {
    try {
      return opening.get();
    } catch (RuntimeException e) {
      records.close();
      throw e;
    }
  }

  StoreFiles files() {
    return new StoreFiles(database.directory());
  }

  /** Opens a store that reports damage only to the reader that finds it. */
  public static LevelBlockStore open(Path directory, Retention retention) {
    return open(new FileDisk(), directory, retention, damage -> {});
  }

  /** Opens a store that keeps all blocks. */
  public static LevelBlockStore open(Path directory) {
    return open(directory, Retention.STANDARD);
  }

  @Override
  public ChainOrigin initialize(ChainOrigin origin) {
    Hash genesis = origin.genesis().hash();
    Optional<byte[]> present = get(BlockKeys.ORIGIN);
    if (present.isPresent()) {
      if (!Arrays.equals(present.get(), genesis.bytes().toArray())) {
        throw new UnsafeState(
            lenientFormat(
                "%s belongs to genesis %s, expected %s",
                database.directory(), Bytes.of(present.get()), genesis));
      }
    } else {
      pages.clear();
      database.commit(batch -> found(batch, origin));
    }
    return origin.in(origin.state().in(state.trees(0)));
  }

  /**
   * Returns the chain's starting point (its genesis and initial state) from the store, or empty if
   * the store was not initialized for this genesis.
   */
  public Optional<ChainOrigin> begun(Genesis genesis) {
    GenesisHeader header = genesis.header();
    return get(BlockKeys.ORIGIN)
        .filter(present -> Arrays.equals(present, header.hash().bytes().toArray()))
        .map(present -> origin(genesis, state.trees(0)));
  }

  private static ChainOrigin origin(Genesis genesis, List<StateTree> trees) {
    GenesisHeader header = genesis.header();
    return new ChainOrigin(
        header,
        genesis.parameters().chain(),
        genesis.parameters().committee(),
        ChainState.of(header.network(), header.kind(), trees));
  }

  /**
   * Writes a state tree that need not fit in memory into a new store.
   *
   * @param beforeBatch may throw to abort
   */
  StateTree load(int mapping, ChunkLoader chunks, Runnable beforeBatch) {
    if (mapping == LevelState.ACCOUNTS) {
      pages.clear();
    }
    StateTree tree =
        state.load(
            mapping,
            chunks,
            filling -> {
              beforeBatch.run();
              database.commit(filling);
            });
    if (mapping == LevelState.ACCOUNTS) {
      // All these pages are live, which a collection need not find out.
      Sweep none = new Sweep(0, LevelState.number(tree.root()));
      pages.noteSweep(none);
      swept = Optional.of(none);
    }
    return tree;
  }

  /** Gives a new store the accounts of another; see {@link AccountPages#inherit}. */
  StateTree adopt(LevelBlockStore source, StateTree accounts, BiConsumer<Path, Path> share) {
    pages.inherit(source.pages, LevelState.number(accounts.root()), share);
    return state.adopt(accounts);
  }

  /** Returns the accounts at height 0, if the store keeps them and they have this root. */
  Optional<StateTree> genesisAccounts(Hash root) {
    return Optional.of(state.trees(0).getFirst())
        .filter(tree -> state.pinsGenesis() && tree.root().hash().equals(root));
  }

  /**
   * Completes the initialization of a new store whose state trees were written with {@link #load}.
   * The trees hold the genesis state. A crash before this call leaves the store uninitialized.
   */
  ChainOrigin begin(Genesis genesis, List<StateTree> loaded) {
    database.commit(
        batch -> found(batch, origin(genesis, loaded)).put(BlockKeys.LOADED_GENESIS, new byte[0]));
    return begun(genesis).orElseThrow();
  }

  /**
   * Like {@link #begin(Genesis, List)}, for trees that hold the state of the snapshot {@code
   * after}. {@code changes} are all validator changes up to that snapshot.
   */
  ChainOrigin begin(
      Genesis genesis, List<StateTree> loaded, StateSnapshot after, List<CommitteeChange> changes) {
    Header header = after.header();
    List<StateNode> first = GenesisGenerator.roots(genesis.parameters());
    Committee signers =
        Stream.concat(
                Stream.of(genesis.parameters().committee()),
                Stream.concat(
                    changes.stream().map(CommitteeChange::next),
                    after.split().map(SplitProof::stayers).stream()))
            .filter(committee -> committee.hash().equals(header.committee()))
            .findFirst()
            .orElseThrow(() -> new UnsafeState("the snapshot's committee is unknown"));
    database.commit(
        batch -> {
          batch.put(BlockKeys.ORIGIN, genesis.hash().bytes().toArray());
          putCommittee(batch, genesis.parameters().committee());
          putBlock(batch, after.block().block(), BlockRecords.pack(after.block(), signers.keys()));
          TreeRecords.begin(batch, after.ancestors(), header);
          putChanges(batch, changes);
          after.split().ifPresent(split -> putSplit(batch, split));
          state.begin(batch, first, header.height(), loaded);
          batch.put(BlockKeys.PRUNED, BlockKeys.number(header.height() - 1));
          batch.put(BlockKeys.PRUNED_HEADERS, BlockKeys.number(header.height() - 1));
          return batch.put(BlockKeys.HEAD, BlockKeys.number(header.height()));
        });
    height = header.height();
    return begun(genesis).orElseThrow();
  }

  /** Like {@link #begin(Genesis, List)}, for stored accounts that have the proven root. */
  void inherit(Genesis genesis, StateTree accounts, Inheritance proof) {
    ChainOrigin origin = GenesisGenerator.origin(genesis, accounts);
    database.commit(
        batch -> found(batch, origin).put(BlockKeys.INHERITANCE, proof.canonical().toArray()));
  }

  private WriteBatch found(WriteBatch batch, ChainOrigin origin) {
    batch.put(BlockKeys.ORIGIN, origin.genesis().hash().bytes().toArray());
    putCommittee(batch, origin.founders());
    state.put(batch, 0, 0, origin.state(), false);
    return batch.put(BlockKeys.HEAD, BlockKeys.number(0));
  }

  @Override
  public ChainState append(BlockBatch added, Committee next, ChainState after) {
    CertifiedBlock block = added.last();
    Header header = block.block().header();
    if (header.height() == height && isStored(header)) {
      return after.in(state.trees(height));
    }
    requireNext(added, next);
    List<PublicKey> members = blocks.members(header);
    database.commit(
        batch -> {
          added.linked().forEach(linked -> putBlock(batch, linked, BlockRecords.pack(linked)));
          putBlock(batch, block.block(), BlockRecords.pack(block, members));
          LevelAccountIndex.Changes indexed = putIndex(batch, added.blocks());
          TreeRecords.put(batch, added.blocks(), this::subtrees);
          if (header.endsEpoch()) {
            putCommittee(batch, next);
          }
          SplitProof.of(block, next, after).ifPresent(split -> putSplit(batch, split));
          CommitteeChange.of(block, next).ifPresent(change -> putChanges(batch, List.of(change)));
          boolean isSmall = added.transactions().size() <= AccountPages.SMALL_BLOCK_TRANSACTIONS;
          state.put(batch, height, header.height(), after, isSmall);
          pruning.put(batch, indexed, height, header.height());
          return batch.put(BlockKeys.HEAD, BlockKeys.number(header.height()));
        });
    if (!header.nextCommittee().equals(header.committee())) {
      noteChange(header.height());
    }
    height = header.height();
    newestHash = Optional.of(block.block().hash());
    ChainState appended = after.in(state.trees(height));
    newest = Optional.of(appended);
    collectIfDue(LevelState.number(appended.trees().getFirst().root()));
    return appended;
  }

  private void collectIfDue(long newestPage) {
    swept
        .filter(last -> newestPage >= PageCollector.dueAt(last, retention))
        .ifPresent(
            last ->
                state
                    .collector(last, PageCollector.dueAt(last, retention))
                    .ifPresent(
                        collector -> collect(collector, new Sweep(newestPage, last.live()))));
  }

  /** After a failure, {@code postponed} says when to try again. */
  private void collect(PageCollector collector, Sweep postponed) {
    swept = Optional.empty();
    inBackground(
        "page-collector",
        () -> swept = Optional.of(collector.run()),
        () -> {},
        failure -> {
          swept = Optional.of(postponed);
          if (!isClosed) {
            LogCode.STORAGE_PRUNING_FAILED.log(
                "{} keeps its old states for now: {}", files().pages(), failure.getMessage());
          }
        });
  }

  private LevelAccountIndex.Changes putIndex(WriteBatch batch, List<Block> added) {
    ChainId chain = added.getFirst().header().chain();
    LevelAccountIndex.Changes changes = index.in(batch);
    changes.noteNewAccounts(
        added,
        newest.orElseGet(
            () -> ChainState.lazy(chain.network(), chain.kind(), state.trees(height))));
    if (isIndexing && index.height() == height) {
      added.forEach(changes::add);
    }
    return changes;
  }

  @Override
  public Optional<AccountIndex> accountIndex() {
    return isIndexing ? Optional.of(index) : Optional.empty();
  }

  @Override
  public boolean keepsGenesisState() {
    return state.pinsGenesis();
  }

  @Override
  public long pruned() {
    return pruning.pruned();
  }

  @Override
  public long height() {
    return height;
  }

  @Override
  public Optional<CommittedBlock> block(long at) {
    return encoded(at).map(value -> decoded(value, CommittedBlock.CODEC));
  }

  @Override
  public Optional<Bytes> encoded(long at) {
    return encoded(at, true);
  }

  @Override
  public Optional<Bytes> encodedAsLinked(long at) {
    return encoded(at, false);
  }

  private Optional<Bytes> encoded(long at, boolean withCertificate) {
    // Read the header first, because pruning may delete it at any moment after its block.
    return encodedHeader(at)
        .flatMap(
            header ->
                stored(at, BlockKeys.block(at), pruning::pruned)
                    .map(record -> blocks.unpack(at, record, () -> header, withCertificate)));
  }

  @Override
  public Optional<Header> header(long at) {
    return encodedHeader(at).map(value -> decoded(value, Header.CODEC));
  }

  private Optional<Bytes> encodedHeader(long at) {
    return stored(at, BlockKeys.header(at), pruning.headers()::pruned).map(Bytes::of);
  }

  @Override
  public Optional<Hash> hash(long at) {
    return header(at).map(Header::hash).or(() -> pruning.headers().hash(at));
  }

  /** Reads the block or header of a height. Both must exist unless the height has been pruned. */
  private Optional<byte[]> stored(long at, byte[] key, LongSupplier pruned) {
    if (at < 1 || at > height) {
      return Optional.empty();
    }
    Optional<byte[]> value = get(key);
    if (value.isEmpty() && at > pruned.getAsLong()) {
      throw database.damaged(key, "is missing");
    }
    return value;
  }

  @Override
  public List<Hash> subtrees(long at) {
    byte[] key = BlockKeys.subtrees(at);
    return TreeRecords.unpack(get(key).orElseThrow(() -> database.damaged(key, "is missing")));
  }

  @Override
  public Optional<AncestorProof> prove(long at, long under) {
    Optional<Header> ancestor = at < under ? header(at).filter(this::isInTree) : Optional.empty();
    Optional<Header> known = ancestor.flatMap(any -> header(under));
    try {
      return known.map(
          top ->
              AncestorProof.of(
                  BlockId.of(ancestor.orElseThrow()),
                  top,
                  end -> TreeRecords.unpack(get(BlockKeys.subtrees(end)).orElseThrow())));
    } catch (NoSuchElementException missing) {
      if (isInTree(ancestor.orElseThrow()) && isInTree(known.orElseThrow())) {
        throw database.damaged(BlockKeys.header(at), "lacks a node of its proof");
      }
      return Optional.empty(); // Pruning has overtaken this call.
    }
  }

  /** A header is not if it has just been pruned, or if it came as the split of a snapshot. */
  private boolean isInTree(Header header) {
    return get(BlockKeys.heightOf(header.hash())).isPresent();
  }

  @Override
  public Optional<CommittedBlock> block(Hash hash) {
    return get(BlockKeys.heightOf(hash)).map(BlockKeys::number).flatMap(this::block);
  }

  @Override
  public Optional<TransactionLocation> transaction(Hash id) {
    return get(BlockKeys.transaction(id)).map(BlockKeys::place);
  }

  @Override
  public List<Hash> completions(Bytes prefix, int limit) {
    return BlockKeys.abbreviated(prefix).stream()
        .flatMap(start -> database.keys(start, start, limit).stream())
        .filter(key -> key.length() == 1 + Hash.LENGTH)
        .map(key -> Hash.of(key.slice(1, key.length()).toArray()))
        .toList();
  }

  @Override
  public ChainState state() {
    return stateAfter(height);
  }

  @Override
  public Optional<ChainState> state(long at) {
    return at >= 1 && at <= height && state.keeps(at)
        ? header(at)
            .map(Header::chain)
            .map(chain -> ChainState.lazy(chain.network(), chain.kind(), state.trees(at)))
        : Optional.empty();
  }

  @Override
  public Optional<Hold> hold(long at) {
    return state.hold(at);
  }

  private ChainState stateAfter(long at) {
    ChainId chain = header(at).orElseThrow().chain();
    return ChainState.of(chain.network(), chain.kind(), state.trees(at));
  }

  @Override
  public Optional<SplitProof> split() {
    return read(BlockKeys.SPLIT, SplitProof.CODEC);
  }

  @Override
  public List<CommitteeChange> changes() {
    return LongStream.range(0, changeCount()).mapToObj(this::change).toList();
  }

  @Override
  public List<CommitteeChange> changes(long from, int most) {
    return LongStream.range(from, changeCount()).limit(most).mapToObj(this::change).toList();
  }

  private long changeCount() {
    return get(BlockKeys.CHANGES).map(BlockKeys::number).orElse(0L);
  }

  private CommitteeChange change(long index) {
    byte[] key = BlockKeys.change(index);
    return read(key, CommitteeChange.CODEC).orElseThrow(() -> database.damaged(key, "is missing"));
  }

  @Override
  public OptionalLong nextChangeAfter(long after) {
    Long next = changeHeights().higher(after);
    return next == null ? OptionalLong.empty() : OptionalLong.of(next);
  }

  private synchronized TreePSet<Long> changeHeights() {
    if (changeHeights == null) {
      changeHeights =
          TreePSet.from(
              Stream.concat(
                      changes().stream().map(CommitteeChange::header),
                      split().map(SplitProof::header).stream())
                  .map(Header::height)
                  .toList());
    }
    return changeHeights;
  }

  private synchronized void noteChange(long at) {
    changeHeights = changeHeights().plus(at);
  }

  /**
   * Returns the proof with which this store began. Returns empty if the chain inherits nothing, or
   * if the store began from a snapshot.
   */
  public Optional<Inheritance> inheritance() {
    return read(BlockKeys.INHERITANCE, Inheritance.CODEC);
  }

  /**
   * Returns the accounts tree of the state at height 0, which is never pruned. It is present
   * exactly if {@link #inheritance} is.
   */
  public Optional<StateTree> inheritedAccounts() {
    return get(BlockKeys.INHERITANCE).map(proof -> state.trees(0).getFirst());
  }

  /**
   * Returns block 1 of a chain that inherits, as a proof that anybody may accept. It is never
   * pruned. Returns empty before that block, and if the store began from a later snapshot.
   */
  public Optional<Inheritance.FromFirstBlock> firstBlockProof() {
    return header(1)
        .filter(header -> header.inherited().isPresent())
        .flatMap(header -> certified(1))
        .map(first -> new Inheritance.FromFirstBlock(first.block().header(), first.certificate()));
  }

  @Override
  public Optional<Committee> committee(Hash hash) {
    Optional<Map.Entry<Hash, Committee>> found =
        lastCommittee
            .filter(last -> last.getKey().equals(hash))
            .or(
                () ->
                    read(BlockKeys.committee(hash), Committee.CODEC)
                        .map(read -> Map.entry(hash, read)));
    lastCommittee = found;
    return found.map(Map.Entry::getValue);
  }

  /**
   * Starts to delete the blocks that are too old to keep, and to free their disk space, on a
   * background thread. Appending a block deletes too few to catch up with a backlog. Does nothing
   * if there is no backlog. Work that was interrupted continues at the next call.
   *
   * @param done runs when the space is free
   * @param stopped receives the reason if the store fails or is closed first
   */
  public void pruneBacklog(Runnable done, Consumer<RuntimeException> stopped) {
    BacklogPruning backlog = new BacklogPruning(database, pruning, this::height);
    if (backlog.isDue()) {
      inBackground("block-pruning", backlog::run, done, stopped);
    }
  }

  /**
   * If the index by account is on but lacks blocks, adds them on a background thread and logs the
   * outcome.
   */
  public void indexBacklog(ChainId chain) {
    BacklogIndexing backlog = new BacklogIndexing(database, index, blocks);
    if (isIndexing && backlog.isDue()) {
      inBackground(
          "account-index",
          backlog::run,
          () -> LogCode.STORAGE_INDEXED.log("{} has indexed its blocks by account", chain),
          failure ->
              LogCode.STORAGE_INDEXING_FAILED.log(
                  "{} stopped indexing its blocks: {}", chain, failure.getMessage()));
    }
  }

  private static void inBackground(
      String name, Runnable work, Runnable done, Consumer<RuntimeException> stopped) {
    Thread.ofPlatform()
        .daemon()
        .name(name)
        .start(
            () -> {
              try {
                work.run();
                done.run();
              } catch (RuntimeException e) {
                stopped.accept(e);
              }
            });
  }

  /** Waits for running reads and closes the store. Later calls are refused. */
  @Override
  public void close() {
    isClosed = true;
    clearCaches();
    try {
      pages.close();
    } finally {
      database.close();
    }
  }

  /**
   * Frees the store's open files and caches, unless it has been used since the last call. The store
   * stays usable: the next read opens it again.
   */
  public void releaseIfUnused() {
    if (database.releaseIfUnused()) {
      pages.release();
      clearCaches();
    }
  }

  /** A chain's origin refers to its store for as long as the node runs, also after an upgrade. */
  private void clearCaches() {
    newest = Optional.empty();
    state.clearCache();
  }

  private boolean isStored(Header header) {
    return header(header.height()).map(Header::hash).filter(header.hash()::equals).isPresent();
  }

  private void requireNext(BlockBatch added, Committee next) {
    Header header = added.first().header();
    Hash nextCommittee = added.last().block().header().nextCommittee();
    Hash parent =
        height == 0
            ? get(BlockKeys.ORIGIN)
                .map(Hash::of)
                .orElseThrow(() -> new UnsafeState(database.directory() + " has no genesis yet"))
            : newestHash.orElseGet(() -> header(height).orElseThrow().hash());
    if (header.height() != height + 1
        || !header.previous().equals(parent)
        || !nextCommittee.equals(next.hash())) {
      throw new UnsafeState(
          lenientFormat(
              "the block does not extend the stored chain: found height %s with parent %s and next"
                  + " committee %s, expected %s with parent %s and next committee %s",
              header.height(), header.previous(), next.hash(), height + 1, parent, nextCommittee));
    }
  }

  private static void putBlock(WriteBatch batch, Block block, byte[] record) {
    Header header = block.header();
    batch.put(BlockKeys.block(header.height()), record);
    batch.put(BlockKeys.header(header.height()), header.canonical().toArray());
    batch.put(BlockKeys.heightOf(block.hash()), BlockKeys.number(header.height()));
    for (int i = 0; i < block.transactions().size(); i++) {
      Hash id = block.transactions().get(i).id();
      batch.put(
          BlockKeys.transaction(id), BlockKeys.place(new TransactionLocation(header.height(), i)));
    }
  }

  private static void putSplit(WriteBatch batch, SplitProof split) {
    batch.put(BlockKeys.SPLIT, split.canonical().toArray());
    batch.put(BlockKeys.header(split.header().height()), split.header().canonical().toArray());
    putCommittee(batch, split.stayers());
  }

  /** Appends proofs to those that the store holds. A batch may hold only one such call. */
  private void putChanges(WriteBatch batch, List<CommitteeChange> changes) {
    long count = changeCount();
    for (CommitteeChange change : changes) {
      batch.put(BlockKeys.change(count++), change.canonical().toArray());
      putCommittee(batch, change.next());
    }
    batch.put(BlockKeys.CHANGES, BlockKeys.number(count));
  }

  private static void putCommittee(WriteBatch batch, Committee committee) {
    batch.put(BlockKeys.committee(committee.hash()), committee.canonical().toArray());
  }

  private <T> Optional<T> read(byte[] key, Codec<T> codec) {
    return get(key).map(value -> decoded(Bytes.of(value), codec));
  }

  private <T> T decoded(Bytes value, Codec<T> codec) {
    try {
      return codec.decode(value).orThrow();
    } catch (IllegalArgumentException e) {
      throw new StoreDamage(database.directory(), 0, String.valueOf(e.getMessage()));
    }
  }

  private Optional<byte[]> get(byte[] key) {
    return database.get(key);
  }
}
