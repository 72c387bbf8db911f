package org.alphadelta.journal.inspect.read;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalAnchorMismatch;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.leveldb.LevelEntries;
import org.alphadelta.storage.leveldb.LevelFiles;

/**
 * Checks in one pass that each stream of a journal is complete, that its hash chain is intact, and
 * that it matches the hashes in the {@code JournalAnchor}. Entries may arrive in any order, and
 * memory use per stream is constant. {@link JournalKeys} checks the other keys, and {@code
 * JournalVerifier} checks the events themselves.
 */
public final class JournalScan implements LevelFiles.Entries {
  private final JournalAnchor anchor;
  private final SortedMap<Integer, Links> streams = new TreeMap<>();
  private final SortedSet<String> manifests = new TreeSet<>();
  private final JournalKeys keys = new JournalKeys();
  private final List<LevelFiles.Damage> damages = new ArrayList<>();

  /** The keys of the audit's records before the anchored one, if this scan leaves them out. */
  private Optional<LevelEntries.Range> skipped = Optional.empty();

  public JournalScan(JournalAnchor anchor) {
    this.anchor = anchor;
  }

  /**
   * Scans a journal as a start does: the audit from its anchored record on, and every other stream
   * in full. The cost therefore does not grow with the number of admin requests.
   */
  public LevelFiles.Report scanSkippingOldAudit(Path journal) {
    long anchored = anchor.findEnd(Streams.AUDIT).map(HashChain::sequence).orElse(0L);
    skipped =
        (anchored > 1 ? findAuditStreamNumber(journal) : Optional.<Integer>empty())
            .map(
                audit ->
                    new LevelEntries.Range(
                        AkkaKey.encodeRecordKey(audit, 1),
                        AkkaKey.encodeRecordKey(audit, anchored)));
    return skipped
        .map(keys -> LevelFiles.checkExceptRange(journal, keys, this))
        .orElseGet(() -> LevelFiles.checkAll(journal, this));
  }

  private static Optional<Integer> findAuditStreamNumber(Path journal) {
    try {
      return Optional.ofNullable(JournalFiles.readStreamNumbers(journal).get(Streams.AUDIT));
    } catch (DiskFailure failure) {
      return Optional.empty(); // the scan reports the file
    }
  }

  @Override
  public void accept(Path file, long offset, long change, byte[] name, Optional<byte[]> value) {
    keys.accept(file, offset, change, name, value);
    if (value.isEmpty()
        || !AkkaKey.isNameCounterOrRecordKey(name)
        || skipped.filter(range -> range.contains(name)).isPresent()) {
      return;
    }
    AkkaKey key = AkkaKey.of(name);
    if (key.kind() == AkkaKey.Kind.RECORD) {
      switch (StoredEntry.of(key.sequence(), value.get())) {
        case StoredEntry.Recorded(long sequence, JournalRecord record) ->
            streams
                .computeIfAbsent(key.stream(), number -> new Links(record.stream()))
                .addRecord(sequence, record, file, offset);
        case StoredEntry.Unreadable unreadable ->
            damages.add(new LevelFiles.Damage(file, offset, unreadable.why()));
      }
    }
  }

  /** Returns the event types that the scan has met, sorted. */
  public List<String> seenEventTypes() {
    return List.copyOf(manifests);
  }

  /** Returns a reader for the scanned streams. Call this after the scan. */
  public JournalFiles toRecordSource(Path journal) {
    return keys.toRecordSource(journal);
  }

  /**
   * Returns the problems that the scan found, such as missing records or a broken hash chain, each
   * with its file and offset. Call this after the scan.
   */
  public List<LevelFiles.Damage> collectDamages(Path journal) {
    List<LevelFiles.Damage> found = new ArrayList<>(damages);
    found.addAll(keys.findKeyInconsistencies());
    streams.forEach(
        (number, stream) -> {
          String expected = keys.streamName(number);
          if (!stream.name.equals(expected) || !stream.isIntact()) {
            found.add(
                stream.toDamage(
                    "the records of stream '"
                        + expected
                        + "' are incomplete or their hash links are broken"));
          }
        });
    LevelFiles.Torn end = LevelFiles.endOfNewestLog(journal);
    for (HashChain known : anchor.newest()) {
      findAnchorMismatch(known)
          .ifPresent(
              mismatch ->
                  found.add(
                      mismatch instanceof JournalAnchorMismatch.Rewritten
                          ? findStream(known).orElseThrow().toDamage(mismatch.sentence())
                          : new LevelFiles.Damage(end.file(), end.offset(), mismatch.sentence())));
    }
    return found;
  }

  private Optional<JournalAnchorMismatch> findAnchorMismatch(HashChain known) {
    return findStream(known)
        .map(stream -> JournalAnchor.findMismatch(known, stream.highest, stream.anchored))
        .orElseGet(
            () ->
                JournalAnchor.findMismatch(
                    known, keys.lastSequence(known.stream()), Optional.empty()));
  }

  private Optional<Links> findStream(HashChain known) {
    return streams.values().stream().filter(s -> s.name.equals(known.stream())).findFirst();
  }

  /** Returns the last sequence number and record hash of every stream. */
  public List<HashChain> streamHeads() {
    return streamHeads(List.of());
  }

  /**
   * Returns the last sequence number and record hash of every journal stream, merging the results
   * of this scan with {@code others}. If both have an entry for a stream, the one with the higher
   * sequence number wins.
   */
  public List<HashChain> streamHeads(List<HashChain> others) {
    SortedMap<String, HashChain> newest = new TreeMap<>();
    Stream.concat(
            others.stream(),
            streams.values().stream().map(s -> new HashChain(s.name, s.highest, s.newest)))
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

    /** The sequence number at which the scan begins, and the link that this record follows. */
    private final long first;

    private Hash beforeFirst = JournalRecord.NOTHING_BEFORE;

    private long records;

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
      this.known = anchor.findEnd(name).map(HashChain::sequence).orElse(0L);
      this.first = skipped.isPresent() && Streams.isAudit(name) ? known : 1;
    }

    private void addRecord(long storedAs, JournalRecord record, Path from, long at) {
      sound &= record.sequence() == storedAs;
      sound &= record.stream().equals(name) && record.link().equals(record.expectedLink());
      records++;
      manifests.add(record.manifest());
      links +=
          checksumTerm(record.sequence(), record.link())
              - checksumTerm(record.sequence() - 1, record.previous());
      if (record.sequence() == first) {
        beforeFirst = record.previous();
      }
      if (record.sequence() == known) {
        anchored = Optional.of(record.link());
      }
      sound &= record.sequence() > 1 || record.previous().equals(JournalRecord.NOTHING_BEFORE);
      if (record.sequence() > highest) {
        highest = record.sequence();
        newest = record.link();
        file = Optional.of(from);
        offset = at;
      }
    }

    private boolean isIntact() {
      return sound
          && records == highest - first + 1
          && links == checksumTerm(highest, newest) - checksumTerm(first - 1, beforeFirst);
    }

    private LevelFiles.Damage toDamage(String what) {
      return new LevelFiles.Damage(file.orElseThrow(), offset, what);
    }

    private static long checksumTerm(long sequence, Hash link) {
      return (2 * sequence + 1) * ByteBuffer.wrap(link.bytes().toArray()).getLong();
    }
  }
}
