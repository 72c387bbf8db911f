package org.alphadelta.storage.chain.index;

import com.google.common.collect.Iterators;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.OpenFiles;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * A run in a file that never changes, named {@code FIRST-LAST-COUNT.run} after its heights and its
 * number of entries. The file consists of pages of 102 entries and a checksum; the last has fewer
 * entries, possibly none. A checksum also covers the folder's name, the heights, the origin and the
 * page's number, so a page that is misplaced or belongs to other blocks is damaged too.
 *
 * <p>Reads throw {@link StoreDamage} or {@link DiskFailure}.
 */
public final class RunFile implements IndexRun {
  static final String TEMPORARY = "run.new";
  static final int PAGE_ENTRIES = 102;
  static final int PAGE_BYTES = PAGE_ENTRIES * IndexEntry.BYTES + Integer.BYTES;

  private static final int PAGES_PER_WRITE = 64;

  /** After 16 MB of unsynced pages, a sync keeps them from delaying the sync of a block. */
  private static final int PAGES_PER_SYNC = 64 * PAGES_PER_WRITE;

  /**
   * Hashes are spread evenly, so guesses find one in about two reads. Other keys need bisection.
   */
  private static final int GUESSES = 5;

  /** What a file's name says. */
  public record Name(IndexRun.Heights heights, long count) {
    private static final Pattern FORM =
        Pattern.compile("([1-9]\\d{0,13})-([1-9]\\d{0,13})-(0|[1-9]\\d{0,13})\\.run");

    public static Optional<Name> parse(String text) {
      return Optional.of(FORM.matcher(text))
          .filter(Matcher::matches)
          .map(
              parts ->
                  new Name(
                      new IndexRun.Heights(
                          Digits.toLong(parts.group(1)), Digits.toLong(parts.group(2))),
                      Digits.toLong(parts.group(3))));
    }

    Path pathIn(Path folder) {
      return folder.resolve(heights.first() + "-" + heights.last() + "-" + count + ".run");
    }
  }

  private final OpenFiles files;
  private final Path path;
  private final Name name;
  private final Hash origin;
  private final Bytes identity;

  RunFile(OpenFiles files, Path folder, Name name, Hash origin) {
    this.files = files;
    this.path = name.pathIn(folder);
    this.name = name;
    this.origin = origin;
    this.identity = checksumSeed(folder, name.heights(), origin);
  }

  /**
   * Writes sorted entries durably, or leaves no file. Only one thread may write to a folder.
   *
   * @param pause runs between writes, and may throw to abort, or write another run
   */
  static Name write(
      Disk disk,
      Path folder,
      IndexRun.Heights heights,
      Hash origin,
      Iterator<IndexEntry> entries,
      Runnable pause) {
    Path temporary = folder.resolve(heights.first() + "." + TEMPORARY);
    disk.mkdirs(folder);
    disk.delete(temporary);
    Name name;
    try (DiskFile file = disk.create(temporary)) {
      name =
          new Name(
              heights, writePages(file, checksumSeed(folder, heights, origin), entries, pause));
      file.sync();
    } catch (RuntimeException e) {
      disk.delete(temporary);
      throw e;
    }
    disk.rename(temporary, name.pathIn(folder));
    disk.syncDirectory(folder);
    return name;
  }

  private static long writePages(
      DiskFile file, Bytes identity, Iterator<IndexEntry> entries, Runnable pause) {
    ByteBuffer buffer = ByteBuffer.allocate(PAGES_PER_WRITE * PAGE_BYTES);
    long count = 0;
    for (long page = 0; count == page * PAGE_ENTRIES; page++) {
      if (!buffer.hasRemaining()) {
        file.append(Bytes.of(buffer.array()));
        buffer.clear();
        if (page % PAGES_PER_SYNC == 0) {
          file.sync();
        }
        pause.run();
      }
      int start = buffer.position();
      for (; count < (page + 1) * PAGE_ENTRIES && entries.hasNext(); count++) {
        IndexEntry entry = entries.next();
        buffer.put(entry.key().toArray()).putLong(entry.position());
      }
      buffer.putInt(checksum(identity, page, buffer.slice(start, buffer.position() - start)));
    }
    file.append(Bytes.copyOfPrefix(buffer.array(), buffer.position()));
    return count;
  }

