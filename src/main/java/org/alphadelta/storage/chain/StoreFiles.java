package org.alphadelta.storage.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.storage.chain.PageList.PageFile;
import org.alphadelta.storage.chain.segments.SegmentFile;
import org.alphadelta.storage.chain.segments.Segments;
import org.alphadelta.storage.disk.ClosedFile;
import org.alphadelta.storage.disk.FileCopy;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.Room;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelCopy;
import org.alphadelta.storage.leveldb.LevelFiles;

/**
 * The files of a {@link LevelBlockStore}: one LevelDB in {@code directory}, the {@link Segments} in
 * its folder {@code segments}, and the {@link AccountPages} in its folder {@code pages}.
 */
public record StoreFiles(Path directory) {
  /** The name of an empty file that marks a store that {@link InheritedStores} is building. */
  static final String UNFINISHED = "unfinished";

  /** A copy is repeated as long as the node deletes files that it needs. It keeps what it has. */
  private static final int COPY_ATTEMPTS = 1_000;

  /** Creates or updates the copy of one LevelDB. */
  public interface DatabaseCopy {
    void update(Path from, Path to) throws IOException;
  }

  /** Returns the folder with the blocks. */
  public Path segments() {
    return directory.resolve("segments");
  }

  /** Returns the folder with the accounts. */
  public Path pages() {
    return directory.resolve("pages");
  }

  /** Returns whether the store is still being built. Its files then mean nothing. */
  public boolean isUnfinished() {
    return FileStatus.exists(directory.resolve(UNFINISHED));
  }

  /** Returns a hash that tells a store's file from all others, if that takes little reading. */
  public static Optional<Hash> readDigest(Path file) {
    return file.toString().endsWith(PageFile.SUFFIX)
        ? PageFiles.readDigest(file)
        : ClosedFile.readDigest(file);
  }

  /** Checks the LevelDB of a closed store with {@code look}, and that the store can be opened. */
  public LevelFiles.Report check(Function<Path, LevelFiles.Report> look) {
    if (isUnfinished()) {
      return new LevelFiles.Report(List.of(), List.of());
    }
    LevelFiles.Report report = look.apply(directory);
    List<LevelFiles.Damage> damages = new ArrayList<>(report.damages());
    if (damages.isEmpty()) {
      damages.addAll(asDamages(StoredSegments.checkFraming(directory)));
    }
    if (damages.isEmpty()) {
      StoreDamage.findIn(this::requireOpenablePages)
          .map(LevelFiles.Damage::of)
          .ifPresent(damages::add);
    }
    return new LevelFiles.Report(damages, report.torn());
  }

  /** Verifies every byte of a closed store, except in the files that the caller vouches for. */
  public LevelFiles.Report audit(Predicate<Path> isVouchedFor) {
    LevelFiles.Report report = check(RecordAudit::check);
    return report.damages().isEmpty()
        ? new LevelFiles.Report(auditFilesOutsideLevelDb(isVouchedFor), report.torn())
        : report;
  }

  /** Like {@link #audit}, for the files outside LevelDB. The node may be running. */
  public List<LevelFiles.Damage> auditFilesOutsideLevelDb(Predicate<Path> isVouchedFor) {
    if (isUnfinished()) {
      return List.of();
    }
    List<LevelFiles.Damage> damages =
        Stream.concat(
                asDamages(StoredSegments.audit(directory, isVouchedFor.negate())).stream(),
                auditPageFiles(isVouchedFor).stream())
            .toList();
    return damages.isEmpty() ? asDamages(new IndexFiles(directory).audit()) : damages;
  }

  /** Like {@link #auditFilesOutsideLevelDb}, for the accounts alone. */
  public List<LevelFiles.Damage> auditPageFiles(Predicate<Path> isVouchedFor) {
    return StoredPages.audit(this, isVouchedFor);
  }

  private static List<LevelFiles.Damage> asDamages(List<StoreDamage> found) {
    return found.stream().map(LevelFiles.Damage::of).toList();
  }

  /**
   * Copies a store whose node may be running, without the indexes that follow from its blocks. The
   * copy of a damaged store is damaged too.
   *
   * @param closed copies or links each file whose bytes never change
   * @throws StoreDamage if the store has blocks, but has lost its LevelDB
   */
  public void copyTo(Path to, DatabaseCopy databases, LevelCopy.Copier closed) throws IOException {
    StoreFiles target = new StoreFiles(to);
    for (int attempt = 0; attempt < COPY_ATTEMPTS; attempt++) {
      databases.update(directory, to);
      requireDatabaseOfSegments();
      if (StoredPages.tryCopy(this, target, closed)
          && StoredSegments.tryCopy(directory, to, closed)) {
        new IndexFiles(directory).copyPrunedIds(to, closed);
        return;
      }
    }
  }

  /**
   * Like {@link #copyTo}, with all indexes, and with hard links where possible. That is no backup.
   *
   * @throws OperatorError with exit code 12 unless there is room to make the copy and to open it
   */
  public void copyWithHardLinksTo(Path to) throws IOException {
    Path probe = Files.createDirectories(to).resolve("probe");
    Room room = new Room();
    addRoomForCopy(room, directory, probe);
    room.requireFreeSpace();
    new IndexFiles(directory).hardLinkDerivedIndexes(to);
    copyTo(to, (from, copy) -> new LevelCopy(from, copy).updateWithLinks(), FileCopy::linkOrCopy);
  }

  /** Tries a link from each folder, because each may be on another volume. */
  private void addRoomForCopy(Room room, Path folder, Path probe) throws IOException {
    long bytes = 0;
    boolean canLink = false;
    for (String name : new FileDisk().list(folder, name -> !name.startsWith("."))) {
      Path entry = folder.resolve(name);
      if (FileStatus.isDirectory(entry)) {
        addRoomForCopy(room, entry, probe);
      } else {
        bytes += entry.toFile().length();
        canLink = canLink || FileCopy.tryLink(entry, probe);
      }
    }
    Files.deleteIfExists(probe);
    room.addRequiredSpace(probe, canLink ? 0 : bytes, folder.equals(directory) ? bytes : 0);
  }

  /** Without LevelDB no segment counts, so the copy would pass for an intact, empty store. */
  private void requireDatabaseOfSegments() {
    // In this order, because a node that is creating the store writes LevelDB first.
    if (!new FileDisk().list(segments()).isEmpty() && !LevelCopy.isDatabase(directory)) {
      throw SegmentFile.damageError(segments(), 0, "the LevelDB of these blocks is missing");
    }
  }

  /** Throws {@link StoreDamage} if the accounts of a closed store have lost a write. */
  public void requireOpenablePages() {
    try (StoredPages pages = new StoredPages(this)) {
      pages.requireOpenable();
    }
  }
}
