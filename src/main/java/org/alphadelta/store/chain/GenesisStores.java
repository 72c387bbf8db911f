package org.alphadelta.store.chain;

import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.FileTree;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.StoreDamage;

/**
 * Builds the accounts tree of a large genesis once for both chains (ADR 119). The tree is loaded in
 * {@link HomeLayout#staging}, and its files are copied. Both copies are then renamed, so a crash
 * leaves each chain with all accounts or with no store.
 */
public record GenesisStores(Disk disk, HomeLayout home) {
  /**
   * Creates both block stores, for {@link ChainStart} to complete. Call it before either store is
   * opened. It blocks until the stores are durable.
   *
   * <p>Does nothing if the chains have different accounts or begin from a snapshot, if a store
   * exists, or if a store is on another volume. {@link ChainStart} then loads each chain's state.
   *
   * @throws StoreDamage if the accounts' outline or a chunk is missing or damaged
   */
  public void prepare(GenesisPair pair) {
    SnapshotFiles files = new SnapshotFiles(disk, home);
    Optional<AccountsRoot> accounts = pair.alpha().parameters().stored();
    if (accounts.isPresent()
        && accounts.equals(pair.delta().parameters().stored())
        && canMove(pair.id(), ChainKind.ALPHA)
        && canMove(pair.id(), ChainKind.DELTA)
        && files.begin(pair.id()).isEmpty()) {
      Runnable building = () -> build(pair.id(), files.trees(), accounts.get().root());
      staging(ChainKind.ALPHA).exclusively(() -> staging(ChainKind.DELTA).exclusively(building));
    }
  }

  /**
   * Returns whether this node has run the pair's Delta chain. A store with stored or inherited
   * accounts does not show that, because it is created before an upgrade starts Delta.
   */
  public boolean deltaWasStarted(GenesisPair pair) {
    Path blocks = home.blocks(pair.id(), ChainKind.DELTA);
    boolean createdEarly =
        pair.delta().header().inherits() || pair.delta().parameters().stored().isPresent();
    return new FileTree(disk, blocks).isUsed()
        && (!createdEarly
            || disk.exists(home.consensusLog(pair.id(), ChainKind.DELTA))
            || StoredBlocks.height(blocks) > 0);
  }

  private boolean canMove(GenesisPairId pair, ChainKind kind) {
    return staging(kind).canMoveTo(disk, home.blocks(pair, kind));
  }

  private void build(GenesisPairId pair, StateFiles files, Hash root) {
    StagingStore alpha = staging(ChainKind.ALPHA);
    StagingStore delta = staging(ChainKind.DELTA);
    alpha.delete(disk);
    delta.delete(disk);
    alpha.load(files, root, () -> {});
    alpha.close();
    new FileTree(disk, alpha.directory()).copyTo(delta.directory());
    for (ChainKind kind : ChainKind.values()) {
      disk.mkdirs(home.chain(pair, kind));
      staging(kind).moveTo(disk, home.blocks(pair, kind));
    }
  }

  private StagingStore staging(ChainKind kind) {
    return StagingStore.at(home.staging(kind));
  }
}
