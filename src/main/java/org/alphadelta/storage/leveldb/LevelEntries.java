package org.alphadelta.storage.leveldb;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileStatus;

/**
 * Iterates over the entries of a LevelDB by reading its files directly. Entries come in key order,
 * with the newest version of each key first. Unreadable parts are skipped; {@link LevelFiles}
 * reports them.
 *
 * <p>Memory holds one block of each overlapping table, plus the logs, which are a few MiB at most.
 */
public final class LevelEntries {
  /** How often {@link #readValues} reads, if compactions keep overtaking it. */
  private static final int LOOKUP_ATTEMPTS = 10;

  private final Path directory;
  private final Range range;
  private final LevelFindings faults;
  private Supplier<Map<Path, LevelTable.Index>> indexes = HashMap::new;
  private final Deque<LevelManifest.Table> waiting;
  private final PriorityQueue<Run> open =
      new PriorityQueue<>((one, other) -> compare(one.next, other.next));

  /**
   * One version of a key in LevelDB. {@code change} is LevelDB's sequence number, so the version
   * with the highest {@code change} is current. An empty {@code value} means that the key was
   * deleted.
   */
  public record Entry(Path file, long offset, long change, byte[] key, Optional<byte[]> value) {}

  /** Receives an entry. Returns false to stop. */
  public interface Visitor {
    boolean visit(Entry entry);
  }

  /**
   * The keys from {@code from} (inclusive) to {@code to} (exclusive). An empty {@code to} is no
   * limit.
   */
  public record Range(byte[] from, byte[] to) {
    static final Range ALL = new Range(new byte[0], new byte[0]);

    public boolean contains(byte[] key) {
      return Arrays.compareUnsigned(key, from) >= 0 && endsAfter(key);
    }

    private boolean endsAfter(byte[] key) {
      return to.length == 0 || Arrays.compareUnsigned(key, to) < 0;
    }

    boolean covers(LevelManifest.Table table) {
      return contains(table.smallest().toArray()) && contains(table.largest().toArray());
    }

    private boolean overlaps(LevelManifest.Table table) {
      return endsAfter(table.smallest().toArray())
          && Arrays.compareUnsigned(table.largest().toArray(), from) >= 0;
    }
  }

  private LevelEntries(Path directory, Range range, LevelManifest live, LevelFindings faults) {
    this.directory = directory;
    this.faults = faults;
    this.range = range;
    this.waiting =
        new ArrayDeque<>(
            live.tables().values().stream()
                .filter(range::overlaps)
                .sorted(Comparator.comparing(LevelManifest.Table::smallest))
                .toList());
  }

  /**
   * Visits the entries in a key range, in key order. Use this only for a database that holds no raw
   * bytes from peers, such as the journal. A peer could craft bytes that would be mistaken for
   * LevelDB records after a crash.
   */
  public static void walk(Path directory, Range range, Visitor visitor) {
    walk(directory, LevelLog.Content.OWN, range, visitor);
  }

  public static void walk(Path directory, LevelLog.Content origin, Range range, Visitor visitor) {
    LevelDirectory.readLiveManifest(directory)
        .ifPresent(live -> walk(directory, live, origin, range, new LevelFindings(), visitor));
  }

  /**
   * Walks over a range, and adds the damage in the table blocks that it reads to {@code faults}.
   */
  static void walk(
      Path directory,
      LevelManifest live,
      LevelLog.Content origin,
      Range range,
      LevelFindings faults,
      Visitor visitor) {
    withLogs(directory, live, origin, range, faults).visitInOrder(visitor);
  }

  /**
   * Walks with what a {@link LevelPages} has kept: the sorted log entries in the range, and
   * indexes.
   */
  static void walk(
      Path directory,
      LevelManifest live,
      Range range,
      List<Entry> logged,
      Map<Path, LevelTable.Index> indexes,
      Visitor visitor) {
    LevelEntries entries = new LevelEntries(directory, range, live, new LevelFindings());
    entries.indexes = () -> indexes;
    entries.addRun(new Run(logged.iterator()));
    entries.visitInOrder(visitor);
  }

  /** Returns all entries of these logs, sorted. */
  static List<Entry> readLogs(Path directory, LevelManifest live, List<Path> logs) {
    return new LevelEntries(directory, Range.ALL, live, new LevelFindings())
        .readLogEntries(logs, LevelLog.Content.OWN);
  }

  private static LevelEntries withLogs(
      Path directory,
      LevelManifest live,
      LevelLog.Content origin,
      Range range,
      LevelFindings faults) {
    LevelEntries entries = new LevelEntries(directory, range, live, faults);
    entries.addRun(
        new Run(
            entries
                .readLogEntries(LevelDirectory.listLiveLogs(directory, live), origin)
                .iterator()));
    return entries;
  }

