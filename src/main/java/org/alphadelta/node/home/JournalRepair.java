package org.alphadelta.node.home;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.JournalScan;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.journal.inspect.read.StoredJournalAnchor;
import org.alphadelta.node.runtime.PendingEvents;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Quarantine;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.alphadelta.storage.leveldb.OtherPrograms;
import org.alphadelta.storage.signing.JournalAnchorFile;

/**
 * The two ways to recover when a node refuses to start because its journal fails verification:
 * {@link #resetAnchor} the journal as it is, or {@link #quarantineJournal} it and start a new one.
 * Neither changes a record. The caller must hold the home's lock.
 */
public record JournalRepair(Disk disk, HomeLayout home) {

  /**
   * Makes the node trust its journal as it is now. Every start compares the journal with the record
   * hashes in {@code signing/journal.anchor}, so this method rewrites that file from the journal.
   * The old file is moved to quarantine.
   *
   * @throws StoreDamage if the journal itself is damaged
   */
  public JournalAnchor resetAnchor() {
    JournalAnchor now = verifyAndBuildAnchor();
    replaceAnchor(now);
    return now;
  }

  /** Like {@link #resetAnchor()}, on an operator's word. The next start journals that. */
  public JournalAnchor resetAnchor(Instant time) {
    JournalAnchor now = verifyAndBuildAnchor();
    PendingEvents pending = new PendingEvents(disk, home);
    // An interrupted attempt has seen the old anchor, which may be gone now.
    if (pending.readAll().stream()
        .noneMatch(
            event ->
                event instanceof HomeEvent.AnchorAccepted same
                    && same.kept().equals(now.newest()))) {
      pending.add(
          new HomeEvent.AnchorAccepted(time.toEpochMilli(), now.newest(), readAnchoredEnds()),
          last -> false);
    }
    replaceAnchor(now);
    return now;
  }

  /** Returns the last record of each stream that the journal or its anchor still shows. */
  public List<HashChain> readKnownStreamEnds() {
    JournalScan scan = new JournalScan(JournalAnchor.EMPTY);
    LevelFiles.checkAll(home.journal(), scan);
    return scan.streamHeads(readAnchoredEnds());
  }

  private JournalAnchor verifyAndBuildAnchor() {
    finishInterruptedMove();
    JournalScan scan = new JournalScan(JournalAnchor.EMPTY);
    LevelFiles.checkAll(home.journal(), scan).requireUndamaged();
    new LevelFiles.Report(scan.collectDamages(home.journal()), List.of()).requireUndamaged();
    Optional<JournalRecord> first =
        scan.toRecordSource(home.journal())
            .find(new EventId(Streams.NODE, 1))
            .flatMap(StoredEntry::asRecord);
    return JournalAnchor.of(first.map(JournalRecord::link), scan.streamHeads());
  }

  /**
   * The result of moving a journal to the quarantine directory: its new path, and the last readable
   * record hash of each stream. The journal that replaces it stores these hashes in its first
   * record.
   */
  public record Retired(Optional<Path> kept, List<HashChain> links) {
    public Retired {
      links = List.copyOf(links);
    }
  }

  /**
   * Moves the journal to quarantine, so that the next start creates a new one. The result holds the
   * last record hash of each old stream. If the journal is unreadable or already gone, those hashes
   * come from {@code signing/journal.anchor}.
   */
  public Retired quarantineJournal() {
    finishInterruptedMove();
    List<HashChain> links = readKnownStreamEnds();
    Optional<Path> kept = Optional.empty();
    if (!disk.list(home.journal()).isEmpty()) {
      kept = Optional.of(new Quarantine(disk, home).moveIn(home.journal()));
    }
    replaceAnchor(JournalAnchor.emptySuccessorOf(links));
    return new Retired(kept, links);
  }

  private List<HashChain> readAnchoredEnds() {
    try {
      return StoredJournalAnchor.read(home)
          .map(anchor -> anchor.newest().isEmpty() ? anchor.before() : anchor.newest())
          .orElse(List.of());
    } catch (StoreDamage damagedToo) {
      return List.of();
    }
  }

  private void replaceAnchor(JournalAnchor next) {
    if (disk.exists(home.journalAnchor())) {
      new Quarantine(disk, home).moveIn(home.journalAnchor());
    }
    JournalAnchorFile.create(disk, home, next.canonical()).close();
  }

  /** Returns the last sequence number and record hash of every stream in a journal. */
  static List<HashChain> readStreamEnds(Path journal) {
    JournalScan scan = new JournalScan(JournalAnchor.EMPTY);
    LevelFiles.checkAll(journal, scan);
    return scan.streamHeads();
  }

  /**
   * Finishes a move of the journal that a crash interrupted. Every change to a journal starts here.
   *
   * @throws org.alphadelta.core.OperatorError if another program has the journal open
   */
  void finishInterruptedMove() {
    OtherPrograms.requireClosed(home.journal());
    new FileTree(disk, home.journal()).deleteIfMarkedMoved();
  }
}
