package org.alphadelta.storage.chain;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.ledger.AccountIndex;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.TransactionLocation;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.PageList.Sweep;
import org.alphadelta.storage.chain.index.BlockIndexes;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.segments.Segments;
import org.alphadelta.storage.chain.snapshot.ChunkLoader;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.iq80.leveldb.WriteBatch;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;

/**
 * Stores one chain's blocks in {@link Segments}, and commits them with their state in one LevelDB
 * batch. New blocks are synced before {@link #append} returns, and a crash keeps all or none. Any
 * thread may read, but only one may append. Blocks must be validated before they are appended.
 *
 * <p>Every read is verified ({@link CheckedRecords}) and throws {@link StoreDamage} rather than
 * return wrong data. An empty result means that the data was never stored or has been pruned.
 */
public final class LevelBlockStore implements BlockStore, AutoCloseable {

  private final CheckedRecords database;
  private final AccountPages pages;
  private final Retention retention;
  private final LevelState state;

  private final Segments segments;
  private final BlockReader blocks;
  private final BlockWriter writer;
  private final BlockPruning pruning;
  private final BlockIndexes indexes;

  private final Maintenance pruner;
  private final Maintenance collector;
  private final long diskWarnBytes;

  private volatile long height;

  /** Each Delta block needs the committee of its anchor, which is rarely another one. */
  private volatile Optional<Map.Entry<Hash, Committee>> lastCommittee = Optional.empty();

  private final DecodedBlocks decodedBlocks = new DecodedBlocks();

  /** The state that {@link #append} returned last. Its cache holds the next block's recipients. */
  private volatile Optional<ChainState> newest = Optional.empty();

  /** The hash of the block that {@link #append} stored last. */
  private Optional<Hash> newestHash = Optional.empty();

  /** The heights of the blocks that change the committee; null until they are first needed. */
  private @Nullable TreePSet<Long> changeHeights;

  private record Settings(Retention retention, Upkeep upkeep, int diskWarnMib) {}

  private LevelBlockStore(
      Disk disk,
      CheckedRecords database,
      BlockReader blocks,
      AccountPages pages,
      Settings settings) {
    Upkeep upkeep = settings.upkeep();
    this.database = database;
    this.pages = pages;
    this.retention = settings.retention();
    this.diskWarnBytes = (long) settings.diskWarnMib() << 20;
    this.pruner =
        Maintenance.onThread("block-pruning", UpkeepTask.PRUNING, database.directory(), upkeep);
    this.collector =
        Maintenance.onThread("page-collector", UpkeepTask.COLLECTION, database.directory(), upkeep);
    this.state = new LevelState(database::get, database::reportDamagedRecord, pages, retention);

    this.segments = blocks.segments();
    this.blocks = blocks;
    this.writer = new BlockWriter(blocks, retention);
    this.indexes =
        BlockIndexes.of(disk, database, this, blocks::readNewAccounts, retention, upkeep);
    this.pruning =
        new BlockPruning(database, blocks, retention, indexes::saveTransactionIdsBeforePruning);
    this.height = get(BlockKeys.HEAD).map(BlockKeys::decodeNumber).orElse(0L);
  }

  /**
   * Opens a chain's store, or creates an empty one. Opening verifies LevelDB's manifest, logs and
   * table indexes. The data inside the tables is verified only when it is read. An unfinished
   * append is cut off.
   *
   * @param found receives each damage that a read finds, on the reading thread. The read also
   *     throws it.
   * @param upkeep receives the failures of the work in the background
   * @param diskWarnMib the free space that garbage should leave
   * @throws StoreDamage if the verification finds damage
   */
  public static LevelBlockStore open(
      Disk disk,
      Path directory,
      Retention retention,
      Consumer<StoreDamage> found,
      Upkeep upkeep,
      int diskWarnMib) {
    CheckedRecords database = CheckedRecords.open(directory, LevelEngine.Tuning.BLOCKS, found);
    Segments segments = new Segments(disk, new StoreFiles(directory).segments());
    List<Runnable> closings = new ArrayList<>(List.of(segments::close, database::close));
    try {
      BlockReader blocks =
          new BlockReader(
              database::get,
              segments,
              new BlockRecords(database::get, database::reportDamagedRecord),
              found);
      segments.load(directory, database::get);
      blocks.requireNoLostCommit();
      if (segments.isLoaded()) {
        segments.truncateUncommitted();
      }
      AccountPages pages = AccountPages.open(disk, database, retention);
      closings.addFirst(pages::close);
      LevelBlockStore store =
          new LevelBlockStore(
              disk, database, blocks, pages, new Settings(retention, upkeep, diskWarnMib));
      closings.addFirst(store.indexes::close);
      store.indexes.open();
      return store;
    } catch (RuntimeException e) {
      closings.forEach(Runnable::run);
      throw e;
    }
  }

