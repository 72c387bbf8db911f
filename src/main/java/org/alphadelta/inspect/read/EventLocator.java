package org.alphadelta.inspect.read;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.journal.EventId;
import org.alphadelta.store.leveldb.LevelFiles;

/**
 * Finds the journal records that are stored at a given byte of a LevelDB file, meaning the records
 * of that write batch or table block. For a damaged byte it finds the records before and after the
 * damage.
 */
public final class EventLocator implements LevelFiles.Entries {
  private final Path file;
  private final long target;

  /**
   * The offset of the last batch or table block seen so far that starts at or before the requested
   * byte.
   */
  private long begin = -1;

  private List<EventId> at = new ArrayList<>();
  private List<EventId> before = List.of();

  /**
   * The offset of the first batch or table block with records that starts after the requested byte.
   */
  private long next = -1;

  private final List<EventId> after = new ArrayList<>();

  /**
   * The journal records stored at, before and after the requested byte, and any damage at that
   * byte.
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
    return key.length == AkkaKey.BYTES
            && AkkaKey.of(key).kind() == AkkaKey.Kind.RECORD
            && StoredEntry.of(AkkaKey.of(key).sequence(), value)
                instanceof StoredEntry.Recorded recorded
        ? Optional.of(recorded.record().id())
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
