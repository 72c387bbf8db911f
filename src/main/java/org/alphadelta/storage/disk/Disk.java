package org.alphadelta.storage.disk;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;

/**
 * The file system interface of the stores, so that tests can inject faults. Every call blocks and
 * throws {@link DiskFailure} on failure.
 *
 * <p>File content is durable after {@link DiskFile#sync} returns. File names are durable after
 * {@link #syncDirectory} returns.
 */
public interface Disk {
  DiskFile open(Path file);

  /** Creates and opens a new file. Its name is durable only after {@link #syncDirectory}. */
  DiskFile create(Path file);

  /** Returns false only if the path is known to be absent. */
  boolean exists(Path path);

  /**
   * Returns the sorted names in a directory, or an empty list if it does not exist. It omits the
   * entries that file systems add by themselves, such as {@code lost+found}.
   */
  List<String> list(Path directory);

  /** Lists only the wanted names. A real disk holds no others in memory. */
  default List<String> list(Path directory, Predicate<String> wanted) {
    return list(directory).stream().filter(wanted).toList();
  }

  /** Creates a directory and its parents and makes their names durable. */
  void mkdirs(Path directory);

  /**
   * Atomically renames a file within one volume, replacing {@code to}. The rename is durable after
   * {@link #syncDirectory}. If {@code to} is a symbolic link, the file that it points to is
   * replaced. If {@code to} is a mounted file, it is overwritten, which is not atomic.
   */
  void rename(Path from, Path to);

  void syncDirectory(Path directory);

  void delete(Path file);

  /**
   * Reads a whole file, or returns empty if it does not exist.
   *
   * @throws DiskFailure if the file is longer than {@code limit} bytes
   */
  default Optional<Bytes> read(Path file, int limit) {
    if (!exists(file)) {
      return Optional.empty();
    }
    try (DiskFile open = open(file)) {
      long size = open.size();
      if (size > limit) {
        throw new DiskFailure("read", file, "found " + size + " bytes, expected at most " + limit);
      }
      return Optional.of(open.read(0, (int) size));
    }
  }
}
