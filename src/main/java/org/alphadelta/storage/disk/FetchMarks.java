package org.alphadelta.storage.disk;

import java.nio.file.Path;
import java.util.List;

/**
 * Records which items of a directory were downloaded only for an open upgrade proposal. A mark is
 * the empty file {@code <name>.fetched}. It is written before the item and deleted after it, so a
 * crash leaves no download unmarked. Items without a mark are never deleted for a proposal.
 *
 * <p>All methods block, are idempotent, and throw {@link DiskFailure}. Changes are durable.
 */
public record FetchMarks(Disk disk, Path directory) {
  private static final String SUFFIX = ".fetched";

  public boolean has(String name) {
    return disk.exists(path(name));
  }

  public void add(String name) {
    if (!has(name)) {
      disk.mkdirs(directory);
      disk.create(path(name)).close();
      disk.syncDirectory(directory);
    }
  }

  public void remove(String name) {
    if (has(name)) {
      disk.syncDirectory(directory); // a deleted item must not outlive its mark
      disk.delete(path(name));
      disk.syncDirectory(directory);
    }
  }

  /** Returns the names of the marked items, sorted. */
  public List<String> list() {
    return disk.list(directory, name -> name.endsWith(SUFFIX)).stream()
        .map(name -> name.substring(0, name.length() - SUFFIX.length()))
        .toList();
  }

  private Path path(String name) {
    return directory.resolve(name + SUFFIX);
  }
}