  /**
   * Looks up several keys in a LevelDB's files and returns their current values. Keys that do not
   * exist are omitted. The write-ahead logs are read only once for all keys. The values are those
   * of one moment, even while another process writes.
   *
   * @throws DiskFailure also if compactions overtake every attempt
   */
  public static Map<Bytes, byte[]> readValues(
      Path directory, LevelLog.Content origin, List<byte[]> keys) {
    if (keys.isEmpty()) {
      return Map.of();
    }
    Range all =
        new Range(
            Collections.min(keys, Arrays::compareUnsigned),
            successorKey(Collections.max(keys, Arrays::compareUnsigned)));
    for (int attempt = 0; attempt < LOOKUP_ATTEMPTS; attempt++) {
      Optional<LevelManifest> manifest = LevelDirectory.readLiveManifest(directory);
      try {
        Map<Bytes, byte[]> values =
            manifest
                .map(live -> withLogs(directory, live, origin, all, new LevelFindings()))
                .map(entries -> entries.lookUp(keys))
                .orElse(Map.of());
        if (isManifestUnchanged(directory, manifest)) {
          return values;
        }
      } catch (DiskFailure failure) {
        if (isManifestUnchanged(directory, manifest)) {
          throw failure;
        }
      }
    }
    throw new DiskFailure("read", directory, "a running node keeps replacing its files; try again");
  }

  /** LevelDB deletes a file only after it has changed the manifest. */
  private static boolean isManifestUnchanged(Path directory, Optional<LevelManifest> manifest) {
    return LevelDirectory.readLiveManifest(directory)
        .map(LevelManifest::tables)
        .equals(manifest.map(LevelManifest::tables));
  }

  /**
   * Like {@link #readValues}, for keys that are not known in advance. The reader holds the logs in
   * memory.
   */
  public static Function<byte[], Optional<byte[]>> reader(Path directory, LevelLog.Content origin) {
    Optional<LevelManifest> manifest = LevelDirectory.readLiveManifest(directory);
    if (manifest.isEmpty()) {
      return key -> Optional.empty();
    }
    LevelManifest live = manifest.get();
    Map<Bytes, Entry> logged = new HashMap<>();
    new LevelEntries(directory, Range.ALL, live, new LevelFindings())
        .readLogEntries(LevelDirectory.listLiveLogs(directory, live), origin)
        .forEach(entry -> logged.putIfAbsent(Bytes.of(entry.key()), entry));
    return key -> {
      Entry recent = logged.get(Bytes.of(key));
      if (recent != null) {
        return recent.value(); // The logs are newer than all tables.
      }
      return new LevelEntries(
              directory, new Range(key, successorKey(key)), live, new LevelFindings())
          .lookUp(List.of(key)).values().stream().findFirst();
    };
  }

