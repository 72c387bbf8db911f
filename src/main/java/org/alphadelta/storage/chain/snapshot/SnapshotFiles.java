package org.alphadelta.storage.chain.snapshot;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Stores the state snapshots of a chain pair. There are at most two. One is the newest snapshot
 * that this node has made. The other is the snapshot that this node downloaded when it joined.
 * {@link StateFiles} stores the state trees that the snapshots refer to.
 */
public final class SnapshotFiles {
  private static final String OFFERED = ".snapshot";
  private static final String BEGIN = ".begin";
  private static final String UNFINISHED = ".unfinished";

  private final Disk disk;
  private final HomeLayout home;
  private final StateFiles trees;

  public SnapshotFiles(Disk disk, HomeLayout home) {
    this.disk = disk;
    this.home = home;
    this.trees = new StateFiles(disk, home.state());
  }

  public StateFiles trees() {
    return trees;
  }

  public ChangeFiles changes() {
    return new ChangeFiles(disk, home);
  }

  /**
   * Returns the validator changes that lead to a downloaded snapshot.
   *
   * @throws StoreDamage if their files have been damaged since the download
   */
  public List<CommitteeChange> readChangesUpTo(StateSnapshot snapshot, Committee founders) {
    Header header = snapshot.header();
    List<CommitteeChange> changes =
        changes().read(header.chain()).stream()
            .filter(change -> change.header().height() <= header.height())
            .toList();
    Hash last =
        snapshot.split().map(split -> split.header().committee()).orElse(header.nextCommittee());
    if (!(changes.isEmpty() ? founders : changes.getLast().next()).hash().equals(last)) {
      throw new StoreDamage(home.state(), 0, "the snapshot's validator changes are incomplete");
    }
    return changes;
  }

  /**
   * Returns the canonical bytes of the snapshot that is served to peers. That is the downloaded
   * one, until this node has made its own.
   */
  public Optional<Bytes> offered(GenesisPairId pair) {
    return file(pair, BEGIN).readIfIntact().or(() -> file(pair, OFFERED).readIfIntact());
  }

  /**
   * Records that the state trees of snapshot {@code next} are about to be written, so that they can
   * be cleaned up after a crash. Also deletes the trees of an earlier snapshot that a crash left
   * unfinished.
   */
  public void markUnfinished(GenesisPairId pair, PairSnapshot next) {
    readSnapshot(pair, UNFINISHED)
        .ifPresent(left -> deleteUnfinishedTrees(pair, left.treeRoots().toList()));
    file(pair, UNFINISHED).replace(next.canonical());
  }

  /**
   * Makes {@code snapshot} the one that is served to peers. Its state trees must already be stored.
   * The previously served snapshot and any downloaded snapshot are discarded, along with the trees
   * that only they used.
   */
  public void replaceServed(GenesisPairId pair, PairSnapshot snapshot) {
    Set<Hash> earlier = new HashSet<>();
    readSnapshot(pair, OFFERED).ifPresent(old -> old.treeRoots().forEach(earlier::add));
    readDownloaded(pair).ifPresent(old -> old.treeRoots().forEach(earlier::add));
    // Mark the old snapshot as unfinished, so that its trees are cleaned up after a crash.
    file(pair, OFFERED).readIfIntact().ifPresent(old -> file(pair, UNFINISHED).replace(old));
    file(pair, OFFERED).replace(snapshot.canonical());
    snapshot.treeRoots().forEach(earlier::remove);
    disk.delete(file(pair, BEGIN).path());
    trees.deleteTreesAndOrphans(earlier);
  }

  /**
   * Deletes the state trees of a snapshot that could not be completed, given their root hashes.
   * Trees that the served or the downloaded snapshot also uses are kept.
   */
  public void deleteUnfinishedTrees(GenesisPairId pair, Collection<Hash> unfinished) {
    Set<Hash> gone = new HashSet<>(unfinished);
    readSnapshot(pair, OFFERED).ifPresent(old -> old.treeRoots().forEach(gone::remove));
    readDownloaded(pair).ifPresent(old -> old.treeRoots().forEach(gone::remove));
    trees.deleteTreesAndOrphans(gone);
  }

