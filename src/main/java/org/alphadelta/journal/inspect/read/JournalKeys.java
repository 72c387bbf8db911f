package org.alphadelta.journal.inspect.read;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.primitives.Longs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.alphadelta.storage.leveldb.LevelPages;

/**
 * Accounts for every key of a journal, without decoding its records. Entries may arrive in any
 * order.
 *
 * <p>No hash covers Akka's id map (the numbers of the streams) or its counters, yet they decide
 * which records Akka replays. If a stream has a second number, Akka finds it empty. If a counter is
 * too low, Akka overwrites the records above it. If the numbers have a gap, Akka gives the next new
 * stream a number that is in use. Source: Akka's LeveldbIdMapping and LeveldbRecovery.
 */
final class JournalKeys implements LevelFiles.Entries {
  /** The limit for reports of single keys, so that a foreign database cannot fill the memory. */
  private static final int MAX_STRAY_KEYS = 100;

  /** The number of bytes of a key or a name that a report shows. */
  private static final int SHOWN_BYTES = 128;

  private final SortedMap<Integer, Stored<String>> names = new TreeMap<>();
  private final SortedMap<Integer, Stored<Long>> counters = new TreeMap<>();
  private final SortedMap<Integer, Stored<Long>> lastRecords = new TreeMap<>();
  private final List<LevelFiles.Damage> stray = new ArrayList<>();

  /** A value and its position. Of two values, the one with the higher {@code rank} counts. */
  private record Stored<T>(T value, long rank, Path file, long offset) {
    Stored<T> maxByRank(Stored<T> other) {
      return rank > other.rank ? this : other;
    }

    LevelFiles.Damage toDamage(String template, Object... values) {
      return new LevelFiles.Damage(file, offset, lenientFormat(template, values));
    }
  }

  @Override
  public void accept(Path file, long offset, long change, byte[] bytes, Optional<byte[]> value) {
    if (value.isEmpty()) {
      reportStrayKey(file, offset, bytes, "is marked as deleted, but the node never deletes a key");
      return;
    }
    if (!AkkaKey.isNameCounterOrRecordKey(bytes)) {
      reportStrayKey(file, offset, bytes, "is not the key of a stream's name, counter or record");
      return;
    }
    AkkaKey key = AkkaKey.of(bytes);
    byte[] content = value.get();
    if (key.kind() == AkkaKey.Kind.NAME) {
      String name = new String(truncate(content), StandardCharsets.UTF_8);
      names.merge(key.mapping(), new Stored<>(name, change, file, offset), Stored::maxByRank);
    } else if (key.kind() == AkkaKey.Kind.RECORD) {
      long sequence = key.sequence();
      lastRecords.merge(
          key.stream(), new Stored<>(sequence, sequence, file, offset), Stored::maxByRank);
    } else if (content.length == Long.BYTES) {
      long counter = Longs.fromByteArray(content);
      counters.merge(key.stream(), new Stored<>(counter, change, file, offset), Stored::maxByRank);
    } else {
      reportStrayKey(
          file, offset, bytes, "holds a counter of " + content.length + " bytes instead of 8");
    }
  }

  private void reportStrayKey(Path file, long offset, byte[] key, String what) {
    if (stray.size() < MAX_STRAY_KEYS) {
      String hex = Bytes.of(truncate(key)).hex();
      stray.add(new LevelFiles.Damage(file, offset, "the key " + hex + " " + what));
    }
  }

  private static byte[] truncate(byte[] bytes) {
    return Arrays.copyOf(bytes, Math.min(bytes.length, SHOWN_BYTES));
  }

  /** Returns the name of a stream number, or an empty text if it has no valid name. */
  String streamName(int number) {
    Stored<String> name = names.get(number);
    return name != null && JournalRecord.isValidStreamName(name.value()) ? name.value() : "";
  }

  /** Returns the highest sequence number among a stream's record keys, or 0. */
  long lastSequence(String stream) {
    return names.keySet().stream()
        .filter(number -> streamName(number).equals(stream))
        .mapToLong(number -> valueOrZero(lastRecords, number))
        .max()
        .orElse(0);
  }

  /** Returns the keys that the node would not have written. Call this after the scan. */
  List<LevelFiles.Damage> findKeyInconsistencies() {
    List<LevelFiles.Damage> found = new ArrayList<>(stray);
    checkStreamIdMap(found);
    counters.forEach(
        (number, counter) -> {
          long last = valueOrZero(lastRecords, number);
          if (!names.containsKey(number)) {
            found.add(counter.toDamage("the id map has no name for stream number %s", number));
          } else if (counter.value() != last) {
            found.add(
                counter.toDamage(
                    "the counter of stream '%s' is %s, but its records end at %s",
                    streamName(number), counter.value(), last));
          }
        });
    lastRecords.forEach(
        (number, last) -> {
          if (!counters.containsKey(number)) {
            found.add(last.toDamage("stream number %s has records, but no counter", number));
          }
        });
    return found;
  }

  private void checkStreamIdMap(List<LevelFiles.Damage> found) {
    Map<String, Integer> numbers = new HashMap<>();
    names.forEach(
        (number, name) -> {
          Integer first = numbers.putIfAbsent(name.value(), number);
          if (!JournalRecord.isValidStreamName(name.value())) {
            found.add(
                name.toDamage(
                    "the id map gives the number %s to a tag or an invalid name", number));
          } else if (first != null) {
            found.add(
                name.toDamage(
                    "the id map gives stream '%s' two numbers, %s and %s",
                    name.value(), first, number));
          } else if (number > AkkaKey.FIRST_STREAM && !names.containsKey(number - 1)) {
            found.add(name.toDamage("the id map has no name for stream number %s", number - 1));
          }
        });
  }

  /**
   * Returns the streams without records that this version does not know. Akka names a stream before
   * its first record, so a later version may have left them. They do not affect a replay.
   */
  List<LevelFiles.Damage> findUnknownEmptyStreams() {
    return names.entrySet().stream()
        .filter(entry -> !lastRecords.containsKey(entry.getKey()))
        .map(Map.Entry::getValue)
        .filter(
            name -> JournalRecord.isValidStreamName(name.value()) && !Streams.isKnown(name.value()))
        .map(name -> name.toDamage("the id map lists the unknown, empty stream '%s'", name.value()))
        .toList();
  }

  /** Returns a reader for the streams that have a counter or records. Call this after the scan. */
  JournalFiles toRecordSource(Path journal) {
    SortedMap<String, Integer> numbers = new TreeMap<>();
    Map<String, Long> highest = new TreeMap<>();
    SortedMap<Integer, Stored<Long>> used = new TreeMap<>(counters);
    used.putAll(lastRecords);
    for (int number : used.keySet()) {
      String name = streamName(number);
      // Keep the names unique, or a second stream with the same name would hide the first.
      String unique = name.isEmpty() || numbers.containsKey(name) ? "unnamed-" + number : name;
      numbers.put(unique, number);
      if (valueOrZero(counters, number) > 0) {
        highest.put(unique, valueOrZero(counters, number));
      }
    }
    return new JournalFiles(new LevelPages(journal), numbers, highest);
  }

  private static long valueOrZero(Map<Integer, Stored<Long>> values, int number) {
    Stored<Long> stored = values.get(number);
    return stored == null ? 0 : stored.value();
  }
}
