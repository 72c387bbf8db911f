package org.alphadelta.storage.chain;

import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.storage.chain.PageList.PageFile;
import org.alphadelta.storage.chain.StateNodes.Page;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.OpenFiles;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Reads and writes the files in a store's folder {@code pages}. A file is a sequence of groups, and
 * its pages' numbers ascend. A group is a table followed by the pages that it describes:
 *
 * <pre>
 * count (4 bytes)
 * for each page: number (8), length (4), CRC-32C of the page (4)
 * CRC-32C of the table so far (4)
 * the pages
 * </pre>
 *
 * <p>Written bytes never change. Thread-safe, but each file has one writer. Reads throw {@link
 * StoreDamage} with the offset of the damaged table or page.
 */
final class PageFiles implements AutoCloseable {
  /** A lookup reads one table, of 2 kB at most, and then its page. */
  private static final int GROUP_PAGES = 128;

  private static final int ENTRY_BYTES = Long.BYTES + 2 * Integer.BYTES;

  private static final int OPEN_FILES = 64;

  /** A page is written right after its new children, so a walk often needs a table again. */
  private static final int RECENT_TABLES = 64;

  /**
   * The place of a page in its file.
   *
   * @param index a small number that no other page of the file has
   */
  record Slot(long number, int index, int offset, int length, int checksum) {}

  /**
   * A verified table, which fills {@code content} up to its limit and lies at {@code offset} in its
   * file.
   */
  private record Table(long fileId, int group, int offset, ByteBuffer content) {
    int count() {
      return content.getInt(0);
    }

    long pageNumber(int entry) {
      return content.getLong(Integer.BYTES + entry * ENTRY_BYTES);
    }

    int pageLength(int entry) {
      return content.getInt(Integer.BYTES + entry * ENTRY_BYTES + Long.BYTES);
    }

    int checksum() {
      return content.getInt(content.limit() - Integer.BYTES);
    }

    Bytes bytes() {
      return Bytes.copyOfPrefix(content.array(), content.limit());
    }

    /** Returns the offset of the first page. */
    int firstPageOffset() {
      return offset + content.limit();
    }

    int endOffset() {
      int end = firstPageOffset();
      for (int entry = 0; entry < count(); entry++) {
        end += pageLength(entry);
      }
      return end;
    }

