package org.alphadelta.storage.chain;

import com.google.common.collect.Lists;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.storage.chain.PageList.PageFile;
import org.alphadelta.storage.chain.PageList.Sweep;
import org.alphadelta.storage.chain.StateNodes.Page;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.StoreClosed;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.disk.Volumes;
import org.iq80.leveldb.WriteBatch;

/**
 * The records of a chain's accounts tree (docs/design.md#account-pages). They are appended to
 * {@link PageFiles} and synced before the LevelDB batch that refers to them. A small block is
 * spared that sync: its pages <em>wait</em> in the batch itself, and a later block moves them to a
 * file. Every page is thus as durable as its block, and opening a store has nothing to recover.
 *
 * <p>A file grows only in the opening that created it, and is never cut. So copies and new chains
 * can share any file through a hard link. {@link PageCollector} frees the space of obsolete pages.
 *
 * <p>Any thread may read, but only one may add pages.
 */
public final class AccountPages implements AutoCloseable {
  /** The pages of more transactions never wait, because waiting pages are written three times. */
  static final int SMALL_BLOCK_TRANSACTIONS = 16;

  /** The most pages that wait, about 300 kB. */
  static final int MAX_WAITING = 512;

  /** A file of this size gets no more pages. A collection needs about half as much free space. */
  static final int FILE_BYTES = 8 << 20;

  /** The most pages that are appended with one sync, about 2.5 MB. */
  public static final int APPEND_PAGES = 4096;

  /** The most appends to one file, because its first lookup reads a table for each of them. */
  private static final int FILE_APPENDS = 1024;

  private final CheckedRecords database;
  private final PageFiles files;
  private final Path folder;
  private final long maxWaiting;
  private final AtomicLong lastId = new AtomicLong();

  /** Keeps a collection from deleting files that are being shared, and from outliving the store. */
  private final Lock replacing = new ReentrantLock(true);

  /** The files that have left the list, until they are deleted. {@link #replacing} guards it. */
  private final Queue<PageFile> obsolete = new ArrayDeque<>();

  /** Changes only while a batch is filled, which one thread does at a time. */
  private volatile PageList list = PageList.EMPTY;

  private volatile boolean isClosed;

  /** How many more appends the last file takes. Only the adding thread uses this. */
  private int appendsLeft;

  /** The pages that have begun to wait in this opening, so that moving them needs no lookups. */
  private final Map<Long, Page> recent = new ConcurrentHashMap<>();

  private AccountPages(Disk disk, CheckedRecords database, Retention retention) {
    this.database = database;
    this.folder = new StoreFiles(database.directory()).pages();
    this.files = new PageFiles(disk, folder);
    this.maxWaiting = Math.min(MAX_WAITING, PageCollector.minGarbagePages(retention) / 4);
  }

  /**
   * Opens the pages of a store. It deletes the files that a crash has left unlisted.
   *
   * @throws StoreDamage if a listed file is missing or too short. Nothing is deleted then.
   */
  static AccountPages open(Disk disk, CheckedRecords database, Retention retention) {
    AccountPages pages = new AccountPages(disk, database, retention);
    disk.mkdirs(pages.folder);
    pages.list = PageList.read(database::get).orElseGet(pages::createPageList);
    pages.lastId.set(pages.list.lastId());
    pages.list.files().forEach(pages.files::verifyLength);
    pages.files.deleteUnlisted(pages.list);
    return pages;
  }

  private PageList createPageList() {
    files.requireNewStore(database::get);
    database.commit(batch -> putPageList(batch, PageList.EMPTY));
    return list;
  }

  /**
   * Gives a store without a {@link PageList} its pages, and then deletes all other files in their
   * folder. It may be repeated until the batch is committed.
   *
   * @param source passes on the pages in ascending order
   * @param alsoInBatch adds changes to the batch that commits the list
   */
  public static void importPages(
      Disk disk,
      CheckedRecords database,
      Consumer<Consumer<List<Page>>> source,
      Sweep lastCollection,
      UnaryOperator<WriteBatch> alsoInBatch) {
    try (AccountPages pages = new AccountPages(disk, database, Retention.STANDARD)) {
      disk.mkdirs(pages.folder);
      disk.list(pages.folder, AccountPages::isPageFile)
          .forEach(name -> disk.delete(pages.folder.resolve(name)));
      source.accept(pages::appendToFiles);
      database.commit(
          batch ->
              pages.putPageList(alsoInBatch.apply(batch), pages.list.withSweep(lastCollection)));
      pages.files.deleteUnlisted(pages.list);
    }
  }

