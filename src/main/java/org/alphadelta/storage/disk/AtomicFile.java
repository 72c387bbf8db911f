package org.alphadelta.storage.disk;

import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.crypto.SyncedFiles;

/**
 * A small file that is replaced atomically: write a temporary file, sync it, rename it, sync the
 * directory. Only one thread may write at a time. Readers must validate the content themselves.
 */
public record AtomicFile(Disk disk, Path path) {
  private static final String BESIDE = ".new";

  /** Returns a file on the real disk that only its owner can read. */
  public static AtomicFile ownerOnly(Path path) {
    return new AtomicFile(new FileDisk(SyncedFiles.mode("rw-------")), path);
  }

  /**
   * Returns the content, or empty if the file does not exist.
   *
   * @throws DiskFailure if the file is longer than {@code limit} bytes
   */
  public Optional<Bytes> read(int limit) {
    return disk.read(path, limit);
  }

  public interface Content<E extends Exception> {
    void writeTo(DiskFile file) throws E;
  }

  /**
   * Replaces the content with these parts, durably. After a failure or a crash, the file has either
   * the old or the new content.
   */
  public void replace(Bytes... parts) {
    replaceBy(
        file -> {
          for (Bytes part : parts) {
            file.append(part);
          }
        });
  }

  /** Like {@link #replace}, for content that is streamed instead of held in memory. */
  public <E extends Exception> void replaceBy(Content<E> content) throws E {
    Path directory = parentOf(path);
    disk.mkdirs(directory);
    Path beside = temporaryPath();
    disk.delete(beside);
    try (DiskFile file = disk.create(beside)) {
      content.writeTo(file);
      file.sync();
    }
    disk.rename(beside, path);
    disk.syncDirectory(directory);
  }

  /** Deletes the file, and the temporary file of a write that a crash interrupted. */
  public void delete() {
    disk.delete(temporaryPath());
    disk.delete(path);
  }

  private Path temporaryPath() {
    return path.resolveSibling(path.getFileName() + BESIDE);
  }

  /** Returns whether a file name is that of a temporary file, which a crash can leave behind. */
  public static boolean isTemporaryName(String name) {
    return name.endsWith(BESIDE);
  }

  /** Returns the directory that holds the name of a file. */
  public static Path parentOf(Path file) {
    Path parent = file.getParent();
    if (parent == null) {
      throw new IllegalArgumentException("the path has no parent directory: " + file);
    }
    return parent;
  }
}
