package org.alphadelta.node.home;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.genesis.PairStatus;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.chain.snapshot.ChangeFiles;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;

/**
 * Drops the blocks and state of the chains that a node has left, in its home and in its archive.
 * Genesis files, attestations, certificates, committee changes and signing state stay.
 *
 * <p>A pair is first marked as dropped, and then nothing reads its stores. After a crash, {@link
 * #finishInterruptedDrops} deletes the rest. The caller must hold the lock of each home that it
 * changes.
 */
public record LeftChains(Disk disk, HomeLayout home) {
  /**
   * A chain pair of this node.
   *
   * @param place the home or its archive, whichever has the pair's directory
   */
  public record Stored(GenesisPairId id, HomeLayout place) {}

  /** Returns the pairs of the home and of its archive, the oldest first. */
  public List<Stored> listPairs() {
    return Stream.of(home.archive(), home)
        .flatMap(
            place ->
                GenesisFiles.read(disk, place).pairs().stream()
                    .map(GenesisSummary::pair)
                    .map(id -> new Stored(id, place)))
        .sorted(Comparator.comparing(Stored::id, GenesisPairId.BY_SUCCESSION))
        .toList();
  }

  public PairStatus status(Stored pair) {
    return PairStatus.of(pair.id(), new ChainPointer(disk, home).read());
  }

  /** Returns the block stores of the chains that the node has left, whether or not they exist. */
  private List<Path> blockDirectoriesOfLeftChains() {
    return listPairs().stream()
        .filter(pair -> status(pair) == PairStatus.LEFT)
        .flatMap(
            pair -> Stream.of(ChainKind.values()).map(kind -> pair.place().blocks(pair.id(), kind)))
        .toList();
  }

  /** Names the way out, if dropping chains would remove the damaged file. */
  public StoreDamage withDropAdvice(StoreDamage damage) {
    try {
      if (blockDirectoriesOfLeftChains().stream().anyMatch(damage.file()::startsWith)) {
        return damage.withAdvice(
            ". The node has left these chains, so 'adn block drop' can delete them");
      }
    } catch (StoreDamage unreadablePointer) {
      // Nothing says which chains are left.
    }
    return damage;
  }

  /** Returns whether the pair is dropped, and none of its blocks are left. */
  public boolean isFullyDropped(Stored pair) {
    return directory(pair).isDropped() && stores(pair).noneMatch(FileTree::containsAnyFile);
  }

  /**
   * Returns why a pair cannot be dropped now, as a clause, or empty if it can.
   *
   * @param unclosed the Alpha genesis hashes of the pairs that this validator is still leaving
   */
  public Optional<String> whyNotDroppable(Stored pair, Set<Hash> unclosed) {
    return switch (status(pair)) {
      case CURRENT -> Optional.of("the node runs these chains");
      case AWAITED -> Optional.of("the node has yet to move to these chains");
      case LEFT -> directory(pair).isDropped() ? Optional.empty() : whyStillNeeded(pair, unclosed);
    };
  }

  private Optional<String> whyStillNeeded(Stored pair, Set<Hash> unclosed) {
    if (unclosed.contains(pair.id().alpha())) {
      return Optional.of(
          "this validator has not seen their closing block; run the node until 'adn upgrade status' shows that the upgrade is complete");
    }
    // A chain with a block has its accounts, and its members need no proof from the source chains.
    GenesisPairId current = new ChainPointer(disk, home).read().orElseThrow();
    return Stream.of(ChainKind.values())
        .filter(kind -> StoredBlocks.readHeight(home.blocks(current, kind)) == 0)
        .findFirst()
        .map(
            kind ->
                "the new "
                    + kind
                    + " chain may still need their accounts; run the node until that chain has a block");
  }

  /** Returns the bytes that {@link #drop} frees, without snapshots, logs and shared tables. */
  public long reclaimableBytes(Stored pair) {
    return stores(pair).mapToLong(FileTree::unsharedBytes).sum();
  }

  /**
   * Drops a pair that has no {@link #whyNotDroppable}, durably. It can be repeated after a crash.
   */
  public void drop(Stored pair) {
    if (!directory(pair).isDropped()) {
      Stream.of(ChainKind.values()).forEach(kind -> saveCommitteeChanges(pair, kind));
      directory(pair).markDropped();
    }
    deleteData(pair);
  }

  /** Deletes what a crash during {@link #drop} has left in the home. */
  public void finishInterruptedDrops() {
    ChainDirectory.readDroppedPairs(disk, home).stream()
        .map(id -> new Stored(id, home))
        .filter(pair -> !isFullyDropped(pair))
        .forEach(this::deleteData);
  }

  /** Joiners verify certificates with these files, which only an open chain would write again. */
  private void saveCommitteeChanges(Stored pair, ChainKind kind) {
    Path blocks = pair.place().blocks(pair.id(), kind);
    ChainId chain = pair.id().chain(kind);
    ChangeFiles files = new ChangeFiles(disk, home);
    try {
      List<CommitteeChange> changes = StoredBlocks.readChanges(blocks);
      Optional<SplitProof> split = StoredBlocks.readSplit(blocks);
      if (split.isPresent() || changes.size() > files.read(chain).size()) {
        files.write(chain, changes, split);
      }
    } catch (StoreDamage unreadable) {
      // Dropping is the way to get rid of a damaged store. Certificates hold the changes too.
    }
  }

  /** The stores go last, because they show that something is left to delete. */
  private void deleteData(Stored pair) {
    for (HomeLayout place : Stream.of(home, pair.place()).distinct().toList()) {
      new SnapshotFiles(disk, place).drop(pair.id());
    }
    for (ChainKind kind : ChainKind.values()) {
      new FileTree(disk, pair.place().mempool(pair.id().chain(kind))).delete();
      new FileTree(disk, pair.place().archivedStoreCopy(pair.id(), kind)).delete();
      new FileTree(disk, pair.place().consensusLog(pair.id(), kind)).delete();
    }
    stores(pair).forEach(FileTree::delete);
  }

  private Stream<FileTree> stores(Stored pair) {
    return Stream.of(ChainKind.values())
        .map(kind -> new FileTree(disk, pair.place().blocks(pair.id(), kind)));
  }

  private ChainDirectory directory(Stored pair) {
    return new ChainDirectory(disk, pair.place(), pair.id());
  }
}