  public static boolean isPageFile(String name) {
    return name.endsWith(PageFile.SUFFIX);
  }

  /** Returns the error for damage of a store's accounts that no single file explains. */
  public static StoreDamage damageError(Path folder, String what) {
    return PageFiles.damageError(folder, 0, what);
  }

  /** Returns the key of a waiting page. */
  public static byte[] levelDbPageKey(long number) {
    return BlockKeys.stateNode(LevelState.ACCOUNTS, number);
  }

  /** Returns a page, or empty if the store does not have it. */
  Optional<byte[]> get(long number) {
    while (true) {
      requireOpen();
      // A page moves only after the list has changed, so a miss counts if its entry is still there.
      Optional<PageFile> file = list.fileOf(number);
      try {
        Optional<byte[]> page =
            file.isPresent()
                ? files.find(file.get(), number)
                : database.get(levelDbPageKey(number));
        if (page.isPresent() || file.equals(list.fileOf(number))) {
          return page;
        }
      } catch (StoreDamage damage) {
        if (file.equals(list.fileOf(number))) {
          throw file.isPresent() ? database.reportDamage(damage) : damage;
        }
      }
    }
  }

  /** Reports damage that the caller found in a page, and returns the exception to throw. */
  StoreDamage reportDamage(long number, String what) {
    Path place = list.fileOf(number).map(files::path).orElse(database.directory());
    return database.reportDamage(
        PageFiles.damageError(place, 0, "account page " + number + " " + what));
  }

  /**
   * Adds the pages that follow the newest one. They are durable when the batch is.
   *
   * @param mayWait whether saving a sync is worth more than writing the pages only once
   */
  WriteBatch add(WriteBatch batch, List<Page> pages, boolean mayWait) {
    if (pages.isEmpty()) {
      return batch;
    }
    if (pages.getFirst().number() <= list.lastPage()) {
      throw new UnsafeState(folder + " already has page " + pages.getFirst().number());
    }
    if (mayWait && pages.getLast().number() - list.lastPage() <= maxWaiting) {
      for (Page page : pages) {
        batch.put(levelDbPageKey(page.number()), page.bytes());
        recent.put(page.number(), page);
      }
      return batch;
    }
    List<Page> all = read(list.lastPage() + 1, pages.getFirst().number() - 1);
    all.forEach(waiting -> batch.delete(levelDbPageKey(waiting.number())));
    all.addAll(pages);
    recent.clear();
    int listed = list.files().size();
    appendToFiles(all);
    return list.files().size() == listed ? list.writeLastFileTo(batch) : list.writeTo(batch);
  }

