package org.alphadelta.inspect.read;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.HomeLock;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.leveldb.LevelFiles;

/**
 * The journal of a stopped node, read from its files, of which none is opened for writing; a home
 * in use is refused. {@code files} reports on its bytes; of a damaged journal {@code source} holds
 * what can still be read.
 */
public record StoppedJournal(RecordSource source, LevelFiles.Report files) {
  /** Result of reading a home's journal. */
  public sealed interface Outcome {}

  public record Read(StoppedJournal journal) implements Outcome {}

  /** A process runs on this home and must be asked instead. */
  public record InUse(HomeLock.InUse holder) implements Outcome {}

  /** The home has no journal. */
  public record Missing(Path directory) implements Outcome, Rejection {
    @Override
    public String code() {
      return "journal-missing";
    }

    @Override
    public String found() {
      return "no journal in " + directory;
    }

    @Override
    public String expected() {
      return "the journal of a node that ran";
    }
  }

  public static Outcome read(HomeLayout home) {
    Optional<HomeLock.InUse> holder = HomeLock.heldBy(home);
    if (holder.isPresent()) {
      return new InUse(holder.get());
    }
    Path directory = directory(home);
    if (new ReadOnlyDisk().list(directory).isEmpty()) {
      return new Missing(home.journal());
    }
    StoppedJournal journal = of(directory);
    // A node may have been started meanwhile; then what was read is of no use.
    holder = HomeLock.heldBy(home);
    return holder.isPresent() ? new InUse(holder.get()) : new Read(journal);
  }

  /**
   * Returns the journal's directory. A crash during pruning may have left it under another name.
   */
  public static Path directory(HomeLayout home) {
    Disk disk = new ReadOnlyDisk();
    return disk.exists(home.journal()) || !disk.exists(home.replacedJournal())
        ? home.journal()
        : home.replacedJournal();
  }

  /** What is wrong with the files, and with the anchor that lies outside of them. */
  public List<Finding> findings(HomeLayout home) {
    List<Finding> findings = new ArrayList<>();
    files
        .damages()
        .forEach(
            d -> findings.add(Finding.of(Finding.Kind.DAMAGED, d.file(), d.offset(), d.what())));
    files.torn().forEach(torn -> findings.add(Finding.of(torn)));
    findings.addAll(AnchorFindings.begin(home).with(source));
    return findings;
  }

  /** The journal in a directory that nobody writes to. */
  public static StoppedJournal of(Path directory) {
    JournalScan scan = new JournalScan(JournalAnchor.EMPTY);
    LevelFiles.Report files = LevelFiles.look(directory, scan.withoutRecords());
    return new StoppedJournal(scan.source(directory), files);
  }
}
