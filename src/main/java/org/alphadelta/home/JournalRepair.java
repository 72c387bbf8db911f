package org.alphadelta.home;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.inspect.read.JournalScan;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredAnchor;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.LinkChain;
import org.alphadelta.journal.Streams;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.Quarantine;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.leveldb.LevelFiles;
import org.alphadelta.store.signing.AnchorFile;

/**
 * What an operator can do about a journal that a node refuses: take it as it is, or begin a new
 * one. No record is changed. The caller holds the home's lock.
 */
public record JournalRepair(Disk disk, HomeLayout home) {

  /**
   * Makes the journal's present links its anchor, whatever the anchor said before; that is kept.
   *
   * @throws StoreDamage when the journal itself is damaged
   */
  public JournalAnchor accept() {
    JournalPruning.finish(disk, home);
    JournalScan scan = new JournalScan(JournalAnchor.EMPTY);
    LevelFiles.look(home.journal(), scan).requireUndamaged();
    new LevelFiles.Report(scan.damages(home.journal()), List.of()).requireUndamaged();
    JournalAnchor now = JournalAnchor.of(name(scan.source(home.journal())), scan.newest());
    replaceAnchor(now);
    return now;
  }

  /** Where a damaged journal is kept, and its last readable links, which the next one names. */
  public record Retired(Optional<Path> kept, List<LinkChain> links) {
    public Retired {
      links = List.copyOf(links);
    }
  }

  /**
   * Puts the journal into quarantine; the next start begins a new one. Where the journal cannot be
   * read, or is gone after a crash here, the anchor names its last links.
   */
  public Retired retire() {
    JournalPruning.finish(disk, home);
    JournalScan scan = new JournalScan(JournalAnchor.EMPTY);
    LevelFiles.look(home.journal(), scan);
    List<LinkChain> links = scan.newest(anchored());
    Optional<Path> kept = Optional.empty();
    if (!disk.list(home.journal()).isEmpty()) {
      kept = Optional.of(new Quarantine(disk, home).take(home.journal()));
    }
    replaceAnchor(JournalAnchor.after(links));
    return new Retired(kept, links);
  }

  private List<LinkChain> anchored() {
    try {
      return StoredAnchor.read(home)
          .map(anchor -> anchor.newest().isEmpty() ? anchor.before() : anchor.newest())
          .orElse(List.of());
    } catch (StoreDamage damagedToo) {
      return List.of();
    }
  }

  private void replaceAnchor(JournalAnchor next) {
    if (disk.exists(home.journalAnchor())) {
      new Quarantine(disk, home).take(home.journalAnchor());
    }
    AnchorFile.create(disk, home, next.canonical()).close();
  }

  private static Optional<Hash> name(RecordSource source) {
    List<StoredEntry> first = new ArrayList<>();
    source.read(Streams.NODE, 1, entry -> !first.add(entry));
    return first.stream()
        .filter(StoredEntry.Recorded.class::isInstance)
        .map(entry -> ((StoredEntry.Recorded) entry).record())
        .filter(record -> record.sequence() == 1)
        .map(JournalRecord::link)
        .findFirst();
  }

  /** The last position of every stream of a journal. */
  static List<LinkChain> last(Path journal) {
    JournalScan scan = new JournalScan(JournalAnchor.EMPTY);
    LevelFiles.look(journal, scan);
    return scan.newest();
  }
}
