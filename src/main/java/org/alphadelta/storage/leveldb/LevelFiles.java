package org.alphadelta.storage.leveldb;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Verifies the files of a closed LevelDB before it is opened for writing. It locates missing,
 * truncated or outdated files, gaps between write batches, and changed bytes.
 *
 * <p>It distinguishes real damage from a last batch that a crash left incomplete. LevelDB itself
 * treats both alike, and silently drops the unreadable data. This class only reads, and its memory
 * use does not depend on the size of the database.
 */
public final class LevelFiles {
  /**
   * The size in bytes of the largest write batch that is read completely. It is large enough for
   * several of the journal's largest events.
   */
  static final int BATCH_BYTES = 64 * 1024 * 1024;

  /**
   * The number of tables whose index is verified before a database is opened. LevelDB does not
   * verify an index, and a damaged one can hide a table's entries. Only the newest tables hold
   * whole batches, whose loss no other record would reveal.
   */
  static final int NEWEST_TABLES = 32;

  /**
   * The result of checking a LevelDB's files. {@code damages} lists corruption, and {@code torn}
   * lists writes that a crash left incomplete. Both lists are empty if the database is intact.
   */
  public record Report(List<Damage> damages, List<Torn> torn) {
    public Report {
      damages = List.copyOf(damages);
      torn = List.copyOf(torn);
    }

    /**
     * Returns this report if it lists no damage.
     *
     * @throws StoreDamage for the first damage
     */
    public Report requireUndamaged() {
      for (Damage damage : damages) {
        throw new StoreDamage(damage.file(), damage.offset(), damage.what());
      }
      return this;
    }
  }

  /** A position at which a file differs from what was written. */
  public record Damage(Path file, long offset, String what) {
    public static Damage of(StoreDamage damage) {
      return new Damage(damage.file(), damage.offset(), damage.what());
    }
  }

  /** An incomplete write that starts at {@code offset}. It was never acknowledged as stored. */
  public record Torn(Path file, long offset) {}

  /**
   * Receives every readable put and deletion in a LevelDB's files, in no particular order. A key
   * can appear several times. The entry with the highest {@code sequence} is its current version.
   */
  public interface Entries {
    void accept(Path file, long offset, long sequence, byte[] key, Optional<byte[]> value);
  }

  private static final Entries IGNORE = (file, offset, sequence, key, value) -> {};

  private final Path directory;
  private final LevelLog.Content origin;
  private final Optional<Entries> entries;
  private final LevelFindings found = new LevelFindings();

  /** The highest LevelDB sequence number read so far. LevelDB numbers every put and deletion. */
  private long last;

  private LevelFiles(Path directory, LevelLog.Content origin, Optional<Entries> entries) {
    this.directory = directory;
    this.origin = origin;
    this.entries = entries;
  }

  /**
   * Verifies every byte of a LevelDB and visits its entries. The report is empty if the directory
   * has no database. For a block store use {@link #checkBlocks} instead, because blocks contain
   * bytes from peers that could imitate LevelDB records.
   */
  public static Report checkAll(Path directory, Entries entries) {
    LevelFiles checked = new LevelFiles(directory, LevelLog.Content.OWN, Optional.of(entries));
    return checked.runChecks(live -> live.tables().values().forEach(checked::checkTable));
  }

  /**
   * Like {@link #checkAll}, but checks only the size of the tables that hold nothing but keys of
   * {@code skipped}. The tables of a level do not overlap, so the work does not grow with the
   * number of those keys. The keys must have been written in ascending order.
   */
  public static Report checkExceptRange(
      Path directory, LevelEntries.Range skipped, Entries entries) {
    LevelFiles checked = new LevelFiles(directory, LevelLog.Content.OWN, Optional.of(entries));
    return checked.runChecks(live -> checked.checkTablesOutside(live, skipped));
  }

  /**
   * Verifies every byte of a block store, and passes on its entries in the order of {@link
   * LevelEntries}. A peer may have put bytes into a block that look like LevelDB records. Unlike
   * {@link #checkAll}, this method does not mistake such bytes for real records.
   */
  public static Report checkBlocks(Path directory, Consumer<LevelEntries.Entry> sorted) {
    LevelFiles checked = new LevelFiles(directory, LevelLog.Content.OF_PEERS, Optional.of(IGNORE));
    return checked.runChecks(live -> checked.checkInKeyOrder(live, sorted));
  }

  /**
   * Verifies the parts that LevelDB needs to open a block store: the manifest, the logs, the size
   * of every table, and the indexes of the newest tables. It reads a few megabytes, however large
   * the store is. {@link #checkTables} verifies the rest.
   */
  public static Report checkBeforeOpening(Path directory) {
    LevelFiles checked = new LevelFiles(directory, LevelLog.Content.OF_PEERS, Optional.empty());
    return checked.runChecks(checked::checkNewestTables);
  }

  /**
   * Verifies every byte of the table files that a LevelDB currently uses. The database may be open,
   * because table files never change. Tables that LevelDB deletes during the check are ignored.
   */
  public static Report checkTables(Path directory) {
    LevelFiles checked = new LevelFiles(directory, LevelLog.Content.OF_PEERS, Optional.of(IGNORE));
    LevelDirectory.readLiveManifest(directory)
        .ifPresent(live -> live.tables().values().forEach(checked::checkTable));
    checked.found.ignoreDeletedFiles();
    return checked.found.toReport();
  }

