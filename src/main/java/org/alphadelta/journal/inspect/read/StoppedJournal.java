package org.alphadelta.journal.inspect.read;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Rejection;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.alphadelta.storage.leveldb.OtherPrograms;

/**
 * The journal of a stopped node, read from its files without changing them.
 *
 * @param source the records that are still readable
 * @param files the damage and incomplete writes found in the files
 * @param keys the problems with the keys, such as a stream with two numbers
 */
public record StoppedJournal(RecordSource source, LevelFiles.Report files, List<Finding> keys) {
  public StoppedJournal {
    keys = List.copyOf(keys);
  }

  /** The result of reading a home's journal. */
  public sealed interface Outcome {}

  public record Read(StoppedJournal journal) implements Outcome {}

  /** A node is running in this home, so the journal must be read through its API. */
  public record InUse(HomeLock.InUse holder) implements Outcome {}

  /** The home has no journal. */
  public record Missing(Path directory) implements Outcome, Rejection {
    @Override
    public String code() {
      return "journal-missing";
    }

    @Override
    public String found() {
      return "there is no journal in " + directory + "; has a node run in this home?";
    }
  }

  public static Outcome read(HomeLayout home) {
    Optional<HomeLock.InUse> holder = HomeLock.findHolder(home);
    if (holder.isPresent()) {
      return new InUse(holder.get());
    }
    Path directory = home.journal();
    if (new ReadOnlyDisk().list(directory).isEmpty()) {
      return new Missing(home.journal());
    }
    StoppedJournal journal = of(directory);
    // If a node has started in the meantime, the files may have changed during the read.
    holder = HomeLock.findHolder(home);
    return holder.isPresent() ? new InUse(holder.get()) : new Read(journal);
  }

  /**
   * Returns the problems in the journal's LevelDB files. The list also includes any difference
   * between the journal and the record hashes saved in {@code signing/journal.anchor}.
   */
  public List<Finding> findFileAndAnchorProblems(HomeLayout home) {
    List<Finding> findings = new ArrayList<>(damages());
    files.torn().forEach(torn -> findings.add(Finding.of(torn)));
    if (OtherPrograms.haveOpen(home.journal())) {
      findings.add(Finding.ofOpenDatabase(home.journal()));
    }
    findings.addAll(JournalAnchorFindings.readAnchorForComparison(home).compareWith(source));
    return findings;
  }

  /** Returns the problems of the files and their keys, without interrupted writes. */
  public List<Finding> damages() {
    return Stream.concat(
            files.damages().stream().map(damage -> Finding.of(Finding.Kind.DAMAGED, damage)),
            keys.stream())
        .toList();
  }

  /**
   * Reads the journal in a directory. If a process is writing to it, a compaction can look like
   * damage.
   */
  public static StoppedJournal of(Path directory) {
    JournalKeys keys = new JournalKeys();
    LevelFiles.Report files = LevelFiles.checkAll(directory, keys);
    List<Finding> found = new ArrayList<>();
    // Keys that are missing because a file is damaged would only repeat that damage.
    if (files.damages().isEmpty()) {
      keys.findKeyInconsistencies().forEach(key -> found.add(Finding.of(Finding.Kind.WRONG, key)));
      keys.findUnknownEmptyStreams()
          .forEach(key -> found.add(Finding.of(Finding.Kind.UNKNOWN, key)));
    }
    return new StoppedJournal(keys.toRecordSource(directory), files, found);
  }
}
