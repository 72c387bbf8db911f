package org.alphadelta.inspect.read;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.journal.EventId;
import org.alphadelta.store.leveldb.LevelFiles;

/**
 * Which records hold a byte of a stopped node's journal: those of a write in a log, or of a block
 * in a table. In damaged bytes there is none, but one before them and one after.
 */
public final class EventLocator implements LevelFiles.Entries {
  private final Path file;
  private final long place;

  /** Where the write or block begins that holds the byte, as far as the file was read. */
  private long begin = -1;

  private List<EventId> at = new ArrayList<>();
  private List<EventId> before = List.of();

  /** Where the next write or block with records begins. */
  private long next = -1;

  private final List<EventId> after = new ArrayList<>();

  /** {@code at}: the records that hold the byte; {@code damage}: what is wrong there. */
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

  private EventLocator(Path file, long place) {
    this.file = file;
    this.place = place;
  }

  /** {@code offset}: in bytes from the beginning of a file of the journal. */
  public static Answer of(Path journal, String file, long offset) {
    EventLocator places = new EventLocator(journal.resolve(file), offset);
    LevelFiles.Report report = LevelFiles.look(journal, places);
    return places.answer(report);
  }

  @Override
  public void take(Path from, long offset, long change, byte[] key, Optional<byte[]> value) {
    if (!from.equals(file)) {
      return;
    }
    if (offset <= place && offset != begin) {
      before = at.isEmpty() ? before : at;
      at = new ArrayList<>();
      begin = offset;
    }
    Optional<EventId> record = value.flatMap(content -> record(key, content));
    if (offset <= place) {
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
            .filter(found -> found.offset() <= place && found.offset() > begin)
            .findFirst();
    return damage.isPresent()
        ? new Answer(List.of(), damage, at.isEmpty() ? before : at, after)
        : new Answer(at, damage, before, after);
  }
}
