package org.alphadelta.storage.chain;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.ledger.Execution;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.PageList.PageFile;
import org.alphadelta.storage.chain.PageList.Sweep;
import org.alphadelta.storage.chain.StateNodes.Page;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.disk.Underway;
import org.alphadelta.storage.leveldb.LevelCopy;
import org.alphadelta.storage.leveldb.LevelFiles;

/**
 * Reads the account pages of a store that has no {@link PageList} yet, and changes no file.
 * Releases 0.2.0 and 0.3.0 kept them in a second LevelDB in the folder {@code pages}. A new store
 * has none.
 *
 * <p>Release 0.3.0 held the pages of its newest blocks in memory, and noted that under {@link
 * BlockKeys#UNSAVED}. After its crash, only executing those blocks gives the pages back. The checks
 * of a home do that too, so they pass only if the conversion will.
 */
final class OldPages {
  /** Release 0.3.0 never left more blocks than this without their pages. */
  private static final int MAX_UNSAVED_BLOCKS = 64;

  private static final String STEP = "copying account pages";

  /** Reads the blocks of a store. */
  interface Blocks {
    Optional<CommittedBlock> read(long height);
  }

  private final StoreFiles store;
  private final Function<byte[], Optional<byte[]>> records;
  private final Function<byte[], Optional<byte[]>> pages;
  private final long height;

  /** The newest height whose pages are on disk. */
  private final long saved;

  /** Takes a reader of the store's main LevelDB. */
  OldPages(StoreFiles store, Function<byte[], Optional<byte[]>> records) {
    this.store = store;
    this.records = records;
    this.pages = StoredPages.recordReader(store.pages());
    this.height = readNumber(BlockKeys.HEAD);
    this.saved =
        records
            .apply(BlockKeys.UNSAVED)
            .map(BlockKeys::decodeNumber)
            .filter(
                mark -> height - mark <= MAX_UNSAVED_BLOCKS && get(rootNumber(height)).isEmpty())
            .orElse(height);
  }

  private long readNumber(byte[] key) {
    return records.apply(key).map(BlockKeys::decodeNumber).orElse(0L);
  }

  private Optional<StateNode> readRoot(long at) {
    return records.apply(BlockKeys.stateRoots(at)).map(StateNodes::decodeAccountsRoot);
  }

  private long rootNumber(long at) {
    return readRoot(at).map(LevelState::recordNumberOf).orElse(0L);
  }

  Optional<StateNode> savedRoot() {
    return readRoot(saved);
  }

  Optional<byte[]> get(long number) {
    return pages.apply(AccountPages.levelDbPageKey(number));
  }

  /** The last collection left its result in place of page 0. */
  Sweep readLastCollectionResult() {
    return get(0)
        .map(ByteBuffer::wrap)
        .map(bytes -> new Sweep(bytes.getLong(), bytes.getLong()))
        .orElse(PageList.EMPTY.sweep());
  }

  /**
   * Verifies that pages and blocks belong together. A root is written after its tree, so the newest
   * root shows that no write is lost.
   */
  void requireMatchingBlocks() {
    boolean hasBlocks = LevelCopy.isDatabase(store.directory());
    if (LevelCopy.isDatabase(store.pages()) ? !hasBlocks : hasPageFiles()) {
      throw damageError("the blocks of these accounts are missing");
    }
    if (rootNumber(saved) > 0 && get(rootNumber(saved)).isEmpty()) {
      throw damageError("the accounts of height " + saved + " are missing");
    }
    if (rootNumber(saved) > 0
        && readLastCollectionResult().limit() > rootNumber(readNumber(BlockKeys.DROPPED))) {
      throw damageError("the accounts are newer than the blocks, which end at height " + height);
    }
  }

  /**
   * Returns the heights of the blocks that {@link #rebuildUnsavedPages} reads, in ascending order.
   */
  List<Long> unsavedHeights() {
    return LongStream.rangeClosed(saved + 1, height).boxed().toList();
  }

