package org.alphadelta.storage.disk;

import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * A file, or a directory with everything in it, that may span several volumes. Its directories may
 * be mount points or symbolic links, which are emptied but never renamed or deleted.
 *
 * <p>All methods block and throw {@link DiskFailure}. Changes are durable on return.
 */
public record FileTree(Disk disk, Path root) {
  /** An empty file that marks a directory whose content has a complete copy elsewhere. */
  private static final String MOVED = "moved";

  private static final int PIECE = 1 << 20;

  /** Returns whether the tree holds a file, and not only directories. */
  public boolean containsAnyFile() {
    return FileStatus.isDirectory(root)
        ? children().stream().anyMatch(FileTree::containsAnyFile)
        : disk.exists(root);
  }

  /**
   * Returns whether the tree exists for any other reason than that the operator has mounted or
   * linked an empty directory there.
   */
  public boolean existsAndIsNotEmptyMount() {
    return disk.exists(root) && (containsAnyFile() || !Volumes.hasMountOrSymlink(root));
  }

  /**
   * Moves the tree to {@code to}, and replaces any content there. It is renamed if that is
   * possible, and otherwise copied and then deleted. After a crash, {@link #deleteIfMarkedMoved}
   * leaves either all files or none in the tree. In the second case, all of them are in {@code to}.
   */
  public void moveTo(Path to) {
    deleteIfMarkedMoved();
    if (!disk.exists(to) && !Volumes.hasMountOrSymlink(root) && tryRename(to)) {
      return;
    }
    if (!containsAnyFile()) {
      delete();
      return;
    }
    if (Volumes.realPath(to).startsWith(Volumes.realPath(root))
        || Volumes.realPath(root).startsWith(Volumes.realPath(to))) {
      throw new DiskFailure(
          "move to " + to + " from",
          root,
          "one is a link into the other; use separate directories");
    }
    new FileTree(disk, to).delete();
    copyTo(to);
    if (FileStatus.isDirectory(root)) {
      disk.create(root.resolve(MOVED)).close();
      disk.syncDirectory(root);
      deleteIfMarkedMoved();
    } else {
      delete();
    }
  }

  private boolean tryRename(Path to) {
    try {
      disk.rename(root, to);
    } catch (DiskFailure failure) {
      if (failure.getCause() instanceof AtomicMoveNotSupportedException) {
        return false;
      }
      throw failure;
    }
    disk.syncDirectory(AtomicFile.parentOf(to));
    disk.syncDirectory(AtomicFile.parentOf(root));
    return true;
  }

  /** Deletes the rest of a directory if a crash interrupted {@link #moveTo} after the copy. */
  public void deleteIfMarkedMoved() {
    if (disk.exists(root.resolve(MOVED))) {
      deleteAllBut(MOVED);
      delete();
    }
  }

  /** Returns how many more bytes {@link #moveTo} needs at {@code to}. A rename needs none. */
  public long bytesNeededToMoveTo(Path to) {
    return !disk.exists(to) && !Volumes.hasMountOrSymlink(root) && Volumes.shareMount(root, to)
        ? 0
        : Math.max(0, bytes() - new FileTree(disk, to).bytes());
  }

  /** Returns the total size of the files, or 0 if the tree does not exist. */
  public long bytes() {
    return sumOverFiles(file -> file.toFile().length());
  }

  /** Like {@link #bytes}, but divides each file's size among its hard links. */
  public long bytesDividedAmongHardLinks() {
    return sumOverFiles(file -> file.toFile().length() / countHardLinks(file));
  }

  /** Like {@link #bytes}, without the files that other hard links would keep on the disk. */
  public long unsharedBytes() {
    return sumOverFiles(file -> countHardLinks(file) > 1 ? 0 : file.toFile().length());
  }

  private long sumOverFiles(ToLongFunction<Path> size) {
    return FileStatus.isDirectory(root)
        ? children().stream().mapToLong(child -> child.sumOverFiles(size)).sum()
        : size.applyAsLong(root);
  }

  /** Returns the number of hard links to a file, or 1 if that is unknown. */
  public static int countHardLinks(Path file) {
    try {
      return Math.max(1, (Integer) Files.getAttribute(file, "unix:nlink"));
    } catch (IOException absent) {
      return 1;
    }
  }

  /** Copies the tree to {@code to}, where none of its files may exist yet. */
  public void copyTo(Path to) {
    copyRecursively(to);
    disk.syncDirectory(AtomicFile.parentOf(to));
  }

  private void copyRecursively(Path to) {
    if (FileStatus.isDirectory(root)) {
      disk.mkdirs(to);
      disk.list(root).forEach(name -> child(name).copyRecursively(to.resolve(name)));
      disk.syncDirectory(to);
      return;
    }
    try (DiskFile source = disk.open(root);
        DiskFile copy = disk.create(to)) {
      for (long at = 0; at < source.size(); at += PIECE) {
        copy.write(at, source.read(at, PIECE));
      }
      copy.sync();
    }
  }

  /** Deletes the tree if it exists. Of a linked file, only the link is deleted. */
  public void delete() {
    if (disk.exists(root)) {
      deleteRecursively();
      disk.syncDirectory(AtomicFile.parentOf(root));
    }
  }

  public void deleteAllBut(String kept) {
    disk.list(root).stream()
        .filter(name -> !name.equals(kept))
        .forEach(name -> child(name).deleteRecursively());
    disk.syncDirectory(root);
  }

  private void deleteRecursively() {
    if (FileStatus.isDirectory(root)) {
      children().forEach(FileTree::deleteRecursively);
      disk.syncDirectory(root);
      String[] left = root.toFile().list();
      if (Volumes.hasMountOrSymlink(root) || (left != null && left.length > 0)) {
        return;
      }
    }
    disk.delete(root);
  }

  private List<FileTree> children() {
    return disk.list(root).stream().map(this::child).toList();
  }

  private FileTree child(String name) {
    return new FileTree(disk, root.resolve(name));
  }
}
