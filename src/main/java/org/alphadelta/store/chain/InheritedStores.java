package org.alphadelta.store.chain;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.Inheritance;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateNode.Empty;
import org.alphadelta.ledger.tree.StateNode.Stored;
import org.alphadelta.ledger.tree.StateOutline;
import org.alphadelta.ledger.tree.StatePart;
import org.alphadelta.ledger.tree.StateTree;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.FileTree;
import org.alphadelta.store.disk.FreeSpaceCheck;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.StoreDamage;

/**
 * Creates the block stores of chains that inherit their accounts (ADR 113). A store is built in
 * {@link HomeLayout#staging} and then renamed, so a chain's directory holds a complete store or
 * none. {@link #stage} does most of the work before the upgrade, and only the difference is left.
 *
 * <p>All methods block, may be called from any thread, and can be repeated after a crash. Memory
 * use does not depend on the number of accounts.
 */
public final class InheritedStores {
  /** Marks a store that is being built in its final directory, because no rename can reach it. */
  private static final String UNFINISHED = "unfinished";

  /** The {@link DiskFailure#operation} if a copy stops because the disk is nearly full. */
  public static final String FINDING_ROOM = "find room in";

  /** A copy must not use the space that the running chains need, or the node would stop. */
  private static final int SPARE_MIB = (int) FreeSpaceCheck.FLOOR_MIB + 16;

  private final int spareMib;
  private final Disk disk;
  private final HomeLayout home;
  private final StagingStore alpha;
  private final StagingStore delta;

  public InheritedStores(Disk disk, HomeLayout home) {
    this(disk, home, SPARE_MIB);
  }

  InheritedStores(Disk disk, HomeLayout home, int spareMib) {
    this.spareMib = spareMib;
    this.disk = disk;
    this.home = home;
    this.alpha = StagingStore.at(home.staging(ChainKind.ALPHA));
    this.delta = StagingStore.at(home.staging(ChainKind.DELTA));
  }

  /** Returns whether the chain has a store for {@link ChainStart} to open. It may be open. */
  public boolean isReady(GenesisPairId pair, ChainKind kind) {
    Path blocks = home.blocks(pair, kind);
    return !disk.list(blocks).isEmpty() && !isUnfinished(disk, blocks);
  }

  /** Returns whether a chain's store is still being built in this directory. */
  public static boolean isUnfinished(Disk disk, Path blocks) {
    return disk.exists(blocks.resolve(UNFINISHED));
  }

  /**
   * Checks that a copy may continue on the volume of {@code folder}. LevelDB writes through mapped
   * memory, so a full disk would kill the process.
   *
   * @throws DiskFailure with the operation {@link #FINDING_ROOM} otherwise
   */
  public void requireRoom(Path folder) {
    Optional<String> full = new FreeSpaceCheck(folder, spareMib).warning();
    if (full.isPresent()) {
      // The home is named, because a failure in the copy's own directory would discard the copy.
      throw new DiskFailure(FINDING_ROOM, home.home(), full.get());
    }
  }

  /** Returns whether the chain is ready, or will begin from a downloaded snapshot. */
  public boolean canOpen(GenesisPairId pair, ChainKind kind) {
    return isReady(pair, kind) || new SnapshotFiles(disk, home).begin(pair).isPresent();
  }

  /**
   * Creates the store of the chain {@code proof.kind()}, unless it {@linkplain #isReady is ready}.
   *
   * @param proof must already be verified
   * @param accounts the tree of the source chain's {@link LevelBlockStore#splitState}, whose store
   *     must stay open during the call
   * @throws IllegalArgumentException if the tree does not have the proven root
   */
  public void fromSource(GenesisPair target, Inheritance proof, StateTree accounts) {
    Hash root = accounts.root().hash();
    checkArgument(
        root.equals(proof.root()), "found accounts with root %s, expected %s", root, proof.root());
    create(target, proof, store -> copy(accounts, store));
  }

  /**
   * Like {@link #fromSource}, for a tree that is in the home's {@link StateFiles}.
   *
   * @throws StoreDamage if the tree's outline or a needed chunk is missing or damaged
   */
  public void fromChunks(GenesisPair target, Inheritance proof) {
    create(target, proof, store -> load(proof.root(), store));
  }

  private void load(Hash root, StagingStore store) {
    if (store.isEmpty() && !root.equals(StateTree.EMPTY.root().hash())) {
      store.load(new StateFiles(disk, home.state()), root, () -> requireRoom(store.directory()));
    } else {
      copy(chunked(root), store);
    }
  }

  private void copy(StateTree accounts, StagingStore store) {
    boolean differs = true;
    while (differs) {
      requireRoom(store.directory());
      differs = store.approach(accounts, StagingStore.CHANGES_PER_BATCH);
    }
  }

