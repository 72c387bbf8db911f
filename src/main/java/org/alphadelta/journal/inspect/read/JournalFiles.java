package org.alphadelta.journal.inspect.read;

import com.google.common.primitives.Longs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.journal.SkimmedRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelEntries;
import org.alphadelta.storage.leveldb.LevelLog;
import org.alphadelta.storage.leveldb.LevelPages;

/**
 * Reads the streams of an Akka Persistence journal directly from its files, one entry at a time. It
 * bypasses LevelDB, which modifies a database on opening and stops at the first damage.
 *
 * @param numbers Akka's number for each stream name
 * @param counters the highest sequence number stored for each stream
 */
public record JournalFiles(
    LevelPages files, SortedMap<String, Integer> numbers, Map<String, Long> counters)
    implements RecordSource {
  public JournalFiles {
    numbers = new TreeMap<>(numbers);
    counters = Map.copyOf(counters);
  }

  /**
   * Looks up the streams of a journal, without reading or checking their records. {@link
   * StoppedJournal} is the reader that reports damage.
   *
   * @throws DiskFailure if a file cannot be read
   */
  public static JournalFiles open(Path directory) {
    SortedMap<String, Integer> numbers = readStreamNumbers(directory);
    Map<Bytes, byte[]> stored =
        LevelEntries.readValues(
            directory,
            LevelLog.Content.OWN,
            numbers.values().stream().map(number -> AkkaKey.encodeRecordKey(number, 0)).toList());
    Map<String, Long> counters = new TreeMap<>();
    numbers.forEach(
        (name, number) -> {
          byte[] counter = stored.get(Bytes.of(AkkaKey.encodeRecordKey(number, 0)));
          if (counter != null && counter.length == Long.BYTES) {
            counters.put(name, Longs.fromByteArray(counter));
          }
        });
    numbers.keySet().retainAll(counters.keySet());
    return new JournalFiles(new LevelPages(directory), numbers, counters);
  }

  /** Reads Akka's number for each stream that this version knows. */
  static SortedMap<String, Integer> readStreamNumbers(Path directory) {
    SortedMap<String, Integer> numbers = new TreeMap<>();
    LevelEntries.walk(
        directory,
        new LevelEntries.Range(
            AkkaKey.encodeNameKey(AkkaKey.FIRST_STREAM), AkkaKey.encodeNameKey(Integer.MAX_VALUE)),
        entry -> {
          entry
              .value()
              .map(name -> new String(name, StandardCharsets.UTF_8))
              .filter(
                  name -> Streams.isKnown(name) && AkkaKey.isNameCounterOrRecordKey(entry.key()))
              .ifPresent(name -> numbers.putIfAbsent(name, AkkaKey.of(entry.key()).mapping()));
          return true;
        });
    return numbers;
  }

  @Override
  public List<String> streams() {
    return List.copyOf(numbers.keySet());
  }

  @Override
  public OptionalLong storedSequenceCounter(String stream) {
    Long counter = counters.get(stream);
    return counter == null ? OptionalLong.empty() : OptionalLong.of(counter);
  }

  @Override
  public void read(String stream, long from, Visitor visitor) {
    OneForEach records = new OneForEach(visitor);
    walk(stream, from, records);
    records.flush();
  }

  @Override
  public void skim(String stream, Predicate<SkimmedRecord> goesOn) {
    Skimming skimming = new Skimming(goesOn);
    // A compaction may delete a table before a walk reaches it. The next walk finds the new one.
    for (long from = 0; from < skimming.next && skimming.isWanted; ) {
      from = skimming.next;
      walk(stream, from, skimming);
    }
  }

  /** Like {@link #skim}, for a journal that its node is writing. */
  public static void skim(Path directory, String stream, Predicate<SkimmedRecord> goesOn) {
    try {
      open(directory).skim(stream, goesOn);
    } catch (DiskFailure skimmingIsOptional) {
      // The reader goes on from here, and asks the node.
    }
  }

  private void walk(String stream, long from, LevelEntries.Visitor visitor) {
    Integer number = numbers.get(stream);
    if (number != null) {
      try {
        files.walk(
            new LevelEntries.Range(
                AkkaKey.encodeRecordKey(number, from), AkkaKey.encodeRecordKey(number + 1, 0)),
            visitor);
      } catch (DiskFailure failure) {
        // The stream ends here, and the file check reports the damage. This call only rethrows a
        // refused opening.
        StoreDamage.of(failure);
      }
    }
  }

  /** Offers consecutive records, and ends a walk at anything else. */
  private static final class Skimming implements LevelEntries.Visitor {
    private final Predicate<SkimmedRecord> goesOn;
    private long next = 1;
    private boolean isWanted = true;

    private Skimming(Predicate<SkimmedRecord> goesOn) {
      this.goesOn = goesOn;
    }

    @Override
    public boolean visit(LevelEntries.Entry entry) {
      if (entry.key().length != AkkaKey.BYTES) {
        return false;
      }
      long sequence = AkkaKey.of(entry.key()).sequence();
      if (sequence != next) {
        // A second entry for a record is damage, which the reader must reach and report.
        isWanted = sequence > next;
        return false;
      }
      Optional<SkimmedRecord> record =
          entry.value().flatMap(value -> SkimmedRecord.of(next, value));
      isWanted = record.filter(goesOn).isPresent();
      next++;
      return isWanted;
    }
  }

  /**
   * Turns LevelDB entries into one journal entry per sequence number. The node never overwrites or
   * deletes a record. If LevelDB holds two versions of a record, the record is therefore reported
   * as unreadable.
   */
  private static final class OneForEach implements LevelEntries.Visitor {
    private final Visitor visitor;
    private Optional<StoredEntry> last = Optional.empty();

    private OneForEach(Visitor visitor) {
      this.visitor = visitor;
    }

    @Override
    public boolean visit(LevelEntries.Entry found) {
      Optional<StoredEntry> next = toStoredEntry(found);
      if (next.isEmpty()) {
        return true;
      }
      long sequence = next.get().sequence();
      if (last.filter(entry -> entry.sequence() == sequence).isPresent()) {
        last = Optional.of(new StoredEntry.Unreadable(sequence, "the record was overwritten"));
        return true;
      }
      boolean more = last.isEmpty() || visitor.visit(last.get());
      last = more ? next : Optional.empty();
      return more;
    }

    private void flush() {
      last.ifPresent(visitor::visit);
    }

    private static Optional<StoredEntry> toStoredEntry(LevelEntries.Entry found) {
      if (found.key().length != AkkaKey.BYTES) {
        return Optional.empty(); // not an Akka key; reported as damage elsewhere
      }
      AkkaKey key = AkkaKey.of(found.key());
      return Optional.of(
          key.kind() == AkkaKey.Kind.RECORD && found.value().isPresent()
              ? StoredEntry.of(key.sequence(), found.value().get())
              : new StoredEntry.Unreadable(key.sequence(), "the record is marked as deleted"));
    }
  }
}
