package org.alphadelta.inspect.read;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.store.leveldb.LevelFiles;

/**
 * Translates a byte offset in one of the journal's LevelDB files into journal records. It finds the
 * records in the write batch or table block that contains the byte. If the byte is damaged, it
 * finds the records before and after the damage.
 */
public final class EventLocator implements LevelFiles.Entries {
  private final Path file;
  private final long target;

  /**
   * The file offset of the latest LevelDB write batch or table block read so far that starts at or
   * before the byte being looked up. It is -1 until one is found.
   */
  private long begin = -1;

  private List<EventId> at = new ArrayList<>();
  private List<EventId> before = List.of();

  /**
   * The file offset of the first LevelDB write batch or table block that holds journal records and
   * starts after the byte being looked up. It is -1 until one is found.
   */
  private long next = -1;

  private final List<EventId> after = new ArrayList<>();

  /**
   * The result of looking up a byte of a LevelDB file. {@code at} lists the journal records in the
   * write batch or table block that contains the byte. {@code before} and {@code after} list those
   * in the neighboring batches or blocks. If the byte is damaged, {@code damage} is present and
   * {@code at} is empty.
   */
  public record Answer(
      List<EventId> at,
      Optional<LevelFiles.Damage> damage,
      List<EventId> before,
      List<EventId> after) {
    public Answer {
      at = List.copyOf(at);
      before = List.copyOf(before);
      after = List.copyOf(after);
    }
  }

  private EventLocator(Path file, long target) {
    this.file = file;
    this.target = target;
  }

  /**
   * Finds the records stored at byte {@code offset} of one LevelDB file of a stopped node's
   * journal.
   */
  public static Answer of(Path journal, String file, long offset) {
    EventLocator locator = new EventLocator(journal.resolve(file), offset);
    LevelFiles.Report report = LevelFiles.look(journal, locator);
    return locator.answer(report);
  }

  @Override
  public void take(Path from, long offset, long change, byte[] key, Optional<byte[]> value) {
    if (!from.equals(file)) {
      return;
    }
    if (offset <= target && offset != begin) {
      before = at.isEmpty() ? before : at;
      at = new ArrayList<>();
      begin = offset;
    }
    Optional<EventId> record = value.flatMap(content -> record(key, content));
    if (offset <= target) {
      record.ifPresent(at::add);
    } else if (record.isPresent() && (next < 0 || next == offset)) {
      next = offset;
      after.add(record.get());
    }
  }

  private static Optional<EventId> record(byte[] key, byte[] value) {
    return key.length == AkkaKey.BYTES && AkkaKey.of(key).kind() == AkkaKey.Kind.RECORD
        ? StoredEntry.of(AkkaKey.of(key).sequence(), value).readable().map(JournalRecord::id)
        : Optional.empty();
  }

  private Answer answer(LevelFiles.Report report) {
    Optional<LevelFiles.Damage> damage =
        report.damages().stream()
            .filter(found -> found.file().equals(file))
            .filter(found -> found.offset() <= target && found.offset() > begin)
            .findFirst();
    return damage.isPresent()
        ? new Answer(List.of(), damage, at.isEmpty() ? before : at, after)
        : new Answer(at, damage, before, after);
  }
}
