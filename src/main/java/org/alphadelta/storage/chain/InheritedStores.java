package org.alphadelta.storage.chain;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.primitives.Ints;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.SourceAccounts;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.snapshot.ChunkLoader;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileCopy;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Creates the block stores of chains that begin with the accounts of another chain
 * (docs/design.md#shared-pages). The new store gets hard links to the other store's {@link
 * AccountPages}, so no account is read. On another volume, it gets copies of those files. The
 * stores are independent from then on.
 *
 * <p>A store is {@linkplain StoreFiles#isUnfinished marked} until it is durable, and a marked store
 * is built again from the start. All methods block, and can be repeated after a crash.
 */
public final class InheritedStores {
  /** The {@link DiskFailure#operation} if a copy stops because the disk is nearly full. */
  public static final String FINDING_ROOM = "find room in";

  private final int spareMib;
  private final Disk disk;
  private final HomeLayout home;

  public InheritedStores(Disk disk, HomeLayout home) {
    this(disk, home, FreeSpaceCheck.SPARE_MIB);
  }

  InheritedStores(Disk disk, HomeLayout home, int spareMib) {
    this.spareMib = spareMib;
    this.disk = disk;
    this.home = home;
  }

  /** Returns whether the chain has a store for {@link ChainStart} to open. It may be open. */
  public boolean hasFinishedStore(GenesisPairId pair, ChainKind kind) {
    Path blocks = home.blocks(pair, kind);
    return !disk.list(blocks).isEmpty() && !new StoreFiles(blocks).isUnfinished();
  }

  /** Returns whether the chain is ready, or will begin from a downloaded snapshot. */
  public boolean hasStoreOrSnapshot(GenesisPairId pair, ChainKind kind) {
    return hasFinishedStore(pair, kind)
        || new SnapshotFiles(disk, home).readDownloaded(pair).isPresent();
  }

  /**
   * Returns whether this node has run the pair's Delta chain. A store with inherited accounts does
   * not show that, because it is created before an upgrade starts Delta.
   */
  public boolean deltaWasStarted(GenesisPair pair) {
    Path blocks = home.blocks(pair.id(), ChainKind.DELTA);
    return new FileTree(disk, blocks).existsAndIsNotEmptyMount()
        && (!pair.delta().header().inheritsAccounts()
            || disk.exists(home.consensusLog(pair.id(), ChainKind.DELTA))
            || StoredBlocks.readHeight(blocks) > 0);
  }

  /**
   * Checks that a copy may continue on the volume of {@code folder}. LevelDB writes through mapped
   * memory, so a full disk would kill the process.
   *
   * @throws DiskFailure with the operation {@link #FINDING_ROOM} otherwise
   */
  public void requireRoom(Path folder) {
    requireRoom(folder, 0);
  }

  private void requireRoom(Path folder, long bytes) {
    int mib = Ints.saturatedCast(spareMib + (bytes >> 20));
    Optional<String> full = new FreeSpaceCheck(folder, mib).findLowSpaceWarning();
    if (full.isPresent()) {
      throw new DiskFailure(FINDING_ROOM, folder, full.get());
    }
  }

  /**
   * Creates the store of the chain that inherits these accounts, unless it {@linkplain
   * #hasFinishedStore is ready}. The source chain may go on meanwhile.
   *
   * @param source accounts in an open {@link LevelBlockStore}, whose proof is already verified
   * @throws IllegalArgumentException if the accounts do not have the proven root
   */
  public void createFromSource(GenesisPair target, SourceAccounts source) {
    Inheritance proof = source.proof();
    Hash root = source.tree().root().hash();
    checkArgument(
        root.equals(proof.root()), "found accounts with root %s, expected %s", root, proof.root());
    Genesis genesis = target.of(proof.kind());
    buildStoreIfAbsent(
        target.id(),
        proof.kind(),
        store ->
            store.initializeFromInheritance(
                genesis,
                store.inheritAccountPages(
                    (LevelBlockStore) source.store(), source.tree(), this::linkOrCopy),
                proof));
  }

  /**
   * Like {@link #createFromSource}, for a tree that is in the home's {@link StateFiles}.
   *
   * @throws StoreDamage if the tree's outline or a chunk is missing or damaged
   */
  public void createFromChunks(GenesisPair target, Inheritance proof) {
    Genesis genesis = target.of(proof.kind());
    buildStoreIfAbsent(
        target.id(),
        proof.kind(),
        store ->
            store.initializeFromInheritance(genesis, loadAccounts(store, proof.root()), proof));
  }

  private StateTree loadAccounts(LevelBlockStore store, Hash root) {
    if (root.equals(StateTree.EMPTY.root().hash())) {
      return StateTree.EMPTY;
    }
    try (ChunkLoader chunks = new ChunkLoader(new StateFiles(disk, home.state()), root)) {
      return store.importTree(
          LevelState.ACCOUNTS, chunks, () -> requireRoom(store.files().pages()));
    }
  }

  /**
   * Prepares a chain's directory for {@link ChainStart}, by deleting an unfinished store. A new
   * Delta then shares the accounts that Alpha has loaded from a large genesis, if it has the same.
   *
   * @param alpha the pair's open Alpha store, if {@code kind} is Delta
   */
  public void clearUnfinishedAndShareAccounts(
      GenesisPair pair, ChainKind kind, Optional<LevelBlockStore> alpha) {
    Path blocks = home.blocks(pair.id(), kind);
    if (new StoreFiles(blocks).isUnfinished()) {
      new FileTree(disk, blocks).deleteAllBut(StoreFiles.UNFINISHED);
      new FileTree(disk, blocks.resolve(StoreFiles.UNFINISHED)).delete();
    }
    Genesis genesis = pair.of(kind);
    Optional<StateTree> same =
        genesis
            .parameters()
            .stored()
            .flatMap(accounts -> alpha.flatMap(store -> store.genesisAccounts(accounts.root())));
    if (same.isPresent() && !hasStoreOrSnapshot(pair.id(), kind)) {
      buildStoreIfAbsent(
          pair.id(),
          kind,
          store ->
              store.initializeFromGenesis(
                  genesis,
                  List.of(
                      store.inheritAccountPages(
                          alpha.orElseThrow(), same.get(), this::linkOrCopy))));
    }
  }

  private void buildStoreIfAbsent(
      GenesisPairId pair, ChainKind kind, Consumer<LevelBlockStore> begin) {

    if (hasFinishedStore(pair, kind)) {
      return;
    }
    Path blocks = home.blocks(pair, kind);
    Path mark = blocks.resolve(StoreFiles.UNFINISHED);
    disk.mkdirs(blocks);
    if (!disk.exists(mark)) {
      disk.create(mark).close();
    }
    new FileTree(disk, blocks).deleteAllBut(StoreFiles.UNFINISHED);
    requireRoom(blocks);
    try (LevelBlockStore store =
        LevelBlockStore.open(disk, blocks, Retention.STANDARD, damage -> {})) {
      begin.accept(store);
    }
    disk.syncDirectory(blocks);
    new FileTree(disk, mark).delete();
  }

  private void linkOrCopy(Path file, Path to) {
    if (!FileCopy.tryLink(file, to)) {
      FileTree original = new FileTree(disk, file);
      requireRoom(to.resolveSibling(""), original.bytes());
      original.copyTo(to);
    }
  }
}
