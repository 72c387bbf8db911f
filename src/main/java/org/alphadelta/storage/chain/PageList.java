package org.alphadelta.storage.chain;

import com.google.common.base.Strings;
import com.google.common.collect.Lists;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.iq80.leveldb.WriteBatch;

/**
 * The record in a store's LevelDB that says which {@link PageFiles} exist, and how long they are.
 * Other files, and bytes beyond these lengths, mean nothing. It changes in the same batch as the
 * roots that refer to new pages, so a crash cannot separate the two.
 *
 * @param lastId the highest id that a listed file has ever had. No id is listed for two files.
 * @param lastPage the highest page number that was ever in a file. Later pages wait in LevelDB.
 * @param files in the order of their pages' numbers
 */
public record PageList(long lastId, long lastPage, Sweep sweep, List<PageFile> files) {
  static final PageList EMPTY = new PageList(0, 0, new Sweep(0, 0), List.of());

  private static final int FILE_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

  /**
   * What the last collection of garbage has found.
   *
   * @param limit the root's number in the oldest state that it kept, apart from the pinned states
   * @param live the number of pages that were in use
   */
  public record Sweep(long limit, long live) {}

  /**
   * One listed file.
   *
   * @param last the highest page number that counts. An inherited file may hold higher ones.
   * @param length in bytes
   * @param checksum combines the checksums of all its tables, and so reveals a file of another
   *     store
   */
  public record PageFile(long id, long last, int length, int checksum) {
    static final String SUFFIX = ".pages";

    static PageFile empty(long id) {
      return new PageFile(id, 0, 0, 0);
    }

    private static PageFile read(ByteBuffer bytes) {
      return new PageFile(bytes.getLong(), bytes.getLong(), bytes.getInt(), bytes.getInt());
    }

    private byte[] encode() {
      return ByteBuffer.allocate(FILE_BYTES)
          .putLong(id)
          .putLong(last)
          .putInt(length)
          .putInt(checksum)
          .array();
    }

    String name() {
      return Strings.padStart(Long.toString(id), 6, '0') + SUFFIX;
    }
  }

  public PageList {
    files = List.copyOf(files);
  }

  /** Returns a store's list, if it has one. {@code records} must not change meanwhile. */
  static Optional<PageList> read(Function<byte[], Optional<byte[]>> records) {
    Optional<PageFile> grown =
        records.apply(BlockKeys.GROWN_PAGE_FILE).map(ByteBuffer::wrap).map(PageFile::read);
    return records
        .apply(BlockKeys.PAGE_FILES)
        .map(PageList::decode)
        .map(list -> grown.map(list::withFile).orElse(list));
  }

  WriteBatch writeTo(WriteBatch batch) {
    return batch.delete(BlockKeys.GROWN_PAGE_FILE).put(BlockKeys.PAGE_FILES, encode());
  }

  /**
   * Like {@link #writeTo}, if only the last file has grown. The whole list takes 3 kB for each GB
   * of pages.
   */
  WriteBatch writeLastFileTo(WriteBatch batch) {
    return batch.put(BlockKeys.GROWN_PAGE_FILE, files.getLast().encode());
  }

  private static PageList decode(byte[] stored) {
    ByteBuffer bytes = ByteBuffer.wrap(stored);
    long lastId = bytes.getLong();
    long lastPage = bytes.getLong();
    Sweep sweep = new Sweep(bytes.getLong(), bytes.getLong());
    List<PageFile> files = new ArrayList<>();
    while (bytes.hasRemaining()) {
      files.add(PageFile.read(bytes));
    }
    return new PageList(lastId, lastPage, sweep, files);
  }

  private byte[] encode() {
    ByteBuffer bytes = ByteBuffer.allocate(4 * Long.BYTES + files.size() * FILE_BYTES);
    bytes.putLong(lastId).putLong(lastPage).putLong(sweep.limit()).putLong(sweep.live());
    files.forEach(file -> bytes.put(file.encode()));
    return bytes.array();
  }

  /** Returns the only file that can hold a page, or empty if the page is newer than all files. */
  Optional<PageFile> fileOf(long number) {
    int index = indexOf(number);
    return index < files.size() ? Optional.of(files.get(index)) : Optional.empty();
  }

  /** Returns the files that can hold the pages up to this number. */
  List<PageFile> filesUpTo(long number) {
    return files.subList(0, Math.min(files.size(), indexOf(number) + 1));
  }

  private int indexOf(long number) {
    int found = Collections.binarySearch(Lists.transform(files, PageFile::last), number);
    return found >= 0 ? found : -found - 1;
  }

  /** Returns the list for a chain that inherits the tree with this root. */
  PageList endingAt(long root) {
    return new PageList(
        lastId,
        Math.min(lastPage, root),
        new Sweep(Math.min(sweep.limit(), root), sweep.live()),
        filesUpTo(root).stream()
            .map(
                file ->
                    new PageFile(
                        file.id(), Math.min(file.last(), root), file.length(), file.checksum()))
            .toList());
  }

  /** Adds a file, or replaces the entry of a file that has grown. */
  PageList withFile(PageFile file) {
    List<PageFile> all = new ArrayList<>(files);
    all.add(indexOf(file.last()), file);
    all.removeIf(other -> other.id() == file.id() && other.length() < file.length());
    return new PageList(Math.max(lastId, file.id()), Math.max(lastPage, file.last()), sweep, all);
  }

  PageList withSweep(Sweep next) {
    return new PageList(lastId, lastPage, next, files);
  }

  PageList withoutFiles(List<PageFile> gone) {
    Set<PageFile> unwanted = Set.copyOf(gone);
    return new PageList(
        lastId, lastPage, sweep, files.stream().filter(file -> !unwanted.contains(file)).toList());
  }
}