  StoreFiles files() {
    return new StoreFiles(database.directory());
  }

  /** Opens a store outside a running node. Failures in the background are only logged. */
  public static LevelBlockStore open(
      Disk disk, Path directory, Retention retention, Consumer<StoreDamage> found) {
    return open(disk, directory, retention, found, new Upkeep(), 0);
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
      database.commit(batch -> putOrigin(batch, origin));
    }
    return origin.withStoredState(origin.state().withStoredTrees(state.readTrees(0)));
  }

  /**
   * Returns the chain's starting point (its genesis and initial state) from the store, or empty if
   * the store was not initialized for this genesis.
   */
  public Optional<ChainOrigin> begun(Genesis genesis) {
    GenesisHeader header = genesis.header();
    return get(BlockKeys.ORIGIN)
        .filter(present -> Arrays.equals(present, header.hash().bytes().toArray()))
        .map(present -> origin(genesis, state.readTrees(0)));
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
  StateTree importTree(int mapping, ChunkLoader chunks, Runnable beforeBatch) {
    if (mapping == LevelState.ACCOUNTS) {
      pages.clear();
    }
    StateTree tree =
        state.importTree(
            mapping,
            chunks,
            filling -> {
              beforeBatch.run();
              database.commit(filling);
            });
    if (mapping == LevelState.ACCOUNTS) {
      // All these pages are live, which a collection need not find out.
      pages.saveCollectionResult(new Sweep(0, LevelState.recordNumberOf(tree.root())));
    }
    return tree;
  }

  /** Gives a new store the accounts of another; see {@link AccountPages#sharePagesFrom}. */
  StateTree inheritAccountPages(
      LevelBlockStore source, StateTree accounts, BiConsumer<Path, Path> share) {
    pages.sharePagesFrom(source.pages, LevelState.recordNumberOf(accounts.root()), share);
    return state.openInheritedTree(accounts);
  }

  /** Returns the accounts at height 0, if the store keeps them and they have this root. */
  Optional<StateTree> genesisAccounts(Hash root) {
    return Optional.of(state.readTrees(0).getFirst())
        .filter(tree -> state.keepsGenesisState() && tree.root().hash().equals(root));
  }

  /**
   * Completes the initialization of a new store whose state trees were written with {@link
   * #importTree}. The trees hold the genesis state. A crash before this call leaves the store
   * uninitialized.
   */
  ChainOrigin initializeFromGenesis(Genesis genesis, List<StateTree> loaded) {
    database.commit(
        batch ->
            putOrigin(batch, origin(genesis, loaded)).put(BlockKeys.LOADED_GENESIS, new byte[0]));
    return begun(genesis).orElseThrow();
  }

  /**
   * Like {@link #initializeFromGenesis(Genesis, List)}, for trees that hold the state of the
   * snapshot {@code after}. {@code changes} are all validator changes up to that snapshot.
   */
  ChainOrigin initializeFromSnapshot(
      Genesis genesis, List<StateTree> loaded, StateSnapshot after, List<CommitteeChange> changes) {
    Header header = after.header();
    List<StateNode> first = GenesisGenerator.initialTreeRoots(genesis.parameters());
    Committee signers =
        Stream.concat(
                Stream.of(genesis.parameters().committee()),
                Stream.concat(
                    changes.stream().map(CommitteeChange::next),
                    after.split().map(SplitProof::stayers).stream()))
            .filter(committee -> committee.hash().equals(header.committee()))
            .findFirst()
            .orElseThrow(() -> new UnsafeState("the snapshot's committee is unknown"));
    // After a crash, the first block is then an unfinished append like any other.
    database.commit(batch -> initializeSegments(batch, genesis.hash(), header.height() - 1));
    indexes.recordSnapshotStart(genesis.hash(), header.height() - 1);
    Segments.Tail tail =
        database.commit(
            batch -> {
              batch.put(BlockKeys.ORIGIN, genesis.hash().bytes().toArray());
              putCommittee(batch, genesis.parameters().committee());
              putChanges(batch, changes);
              after.split().ifPresent(split -> putSplit(batch, split));
              state.putSnapshotRoots(batch, first, header.height(), loaded);
              return writer.writeSnapshotBlock(batch, after, signers);
            });
    segments.makeVisibleToReaders(tail);
    indexes.add(List.of(after.block().block()));
    height = header.height();
    return begun(genesis).orElseThrow();
  }

  /**
   * Like {@link #initializeFromGenesis(Genesis, List)}, for stored accounts that have the proven
   * root.
   */
  void initializeFromInheritance(Genesis genesis, StateTree accounts, Inheritance proof) {
    ChainOrigin origin = GenesisGenerator.origin(genesis, accounts);
    database.commit(
        batch -> putOrigin(batch, origin).put(BlockKeys.INHERITANCE, proof.canonical().toArray()));
  }

  private WriteBatch putOrigin(WriteBatch batch, ChainOrigin origin) {
    batch.put(BlockKeys.ORIGIN, origin.genesis().hash().bytes().toArray());
    putCommittee(batch, origin.founders());
    state.put(batch, 0, 0, origin.state(), false);
    initializeSegments(batch, origin.genesis().hash(), 0);
    return batch.put(BlockKeys.HEAD, BlockKeys.encodeNumber(0));
  }

  private WriteBatch initializeSegments(WriteBatch batch, Hash genesis, long after) {
    segments.load(Segments.End.emptyAfter(genesis, after));
    return batch.put(BlockKeys.SEGMENTS, segments.end().encode());
  }

  @Override
  public ChainState append(BlockBatch added, Committee next, ChainState after) {
    CertifiedBlock block = added.last();
    Header header = block.block().header();
    if (header.height() == height && isStored(header)) {
      return after.withStoredTrees(state.readTrees(height));
    }
    requireExtendsHead(added, next);
    List<BitSet> newAccounts =
        NewAccounts.of(
            added.blocks(),
            newest.orElseGet(() -> lazyState(header.chain(), state.readTrees(height))));
    Optional<SplitProof> split = SplitProof.of(block, next, after);
    Segments.Tail tail =
        database.commit(
            batch -> {
              if (get(BlockKeys.INDEXABLE).isEmpty()) {
                batch.put(BlockKeys.INDEXABLE, BlockKeys.encodeNumber(height));
              }
              if (header.changesCommittee()) {
                putCommittee(batch, next);
              }
              split.ifPresent(proof -> putSplit(batch, proof));
              CommitteeChange.of(block, next)
                  .ifPresent(change -> putChanges(batch, List.of(change)));
              boolean isSmall =
                  added.transactions().size() <= AccountPages.SMALL_BLOCK_TRANSACTIONS;
              state.put(batch, height, header.height(), after, isSmall);
              return writer.append(batch, added, newAccounts, split.isPresent(), this::subtrees);
            });
    segments.makeVisibleToReaders(tail);
    indexes.add(added.blocks());
    if (!header.nextCommittee().equals(header.committee())) {
      addChangeHeight(header.height());
    }
    height = header.height();
    newestHash = Optional.of(block.block().hash());
    ChainState appended = after.withStoredTrees(state.readTrees(height));
    newest = Optional.of(appended);
    startPruningIfDue(() -> {});
    startCollectionIfDue(appended.trees());
    return appended;
  }

  /** The newest page is checked first, because that needs no read. */
  private void startCollectionIfDue(List<StateTree> trees) {
    collector.startIfDue(
        () ->
            isCollectionDue(LevelState.recordNumberOf(trees.getFirst().root()))
                && isCollectionDue(state.oldestKeptPageNumber()),
        () -> state.createCollector()::run);
  }

  private boolean isCollectionDue(long page) {
    return PageCollector.isDue(
        pages.lastCollectionResult(),
        page,
        retention,
        () -> pages.measureFreeBytes() - diskWarnBytes);
  }

  @Override
  public Optional<AccountIndex> accountIndex() {
    return indexes.byAccount();
  }

  @Override
  public boolean keepsGenesisState() {
    return state.keepsGenesisState();
  }

  @Override
  public long prunedHeight() {
    return pruning.prunedHeight();
  }

  @Override
  public long height() {
    return height;
  }

  @Override
  public Optional<CommittedBlock> block(long at) {
    return encodedBlock(at)
        .map(
            value ->
                decodedBlocks.decodeBlock(
                    at, value, bytes -> decodeOrThrow(bytes, CommittedBlock.CODEC)));
  }

  @Override
  public Optional<Bytes> encodedBlock(long at) {
    return encoded(at, true);
  }

  @Override
  public Optional<Bytes> encodedWithoutCertificate(long at) {
    return encoded(at, false);
  }

  private Optional<Bytes> encoded(long at, boolean withCertificate) {
    return at < 1 || at > height ? Optional.empty() : blocks.readEncodedBlock(at, withCertificate);
  }

  @Override
  public Optional<Header> header(long at) {
    return at < 1 || at > height
        ? Optional.empty()
        : blocks.readHeader(at).map(value -> decodeOrThrow(value, Header.CODEC));
  }

  @Override
  public Optional<Hash> hash(long at) {
    return header(at)
        .map(Header::hash)
        .or(
            () ->
                get(BlockPruning.hashGroupKey(at))
                    .flatMap(group -> BlockPruning.findHashInGroup(group, at)));
  }

  @Override
  public List<Hash> subtrees(long at) {
    return blocks
        .readBlockTreeNodes(at)
        .orElseThrow(() -> database.reportDamagedRecord(BlockKeys.subtrees(at), "is missing"));
  }

  @Override
  public Optional<AncestorProof> proveAncestor(long at, long under) {
    Optional<Header> ancestor = at < under && blocks.isProvable(at) ? header(at) : Optional.empty();
    Optional<Header> known = ancestor.flatMap(any -> header(under));
    try {
      return known.map(
          top ->
              AncestorProof.of(
                  BlockId.of(ancestor.orElseThrow()),
                  top,
                  end -> blocks.readBlockTreeNodes(end).orElseThrow()));
    } catch (NoSuchElementException missing) {
      if (blocks.isProvable(at) && blocks.isProvable(under)) {
        throw database.reportDamagedRecord(BlockKeys.header(at), "lacks a node of its proof");
      }
      return Optional.empty(); // Pruning has overtaken this call.
    }
  }

  @Override
  public Optional<CommittedBlock> block(Hash hash) {
    return indexes.findHeight(hash).flatMap(this::block);
  }

  @Override
  public Optional<TransactionLocation> transaction(Hash id) {
    return indexes.findTransaction(id);
  }

  @Override
  public List<Hash> findHashesByPrefix(Bytes prefix, int limit) {
    return indexes.findByPrefix(prefix, limit);
  }

  @Override
  public Optional<BitSet> findTransfersCreatingAccounts(long at) {
    return indexes.findTransfersCreatingAccounts(at);
  }

  @Override
  public ChainState state() {
    return stateAfter(height);
  }

  @Override
  public Optional<ChainState> state(long at) {
    return header(at)
        .flatMap(header -> state.findTrees(at).map(trees -> lazyState(header.chain(), trees)));
  }

  private static ChainState lazyState(ChainId chain, List<StateTree> trees) {
    return ChainState.lazy(chain.network(), chain.kind(), trees);
  }

  @Override
  public Optional<Hold> protectStateFromPruning(long at) {
    return state.tryHoldState(at);
  }

  private ChainState stateAfter(long at) {
    ChainId chain = header(at).orElseThrow().chain();
    return ChainState.of(chain.network(), chain.kind(), state.readTrees(at));
  }

  @Override
  public Optional<SplitProof> splitProof() {
    return read(BlockKeys.SPLIT, SplitProof.CODEC);
  }

  @Override
  public List<CommitteeChange> changes() {
    return LongStream.range(0, changeCount()).mapToObj(this::readChange).toList();
  }

  @Override
  public List<CommitteeChange> changes(long from, int most) {
    return LongStream.range(from, changeCount()).limit(most).mapToObj(this::readChange).toList();
  }

  private long changeCount() {
    return get(BlockKeys.CHANGES).map(BlockKeys::decodeNumber).orElse(0L);
  }

  private CommitteeChange readChange(long index) {
    byte[] key = BlockKeys.committeeChange(index);
    return read(key, CommitteeChange.CODEC)
        .orElseThrow(() -> database.reportDamagedRecord(key, "is missing"));
  }

  @Override
  public OptionalLong nextCommitteeChangeAfter(long after) {
    Long next = changeHeights().higher(after);
    return next == null ? OptionalLong.empty() : OptionalLong.of(next);
  }

  private synchronized TreePSet<Long> changeHeights() {
    if (changeHeights == null) {
      changeHeights =
          TreePSet.from(
              Stream.concat(
                      changes().stream().map(CommitteeChange::header),
                      splitProof().map(SplitProof::header).stream())
                  .map(Header::height)
                  .toList());
    }
    return changeHeights;
  }

  private synchronized void addChangeHeight(long at) {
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
    return get(BlockKeys.INHERITANCE).map(proof -> state.readTrees(0).getFirst());
  }

  /**
   * Returns block 1 of a chain that inherits, as a proof that anybody may accept. It is never
   * pruned. Returns empty before that block, and if the store began from a later snapshot.
   */
  public Optional<Inheritance.FromFirstBlock> firstBlockInheritanceProof() {
    return header(1)
        .filter(header -> header.inherited().isPresent())
        .flatMap(header -> certifiedBlock(1))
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
   * Starts the work that a store may have been left with, on background threads: pruning,
   * collecting old states and indexing. Call it before the first append, because each append starts
   * what is due from then on.
   *
   * @param pruned runs when the space of a backlog of old blocks is free
   */
  public void startMaintenance(Runnable pruned) {
    startPruningIfDue(pruned);
    startCollectionIfDue(state.readTrees(height));
    startIndexing();
  }

  private void startPruningIfDue(Runnable done) {
    pruner.startIfDue(
        () -> pruning.isDue(height),
        () ->
            () -> {
              if (pruning.run(this::height)) {
                done.run();
              }
            });
  }

  /** Blocks until all that is too old to keep is deleted. */
  public void prune() {
    pruning.run(this::height);
  }

  /** If an index lacks blocks, adds them on a background thread and logs the outcome. */
  public void startIndexing() {
    indexes.startIndexing();
  }

  /** Waits for running reads and closes the store. Later calls are refused. */
  @Override
  public void close() {
    pruner.close();
    collector.close();
    try {
      pruning.close();
      indexes.close();
      clearCaches();
      segments.close();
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
      pages.releaseOpenFiles();
      clearCaches();
    }
  }

  /** A chain's origin refers to its store for as long as the node runs, also after an upgrade. */
  private void clearCaches() {
    newest = Optional.empty();
    state.clearCache();
    segments.releaseOpenFiles();
    indexes.releaseOpenFiles();
  }

  private boolean isStored(Header header) {
    return header(header.height()).map(Header::hash).filter(header.hash()::equals).isPresent();
  }

  private void requireExtendsHead(BlockBatch added, Committee next) {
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

  private static void putSplit(WriteBatch batch, SplitProof split) {
    batch.put(BlockKeys.SPLIT, split.canonical().toArray());
    batch.put(BlockKeys.header(split.header().height()), split.header().canonical().toArray());
    putCommittee(batch, split.stayers());
  }

  /** Appends proofs to those that the store holds. A batch may hold only one such call. */
  private void putChanges(WriteBatch batch, List<CommitteeChange> changes) {
    long count = changeCount();
    for (CommitteeChange change : changes) {
      batch.put(BlockKeys.committeeChange(count++), change.canonical().toArray());
      putCommittee(batch, change.next());
    }
    batch.put(BlockKeys.CHANGES, BlockKeys.encodeNumber(count));
  }

  private static void putCommittee(WriteBatch batch, Committee committee) {
    batch.put(BlockKeys.committee(committee.hash()), committee.canonical().toArray());
  }

  private <T> Optional<T> read(byte[] key, Codec<T> codec) {
    return get(key).map(value -> decodeOrThrow(Bytes.of(value), codec));
  }

  private <T> T decodeOrThrow(Bytes value, Codec<T> codec) {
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
