package org.alphadelta.home;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.inspect.read.Finding;
import org.alphadelta.inspect.read.JournalFiles;
import org.alphadelta.inspect.read.JournalScan;
import org.alphadelta.inspect.read.StoredAnchor;
import org.alphadelta.inspect.verify.Checkpoint;
import org.alphadelta.inspect.verify.LiveRecords;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.LinkChain;
import org.alphadelta.journal.StreamPruned;
import org.alphadelta.journal.Streams;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFile;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.leveldb.LevelFiles;
import org.alphadelta.store.signing.AnchorFile;

/**
 * Deletes records of stream {@code governor} from which nothing follows any more; it is the one
 * that grows with what others do. Decisions and signing state are in other streams, which stay as
 * they are.
 *
 * <p>Nothing is changed in place. A new journal is written beside the old one, read again from the
 * disk, and takes its place; the old one is deleted last. The caller holds the home's lock.
 */
public record JournalPruning(Disk disk, HomeLayout home, EventCodecs codecs) {
  /** Result of looking at what would be deleted. */
  public sealed interface Outcome {}

  /**
   * What can be deleted.
   *
   * @param end the stream's last record
   * @param counting which records stay
   */
  public record Plan(LinkChain end, LiveRecords counting) implements Outcome {
    /** How many records would be deleted for good. */
    public long deleted() {
      return counting.records() - counting.counting();
    }

    public long kept() {
      return counting.counting();
    }
  }

  /** The checkpoint does not cover the stream. */
  public record Refused(Rejection reason) implements Outcome {}

  /**
   * Looks at what can be deleted, given a checkpoint of the stream whose signature was verified.
   *
   * @throws StoreDamage when the journal is damaged, or is not the one that the anchor names
   */
  public Outcome plan(Checkpoint checkpoint) {
    finish(disk, home);
    JournalScan scan = checked(home.journal());
    JournalFiles source = scan.source(home.journal());
    Optional<Finding> missing = checkpoint.missingIn(source);
    if (missing.isPresent()) {
      return refused(missing.get().what(), "one of this journal");
    }
    LinkChain end = position(scan);
    return end.sequence() > checkpoint.size()
        ? refused(
            "one of " + checkpoint.size() + " records, of which there are " + end.sequence(),
            "one that was made after the node had stopped")
        : new Plan(end, new LiveRecords(source, codecs));
  }

  private static Refused refused(String found, String expected) {
    return new Refused(Rejection.of("checkpoint", found, expected));
  }

  /** Deletes what was planned; durable on return. */
  public void run(Plan plan, long nowMillis) {
    JournalScan old = checked(home.journal());
    JournalFiles source = old.source(home.journal());
    disk.mkdirs(home.prunedJournal());
    try (JournalWriter pruned =
        new JournalWriter(source, home.prunedJournal(), beginning(source, plan, nowMillis))) {
      LiveRecords.visit(
          source,
          record -> {
            if (plan.counting().counts(record)) {
              pruned.repeat(record);
            }
          });
      pruned.finish();
    }
    makeDurable(disk, home.prunedJournal());
    remember(old.newest());
    checked(home.prunedJournal());
    disk.rename(home.journal(), home.replacedJournal());
    disk.syncDirectory(home.home());
    finish(disk, home);
  }

  /** LevelDB syncs the last of its logs, and may leave the one before as it is when it closes. */
  static void makeDurable(Disk disk, Path directory) {
    for (String name : disk.list(directory)) {
      try (DiskFile file = disk.open(directory.resolve(name))) {
        file.sync();
      }
    }
    disk.syncDirectory(directory);
  }

  /** Its time is that of the first record, so that it stays the first. */
  private JournalRecord beginning(JournalFiles source, Plan plan, long nowMillis) {
    StreamPruned deleted = Checkpoint.deleted(source, Streams.GOVERNOR, plan.kept(), nowMillis);
    return plan.end().next(deleted, codecs, plan.counting().firstTimeMillis()).record();
  }

  /**
   * Ends what a crash may have interrupted: a journal that was moved aside has a complete
   * successor, and one that was not needs none.
   */
  public static void finish(Disk disk, HomeLayout home) {
    if (disk.exists(home.replacedJournal())) {
      if (!disk.exists(home.journal())) {
        disk.rename(home.prunedJournal(), home.journal());
        disk.syncDirectory(home.home());
      }
      delete(disk, home.replacedJournal());
    }
    delete(disk, home.prunedJournal());
  }

  private static void delete(Disk disk, Path directory) {
    if (disk.exists(directory)) {
      disk.list(directory).forEach(name -> disk.delete(directory.resolve(name)));
      disk.delete(directory);
    }
  }

  /** The anchor may be behind, and the new journal has nothing of what it names then. */
  private void remember(List<LinkChain> newest) {
    try (AnchorFile file = AnchorFile.open(disk, home).orElseThrow()) {
      JournalAnchor anchor = StoredAnchor.read(home).orElseThrow();
      for (LinkChain position : newest) {
        anchor = anchor.with(position);
      }
      file.replace(anchor.canonical());
    }
  }

  private JournalScan checked(Path journal) {
    JournalScan scan = new JournalScan(StoredAnchor.read(home).orElse(JournalAnchor.EMPTY));
    LevelFiles.look(journal, scan).requireUndamaged();
    new LevelFiles.Report(scan.damages(journal), List.of()).requireUndamaged();
    return scan;
  }

  private static LinkChain position(JournalScan scan) {
    return scan.newest().stream()
        .filter(position -> position.stream().equals(Streams.GOVERNOR))
        .findFirst()
        .orElse(LinkChain.start(Streams.GOVERNOR));
  }
}