  /**
   * Returns the path and size of a LevelDB's newest write-ahead log, for use as the position in an
   * error message. Returns the directory with offset 0 if there is no log.
   */
  public static Torn endOfNewestLog(Path directory) {
    return LevelDirectory.readLiveManifest(directory)
        .map(live -> LevelDirectory.listLiveLogs(directory, live))
        .filter(logs -> !logs.isEmpty())
        .map(logs -> new Torn(logs.getLast(), logs.getLast().toFile().length()))
        .orElse(new Torn(directory, 0));
  }

  private Report runChecks(Consumer<LevelManifest> tables) {
    LevelDirectory.readLiveManifest(directory, found).ifPresent(tables.andThen(this::checkLogs));
    return found.toReport();
  }

  private void checkTablesOutside(LevelManifest live, LevelEntries.Range skipped) {
    // The table with the greatest of these keys may have the change number that the log continues.
    Optional<LevelManifest.Table> newest =
        live.tables().values().stream()
            .filter(skipped::covers)
            .max(Comparator.comparing(LevelManifest.Table::largest));
    for (LevelManifest.Table table : live.tables().values()) {
      if (!skipped.covers(table)
          || newest.equals(Optional.of(table))
          || !table.isCompleteIn(directory)) {
        checkTable(table);
      }
    }
  }

  private void checkNewestTables(LevelManifest live) {
    int older = live.tables().size() - NEWEST_TABLES;
    for (LevelManifest.Table table : live.tables().values()) {
      if (older-- <= 0 || !table.isCompleteIn(directory)) {
        checkTable(table);
      }
    }
    last = live.lastSequence();
  }

  private void checkInKeyOrder(LevelManifest live, Consumer<LevelEntries.Entry> sorted) {
    live.tables().values().stream()
        .filter(table -> !FileStatus.isRegularFile(table.pathIn(directory)))
        .forEach(this::checkTable);
    List<Path> logs = LevelDirectory.listLiveLogs(directory, live);
    try {
      LevelEntries.walk(
          directory,
          live,
          origin,
          LevelEntries.Range.ALL,
          found,
          entry -> {
            if (entry.change() > last && !logs.contains(entry.file())) {
              last = entry.change();
            }
            sorted.accept(entry);
            return true;
          });
    } catch (DiskFailure failure) {
      found.addReadFailure(failure);
    }
  }

  private void checkLogs(LevelManifest live) {
    Path first = directory.resolve(String.format(Locale.ROOT, "%06d.log", live.logNumber()));
    if (live.logNumber() > 0 && !FileStatus.exists(first)) {
      found.addDamage(first, 0, "the file is missing, although the LevelDB manifest lists it");
      return;
    }
    Batches batches = new Batches();
    LevelDirectory.listLiveLogs(directory, live).forEach(batches::read);
    if (found.isEmpty() && last < live.lastSequence()) {
      found.addDamage(
          first,
          0,
          lenientFormat(
              "the logs end at change number %s, but the manifest says that they had reached %s",
              last, live.lastSequence()));
    }
  }

  private void checkTable(LevelManifest.Table table) {
    Path path = table.pathIn(directory);
    if (!FileStatus.exists(path)) {
      found.addDamage(path, 0, "the file is missing, although the LevelDB manifest lists it");
      return;
    }
    try (LevelInputFile file = LevelInputFile.open(path)) {
      LevelTable blocks = new LevelTable(path, file, new byte[0], found);
      boolean more = entries.isPresent();
      while (more) {
        more = blocks.readNextBlock(this::onEntry);
      }
    } catch (DiskFailure failure) {
      found.addReadFailure(failure);
    }
  }

  private void onEntry(LevelEntries.Entry entry) {
    last = Math.max(last, entry.change());
    entries.ifPresent(
        e -> e.accept(entry.file(), entry.offset(), entry.change(), entry.key(), entry.value()));
  }

  /**
   * Reads LevelDB's write-ahead logs in order, and checks that no write batch is missing: the
   * sequence numbers of the batches must be consecutive.
   */
  private final class Batches {
    private boolean begun;

    private void read(Path path) {
      found.readLog(
          path,
          origin,
          entries.isPresent() ? BATCH_BYTES : LevelBatch.HEADER,
          (offset, bytes) -> checkBatch(path, offset, bytes));
    }

    private void checkBatch(Path path, long offset, byte[] bytes) {
      LevelBatch batch = LevelBatch.parseHeader(bytes);
      // The sequence number of the last change in the tables is known exactly only if the tables
      // were read.
      boolean exact = begun || entries.isPresent();
      boolean follows = exact ? batch.sequence() == last + 1 : batch.sequence() <= last + 1;
      if (!follows && !found.hasDamages()) {
        String what =
            lenientFormat(
                "writes are missing or out of order: found change number %s, expected %s",
                batch.sequence(), last + 1);
        found.addDamage(path, offset, what);
      }
      begun = true;
      last = batch.nextSequence() - 1;
      entries.ifPresent(
          e ->
              batch.forEachChange(
                  bytes, (key, sequence, value) -> e.accept(path, offset, sequence, key, value)));
    }
  }
}
