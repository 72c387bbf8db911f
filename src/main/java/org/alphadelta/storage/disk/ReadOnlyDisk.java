package org.alphadelta.storage.disk;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;

/**
 * Read-only access to the real disk, for inspecting files that a node may be writing. Syncing a
 * file does nothing, truncating it affects only this reader's view, and all other changes are
 * refused.
 */
public final class ReadOnlyDisk implements Disk {
  /**
   * Files up to this many bytes are read completely when they are opened. Later writes by a running
   * node then cannot change what the reader sees.
   */
  private static final int AT_ONCE = 1 << 20;

  private final FileDisk real = new FileDisk();
  private final int atOnce;

  public ReadOnlyDisk() {
    this(AT_ONCE);
  }

  private ReadOnlyDisk(int atOnce) {
    this.atOnce = atOnce;
  }

  /** Returns a disk that reads only the requested bytes, for files that nobody overwrites. */
  public static ReadOnlyDisk unbuffered() {
    return new ReadOnlyDisk(0);
  }

  @Override
  public DiskFile open(Path file) {
    DiskFile open = real.openToRead(file);
    return new View(file, open, open.size() > atOnce ? Bytes.EMPTY : open.read(0, atOnce));
  }

  @Override
  public DiskFile create(Path file) {
    throw readOnlyError("create", file);
  }

  @Override
  public boolean exists(Path path) {
    return real.exists(path);
  }

  @Override
  public List<String> list(Path directory) {
    return real.list(directory);
  }

  @Override
  public List<String> list(Path directory, Predicate<String> wanted) {
    return real.list(directory, wanted);
  }

  @Override
  public void mkdirs(Path directory) {
    throw readOnlyError("mkdirs", directory);
  }

  @Override
  public void rename(Path from, Path to) {
    throw readOnlyError("rename", from);
  }

  @Override
  public void syncDirectory(Path directory) {
    // This view changes no name, so there is nothing to sync.
  }

  @Override
  public void delete(Path file) {
    throw readOnlyError("delete", file);
  }

  private static DiskFailure readOnlyError(String operation, Path file) {
    return new DiskFailure(operation, file, "the disk was opened read-only");
  }

  private static final class View implements DiskFile {
    private final Path path;
    private final DiskFile file;

    /**
     * A copy of the file's content, taken when the file was opened. It is empty if the file is too
     * large to copy; reads then go to the file itself.
     */
    private final Bytes whole;

    private long size;

    private View(Path path, DiskFile file, Bytes whole) {
      this.path = path;
      this.file = file;
      this.whole = whole;
      this.size = whole.isEmpty() ? file.size() : whole.length();
    }

    @Override
    public long size() {
      return size;
    }

    @Override
    public Bytes read(long position, int length) {
      long from = Math.min(position, size);
      int most = (int) Math.min(length, size - from);
      return whole.isEmpty() ? file.read(from, most) : whole.slice((int) from, (int) from + most);
    }

    @Override
    public void write(long position, Bytes added) {
      throw readOnlyError("write", path);
    }

    @Override
    public void truncate(long shorter) {
      size = shorter;
    }

    @Override
    public void sync() {
      // This view writes nothing, so there is nothing to sync.
    }

    @Override
    public void close() {
      file.close();
    }
  }
}