  private static Bytes checksumSeed(Path folder, IndexRun.Heights heights, Hash origin) {
    return Bytes.utf8(
        folder.getFileName() + " " + heights.first() + " " + heights.last() + " " + origin.hex());
  }

  private static int checksum(Bytes identity, long page, ByteBuffer entries) {
    CRC32C crc = new CRC32C();
    crc.update(identity.toArray());
    crc.update(BlockKeys.encodeNumber(page));
    crc.update(entries);
    return (int) crc.getValue();
  }

  @Override
  public IndexRun.Heights heights() {
    return name.heights();
  }

  @Override
  public Hash origin() {
    return origin;
  }

  long entryCount() {
    return name.count();
  }

  Path path() {
    return path;
  }

  @Override
  public Optional<IndexEntry> seek(IndexEntry target, boolean upwards) {
    // The pages from low up to but excluding high are unread, and lie between these two entries.
    Optional<IndexEntry> below = Optional.empty();
    Optional<IndexEntry> above = Optional.empty();
    long low = 0;
    long high = Math.ceilDiv(entryCount(), PAGE_ENTRIES);
    for (int reads = 0; low < high; reads++) {
      double from = below.map(RunFile::keySpaceFraction).orElse(0.0);
      double width = above.map(RunFile::keySpaceFraction).orElse(1.0) - from;
      double share = reads < GUESSES && width > 0 ? (keySpaceFraction(target) - from) / width : 0.5;
      long number = Math.clamp(low + (long) (share * (high - low)), low, high - 1);
      List<IndexEntry> page = readPage(number);
      int at = Collections.binarySearch(page, target);
      int next = -at - 1;
      if (at >= 0) {
        return Optional.of(target);
      }
      if (next > 0) {
        below = Optional.of(page.get(next - 1));
        low = number + 1;
      }
      if (next < page.size()) {
        above = Optional.of(page.get(next));
        high = number;
      }
    }
    return upwards ? above : below;
  }

  /** Returns the share of all possible keys that are below an entry's. */
  private static double keySpaceFraction(IndexEntry entry) {
    return (BlockKeys.decodeNumber(entry.key().toArray()) >>> 11) * 0x1p-53;
  }

  /** Reads all entries in order, one page at a time. */
  Iterator<IndexEntry> entries() {
    return Iterators.concat(
        LongStream.rangeClosed(0, lastPage())
            .mapToObj(page -> readPage(page).iterator())
            .iterator());
  }

  /** Verifies every page, or only the last, which shows the file's length and its origin. */
  void verify(boolean everyPage) {
    LongStream.rangeClosed(everyPage ? 0 : lastPage(), lastPage()).forEach(this::readPage);
  }

  private long lastPage() {
    return entryCount() / PAGE_ENTRIES;
  }

  private List<IndexEntry> readPage(long number) {
    int size = (int) Math.min(PAGE_ENTRIES, entryCount() - number * PAGE_ENTRIES);
    int end = size * IndexEntry.BYTES;
    byte[] bytes = files.read(path, number * PAGE_BYTES, PAGE_BYTES).toArray();
    ByteBuffer page = ByteBuffer.wrap(bytes);
    if (bytes.length != end + Integer.BYTES) {
      throw new StoreDamage(path, number * PAGE_BYTES, "the file has the wrong length");
    }
    if (page.getInt(end) != checksum(identity, number, page.slice(0, end))) {
      throw new StoreDamage(
          path, number * PAGE_BYTES, "the page is damaged, or belongs to other blocks");
    }
    return new AbstractList<>() {
      @Override
      public IndexEntry get(int index) {
        int at = index * IndexEntry.BYTES;
        return new IndexEntry(
            Bytes.copyOfRange(bytes, at, at + Hash.LENGTH), page.getLong(at + Hash.LENGTH));
      }

      @Override
      public int size() {
        return size;
      }
    };
  }
}
