package org.alphadelta.store.chain;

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
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.ledger.CommitteeChange;
import org.alphadelta.ledger.StateSnapshot;
import org.alphadelta.ledger.sync.PairSnapshot;
import org.alphadelta.store.disk.CheckedFile;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.FileTree;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.StoreDamage;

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
  List<CommitteeChange> changesUpTo(StateSnapshot snapshot, Committee founders) {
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
    return content(pair, BEGIN).or(() -> content(pair, OFFERED));
  }

  /**
   * Records that the state trees of snapshot {@code next} are about to be written, so that they can
   * be cleaned up after a crash. Also deletes the trees of an earlier snapshot that a crash left
   * unfinished.
   */
  public void prepare(GenesisPairId pair, PairSnapshot next) {
    snapshot(pair, UNFINISHED).ifPresent(left -> giveUp(pair, left.trees().toList()));
    file(pair, UNFINISHED).replace(next.canonical());
  }

  /**
   * Makes {@code snapshot} the one that is served to peers. Its state trees must already be stored.
   * The previously served snapshot and any downloaded snapshot are discarded, along with the trees
   * that only they used.
   */
  public void offer(GenesisPairId pair, PairSnapshot snapshot) {
    Set<Hash> earlier = new HashSet<>();
    snapshot(pair, OFFERED).ifPresent(old -> old.trees().forEach(earlier::add));
    begin(pair).ifPresent(old -> old.trees().forEach(earlier::add));
    // Mark the old snapshot as unfinished, so that its trees are cleaned up after a crash.
    content(pair, OFFERED).ifPresent(old -> file(pair, UNFINISHED).replace(old));
    file(pair, OFFERED).replace(snapshot.canonical());
    snapshot.trees().forEach(earlier::remove);
    disk.delete(file(pair, BEGIN).path());
    trees.remove(earlier);
  }

  /**
   * Deletes the state trees of a snapshot that could not be completed, given their root hashes.
   * Trees that the served or the downloaded snapshot also uses are kept.
   */
  public void giveUp(GenesisPairId pair, Collection<Hash> unfinished) {
    Set<Hash> gone = new HashSet<>(unfinished);
    snapshot(pair, OFFERED).ifPresent(old -> old.trees().forEach(gone::remove));
    begin(pair).ifPresent(old -> old.trees().forEach(gone::remove));
    trees.remove(gone);
  }

  /**
   * Deletes the trees that were downloaded only for proposals, except those in {@code needed} and
   * those that a snapshot uses. Returns false, and deletes nothing, while a snapshot is being
   * written.
   */
  public boolean discardFetchedExcept(Set<Hash> needed) {
    List<Hash> unneeded = trees.fetched().stream().filter(root -> !needed.contains(root)).toList();
    return unneeded.isEmpty()
        || StateFiles.unlessWriting(
            () -> {
              Set<Hash> used = treesOfSnapshots(any -> true);
              unneeded.forEach(root -> trees.discard(root, used.contains(root)));
            });
  }

  /**
   * Deletes a pair's snapshots and the accounts that it inherited, except the trees that other
   * pairs use. No node may run in the home. It can be repeated after a crash.
   */
  public void drop(GenesisPairId pair) {
    List<String> suffixes = List.of(OFFERED, BEGIN, UNFINISHED);
    InheritanceFiles inherited = new InheritanceFiles(disk, home);
    Set<Hash> gone = new HashSet<>(inherited.release(pair));
    suffixes.forEach(
        suffix -> snapshot(pair, suffix).ifPresent(old -> old.trees().forEach(gone::add)));
    gone.removeAll(treesOfSnapshots(name -> !name.startsWith(pair.alpha().hex())));
    trees.remove(gone);
    inherited.delete(pair);
    suffixes.forEach(suffix -> new FileTree(disk, file(pair, suffix).path()).delete());
  }

  private Set<Hash> treesOfSnapshots(Predicate<String> files) {
    Set<Hash> used = new HashSet<>();
    for (String name :
        disk.list(home.state(), any -> any.endsWith(OFFERED) || any.endsWith(BEGIN))) {
      if (files.test(name) && file(name).read() instanceof CheckedFile.Content(Bytes content)) {
        PairSnapshot.CODEC
            .decode(content)
            .toOptional()
            .ifPresent(one -> one.trees().forEach(used::add));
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
    newest(pair.id())
        .ifPresent(
            offered -> {
              offered.trees().forEach(tree -> trees.copy(tree, to.trees));
              to.file(pair.id(), OFFERED).replace(offered.canonical());
            });
  }

  /**
   * Returns the downloaded snapshot from which this node starts both chains, or empty if there is
   * none.
   */
  public Optional<PairSnapshot> begin(GenesisPairId pair) {
    return snapshot(pair, BEGIN);
  }

  /**
   * Records that this node will start both chains from a downloaded snapshot instead of from the
   * genesis. The snapshot's state trees and {@link #changes} must already be stored.
   */
  public void beginWith(GenesisPairId pair, PairSnapshot snapshot) {
    file(pair, BEGIN).replace(snapshot.canonical());
  }

  /**
   * Discards the downloaded snapshot, if there is one, so that the chains start from their genesis.
   */
  public void forgetBegin(GenesisPairId pair) {
    begin(pair)
        .ifPresent(
            old -> {
              disk.delete(file(pair, BEGIN).path());
              disk.syncDirectory(home.state());
              giveUp(pair, old.trees().toList());
            });
  }

  /** Returns the snapshot that is served to peers. */
  public Optional<PairSnapshot> newest(GenesisPairId pair) {
    return begin(pair).or(() -> snapshot(pair, OFFERED));
  }

  private Optional<PairSnapshot> snapshot(GenesisPairId pair, String suffix) {
    return content(pair, suffix)
        .flatMap(content -> PairSnapshot.CODEC.decode(content).toOptional());
  }

  private Optional<Bytes> content(GenesisPairId pair, String suffix) {
    return file(pair, suffix).read() instanceof CheckedFile.Content(Bytes content)
        ? Optional.of(content)
        : Optional.empty();
  }

  private CheckedFile file(GenesisPairId pair, String suffix) {
    return file(pair.alpha().hex() + suffix);
  }

  private CheckedFile file(String name) {
    return new CheckedFile(disk, home.state().resolve(name), PairSnapshot.MAX_BYTES);
  }
}