  /**
   * Deletes the trees that were downloaded only for proposals, except those in {@code needed} and
   * those that a snapshot uses. Returns false, and deletes nothing, while a snapshot is being
   * written.
   */
  public boolean tryDeleteProposalTreesExcept(Set<Hash> needed) {
    List<Hash> unneeded =
        trees.listProposalOnlyTrees().stream().filter(root -> !needed.contains(root)).toList();
    return unneeded.isEmpty()
        || StateFiles.tryRunCleanup(
            () -> {
              Set<Hash> used = treesOfSnapshots(any -> true);
              unneeded.forEach(root -> trees.deleteProposalOnlyTree(root, used.contains(root)));
            });
  }

  /**
   * Deletes a pair's snapshots and the accounts that it inherited, except the trees that other
   * pairs use. No node may run in the home. It can be repeated after a crash.
   */
  public void drop(GenesisPairId pair) {
    List<String> suffixes = List.of(OFFERED, BEGIN, UNFINISHED);
    InheritanceFiles inherited = new InheritanceFiles(disk, home);
    Set<Hash> gone = new HashSet<>(inherited.unmarkTreesInheritedOnlyBy(pair));
    suffixes.forEach(
        suffix -> readSnapshot(pair, suffix).ifPresent(old -> old.treeRoots().forEach(gone::add)));
    gone.removeAll(treesOfSnapshots(name -> !name.startsWith(pair.alpha().hex())));
    trees.deleteTreesAndOrphans(gone);
    inherited.delete(pair);
    suffixes.forEach(suffix -> new FileTree(disk, file(pair, suffix).path()).delete());
  }

  private Set<Hash> treesOfSnapshots(Predicate<String> files) {
    Set<Hash> used = new HashSet<>();
    for (String name :
        disk.list(home.state(), any -> any.endsWith(OFFERED) || any.endsWith(BEGIN))) {
      if (files.test(name)) {
        file(name)
            .readIfIntact(PairSnapshot.CODEC)
            .ifPresent(one -> one.treeRoots().forEach(used::add));
      }
    }
    return used;
  }

  /**
   * Copies to {@code to} the state that a joining node would download: the genesis or inherited
   * accounts, the validator changes and the snapshot that is served to peers. Anything that is not
   * stored here is skipped.
   */
  public void copy(GenesisPair pair, SnapshotFiles to) {
    for (ChainKind kind : ChainKind.values()) {
      pair.of(kind)
          .parameters()
          .stored()
          .ifPresent(accounts -> trees.copy(accounts.root(), to.trees));
      new InheritanceFiles(disk, home)
          .copy(pair.id().chain(kind), new InheritanceFiles(to.disk, to.home));
      changes().copy(pair.id().chain(kind), to.changes());
    }
    readServed(pair.id())
        .ifPresent(
            offered -> {
              offered.treeRoots().forEach(tree -> trees.copy(tree, to.trees));
              to.file(pair.id(), OFFERED).replace(offered.canonical());
            });
  }

  /**
   * Returns the downloaded snapshot from which this node starts both chains, or empty if there is
   * none.
   */
  public Optional<PairSnapshot> readDownloaded(GenesisPairId pair) {
    return readSnapshot(pair, BEGIN);
  }

  /**
   * Records that this node will start both chains from a downloaded snapshot instead of from the
   * genesis. The snapshot's state trees and {@link #changes} must already be stored.
   */
  public void saveDownloaded(GenesisPairId pair, PairSnapshot snapshot) {
    file(pair, BEGIN).replace(snapshot.canonical());
  }

  /**
   * Discards the downloaded snapshot, if there is one, so that the chains start from their genesis.
   */
  public void deleteDownloaded(GenesisPairId pair) {
    readDownloaded(pair)
        .ifPresent(
            old -> {
              disk.delete(file(pair, BEGIN).path());
              disk.syncDirectory(home.state());
              deleteUnfinishedTrees(pair, old.treeRoots().toList());
            });
  }

  /** Returns the snapshot that is served to peers. */
  public Optional<PairSnapshot> readServed(GenesisPairId pair) {
    return readDownloaded(pair).or(() -> readSnapshot(pair, OFFERED));
  }

  private Optional<PairSnapshot> readSnapshot(GenesisPairId pair, String suffix) {
    return file(pair, suffix).readIfIntact(PairSnapshot.CODEC);
  }

  private CheckedFile file(GenesisPairId pair, String suffix) {
    return file(pair.alpha().hex() + suffix);
  }

  private CheckedFile file(String name) {
    return new CheckedFile(disk, home.state().resolve(name), PairSnapshot.MAX_BYTES);
  }
}
