package org.alphadelta.inspect.read;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.AnchorMismatch;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.LinkChain;
import org.alphadelta.store.leveldb.LevelFiles;

/**
 * Checks in one pass that each stream of a journal is complete, that its hash chain is intact, and
 * that it matches the hashes in the {@code JournalAnchor}. Entries may arrive in any order, and
 * memory use per stream is constant. {@code JournalVerifier} checks the events themselves.
 */
public final class JournalScan implements LevelFiles.Entries {
  private final JournalAnchor anchor;
  private final SortedMap<Integer, Links> streams = new TreeMap<>();
  private final Map<Integer, String> names = new TreeMap<>();
  private final SortedMap<Integer, Long> counters = new TreeMap<>();
  private final List<LevelFiles.Damage> damages = new ArrayList<>();

  public JournalScan(JournalAnchor anchor) {
    this.anchor = anchor;
  }

  @Override
  public void take(Path file, long offset, long change, byte[] name, Optional<byte[]> value) {
    AkkaKey key = AkkaKey.of(name);
    if (value.isEmpty() || key.kind() == AkkaKey.Kind.DELETION) {
      damages.add(
          new LevelFiles.Damage(
              file,
              offset,
              "an entry is marked as deleted, but the node never deletes journal entries"));
      return;
    }
    byte[] content = value.get();
    switch (key.kind()) {
      case NAME -> names.put(key.mapping(), Bytes.of(content).utf8());
      case COUNTER -> counters.merge(key.stream(), counter(Bytes.of(content)), Long::max);
      case DELETION -> {}
      case RECORD -> {
        counters.putIfAbsent(key.stream(), 0L);
        switch (StoredEntry.of(key.sequence(), content)) {
          case StoredEntry.Recorded recorded ->
              streams
                  .computeIfAbsent(key.stream(), number -> new Links(recorded.record().stream()))
                  .take(recorded.record(), file, offset);
          case StoredEntry.Unreadable unreadable ->
              damages.add(new LevelFiles.Damage(file, offset, unreadable.why()));
        }
      }
    }
  }

  /**
   * Returns a faster variant of this scan, which does not decode or check records. It collects only
   * the stream names and highest sequence numbers, which is enough for {@link #source}.
   */
  LevelFiles.Entries withoutRecords() {
    return (file, offset, change, name, value) -> {
      AkkaKey key = AkkaKey.of(name);
      if (key.kind() == AkkaKey.Kind.RECORD) {
        counters.putIfAbsent(key.stream(), 0L);
      } else {
        take(file, offset, change, name, value);
      }
    };
  }

  private static long counter(Bytes content) {
    if (content.length() != Long.BYTES) {
      throw new IllegalArgumentException(
          "a sequence counter has " + content.length() + " bytes instead of 8");
    }
    return ByteBuffer.wrap(content.toArray()).getLong();
  }

  /** Returns a reader for the scanned streams. Call this after the scan. */
  public JournalFiles source(Path journal) {
    SortedMap<String, Integer> numbers = new TreeMap<>();
    Map<String, Long> highest = new TreeMap<>();
    counters.forEach(
        (number, counter) -> {
          String name = names.getOrDefault(number, "");
          // Keep the names unique, or a second stream with the same name would hide the first.
          String unique = name.isEmpty() || numbers.containsKey(name) ? "unnamed-" + number : name;
          numbers.put(unique, number);
          if (counter > 0) {
            highest.put(unique, counter);
          }
        });
    return new JournalFiles(journal, numbers, highest);
  }

