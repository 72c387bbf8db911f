package org.alphadelta.store.leveldb;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.StoreDamage;

/**
 * Verifies the files of a closed LevelDB before anything opens it for writing, and places every
 * difference from what was written: a missing, shorter or older file, a gap between batches, a
 * changed byte. It tells the torn last batch of a crash from damage; LevelDB drops either silently,
 * with all that follows. Reads only, in memory that does not depend on the size of the database.
 */
public final class LevelFiles {
  /** Largest batch that is read whole: the journal's largest events, several at once. */
  static final int BATCH_BYTES = 64 * 1024 * 1024;

  /** What was found; both lists are empty when every live byte is as written. */
  public record Report(List<Damage> damages, List<Torn> torn) {
    public Report {
      damages = List.copyOf(damages);
      torn = List.copyOf(torn);
    }

    /**
     * @return this report
     * @throws StoreDamage at the first damaged place
     */
    public Report requireUndamaged() {
      for (Damage damage : damages) {
        throw new StoreDamage(damage.file(), damage.offset(), damage.what());
      }
      return this;
    }
  }

  /** A byte that differs from what was written. */
  public record Damage(Path file, long offset, String what) {}

  /**
   * A record from {@code offset} on was not written to its end; its writer was never told that it
   * is stored.
   */
  public record Torn(Path file, long offset) {}

  /**
   * Receives every readable entry, in no order; {@code sequence}: the later one of a key counts.
   */
  public interface Entries {
    void take(Path file, long offset, long sequence, byte[] key, Optional<byte[]> value);
  }

  private static final Entries NOBODY = (file, offset, sequence, key, value) -> {};

  private final Path directory;
  private final LevelLog.Content whose;
  private final Optional<Entries> entries;
  private final LevelFindings found = new LevelFindings();

  /** The number of the last change in the tables or, from the first log on, in the logs. */
  private long last;

  private LevelFiles(Path directory, LevelLog.Content whose, Optional<Entries> entries) {
    this.directory = directory;
    this.whose = whose;
    this.entries = entries;
  }

  /**
   * Every byte of every live file of a database whose content is this node's own, and its entries.
   * An empty report for a directory without a database.
   */
  public static Report look(Path directory, Entries entries) {
    return new LevelFiles(directory, LevelLog.Content.OWN, Optional.of(entries)).look();
  }

  /** As {@link #look(Path)}, of a database whose content peers chose. */
  public static Report lookAtBlocks(Path directory) {
    return new LevelFiles(directory, LevelLog.Content.OF_PEERS, Optional.of(NOBODY)).look();
  }

  /** As {@link #look(Path, Entries)}, without interest in the entries. */
  public static Report look(Path directory) {
    return look(directory, NOBODY);
  }

  /**
   * All that LevelDB relies on when it opens a database whose content peers chose: manifest, logs,
   * footers and indexes of tables. {@link #lookAtTables} verifies the rest.
   */
  public static Report lookBeforeOpening(Path directory) {
    return new LevelFiles(directory, LevelLog.Content.OF_PEERS, Optional.empty()).look();
  }

  /**
   * Every byte of the live tables, while LevelDB may have the database open: a table never changes,
   * but it may disappear, and the manifest's last edit may be half written.
   */
  public static Report lookAtTables(Path directory) {
    LevelFiles checked = new LevelFiles(directory, LevelLog.Content.OF_PEERS, Optional.of(NOBODY));
    LevelDirectory.live(directory)
        .ifPresent(live -> live.tables().values().forEach(checked::table));
    checked.found.forgetDeleted();
    return checked.found.report();
  }

  /** Where the newest live log ends; the beginning of a directory without one. */
  public static Torn end(Path directory) {
    return LevelDirectory.live(directory)
        .map(live -> LevelDirectory.logs(directory, live))
        .filter(logs -> !logs.isEmpty())
        .map(logs -> new Torn(logs.getLast(), logs.getLast().toFile().length()))
        .orElse(new Torn(directory, 0));
  }

  private Report look() {
    LevelDirectory.live(directory, found).ifPresent(this::alive);
    return found.report();
  }

  private void alive(LevelManifest live) {
    live.tables().values().forEach(this::table);
    if (entries.isEmpty()) {
      last = live.lastSequence();
    }
    Path first = directory.resolve(String.format(Locale.ROOT, "%06d.log", live.log()));
    if (live.log() > 0 && !Files.exists(first)) {
      found.damaged(first, 0, "no such file, though the manifest names it");
      return;
    }
    Batches batches = new Batches();
    LevelDirectory.logs(directory, live).forEach(batches::read);
    if (found.isEmpty() && last < live.lastSequence()) {
      found.damaged(
          first,
          0,
          "found changes up to " + last + ", expected " + live.lastSequence() + " at least");
    }
  }

  private void table(LevelManifest.Table table) {
    Path path = table.in(directory);
    if (!Files.exists(path)) {
      found.damaged(path, 0, "no such file, though the manifest names it");
      return;
    }
    try (LevelInputFile file = LevelInputFile.open(path)) {
      Optional<LevelTable.Fault> fault =
          entries.isPresent()
              ? LevelTable.check(file, table.size(), (at, key, value) -> take(path, at, key, value))
              : LevelTable.checkIndex(file, table.size());
      fault.ifPresent(f -> found.damaged(path, f.offset(), f.what()));
    } catch (DiskFailure failure) {
      found.unreadable(failure);
    }
  }

  private void take(Path path, long block, byte[] key, byte[] value) {
    int end = key.length - LevelManifest.KEY_TRAILER;
    if (end < 0) {
      throw new IllegalArgumentException("a key of " + key.length + " bytes");
    }
    long trailer = ByteBuffer.wrap(key).order(ByteOrder.LITTLE_ENDIAN).getLong(end);
    long sequence = trailer >>> Byte.SIZE;
    last = Math.max(last, sequence);
    Optional<byte[]> stored = (trailer & 0xff) == 0 ? Optional.empty() : Optional.of(value);
    entries.ifPresent(e -> e.take(path, block, sequence, Arrays.copyOf(key, end), stored));
  }

  /** The live logs in their order: every batch begins where the one before it ended. */
  private final class Batches {
    private boolean begun;

    private void read(Path path) {
      found.readLog(
          path,
          whose,
          entries.isPresent() ? BATCH_BYTES : LevelBatch.HEADER,
          (offset, bytes) -> take(path, offset, bytes));
    }

    private void take(Path path, long offset, byte[] bytes) {
      LevelBatch batch = LevelBatch.of(bytes);
      // The tables' last change is known only when they were read.
      boolean exact = begun || entries.isPresent();
      boolean follows = exact ? batch.sequence() == last + 1 : batch.sequence() <= last + 1;
      if (!follows && !found.hasDamages()) {
        String what = "found change " + batch.sequence() + ", expected " + (last + 1);
        found.damaged(path, offset, what);
      }
      begun = true;
      last = batch.next() - 1;
      entries.ifPresent(
          e ->
              batch.visit(
                  bytes, (key, sequence, value) -> e.take(path, offset, sequence, key, value)));
    }
  }
}
