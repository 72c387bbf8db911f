package org.alphadelta.storage.chain;

import com.google.common.collect.Lists;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.crypto.SpareCores;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateNode.Branch;
import org.alphadelta.protocol.ledger.tree.StateNode.Empty;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateNode.Stored;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.protocol.ledger.tree.StateReader;
import org.alphadelta.protocol.ledger.tree.StateReader.Descent;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.StateNodes.Page;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.snapshot.ChunkLoader;
import org.alphadelta.storage.disk.StoreDamage;
import org.iq80.leveldb.WriteBatch;

/**
 * Stores a chain's state trees. Tree nodes are never changed; they are written as new,
 * consecutively numbered records ({@link StateNodes}). With each block, the store saves the new
 * tree roots. The accounts are in {@link AccountPages}. The other trees are small, and are beside
 * the blocks, each of which lists their nodes that it made obsolete. Those nodes are deleted when
 * the old states that use them are no longer kept.
 *
 * <p>Two states are <em>pinned</em> and kept forever, because an upgrade passes accounts from one
 * to the other: the state after the committee split, and an inherited state at height 0. A genesis
 * state from state files is pinned too, because feeds begin with its balances.
 */
public final class LevelState {
  /**
   * The maximum number of old states that are deleted with each new state. The limit keeps write
   * batches small.
   */
  private static final int DROPPED_AT_ONCE = 2;

  /**
   * A placeholder record number for a state tree node that is known only by its hash and is not in
   * the database. A store that starts from a snapshot never holds the genesis state, so it gives
   * this number to the roots of the genesis state trees.
   */
  private static final long NEVER_HERE = Long.MAX_VALUE;

  /** The number of subtrees that {@link #importTree} writes in one batch. They take about 2 MB. */
  private static final int PARTS_PER_BATCH = 8;

  /** The index of the accounts tree in the list of state trees. */
  static final int ACCOUNTS = 0;

  private final Function<byte[], Optional<byte[]>> database;
  private final BiFunction<byte[], String, StoreDamage> damaged;
  private final AccountPages pages;
  private final long kept;
  private final PageCache cache = new PageCache();
  private final StateHolds holds = new StateHolds();

  /** The records that the newest block made obsolete, for each tree. Only the writer uses this. */
  private List<List<Long>> obsolete = List.of();

  /**
   * Creates the state storage of one chain.
   *
   * @param database reads the value of a key
   * @param damaged reports what is wrong with the record of a key
   */
  LevelState(
      Function<byte[], Optional<byte[]>> database,
      BiFunction<byte[], String, StoreDamage> damaged,
      AccountPages pages,
      Retention retention) {
    this.pages = pages;
    this.damaged = damaged;
    this.database = database;
    this.kept = retention.states();
  }

  /** Returns the state trees after a block. Height 0 is the genesis. */
  List<StateTree> readTrees(long height) {
    return StateNodes.decodeTrees(readRoots(height), mapping -> reader(mapping, height));
  }

  /** Like {@link #readTrees}, for a state that may be dropped at any moment. */
  Optional<List<StateTree>> findTrees(long height) {
    return database
        .apply(BlockKeys.stateRoots(height))
        .map(roots -> StateNodes.decodeTrees(roots, mapping -> reader(mapping, height)));
  }

  /** Returns whether the state after this block is still stored. */
  boolean hasState(long height) {
    return database.apply(BlockKeys.stateRoots(height)).isPresent();
  }

  private StateReader reader(int mapping, long height) {
    return new StateReader() {
      @Override
      public StateNode read(Stored node) {
        return readCachedPage(mapping, node, height).topNode();
      }

      @Override
      public Descent descend(Stored node, Hash path, int depth) {
        Descent cached = cache.descend(mapping, node.number(), path, depth);
        return cached != null ? cached : readCachedPage(mapping, node, height).descend(path, depth);
      }

      @Override
      public <T> List<T> getAll(List<Supplier<T>> tasks) {
        return SpareCores.getAllInParallel(tasks);
      }
    };
  }