  private List<Page> read(long first, long last) {
    return LongStream.rangeClosed(first, last)
        .mapToObj(number -> Objects.requireNonNullElseGet(recent.get(number), () -> read(number)))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private Page read(long number) {
    return new Page(number, get(number).orElseThrow(() -> reportDamage(number, "is missing")));
  }

  private void appendToFiles(List<Page> pages) {
    for (List<Page> part : Lists.partition(pages, APPEND_PAGES)) {
      boolean isFull = appendsLeft == 0 || list.files().getLast().length() >= FILE_BYTES;
      appendsLeft = (isFull ? FILE_APPENDS : appendsLeft) - 1;
      list = list.withFile(files.append(isFull ? newFile() : list.files().getLast(), part));
    }
  }

  private PageFile newFile() {
    return PageFile.empty(lastId.incrementAndGet());
  }

  /** If the batch fails, the database takes no other, so the list cannot stay ahead of it. */
  private WriteBatch putPageList(WriteBatch batch, PageList next) {
    list = next;
    return next.writeTo(batch);
  }

  /** Deletes the pages of a store whose initialization was interrupted. None of them waits. */
  void clear() {
    List<PageFile> old = sealFilesUpTo(Long.MAX_VALUE);
    if (!old.isEmpty()) {
      database.commit(
          batch ->
              putPageList(
                  batch, new PageList(list.lastId(), 0, PageList.EMPTY.sweep(), List.of())));
      old.forEach(files::delete);
    }
  }

  /**
   * Gives an empty store the pages of another one, up to a root. The source may go on meanwhile.
   *
   * @param share makes a file durable under a second name
   */
  void sharePagesFrom(AccountPages source, long root, BiConsumer<Path, Path> share) {
    source.replacing.lock();
    try {
      PageList shared = source.list.endingAt(root);
      List<Page> waiting = source.read(shared.lastPage() + 1, root);
      for (PageFile file : shared.files()) {
        source.readAndReportDamage(
            stored -> {
              stored.verifyLength(file);
              return file;
            });
        share.accept(source.files.path(file), files.path(file));
      }
      files.syncDirectory();
      lastId.set(shared.lastId());
      database.commit(batch -> add(putPageList(batch, shared), waiting, false));
    } finally {
      source.replacing.unlock();
    }
  }

  long measureFreeBytes() {
    return Volumes.freeBytes(folder);
  }

  /** Returns the number of the newest page that is in a file. */
  long lastPageNumberInFiles() {
    return list.lastPage();
  }

  Sweep lastCollectionResult() {
    return list.sweep();
  }

  void saveCollectionResult(Sweep sweep) {
    database.commit(batch -> putPageList(batch, list.withSweep(sweep)));
  }

  /**
   * Returns the files that can hold the pages up to this number, and appends to none of them again.
   * Only the adding thread may call this.
   */
  List<PageFile> sealFilesUpTo(long number) {
    PageList now = list;
    List<PageFile> closed = now.filesUpTo(number);
    if (closed.size() == now.files().size()) {
      appendsLeft = 0;
    }
    return closed;
  }

  /** Reads closed files, and reports the damage that this finds. */
  <T> T readAndReportDamage(Function<PageFiles, T> reading) {
    requireOpen();
    try {
      return reading.apply(files);
    } catch (StoreDamage damage) {
      requireOpen();
      throw database.reportDamage(damage);
    }
  }

  /**
   * Deletes closed files, and those that an earlier call has failed to delete. If they have pages
   * to keep, they must be neighbours.
   */
  void replaceFiles(List<PageFile> old, List<Page> kept) {
    replacing.lock();
    try {
      requireOpen();
      if (!old.isEmpty()) {
        Optional<PageFile> written =
            kept.isEmpty() ? Optional.empty() : Optional.of(writeNewFile(kept));
        database.commit(
            batch -> {
              PageList rest = list.withoutFiles(old);
              return putPageList(batch, written.map(rest::withFile).orElse(rest));
            });
        obsolete.addAll(old);
      }
      while (!obsolete.isEmpty()) {
        files.delete(obsolete.element());
        obsolete.remove();
      }
    } finally {
      replacing.unlock();
    }
  }

  /** It frees more than it takes, so it may use all the room above that at which the node stops. */
  private PageFile writeNewFile(List<Page> pages) {
    long mib = Math.ceilDiv(pages.stream().mapToLong(page -> page.bytes().length).sum(), 1 << 20);
    Optional<String> full =
        new FreeSpaceCheck(folder, (int) (FreeSpaceCheck.FLOOR_MIB + mib + 1))
            .findLowSpaceWarning();
    if (full.isPresent()) {
      throw new DiskFailure("find room in", folder, FreeSpaceCheck.NO_SPACE + "; " + full.get());
    }
    PageFile file = newFile();
    try {
      return files.append(file, pages);
    } catch (DiskFailure failure) {
      files.delete(file); // The disk may be full.
      throw failure;
    }
  }

  private void requireOpen() {
    if (isClosed) {
      throw new StoreClosed(folder);
    }
  }

  /** Frees the open files. The next read opens them again. */
  void releaseOpenFiles() {
    files.releaseOpenFiles();
    recent.clear();
  }

  /** Waits until a collection has finished its current file. */
  @Override
  public void close() {
    isClosed = true;
    replacing.lock();
    try {
      files.close();
      recent.clear();
    } finally {
      replacing.unlock();
    }
  }
}
