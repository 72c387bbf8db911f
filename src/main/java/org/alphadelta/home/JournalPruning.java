package org.alphadelta.home;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.inspect.read.AkkaKey;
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
import org.alphadelta.store.disk.FileTree;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.leveldb.LevelEntries;
import org.alphadelta.store.leveldb.LevelFiles;
import org.alphadelta.store.leveldb.OtherPrograms;
import org.alphadelta.store.signing.AnchorFile;

/**
 * Deletes obsolete records from the journal stream {@code governor}, which grows with the proposals
 * and votes of other validators. The other streams are not changed.
 *
 * <p>Pruning writes a new journal into a subdirectory, verifies it on disk, and then replaces the
 * old journal's files with it. The caller must hold the home's lock.
 */
public record JournalPruning(Disk disk, HomeLayout home, EventCodecs codecs) {
  /** The result of {@link #plan}. */
  public sealed interface Outcome {}

  /**
   * Says which records of the journal stream {@code governor} pruning would delete and which it
   * would keep.
   *
   * @param end the sequence number and hash of the stream's last record
   * @param counting selects the records to keep
   */
  public record Plan(LinkChain end, LiveRecords counting) implements Outcome {
    /** Returns the number of records that would be deleted permanently. */
    public long deleted() {
      return counting.records() - counting.counting();
    }

    public long kept() {
      return counting.counting();
    }
  }

  /**
   * Pruning was refused. It requires a signed checkpoint (a Merkle root over the record hashes)
   * that covers every record of the journal stream, and the given checkpoint does not.
   */
  public record Refused(Rejection reason) implements Outcome {}

  /**
   * Determines which records can be deleted.
   *
   * @param checkpoint a checkpoint of the stream, whose signature the caller has verified
   * @throws StoreDamage if the journal is damaged or does not match its anchor (the newest record
   *     hashes, kept outside the journal)
   */
  public Outcome plan(Checkpoint checkpoint) {
    finish(disk, home);
    JournalScan scan = checked(home.journal());
    HomeFormat.requireKnown(home, scan.manifests(), codecs);
    JournalFiles source = scan.source(home.journal());
    Optional<Finding> missing = checkpoint.missingIn(source);
    if (missing.isPresent()) {
      return refused(missing.get().what());
    }
    LinkChain end = position(scan);
    return end.sequence() > checkpoint.size()
        ? refused(
            "the checkpoint covers only "
                + checkpoint.size()
                + " of "
                + end.sequence()
                + " records; create a new checkpoint while the node is stopped")
        : new Plan(end, new LiveRecords(source, codecs));
  }

  private static Refused refused(String message) {
    return new Refused(Rejection.of("checkpoint", message));
  }

  /**
   * Prunes the journal: deletes the records that {@code plan} marks as obsolete. The result is
   * durable on return.
   */
  public void run(Plan plan, long nowMillis) {
    JournalScan old = checked(home.journal());
    JournalFiles source = old.source(home.journal());
    disk.mkdirs(home.prunedJournal());
    int stream = Objects.requireNonNull(source.numbers().get(Streams.GOVERNOR));
    try (JournalWriter pruned = new JournalWriter(home.prunedJournal())) {
      copyOtherStreams(stream, pruned);
      JournalRecord[] last = {beginning(source, plan, nowMillis)};
      pruned.put(stream, last[0]);
      LiveRecords.visit(
          source,
          record -> {
            if (plan.counting().counts(record)) {
              last[0] = copyAfter(last[0], record);
              pruned.put(stream, last[0]);
            }
          });
      pruned.putCounter(stream, last[0].sequence());
      pruned.finish();
    }
    makeDurable(disk, home.prunedJournal());
    remember(old.newest());
    checked(home.prunedJournal());
    install(disk, home);
  }

  /**
   * Copies the home's journal database to {@code to}, except the records and the sequence counter
   * of one stream. {@code stream} is Akka's number for the stream to leave out.
   */
  private void copyOtherStreams(int stream, JournalWriter to) {
    byte[][] previous = {new byte[0]};
    LevelEntries.walk(
        home.journal(),
        new LevelEntries.Range(new byte[0], new byte[] {(byte) 0xff}),
        entry -> {
          AkkaKey key = AkkaKey.of(entry.key());
          boolean isNewest = !Arrays.equals(entry.key(), previous[0]);
          if (isNewest && (key.kind() == AkkaKey.Kind.NAME || key.stream() != stream)) {
            to.put(entry.key(), entry.value().orElseThrow());
          }
          previous[0] = entry.key();
          return true;
        });
  }

  /**
   * Returns a copy of {@code record} for the pruned journal, with a new sequence number and hash so
   * that it follows {@code last}. The copy's {@code cause} field is empty, because the record that
   * it named may have been deleted.
   */
  private static JournalRecord copyAfter(JournalRecord last, JournalRecord record) {
    return new JournalRecord(
            record.stream(),
            last.sequence() + 1,
            last.link(),
            record.manifest(),
            record.payload(),
            record.timeMillis(),
            last.link(),
            record.correlation(),
            Optional.empty())
        .linked();
  }

  /** Syncs every file of a closed LevelDB. LevelDB itself syncs only its newest log. */
  static void makeDurable(Disk disk, Path directory) {
    for (String name : disk.list(directory)) {
      try (DiskFile file = disk.open(directory.resolve(name))) {
        file.sync();
      }
    }
    disk.syncDirectory(directory);
  }

  /**
   * Creates the {@link StreamPruned} record, which starts the pruned stream and replaces the
   * deleted records. It gets the timestamp of the stream's original first record, so that it still
   * comes first when records are sorted by time.
   */
  private JournalRecord beginning(JournalFiles source, Plan plan, long nowMillis) {
    StreamPruned deleted = Checkpoint.deleted(source, Streams.GOVERNOR, plan.kept(), nowMillis);
    return plan.end().next(deleted, codecs, plan.counting().firstTimeMillis()).record();
  }

  /**
   * Makes the complete, durable database in {@link HomeLayout#prunedJournal} the home's journal.
   */
  static void install(Disk disk, HomeLayout home) {
    disk.rename(home.prunedJournal(), home.replacementJournal());
    disk.syncDirectory(home.journal());
    finish(disk, home);
  }

  /**
   * Completes or rolls back a replacement or a move of the journal that a crash interrupted. A
   * complete replacement is copied into place, and an unfinished one is deleted. The journal's
   * directory is never renamed, because it may be a mount point or a link. Every change to a
   * journal starts here.
   *
   * @throws org.alphadelta.core.OperatorError if another program has the journal open
   */
  public static void finish(Disk disk, HomeLayout home) {
    OtherPrograms.requireClosed(home.journal());
    FileTree journal = new FileTree(disk, home.journal());
    journal.finishMove();
    Path replacement = home.replacementJournal();
    if (disk.exists(replacement)) {
      journal.deleteAllBut(String.valueOf(replacement.getFileName()));
      new FileTree(disk, replacement).copyTo(home.journal());
      disk.rename(replacement, home.prunedJournal());
      disk.syncDirectory(home.journal());
    }
    new FileTree(disk, home.prunedJournal()).delete();
  }

  /**
   * Brings the file {@code signing/journal.anchor} up to date before the pruned journal replaces
   * the old one. The file holds the newest record hash of each stream, and may lag behind after a
   * crash. If it named a record that pruning deletes, the pruned journal would fail verification.
   */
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