  /**
   * Returns the problems that the scan found, such as missing records or a broken hash chain, each
   * with its file and offset. Call this after the scan.
   */
  public List<LevelFiles.Damage> damages(Path journal) {
    List<LevelFiles.Damage> found = new ArrayList<>(damages);
    streams.forEach(
        (number, stream) -> {
          String expected = names.getOrDefault(number, "");
          if (!stream.name.equals(expected) || !stream.isWhole()) {
            found.add(
                stream.damage(
                    "the records of stream '"
                        + expected
                        + "' are incomplete or their hash links are broken"));
          }
        });
    LevelFiles.Torn end = LevelFiles.end(journal);
    for (LinkChain known : anchor.newest()) {
      mismatch(known)
          .ifPresent(
              mismatch ->
                  found.add(
                      mismatch instanceof AnchorMismatch.Rewritten
                          ? stream(known).orElseThrow().damage(mismatch.sentence())
                          : new LevelFiles.Damage(end.file(), end.offset(), mismatch.sentence())));
    }
    return found;
  }

  private Optional<AnchorMismatch> mismatch(LinkChain known) {
    return stream(known)
        .map(stream -> JournalAnchor.judge(known, stream.highest, stream.anchored))
        .orElseGet(() -> JournalAnchor.judge(known, 0, Optional.empty()));
  }

  private Optional<Links> stream(LinkChain known) {
    return streams.values().stream().filter(s -> s.name.equals(known.stream())).findFirst();
  }

  /** Returns the last sequence number and record hash of every stream. */
  public List<LinkChain> newest() {
    return newest(List.of());
  }

  /**
   * Returns the last sequence number and record hash of every journal stream, merging the results
   * of this scan with {@code others}. If both have an entry for a stream, the one with the higher
   * sequence number wins.
   */
  public List<LinkChain> newest(List<LinkChain> others) {
    SortedMap<String, LinkChain> newest = new TreeMap<>();
    Stream.concat(
            others.stream(),
            streams.values().stream().map(s -> new LinkChain(s.name, s.highest, s.newest)))
        .forEach(
            link ->
                newest.merge(
                    link.stream(),
                    link,
                    (one, other) -> one.sequence() > other.sequence() ? one : other));
    return List.copyOf(newest.values());
  }

  /** Checks the hash chain of one journal stream, whose records may arrive in any order. */
  private final class Links {
    private final String name;
    private final long known;
    private long records;
    private Optional<JournalRecord> beginning = Optional.empty();
    private long highest;
    private Hash newest = JournalRecord.NOTHING_BEFORE;
    private Optional<Hash> anchored = Optional.empty();
    private Optional<Path> file = Optional.empty();
    private long offset;
    private boolean sound = true;

    /**
     * A running sum that checks the hash chain without sorting the records. Each record adds a
     * number derived from its own hash, and subtracts one derived from its predecessor's hash. If
     * the chain is intact, all terms cancel except those at the two ends of the stream.
     */
    private long links;

    private Links(String name) {
      this.name = name;
      this.known = anchor.of(name).map(LinkChain::sequence).orElse(0L);
    }

    private void take(JournalRecord record, Path from, long at) {
      sound &= record.stream().equals(name) && record.link().equals(record.expectedLink());
      records++;
      links +=
          mark(record.sequence(), record.link()) - mark(record.sequence() - 1, record.previous());
      anchored = record.linkAt(known).or(() -> anchored);
      if (record.isBeginning()) {
        sound &= beginning.isEmpty();
        beginning = Optional.of(record);
      }
      if (record.sequence() > highest) {
        highest = record.sequence();
        newest = record.link();
        file = Optional.of(from);
        offset = at;
      }
    }

    private boolean isWhole() {
      if (!sound || beginning.isEmpty()) {
        return false;
      }
      long before = beginning.get().sequence() - 1;
      return records == highest - before
          && links == mark(highest, newest) - mark(before, beginning.get().previous());
    }

    private LevelFiles.Damage damage(String what) {
      return new LevelFiles.Damage(file.orElseThrow(), offset, what);
    }

    private static long mark(long sequence, Hash link) {
      return (2 * sequence + 1) * ByteBuffer.wrap(link.bytes().toArray()).getLong();
    }
  }
}