  /** Returns the smallest key that is greater than this key. */
  private static byte[] successorKey(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  static int compare(Entry one, Entry other) {
    int order = Arrays.compareUnsigned(one.key(), other.key());
    return order != 0 ? order : Long.compare(other.change(), one.change());
  }

  /** Finds the keys in one pass, because opening a table reads its whole index. */
  private Map<Bytes, byte[]> lookUp(List<byte[]> keys) {
    SortedSet<Bytes> ascending = new TreeSet<>();
    keys.forEach(key -> ascending.add(Bytes.of(key)));
    Map<Bytes, byte[]> values = new HashMap<>();
    try {
      for (Bytes key : ascending) {
        skipTo(key).flatMap(Entry::value).ifPresent(value -> values.put(key, value));
      }
      return values;
    } finally {
      open.forEach(Run::close);
    }
  }

  /** Skips all smaller keys without reading their blocks, and returns the key's newest entry. */
  private Optional<Entry> skipTo(Bytes wanted) {
    byte[] key = wanted.toArray();
    while (!open.isEmpty() && Arrays.compareUnsigned(open.element().next.key(), key) < 0) {
      Run behind = open.remove();
      behind.table.ifPresent(table -> table.skipBlocksBefore(key));
      addRun(behind);
    }
    while (!waiting.isEmpty() && waiting.element().smallest().compareTo(wanted) <= 0) {
      LevelManifest.Table table = waiting.remove();
      if (table.largest().compareTo(wanted) >= 0) {
        openTable(table, new Range(key, range.to()));
      }
    }
    return Optional.ofNullable(open.peek())
        .map(least -> least.next)
        .filter(entry -> Arrays.equals(entry.key(), key));
  }

  private void visitInOrder(Visitor visitor) {
    try {
      boolean more = true;
      for (openTablesUpToNextKey(); more && !open.isEmpty(); openTablesUpToNextKey()) {
        Run least = open.remove();
        Entry entry = least.next;
        if (least.advance()) {
          open.add(least);
        }
        more = visitor.visit(entry);
      }
    } finally {
      open.forEach(Run::close);
    }
  }

  /**
   * Opens each table file that is not open yet and whose smallest key is not greater than the next
   * key to be visited. Opening tables this late keeps few of them in memory.
   */
  private void openTablesUpToNextKey() {
    while (!waiting.isEmpty()
        && (open.isEmpty()
            || Arrays.compareUnsigned(
                    waiting.element().smallest().toArray(), open.element().next.key())
                <= 0)) {
      openTable(waiting.remove(), range);
    }
  }

  private void openTable(LevelManifest.Table table, Range wanted) {
    Path path = table.pathIn(directory);
    if (FileStatus.isRegularFile(path)) {
      addRun(new Run(path, wanted, faults, indexes.get()));
    }
  }

  private void addRun(Run run) {
    if (run.advance()) {
      open.add(run);
    }
  }

  private List<Entry> readLogEntries(List<Path> logs, LevelLog.Content origin) {
    List<Entry> found = new ArrayList<>();
    for (Path log : logs.stream().filter(FileStatus::isRegularFile).toList()) {
      try (LevelInputFile file = LevelInputFile.open(log)) {
        LevelLog.read(file, origin, LevelFiles.BATCH_BYTES, new Batches(log, found));
      }
    }

    found.sort(LevelEntries::compare);
    return found;
  }

  /**
   * Collects the puts and deletions in a LevelDB write-ahead log whose keys lie in the requested
   * key range.
   */
  private final class Batches implements LevelLog.Records {
    private final Path log;
    private final List<Entry> found;

    private Batches(Path log, List<Entry> found) {
      this.log = log;
      this.found = found;
    }

    @Override
    public void onRecord(long offset, byte[] content) {
      try {
        LevelBatch.parseHeader(content)
            .forEachChange(
                content,
                (key, change, value) -> {
                  if (range.contains(key)) {
                    found.add(new Entry(log, offset, change, key, value));
                  }
                });
      } catch (IllegalArgumentException impossible) {
        // LevelFiles reports this damage. The changes before it have been collected.
      }
    }

    @Override
    public void onFault(LevelLog.Fault fault) {
      // LevelFiles reports this fault.
    }
  }

  /** A sorted sequence of entries, from one table or from all logs. */
  private static final class Run implements AutoCloseable {
    private final Iterator<Entry> entries;
    private final Optional<LevelInputFile> file;
    private final Optional<LevelTable> table;
    private Entry next = new Entry(Path.of(""), 0, 0, new byte[0], Optional.empty());

    private Run(Iterator<Entry> entries) {
      this.entries = entries;
      this.file = Optional.empty();
      this.table = Optional.empty();
    }

    private Run(Path path, Range range, LevelFindings faults, Map<Path, LevelTable.Index> indexes) {
      LevelInputFile input = LevelInputFile.open(path);
      this.file = Optional.of(input);
      LevelTable blocks = new LevelTable(path, input, range.from(), faults, indexes);
      this.table = Optional.of(blocks);
      this.entries = new OfTable(blocks, range);
    }

    /** Moves to the next entry, or closes the file and returns false at the end. */
    private boolean advance() {
      if (!entries.hasNext()) {
        close();
        return false;
      }
      next = entries.next();
      return true;
    }

    @Override
    public void close() {
      file.ifPresent(LevelInputFile::close);
    }
  }

  /** Iterates over a table with one block in memory at a time. */
  private static final class OfTable implements Iterator<Entry> {
    private final LevelTable table;
    private final Range range;
    private final Deque<Entry> block = new ArrayDeque<>();
    private boolean ended;

    private OfTable(LevelTable table, Range range) {
      this.table = table;
      this.range = range;
    }

    @Override
    public boolean hasNext() {
      while (block.isEmpty() && !ended) {
        if (!table.readNextBlock(this::bufferIfInRange)) {
          ended = true;
        }
      }
      return !block.isEmpty();
    }

    private void bufferIfInRange(Entry entry) {
      ended = !range.endsAfter(entry.key());
      if (range.contains(entry.key())) {
        block.add(entry);
      }
    }

    @Override
    public Entry next() {
      return block.remove();
    }
  }
}
