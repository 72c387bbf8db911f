package org.alphadelta.inspect.verify;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.inspect.read.AnchorFindings;
import org.alphadelta.inspect.read.JournalScan;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredAnchor;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.ledger.SharedBlocks;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.genesis.GenesisFiles;
import org.alphadelta.store.leveldb.LevelFiles;
import org.alphadelta.store.signing.SigningCheck;

/**
 * Compares the files of a stopped home with how this node wrote them, and with each other. It
 * changes none.
 */
public final class FileCheck {
  private final Disk disk = new ReadOnlyDisk();
  private final HomeLayout home;
  private final Consumer<StoreDamage> found;
  private final List<LevelFiles.Torn> torn = new ArrayList<>();
  private final GenesisFiles genesis;

  /** {@code found} takes what this node alone had, and cannot be made again. */
  public FileCheck(HomeLayout home, Consumer<StoreDamage> found) {
    this.home = home;
    this.found = found;
    this.genesis = GenesisFiles.read(disk, home);
  }

  /** The ends of logs that a crash left unfinished. */
  public List<LevelFiles.Torn> torn() {
    return torn;
  }

  /** What can be made again. */
  public GenesisFiles genesis() {
    return genesis;
  }

  /** The whole journal, which must be the one that the anchor names. */
  public void journal() {
    JournalScan scan = new JournalScan(anchor());
    LevelFiles.Report files = LevelFiles.look(home.journal(), scan);
    files.damages().forEach(this::damaged);
    if (files.damages().isEmpty()) {
      scan.damages(home.journal()).forEach(this::damaged);
    }
    torn.addAll(files.torn());
  }

  /**
   * As {@link #journal()}, of one that is not in this home; its actors check the links that they
   * replay.
   */
  public void journal(RecordSource records) {
    AnchorFindings.begin(home).with(records).stream()
        .map(finding -> new StoreDamage(home.journalAnchor(), 0, finding.sentence()))
        .forEach(found);
  }

  /** Sign-states, slots, certificates, logs of agreement, and every chain's blocks. */
  public void chains(Function<Path, LevelFiles.Report> look, SharedBlocks shared) {
    for (String pair : disk.list(home.chains())) {
      for (ChainKind kind : ChainKind.values()) {
        LevelFiles.Report files = look.apply(home.blocks(pair, kind));
        files.damages().forEach(this::damaged);
        torn.addAll(files.torn());
      }
    }
    torn.addAll(SigningCheck.run(home, genesis, shared, found));
  }

  private void damaged(LevelFiles.Damage damage) {
    found.accept(new StoreDamage(damage.file(), damage.offset(), damage.what()));
  }

  /** The anchor; a home in which nothing ever ran has none yet. */
  private JournalAnchor anchor() {
    try {
      Optional<JournalAnchor> anchor = StoredAnchor.read(home);
      if (anchor.isEmpty() && !isNew()) {
        found.accept(
            new StoreDamage(
                home.journalAnchor(),
                0,
                "no such file, though this node has run; 'adn journal anchor --accept' takes the"
                    + " journal as it is"));
      }
      return anchor.orElse(JournalAnchor.EMPTY);
    } catch (StoreDamage damage) {
      found.accept(damage);
    } catch (DiskFailure failure) {
      found.accept(StoreDamage.of(failure));
    }
    return JournalAnchor.EMPTY;
  }

  private boolean isNew() {
    return disk.list(home.journal()).isEmpty() && disk.list(home.chains()).isEmpty();
  }
}