  private boolean hasPageFiles() {
    return !new FileDisk().list(store.pages(), name -> name.endsWith(PageFile.SUFFIX)).isEmpty();
  }

  /**
   * Returns the pages that a crash of 0.3.0 has lost.
   *
   * @throws StoreDamage if other pages are lost, or if the blocks do not lead to the stored roots
   */
  List<Page> rebuildUnsavedPages(Blocks blocks) {
    requireMatchingBlocks();
    if (saved == height) {
      return List.of();
    }
    SortedMap<Long, Page> found = new TreeMap<>();
    StateNode root = savedRoot().orElseThrow(() -> cannotRebuildError(saved));
    StateTree tree = tree(root, found);
    for (long at : unsavedHeights()) {
      CommittedBlock block = blocks.read(at).orElseThrow(() -> cannotRebuildError(at));
      tree = execute(block.block(), tree).orElseThrow(() -> cannotRebuildError(at));
      // Only the last block of a batch has a state.
      Optional<StateNode> expected = readRoot(at);
      if (expected.isPresent()) {
        LevelState.Writing writing =
            new LevelState.Writing(
                LevelState.ACCOUNTS, LevelState.recordNumberOf(root), Optional.empty());
        root = writing.encodeSubtree(tree.root(), 0);
        if (!root.equals(expected.get())) {
          throw cannotRebuildError(at);
        }
        writing.takePages().forEach(page -> found.put(page.number(), page));
        tree = tree(root, found);
      }
    }
    return List.copyOf(found.values());
  }

  private StateTree tree(StateNode root, Map<Long, Page> recovered) {
    return StateTree.ofStored(
        root,
        node ->
            StoredPages.decode(
                store.pages(),
                node,
                Optional.ofNullable(recovered.get(node.number()))
                    .map(Page::bytes)
                    .or(() -> get(node.number()))));
  }

  private Optional<StateTree> execute(Block block, StateTree before) {
    byte[] mark = records.apply(BlockKeys.UNSAVED).orElseThrow();
    ChainParameters parameters =
        ChainParameters.CODEC
            .decode(Bytes.copyOfRange(mark, Long.BYTES, mark.length))
            .toOptional()
            .orElseThrow(() -> cannotRebuildError(block.height()));
    return records
        .apply(BlockKeys.committee(block.header().committee()))
        .map(stored -> Committee.CODEC.decode(Bytes.of(stored)).orThrow())
        .flatMap(committee -> Execution.replayTransfers(before, block, committee, parameters));
  }

  /**
   * Passes on the saved pages in ascending order, a few megabytes at a time. It leaves out later
   * pages, to which no block refers.
   *
   * @throws StoreDamage if any byte of the old database is damaged
   */
  void forEachSavedPageBatch(Consumer<List<Page>> to, BlockConversion.Progress progress) {
    long last = rootNumber(saved);
    if (last == 0) {
      return;
    }
    progress.report(STEP, 0, last);
    List<Page> part = new ArrayList<>();
    AtomicLong previous = new AtomicLong();
    LevelFiles.checkBlocks(
            store.pages(),
            entry -> {
              byte[] key = entry.key();
              long number = ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
              boolean isNewestVersion = previous.getAndSet(number) != number;
              if (isNewestVersion && number <= last && entry.value().isPresent()) {
                part.add(
                    new Page(
                        number,
                        CheckedRecords.verifyAndStripChecksum(
                            entry.file(), key, entry.value().get())));
              }
              if (part.size() == AccountPages.APPEND_PAGES) {
                to.accept(part);
                part.clear();
                Underway.reportProgress();
                progress.report(STEP, number, last);
              }
            })
        .requireUndamaged();
    to.accept(part);
  }

  private StoreDamage cannotRebuildError(long at) {
    return damageError(
        "the previous release did not save the accounts of block "
            + at
            + ", and this release cannot make them again. Start and stop the previous release once");
  }

  private StoreDamage damageError(String what) {
    return PageFiles.damageError(store.pages(), 0, what);
  }
}