    List<Slot> slots() {
      return slots(Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /** Decodes only the entries of the pages from {@code first} to {@code last}. */
    List<Slot> slots(long first, long last) {
      List<Slot> slots = new ArrayList<>();
      int at = firstPageOffset();
      for (int entry = 0; entry < count() && pageNumber(entry) <= last; entry++) {
        if (pageNumber(entry) >= first) {
          int checksum = content.getInt((entry + 1) * ENTRY_BYTES);
          slots.add(
              new Slot(
                  pageNumber(entry), group * GROUP_PAGES + entry, at, pageLength(entry), checksum));
        }
        at += pageLength(entry);
      }
      return slots;
    }
  }

  /** The first page and the offset of each group in the first {@code length} bytes of a file. */
  private static final class Groups {
    static final Groups NONE = new Groups(List.of(), List.of(), 0, 0);

    final long[] firsts;
    final int[] offsets;
    final int length;
    final int checksum;

    Groups(List<Long> firsts, List<Integer> offsets, int length, int checksum) {
      this.firsts = Longs.toArray(firsts);
      this.offsets = Ints.toArray(offsets);
      this.length = length;
      this.checksum = checksum;
    }
  }

  private final Disk disk;
  private final Path folder;
  private final OpenFiles open;

  /** By file id, from its first lookup on. They take about 200 kB for each GB of large groups. */
  private final Map<Long, Groups> groups = new ConcurrentHashMap<>();

  /** By file id, so that no lookup builds a path. */
  private final Map<Long, Path> paths = new ConcurrentHashMap<>();

  /** Emptied when a file is deleted, because an inherited file may get its id. */
  private volatile AtomicReferenceArray<Table> recentTables =
      new AtomicReferenceArray<>(RECENT_TABLES);

  PageFiles(Disk disk, Path folder) {
    this.disk = disk;
    this.folder = folder;
    this.open = new OpenFiles(disk, OPEN_FILES);
  }

  Path path(PageFile file) {
    return paths.computeIfAbsent(file.id(), id -> folder.resolve(file.name()));
  }

  /** Appends pages durably, and returns the file's new entry. An empty file is created first. */
  PageFile append(PageFile file, List<Page> pages) {
    boolean isNew = file.length() == 0;
    int length = file.length();
    int checksum = file.checksum();
    try (DiskFile target = isNew ? disk.create(path(file)) : disk.open(path(file))) {
      for (List<Page> group : Lists.partition(pages, GROUP_PAGES)) {
        int pageBytes = group.stream().mapToInt(page -> page.bytes().length).sum();
        ByteBuffer bytes =
            ByteBuffer.allocate(tableBytes(group.size()) + pageBytes).putInt(group.size());
        for (Page page : group) {
          int size = page.bytes().length;
          bytes.putLong(page.number()).putInt(size).putInt(checksum(page.bytes(), size));
        }
        int ofTable = checksum(bytes.array(), bytes.position());
        bytes.putInt(ofTable);
        group.forEach(page -> bytes.put(page.bytes()));
        target.write(length, Bytes.of(bytes.array()));
        length += bytes.capacity();
        checksum = combineChecksums(checksum, ofTable);
      }
      target.sync();
    }
    if (isNew) {
      syncDirectory();
    }
    return new PageFile(file.id(), pages.getLast().number(), length, checksum);
  }

  void syncDirectory() {
    disk.syncDirectory(folder);
  }

  /** Returns a page, or empty if the file does not hold it. */
  Optional<byte[]> find(PageFile file, long number) {
    return findSlot(file, number).map(slot -> read(file, slot).bytes());
  }

  Optional<Slot> findSlot(PageFile file, long number) {
    Groups known = readCachedGroupIndex(file);
    int found = Arrays.binarySearch(known.firsts, number);
    int group = found >= 0 ? found : -found - 2;
    List<Slot> slots =
        group < 0
            ? List.of()
            : readCachedTable(file, group, known.offsets[group]).slots(number, number);
    return slots.isEmpty() ? Optional.empty() : Optional.of(slots.getFirst());
  }

  private Table readCachedTable(PageFile file, int group, int offset) {
    int index = Math.floorMod(31 * file.id() + group, RECENT_TABLES);
    Table table = recentTables.get(index);
    if (table == null || table.fileId() != file.id() || table.group() != group) {
      table = readTable(file, group, offset);
      recentTables.set(index, table);
    }
    return table;
  }

  /** Lists the pages of a file that no longer grows. */
  List<Slot> readSlots(PageFile file) {
    List<Slot> slots = new ArrayList<>();
    scanTables(file, Groups.NONE, table -> slots.addAll(table.slots()));
    slots.removeIf(slot -> slot.number() > file.last());
    return slots;
  }

  Page read(PageFile file, Slot slot) {
    return verifyPage(file, slot, readBytes(file, slot.offset(), slot.length()));
  }

  /** Verifies every byte of a file. */
  void verify(PageFile file) {
    scanTables(
        file,
        Groups.NONE,
        table -> {
          int start = table.firstPageOffset();
          byte[] pages = readBytes(file, start, table.endOffset() - start);
          for (Slot slot : table.slots()) {
            int from = slot.offset() - start;
            verifyPage(file, slot, Arrays.copyOfRange(pages, from, from + slot.length()));
          }
        });
  }

  /** Returns a hash of a file's tables, which describe all of it, or empty if they do not. */
  static Optional<Hash> readDigest(Path path) {
    Long id = Longs.tryParse(String.valueOf(path.getFileName()).replace(PageFile.SUFFIX, ""));
    if (id == null) {
      return Optional.empty();
    }
    PageFile file = new PageFile(id, 0, Ints.saturatedCast(path.toFile().length()), 0);
    try (PageFiles files = new PageFiles(ReadOnlyDisk.unbuffered(), path.resolveSibling(""))) {
      List<Bytes> tables = new ArrayList<>();
      int at = 0;
      do {
        Table table = files.readNextTable(file, tables.size(), at);
        tables.add(table.bytes());
        at = table.endOffset();
      } while (at < file.length());
      return at == file.length() ? Optional.of(Sha256.plain(Bytes.join(tables))) : Optional.empty();
    } catch (StoreDamage | DiskFailure unreadable) {
      return Optional.empty();
    }
  }

  /** Verifies that a file exists and is long enough, without opening it. */
  void verifyLength(PageFile file) {
    if (!disk.exists(path(file))) {
      throw damageError(path(file), 0, "the file is missing");
    }
    long size = path(file).toFile().length();
    if (size < file.length()) {
      throw truncatedFileError(file, size);
    }
  }

  private Page verifyPage(PageFile file, Slot slot, byte[] page) {
    if (checksum(page, page.length) != slot.checksum()) {
      throw damageError(
          path(file),
          slot.offset(),
          "account page " + slot.number() + " does not match its checksum");
    }
    return new Page(slot.number(), page);
  }

  private Groups readCachedGroupIndex(PageFile file) {
    Groups known = groups.getOrDefault(file.id(), Groups.NONE);
    if (known.length < file.length()) {
      known = scanTables(file, known, table -> {});
      groups.put(file.id(), known);
    }
    return known;
  }

  /** Reads the tables that follow the known groups. */
  private Groups scanTables(PageFile file, Groups known, Consumer<Table> each) {
    List<Long> firsts = new ArrayList<>(Longs.asList(known.firsts));
    List<Integer> offsets = new ArrayList<>(Ints.asList(known.offsets));
    int at = known.length;
    int checksum = known.checksum;
    while (at < file.length()) {
      Table table = readNextTable(file, offsets.size(), at);
      each.accept(table);
      firsts.add(table.pageNumber(0));
      offsets.add(at);
      checksum = combineChecksums(checksum, table.checksum());
      at = table.endOffset();
    }
    if (checksum != file.checksum()) {
      throw damageError(path(file), 0, "the file holds other account pages than this store wrote");
    }
    return new Groups(firsts, offsets, at, checksum);
  }

  /** Reads a table of a scan, which forged lengths could otherwise keep from ever ending. */
  private Table readNextTable(PageFile file, int group, int at) {
    Table table = readTable(file, group, at);
    long end = table.firstPageOffset();
    for (int entry = 0; entry < table.count(); entry++) {
      end += Integer.toUnsignedLong(table.pageLength(entry));
    }
    if (end > file.length()) {
      throw damageError(
          path(file), at, "a table of account pages leads beyond the end of the file");
    }
    return table;
  }

  private Table readTable(PageFile file, int group, int at) {
    int most = Math.clamp((long) file.length() - at, Integer.BYTES, tableBytes(GROUP_PAGES));
    ByteBuffer bytes = ByteBuffer.wrap(readBytes(file, at, most));
    int count = bytes.getInt();
    int size = tableBytes(count);
    int covered = size - Integer.BYTES;
    if (count < 1
        || count > GROUP_PAGES
        || size > bytes.limit()
        || bytes.getInt(covered) != checksum(bytes.array(), covered)) {
      throw damageError(path(file), at, "a table of account pages does not match its checksum");
    }
    return new Table(file.id(), group, at, bytes.limit(size));
  }

  private byte[] readBytes(PageFile file, int at, int length) {
    try {
      Bytes bytes = open.read(path(file), at, length);
      if (bytes.length() < length) {
        throw truncatedFileError(file, path(file).toFile().length());
      }
      return bytes.toArray();
    } catch (DiskFailure failure) {
      verifyLength(file);
      throw failure;
    }
  }

  private StoreDamage truncatedFileError(PageFile file, long size) {
    return damageError(
        path(file), size, "the file ends here, but " + file.length() + " bytes were written");
  }

  static StoreDamage damageError(Path file, long offset, String what) {
    return new StoreDamage(file, offset, what + "; see docs/monitoring/damage.md");
  }

  private static int tableBytes(int count) {
    return 2 * Integer.BYTES + count * ENTRY_BYTES;
  }

  private static int checksum(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }

  private static int combineChecksums(int earlier, int next) {
    return 31 * earlier + next;
  }

  /** A deletion needs no sync: a file that comes back is not listed, and is deleted again. */
  void delete(PageFile file) {
    disk.delete(path(file));
    open.closeHandles();
    clearTableCache();
    groups.remove(file.id());
    paths.remove(file.id());
  }

  /** Deletes the files with the chosen names, unless they are listed. */
  void deleteUnlisted(PageList list) {
    Set<String> listed = list.files().stream().map(PageFile::name).collect(Collectors.toSet());
    for (String name : disk.list(folder)) {
      if (!listed.contains(name) && !FileStatus.isDirectory(folder.resolve(name))) {
        disk.delete(folder.resolve(name));
      }
    }
  }

  /**
   * Throws {@link StoreDamage} if a store without a {@link PageList} has pages or blocks.
   *
   * @param records reads the store's LevelDB
   */
  void requireNewStore(Function<byte[], Optional<byte[]>> records) {
    if (records.apply(BlockKeys.HEAD).isPresent()
        || !disk.list(folder, name -> name.endsWith(PageFile.SUFFIX)).isEmpty()) {
      throw damageError(folder, 0, "the LevelDB of these accounts is missing or out of date");
    }
  }

  /** Frees the open files and the memory. The next read takes them again. */
  void releaseOpenFiles() {
    open.closeHandles();
    clearTableCache();
    groups.clear();
    paths.clear();
  }

  private void clearTableCache() {
    recentTables = new AtomicReferenceArray<>(RECENT_TABLES);
  }

  @Override
  public void close() {
    open.close();
    releaseOpenFiles();
  }
}