  /**
   * Writes one bounded batch that brings the staged copy closer to {@code accounts}. Each call may
   * pass another tree. A damaged copy is deleted and begun again. Call {@link #release} when done.
   *
   * @return true if more batches are needed; false if the copy is equal, or if another thread is
   *     using it
   */
  public boolean stage(ChainKind kind, StateTree accounts) {
    StagingStore store = staging(kind);
    return store.unlessBusy(
        () -> {
          // LevelDB would create the directory too, but would not sync its parent.
          disk.mkdirs(store.directory());
          return store.rebuildingIfDamaged(
              () -> store.approach(accounts, StagingStore.CHANGES_PER_BATCH),
              () -> store.delete(disk));
        });
  }

  /** Closes the staged copy and keeps its files, unless another thread is using it. */
  public void release(ChainKind kind) {
    StagingStore store = staging(kind);
    store.unlessBusy(
        () -> {
          store.close();
          return true;
        });
  }

  /** Returns whether a staged copy exists, complete or not. */
  public boolean isStaged(ChainKind kind) {
    return disk.exists(home.staging(kind));
  }

  /** Deletes the staged copy, unless another thread is using it. */
  public void discard(ChainKind kind) {
    StagingStore store = staging(kind);
    store.unlessBusy(
        () -> {
          store.delete(disk);
          return true;
        });
  }

  private StagingStore staging(ChainKind kind) {
    return switch (kind) {
      case ALPHA -> alpha;
      case DELTA -> delta;
    };
  }

  private void create(GenesisPair target, Inheritance proof, Consumer<StagingStore> fill) {
    Genesis genesis = target.of(proof.kind());
    checkArgument(genesis.header().inherits(), "%s inherits nothing", genesis.header().chain());
    Path blocks = home.blocks(target.id(), proof.kind());
    StagingStore staged = staging(proof.kind());
    staged.exclusively(
        () -> {
          if (isReady(target.id(), proof.kind())) {
            return;
          }
          Build build = new Build(genesis, proof, fill);
          if (staged.canMoveTo(disk, blocks)) {
            build.in(staged, () -> staged.delete(disk));
            disk.mkdirs(home.chain(target.id(), proof.kind()));
            staged.moveTo(disk, blocks);
          } else {
            staged.delete(disk);
            buildInPlace(build, blocks);
          }
        });
  }

  private void buildInPlace(Build build, Path blocks) {
    Path mark = blocks.resolve(UNFINISHED);
    disk.mkdirs(blocks);
    if (!disk.exists(mark)) {
      disk.create(mark).close();
      disk.syncDirectory(blocks);
    }
    StagingStore store = StagingStore.at(blocks);
    store.exclusively(
        () -> build.in(store, () -> new FileTree(disk, blocks).deleteAllBut(UNFINISHED)));
    new FileTree(disk, mark).delete();
  }

  private record Build(Genesis genesis, Inheritance proof, Consumer<StagingStore> fill) {
    /** Completes and closes the store. {@code delete} empties it if it turns out to be damaged. */
    void in(StagingStore store, Runnable delete) {
      store.rebuildingIfDamaged(() -> complete(store), delete);
      store.close();
    }

    private boolean complete(StagingStore store) {
      // After a crash in buildInPlace, the chain may have begun there from a snapshot instead.
      if (store.hasBlocks()) {
        return false;
      }
      fill.accept(store);
      store.seal(genesis, proof);
      return true;
    }
  }

  /** Returns a tree that reads and verifies a chunk file whenever that subtree is needed. */
  private StateTree chunked(Hash root) {
    if (root.equals(StateTree.EMPTY.root().hash())) {
      return StateTree.EMPTY;
    }
    StateFiles files = new StateFiles(disk, home.state());
    StateOutline outline =
        files.outline(root).orElseThrow(() -> unreadable("the outline of the tree " + root));
    List<StatePart> parts = new ArrayList<>();
    StateNode top =
        outline.tree(
            part -> {
              parts.add(part);
              return part.entries() == 0 ? new Empty() : new Stored(parts.size() - 1L, part.hash());
            });
    return StateTree.stored(top, stored -> read(files, parts.get((int) stored.number())));
  }

  private StateNode read(StateFiles files, StatePart part) {
    return files
        .chunk(part)
        .map(part::check)
        .flatMap(StatePart.Content::node)
        .orElseThrow(() -> unreadable("the state chunk " + part.hash()));
  }

  private StoreDamage unreadable(String what) {
    return new StoreDamage(home.state(), 0, what + " is missing or damaged");
  }
}
