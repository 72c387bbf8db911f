package org.alphadelta.storage.conversion;

import com.google.common.collect.ContiguousSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.AlphaBlock;
import org.alphadelta.protocol.ledger.BlockContext;
import org.alphadelta.protocol.ledger.Executed;
import org.alphadelta.protocol.ledger.Execution;
import org.alphadelta.protocol.ledger.ExecutionResult;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.AccountPages;
import org.alphadelta.storage.chain.LevelState;
import org.alphadelta.storage.chain.PageList.Sweep;
import org.alphadelta.storage.chain.StateNodes;
import org.alphadelta.storage.chain.StateNodes.Page;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.chain.StoredPages;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelCopy;
import org.alphadelta.storage.leveldb.LevelFiles;

/**
 * Reads the account pages that 0.2.0 and 0.3.0 kept in a second LevelDB, in a store's folder {@code
 * pages}. It changes no file.
 *
 * <p>Release 0.3.0 held the pages of its newest blocks in memory, and noted that under {@link
 * OldKeys#UNSAVED}. After its crash, only executing those blocks gives the pages back. The checks
 * of a home do that too, so they pass only if the conversion will.
 */
final class OldPages {
  /** Release 0.3.0 never left more blocks than this without their pages. */
  private static final int MAX_UNSAVED_BLOCKS = 64;

  private static final String STEP = "copying account pages";

  private final StoreFiles store;
  private final Function<byte[], Optional<byte[]>> records;
  private final Function<byte[], Optional<byte[]>> pages;
  private final long height;

  /** The newest height whose pages are on disk. */
  private final long saved;

  /** The number of that height's root, which is its newest page. */
  private final long lastSavedPage;

  OldPages(StoreFiles store) {
    this.store = store;
    this.records = StoredPages.recordReader(store.directory());
    this.pages = StoredPages.recordReader(store.pages());
    this.height = readNumber(BlockKeys.HEAD);
    this.saved =
        records
            .apply(OldKeys.UNSAVED)
            .map(BlockKeys::decodeNumber)
            .filter(
                mark -> height - mark <= MAX_UNSAVED_BLOCKS && get(rootNumber(height)).isEmpty())
            .orElse(height);
    this.lastSavedPage = rootNumber(saved);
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

  private Optional<byte[]> get(long number) {
    return pages.apply(AccountPages.levelDbPageKey(number));
  }

  /** The last collection left its result in place of page 0. */
  Sweep readLastCollectionResult() {
    return get(0)
        .map(ByteBuffer::wrap)
        .map(bytes -> new Sweep(bytes.getLong(), bytes.getLong()))
        .orElse(new Sweep(0, 0));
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
    if (lastSavedPage > 0 && get(lastSavedPage).isEmpty()) {
      throw damageError("the accounts of height " + saved + " are missing");
    }
    if (lastSavedPage > 0
        && readLastCollectionResult().limit() > rootNumber(readNumber(BlockKeys.DROPPED))) {
      throw damageError("the accounts are newer than the blocks, which end at height " + height);
    }
  }

  /**
   * Throws {@link StoreDamage} unless the pages of the newest block are saved or can be rebuilt.
   */
  void requireComplete() {
    List<Page> unused = rebuildUnsavedPages();
  }

  private boolean hasPageFiles() {
    return !new FileDisk().list(store.pages(), AccountPages::isPageFile).isEmpty();
  }

  /**
   * Returns the pages that a crash of 0.3.0 has lost.
   *
   * @throws StoreDamage if other pages are lost, or if the blocks do not lead to the stored roots
   */
  List<Page> rebuildUnsavedPages() {
    requireMatchingBlocks();
    if (saved == height) {
      return List.of();
    }
    SortedMap<Long, Page> found = new TreeMap<>();
    StateNode root = readRoot(saved).orElseThrow(() -> cannotRebuildError(saved));
    StateTree tree = tree(root, found);
    Set<Long> heights = ContiguousSet.closed(saved + 1, height);
    Map<Long, CommittedBlock> blocks = StoredBlocks.read(store.directory(), heights).blocks();
    for (long at : heights) {
      CommittedBlock block =
          Optional.ofNullable(blocks.get(at)).orElseThrow(() -> cannotRebuildError(at));
      tree = execute(block.block(), tree).orElseThrow(() -> cannotRebuildError(at));
      // Only the last block of a batch has a state.
      Optional<StateNode> expected = readRoot(at);
      if (expected.isPresent()) {
        LevelState.Writing writing = LevelState.Writing.ofAccountsAfter(root);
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
    byte[] mark = records.apply(OldKeys.UNSAVED).orElseThrow();
    ChainParameters parameters =
        ChainParameters.CODEC
            .decode(Bytes.copyOfRange(mark, Long.BYTES, mark.length))
            .toOptional()
            .orElseThrow(() -> cannotRebuildError(block.height()));
    return records
        .apply(BlockKeys.committee(block.header().committee()))
        .map(stored -> Committee.CODEC.decode(Bytes.of(stored)).orThrow())
        .flatMap(committee -> replayTransfers(before, block, committee, parameters));
  }

  /**
   * Returns the accounts after a block of transfers that this node has executed before, or empty if
   * it is invalid now. Transfers depend neither on governance nor on the other chain. No signature
   * is verified, so the caller must compare the root.
   */
  private static Optional<StateTree> replayTransfers(
      StateTree accounts, Block block, Committee committee, ChainParameters parameters) {
    Header header = block.header();
    ChainId chain = header.chain();
    List<StateTree> trees =
        new ArrayList<>(ChainState.empty(chain.network(), chain.kind()).trees());
    trees.set(0, accounts);
    ChainState before = ChainState.lazy(chain.network(), chain.kind(), trees);
    Optional<AlphaBlock> anchor =
        header
            .anchor()
            .map(id -> new AlphaBlock(id.height(), id.hash(), committee, Optional.empty()));
    BlockContext context =
        new BlockContext(
            chain, parameters, 0, committee, header.height(), header.previous(), anchor);
    return Execution.execute(
                before, context, block.transactions(), (key, message, signature) -> true)
            instanceof ExecutionResult.Done(Executed executed)
        ? Optional.of(executed.state().trees().getFirst())
        : Optional.empty();
  }

  /**
   * Passes on the saved pages in ascending order, a few megabytes at a time. It leaves out later
   * pages, to which no block refers.
   *
   * @throws StoreDamage if any byte of the old database is damaged
   */
  void forEachSavedPageBatch(Consumer<List<Page>> to, Progress progress) {
    long last = lastSavedPage;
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
                progress.report(STEP, number, last);
              }
            })
        .requireUndamaged();
    to.accept(part);
  }

  private StoreDamage cannotRebuildError(long at) {
    return damageError(
        "adn 0.3.0 did not save the accounts of block "
            + at
            + ", and this version cannot make them again. Start and stop 0.3.0 once");
  }

  private StoreDamage damageError(String what) {
    return AccountPages.damageError(store.pages(), what);
  }
}