  private byte[] readRoots(long height) {
    return database
        .apply(BlockKeys.stateRoots(height))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "the store does not have the state of height " + height));
  }

  private PackedPage readCachedPage(int mapping, Stored stored, long height) {
    PackedPage cached = cache.get(mapping, stored.number());
    if (cached != null) {
      return cached;
    }
    PackedPage read = read(mapping, stored, height, PackedPage::new);
    cache.put(mapping, stored.number(), read);
    return read;
  }

  private StateNode read(int mapping, Stored stored, long height) {
    return read(mapping, stored, height, (record, node) -> node);
  }

  /** Reads a record, verifies it against its parent's hash, and passes it on with its nodes. */
  private <T> T read(
      int mapping, Stored stored, long height, BiFunction<byte[], StateNode, T> use) {
    byte[] key = BlockKeys.stateNode(mapping, stored.number());
    boolean isAccounts = mapping == ACCOUNTS;
    Optional<byte[]> bytes = isAccounts ? pages.get(stored.number()) : database.apply(key);
    Function<String, StoreDamage> damage =
        what -> isAccounts ? pages.reportDamage(stored.number(), what) : damaged.apply(key, what);
    if (bytes.isEmpty()) {
      // Read after the node, because a new block may have pruned this state in the meantime.
      throw height < oldestKeptHeight() && !pinnedHeights().contains(height)
          ? new IllegalArgumentException("this state is no longer kept: " + stored)
          : damage.apply("is missing from the state of height " + height);
    }
    try {
      return use.apply(bytes.get(), StateNodes.decode(bytes.get(), stored));
    } catch (IllegalArgumentException other) {
      throw damage.apply("is not part of the state: " + other.getMessage());
    }
  }

  /** Returns the newest page of the oldest kept state, or 0 if no state has been dropped. */
  long oldestKeptPageNumber() {
    long oldest = oldestKeptHeight();
    return oldest == 0 ? 0 : recordNumberOf(readTrees(oldest).getFirst().root());
  }

  /**
   * Prepares a collection of the accounts' garbage, between two blocks. A state must have been
   * dropped.
   */
  PageCollector createCollector() {
    long oldest = oldestKeptHeight();
    List<Stored> roots =
        Stream.concat(pinnedHeights().stream().filter(height -> height < oldest), Stream.of(oldest))
            .map(height -> readTrees(height).getFirst().root())
            .filter(Stored.class::isInstance)
            .map(Stored.class::cast)
            .toList();
    // No page of these trees can be missing, so the height is one that is never dropped.
    return new PageCollector(
        pages,
        page -> read(ACCOUNTS, page, Long.MAX_VALUE),
        roots,
        // A thread that waits for the collection can end a pause by unparking.
        pause -> LockSupport.parkNanos(pause.toNanos()),
        pages::measureFreeBytes);
  }

  Optional<BlockStore.Hold> tryHoldState(long height) {
    return height < oldestKeptHeight() ? Optional.empty() : holds.tryHold(height);
  }

  /** Returns the lowest height whose state is complete. */
  private long oldestKeptHeight() {
    return database.apply(BlockKeys.DROPPED).map(BlockKeys::decodeNumber).orElse(0L);
  }

  /** Returns the heights of the pinned states that this store holds, in ascending order. */
  private List<Long> pinnedHeights() {
    return Stream.concat(
            Stream.of(0L).filter(genesis -> keepsGenesisState()),
            splitHeight().filter(this::hasState).stream())
        .toList();
  }

  boolean keepsGenesisState() {
    return database
        .apply(BlockKeys.INHERITANCE)
        .or(() -> database.apply(BlockKeys.LOADED_GENESIS))
        .isPresent();
  }

  private Optional<Long> splitHeight() {
    return database
        .apply(BlockKeys.SPLIT)
        .map(proof -> SplitProof.CODEC.decode(Bytes.of(proof)).orThrow().header().height());
  }

  /**
   * Adds the state after the block at {@code height} to the block's write batch. The batch also
   * deletes tree nodes that belong only to states too old to keep.
   *
   * @param previous the height of the newest stored state. The heights in between get no state.
   * @param isSmall whether the new pages of the accounts may wait in the batch
   */
  void put(WriteBatch batch, long previous, long height, ChainState state, boolean isSmall) {
    evictReplacedNodesFromCache(state);
    List<StateNode> roots = new ArrayList<>();
    List<StateTree> before = height == 0 ? List.of() : readTrees(previous);
    for (int mapping = 0; mapping < state.trees().size(); mapping++) {
      long last = before.isEmpty() ? 0 : recordNumberOf(before.get(mapping).root());
      StateNode root = state.trees().get(mapping).root();
      Writing writing = new Writing(mapping, last, Optional.of(cache));
      roots.add(writing.encodeSubtree(root, 0));
      putPages(batch, writing, isSmall);
    }
    batch.put(BlockKeys.stateRoots(height), StateNodes.encodeRoots(roots));
    byte[] replaced = encodeReplacedNodes(state);
    if (replaced.length > 0) {
      batch.put(BlockKeys.replacedNodes(height), replaced);
    } else {
      // The RecordCache then knows that it is absent.
      batch.delete(BlockKeys.replacedNodes(height));
    }
    dropStatesBelow(batch, height - kept);
  }

  private WriteBatch putPages(WriteBatch batch, Writing writing, boolean mayWait) {
    List<Page> added = writing.takePages();
    if (writing.mapping == ACCOUNTS) {
      return pages.add(batch, added, mayWait);
    }
    added.forEach(
        page -> batch.put(BlockKeys.stateNode(writing.mapping, page.number()), page.bytes()));
    return batch;
  }

  /**
   * Makes room in the cache for the records of {@code next}. The records that it replaces stay for
   * one more block, because the mempool reads the previous state until it learns of the new one.
   */
  private void evictReplacedNodesFromCache(ChainState next) {
    for (int mapping = 0; mapping < obsolete.size(); mapping++) {
      for (long number : obsolete.get(mapping)) {
        cache.remove(mapping, number);
      }
    }
    obsolete = next.trees().stream().map(StateTree::replacedNodeIds).toList();
  }

  /**
   * Returns the record number of a state tree's root, or 0 for an empty tree. The root is written
   * last, so this is the highest record number in the tree.
   */
  public static long recordNumberOf(StateNode root) {
    return root instanceof Stored stored ? stored.number() : 0;
  }

  /**
   * Writes a state tree that is too large for memory, and returns the stored tree. The subtrees are
   * written first, and a final batch writes the top of the tree.
   */
  StateTree importTree(int mapping, ChunkLoader chunks, To to) {
    // Bypass the cache. These nodes are not read soon, and caching them would burden the garbage
    // collector.
    Writing writing = new Writing(mapping, 0, Optional.empty());
    StateOutline outline = chunks.outline();
    StateNode top =
        outline.hasSections()
            ? outline.assembleTree(
                part -> {
                  StateOutline section = chunks.readChunkListOf(part);
                  StateNode below =
                      section.assembleSubtree(part, importChunks(section, chunks, writing, to));
                  return writing.encodeSubtree(below, part.depth());
                })
            : outline.assembleTree(importChunks(outline, chunks, writing, to));
    StateNode root = writing.encodeSubtree(top, 0);
    to.write(batch -> putPages(batch, writing, false));
    return StateTree.ofStored(root, reader(mapping, 0));
  }

  /** Writes the chunks of an outline, and returns a function that yields their roots in turn. */
  private Function<StatePart, StateNode> importChunks(
      StateOutline outline, ChunkLoader chunks, Writing writing, To to) {
    Deque<StateNode> written = new ArrayDeque<>();
    for (List<StatePart> parts : Lists.partition(outline.parts(), PARTS_PER_BATCH)) {
      parts.forEach(
          part -> written.add(writing.encodeSubtree(chunks.awaitNextSubtree(), part.depth())));
      to.write(batch -> putPages(batch, writing, false));
    }
    return part -> written.remove();
  }

  /** Returns a tree of another store, whose pages this store has received. The root is verified. */
  StateTree openInheritedTree(StateTree accounts) {
    if (!(accounts.root() instanceof Stored root)) {
      return StateTree.EMPTY;
    }
    read(ACCOUNTS, root, 0);
    return StateTree.ofStored(root, reader(ACCOUNTS, 0));
  }

  /**
   * Writes the state tree roots of a new store that starts from a snapshot at {@code height}. The
   * roots of the genesis state, {@code first}, are also written, but only as hashes, because the
   * store never holds that state.
   */
  void putSnapshotRoots(
      WriteBatch batch, List<StateNode> first, long height, List<StateTree> trees) {
    List<StateNode> roots =
        first.stream()
            .<StateNode>map(
                root -> root instanceof Empty ? root : new Stored(NEVER_HERE, root.hash()))
            .toList();
    batch.put(BlockKeys.stateRoots(0), StateNodes.encodeRoots(roots));
    batch.put(
        BlockKeys.stateRoots(height),
        StateNodes.encodeRoots(trees.stream().map(StateTree::root).toList()));
    batch.put(BlockKeys.DROPPED, BlockKeys.encodeNumber(height));
  }

  /** Writes one LevelDB batch, which {@code filling} fills. */
  interface To {
    void write(Function<WriteBatch, WriteBatch> filling);
  }

  /** Encodes the unsaved nodes of one state tree, and gives the new records consecutive numbers. */
  public static final class Writing {
    private final List<Page> added = new ArrayList<>();
    private final int mapping;
    private final Optional<PageCache> cache;
    private long last;

    Writing(int mapping, long last, Optional<PageCache> cache) {
      this.cache = cache;
      this.mapping = mapping;
      this.last = last;
    }

    /** Continues the numbers of the accounts tree that has this stored root. */
    public static Writing ofAccountsAfter(StateNode root) {
      return new Writing(ACCOUNTS, recordNumberOf(root), Optional.empty());
    }

    /**
     * Encodes a state tree node and its new descendants, and returns a reference to the node's
     * record. An empty or already stored node is returned unchanged. So is a folded node, which
     * stays inside its parent's record.
     */
    public StateNode encodeSubtree(StateNode node, int depth) {
      if (node instanceof Branch branch) {
        return addRecord(buildPage(branch, depth));
      }
      return node instanceof Leaf ? addRecord(node) : node;
    }

    /**
     * Groups a branch and the next few tree levels below it into a page, which is stored as one
     * record. Deeper nodes are encoded first, and the returned page refers to their records.
     */
    private Branch buildPage(Branch branch, int depth) {
      return new Branch(
          inlineOrEncodeChild(branch.zero(), depth + 1),
          inlineOrEncodeChild(branch.one(), depth + 1),
          branch.hash());
    }

    private StateNode inlineOrEncodeChild(StateNode node, int depth) {
      if (node instanceof Branch branch && depth % StateNodes.PAGE_LEVELS != 0) {
        return buildPage(branch, depth);
      }
      return node instanceof Leaf leaf && StateNodes.isSmall(leaf)
          ? leaf
          : encodeSubtree(node, depth);
    }

    private Stored addRecord(StateNode node) {
      last++;
      byte[] record = StateNodes.encode(node);
      added.add(new Page(last, record));
      cache.ifPresent(recent -> recent.put(mapping, last, new PackedPage(record, node)));
      return new Stored(last, node.hash());
    }

    /** Returns the records that were encoded since the last call. */
    public List<Page> takePages() {
      List<Page> taken = List.copyOf(added);
      added.clear();
      return taken;
    }
  }

  private static byte[] encodeReplacedNodes(ChainState state) {
    List<StateTree> trees = state.trees();
    int count =
        trees.stream().skip(ACCOUNTS + 1).mapToInt(tree -> tree.replacedNodeIds().size()).sum();
    ByteBuffer bytes = ByteBuffer.allocate(count * (1 + Long.BYTES));
    for (int mapping = ACCOUNTS + 1; mapping < trees.size(); mapping++) {
      for (long number : trees.get(mapping).replacedNodeIds()) {
        bytes.put((byte) mapping).putLong(number);
      }
    }
    return bytes.array();
  }

  /**
   * Deletes the state tree nodes that belong only to states at heights below {@code least}. The
   * root hashes of the genesis state are kept, and so are the pinned states.
   */
  private void dropStatesBelow(WriteBatch batch, long least) {
    long dropped = oldestKeptHeight();
    long[] due =
        LongStream.rangeClosed(dropped + 1, holds.advanceDropLimit(least))
            .filter(this::hasState)
            .limit(DROPPED_AT_ONCE)
            .toArray();
    if (due.length == 0) {
      return;
    }
    List<Long> pinned = pinnedHeights();
    for (long height : due) {
      deleteReplacedNodes(batch, height, pinned);
      if (dropped > 0 && !pinned.contains(dropped)) {
        batch.delete(BlockKeys.stateRoots(dropped));
      }
      dropped = height;
    }
    batch.put(BlockKeys.DROPPED, BlockKeys.encodeNumber(dropped));
  }

  /**
   * Deletes the records that the block at {@code height} replaced. A root has the highest number in
   * its tree, so such a record belongs to an earlier state exactly if its number is at most that of
   * the state's root.
   */
  private void deleteReplacedNodes(WriteBatch batch, long height, List<Long> pinned) {
    Optional<List<StateTree>> spared =
        pinned.stream().filter(at -> at < height).max(Long::compare).map(this::readTrees);
    byte[] key = BlockKeys.replacedNodes(height);
    ByteBuffer replaced = ByteBuffer.wrap(database.apply(key).orElse(new byte[0]));
    while (replaced.hasRemaining()) {
      int mapping = replaced.get();
      long number = replaced.getLong();
      if (number > spared.map(trees -> recordNumberOf(trees.get(mapping).root())).orElse(0L)) {
        batch.delete(BlockKeys.stateNode(mapping, number));
      }
    }
    if (replaced.capacity() > 0) {
      batch.delete(key);
    }
  }

  void clearCache() {
    cache.clear();
  }
}
