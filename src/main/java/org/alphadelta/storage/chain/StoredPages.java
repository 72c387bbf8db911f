package org.alphadelta.storage.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateNode.Stored;
import org.alphadelta.storage.chain.PageList.PageFile;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.disk.Underway;
import org.alphadelta.storage.leveldb.LevelCopy;
import org.alphadelta.storage.leveldb.LevelEntries;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.alphadelta.storage.leveldb.LevelLog;

/**
 * Reads, checks and copies the {@link AccountPages} of a store without opening it. It sees the
 * store as it was when this object was made. Every method throws {@link StoreDamage} for the damage
 * that it meets.
 */
public final class StoredPages implements AutoCloseable {
  private final StoreFiles store;
  private final Function<byte[], Optional<byte[]>> records;
  private final PageList list;
  private final PageFiles files;

  StoredPages(StoreFiles store) {
    this.store = store;
    this.records = recordReader(store.directory());
    this.list = PageList.read(records).orElse(PageList.EMPTY);
    this.files = new PageFiles(ReadOnlyDisk.unbuffered(), store.pages());
  }

  /** Returns a reader of the checked records in a LevelDB's files. */
  public static Function<byte[], Optional<byte[]>> recordReader(Path directory) {
    Function<byte[], Optional<byte[]>> stored =
        LevelEntries.reader(directory, LevelLog.Content.OF_PEERS);
    return key ->
        stored
            .apply(key)
            .map(value -> CheckedRecords.verifyAndStripChecksum(directory, key, value));
  }

  /** Returns the store's list, or empty if it has none that can be read. */
  private static Optional<PageList> readPageList(StoreFiles store) {
    try {
      Map<Bytes, byte[]> values =
          StoredBlocks.readValues(
              store.directory(), List.of(BlockKeys.PAGE_FILES, BlockKeys.GROWN_PAGE_FILE));
      return PageList.read(key -> Optional.ofNullable(values.get(Bytes.of(key))));
    } catch (StoreDamage reportedByTheCheck) {
      return Optional.empty();
    }
  }

  /** Returns the root of the newest accounts on disk, or empty if there are none. */
  Optional<Stored> readRoot() {
    return records
        .apply(BlockKeys.HEAD)
        .flatMap(head -> records.apply(BlockKeys.stateRoots(BlockKeys.decodeNumber(head))))
        .map(StateNodes::decodeAccountsRoot)
        .filter(Stored.class::isInstance)
        .map(Stored.class::cast);
  }

  /** Returns a page, or empty if it is missing. A running node may have moved it. */
  Optional<byte[]> get(long number) {
    Optional<PageFile> file = list.fileOf(number);
    return file.isEmpty()
        ? records.apply(AccountPages.levelDbPageKey(number))
        : file.filter(listed -> FileStatus.exists(files.path(listed)))
            .flatMap(listed -> files.find(listed, number));
  }

  /** Decodes a page that must exist, and verifies its hash. */
  public static StateNode decode(Path place, Stored node, Optional<byte[]> page) {
    try {
      return StateNodes.decode(
          page.orElseThrow(() -> missingPageError(place, node.number())), node);
    } catch (IllegalArgumentException other) {
      throw PageFiles.damageError(place, 0, String.valueOf(other.getMessage()));
    }
  }

  private static StoreDamage missingPageError(Path place, long number) {
    return PageFiles.damageError(place, 0, "account page " + number + " is missing");
  }

  /** Verifies that a stopped store can be opened and has lost no write. It reads little. */
  void requireOpenable() {
    if (PageList.read(records).isEmpty()) {
      files.requireNewStore(records);
    }
    list.files().forEach(files::verifyLength);
    Optional<Stored> root = readRoot();
    if (root.isPresent()) {
      for (long waiting = list.lastPage() + 1; waiting <= root.get().number(); waiting++) {
        if (get(waiting).isEmpty()) {
          throw missingPageError(store.directory(), waiting);
        }
      }
      decode(store.pages(), root.get(), get(root.get().number()));
    }
  }

  /** Verifies every byte of a store's page files, and lists the damage. The node may be running. */
  static List<LevelFiles.Damage> audit(StoreFiles store, Predicate<Path> isSkipped) {
    List<LevelFiles.Damage> damages = new ArrayList<>();
    for (PageFile file : readPageList(store).orElse(PageList.EMPTY).files()) {
      StoreDamage.findIn(() -> verifyUnlessSkipped(store, file, isSkipped))
          .filter(damage -> isListed(store, file))
          .ifPresent(damage -> damages.add(LevelFiles.Damage.of(damage)));
    }
    return damages;
  }

  private static void verifyUnlessSkipped(
      StoreFiles store, PageFile file, Predicate<Path> isSkipped) {
    try (PageFiles files = new PageFiles(ReadOnlyDisk.unbuffered(), store.pages())) {
      Underway.reportProgress();
      if (!isSkipped.test(files.path(file))) {
        files.verify(file);
      }
    }
  }

  private static boolean isListed(StoreFiles store, PageFile file) {
    return readPageList(store).orElse(PageList.EMPTY).files().stream()
        .anyMatch(listed -> listed.id() == file.id());
  }

  /**
   * Gives a copy of a store the pages that its LevelDB refers to, and removes all others.
   *
   * @return false if a collection has overtaken the copy, whose LevelDB must then be copied again
   */
  static boolean tryCopy(StoreFiles from, StoreFiles to, LevelCopy.Copier copier)
      throws IOException {
    Optional<PageList> list = readPageList(to);
    if (list.isEmpty()) {
      return true; // The store is new, or the copy's check reports the damage.
    }
    Files.createDirectories(to.pages());
    try (PageFiles copies = new PageFiles(new FileDisk(), to.pages())) {
      copies.deleteUnlisted(list.get());
    }
    Optional<PageFile> lost = Optional.empty();
    for (PageFile file : list.get().files()) {
      Path copy = to.pages().resolve(file.name());
      try {
        if (copy.toFile().length() < file.length()) {
          Underway.reportProgress();
          Files.deleteIfExists(copy);
          copier.copy(from.pages().resolve(file.name()), copy);
        }
      } catch (NoSuchFileException collected) {
        lost = Optional.of(file);
      }
    }
    // The loss of a file that is still listed is damage, which the copy shares.
    return lost.isEmpty() || isListed(from, lost.get());
  }

  @Override
  public void close() {
    files.close();
  }
}
