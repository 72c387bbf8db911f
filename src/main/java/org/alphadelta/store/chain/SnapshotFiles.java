package org.alphadelta.store.chain;

import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.ledger.sync.PairSnapshot;
import org.alphadelta.store.disk.CheckedFile;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Snapshots of a pair beside the trees that they name ({@link StateFiles}): the newest one that was
 * made here and is served, and the one that the chains here begin with.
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

  /** The canonical bytes of the snapshot to serve. */
  public Optional<Bytes> offered(GenesisPairId pair) {
    return content(pair, OFFERED);
  }

  /** Says whose trees are written from now on, and deletes what a crash left of others. */
  public void prepare(GenesisPairId pair, PairSnapshot next) {
    snapshot(pair, UNFINISHED).ifPresent(left -> giveUp(pair, left.trees().toList()));
    file(pair, UNFINISHED).replace(next.canonical());
  }

  /**
   * Serves a snapshot of running chains whose trees are here, and deletes what only earlier ones
   * had. Chains that lose their blocks later begin with another one than they once did.
   */
  public void offer(GenesisPairId pair, PairSnapshot snapshot) {
    Set<Hash> earlier = new HashSet<>();
    snapshot(pair, OFFERED).ifPresent(old -> old.trees().forEach(earlier::add));
    begin(pair).ifPresent(old -> old.trees().forEach(earlier::add));
    // A crash may leave the trees of the old one.
    content(pair, OFFERED).ifPresent(old -> file(pair, UNFINISHED).replace(old));
    file(pair, OFFERED).replace(snapshot.canonical());
    snapshot.trees().forEach(earlier::remove);
    disk.delete(file(pair, BEGIN).path());
    trees.remove(earlier);
  }

  /** Deletes what was written of a snapshot of these trees, which cannot be finished. */
  public void giveUp(GenesisPairId pair, Collection<Hash> unfinished) {
    Set<Hash> gone = new HashSet<>(unfinished);
    snapshot(pair, OFFERED).ifPresent(old -> old.trees().forEach(gone::remove));
    begin(pair).ifPresent(old -> old.trees().forEach(gone::remove));
    trees.remove(gone);
  }

  /** Copies what a joiner of a pair asks for, as far as it is here: accounts and snapshot. */
  public void copy(GenesisPair pair, SnapshotFiles to) {
    for (ChainKind kind : ChainKind.values()) {
      pair.of(kind)
          .parameters()
          .stored()
          .ifPresent(accounts -> trees.copy(accounts.root(), to.trees));
    }
    snapshot(pair.id(), OFFERED)
        .ifPresent(
            offered -> {
              offered.trees().forEach(tree -> trees.copy(tree, to.trees));
              to.file(pair.id(), OFFERED).replace(offered.canonical());
            });
  }

  /** The snapshot that a pair's chains begin with here. */
  public Optional<PairSnapshot> begin(GenesisPairId pair) {
    return snapshot(pair, BEGIN);
  }

  /** Has the chains of a pair begin with a snapshot whose trees are here. */
  public void beginWith(GenesisPairId pair, PairSnapshot snapshot) {
    file(pair, BEGIN).replace(snapshot.canonical());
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
    return new CheckedFile(
        disk, home.state().resolve(pair.alpha().hex() + suffix), PairSnapshot.MAX_BYTES);
  }
}
