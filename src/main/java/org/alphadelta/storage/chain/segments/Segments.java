package org.alphadelta.storage.chain.segments;

import com.google.common.base.Strings;
import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import com.google.common.primitives.ImmutableIntArray;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.OpenFiles;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * A chain's blocks in the {@link SegmentFile}s of one folder. Blocks are appended to the open
 * segment, and count once the caller has committed the new {@link End} to LevelDB. Bytes beyond it
 * are an unfinished append, and anything wrong before it is damage.
 *
 * <p>A small block is spared the segment's sync: it is one of the {@link WaitingBlocks} until a
 * later append writes it. The files get the same bytes either way.
 *
 * <p>Any thread may read, one may append, and one may delete. Source: docs/design.md#segments.
 */
public final class Segments implements AutoCloseable {
  /** A segment is closed by the append that reaches this many bytes, or its limit of blocks. */
  static final int MAX_BYTES = 16 << 20;

  /** A chain's first segments double from this size, so that short chains close segments too. */
  public static final int FIRST_BLOCKS = 64;

  private static final int IDLE_FILES = 4;
  private static final String SUFFIX = ".blocks";
  private static final Pattern NAME = Pattern.compile("[0-9]{12,18}\\.blocks");

  /**
   * Where the committed blocks in the files end.
   *
   * @param first the first height of the open segment. All earlier segments are closed.
   * @param length its committed bytes. With 0, it need not exist.
   */
  public record End(Hash genesis, long height, long first, int length) {
    public static End emptyAfter(Hash genesis, long height) {
      return new End(genesis, height, height + 1, 0);
    }

    static End decode(byte[] value) {
      ByteBuffer in = ByteBuffer.wrap(value).position(Hash.LENGTH);
      return new End(
          Hash.of(Arrays.copyOf(value, Hash.LENGTH)), in.getLong(), in.getLong(), in.getInt());
    }

    public byte[] encode() {
      return ByteBuffer.allocate(Hash.LENGTH + 2 * Long.BYTES + Integer.BYTES)
          .put(genesis.bytes().toArray())
          .putLong(height)
          .putLong(first)
          .putInt(length)
          .array();
    }
  }

  /**
   * An end, the positions of the records in its open segment, and the blocks that wait after it.
   */
  public record Tail(End end, Supplier<ImmutableIntArray> positions, List<SegmentRecord> waiting) {
    public long height() {
      return end.height() + waiting.size();
    }
  }

  private final Disk disk;
  private final Path folder;
  private final OpenFiles files;

  /** The first heights of the segments. */
  private final NavigableSet<Long> firsts = new ConcurrentSkipListSet<>();

  private volatile Optional<Tail> tail = Optional.empty();

  /** Reads nothing, and has no blocks until {@link #load} is called. */
  public Segments(Disk disk, Path folder) {
    this.disk = disk;
    this.folder = folder;
    this.files = new OpenFiles(disk, IDLE_FILES);
  }

  /** Makes the blocks up to a committed end readable. It changes no file. */
  public void load(End end) {
    load(end, List.of());
  }

  /**
   * Like {@link #load(End)}, for all blocks that the LevelDB in {@code directory} has committed.
   */
  public void load(Path directory, Function<byte[], Optional<byte[]>> database) {
    database
        .apply(BlockKeys.SEGMENTS)
        .map(End::decode)
        .ifPresent(end -> load(end, WaitingBlocks.read(directory, database, end.height())));
  }

  void load(End end, List<SegmentRecord> waiting) {
    firsts.clear();
    firsts.addAll(listFirstHeights());
    tail = Optional.of(new Tail(end, Suppliers.memoize(() -> scanOpenSegment(end)), waiting));
  }

  private ImmutableIntArray scanOpenSegment(End end) {
    return end.length() == 0
        ? ImmutableIntArray.of()
        : readSegment(end.first(), open -> open.scanRecordPositions(end.height(), end.length()));
  }

  /** Returns false for a store without a genesis. */
  public boolean isLoaded() {
    return tail.isPresent();
  }

  public End end() {
    return tail.orElseThrow().end();
  }

  /** Returns the height of the newest committed block, which may be waiting. */
  public long height() {
    return tail.orElseThrow().height();
  }

  /** Returns the first heights of the files in the folder, whether or not they are committed. */
  public List<Long> listFirstHeights() {
    return disk.list(folder, NAME.asMatchPredicate()).stream()
        .map(name -> Digits.toLong(name.replace(SUFFIX, "")))
        .sorted()
        .toList();
  }

  public Path path(long first) {
    return folder.resolve(Strings.padStart(Long.toString(first), 12, '0') + SUFFIX);
  }

  /** Returns the last height of the segment with this block, or empty if that segment is open. */
  public Optional<Long> findClosedSegmentEnd(long height) {
    long open = end().first();
    return height >= open
        ? Optional.empty()
        : Optional.of(Math.min(open, Objects.requireNonNullElse(firsts.higher(height), open)) - 1);
  }

  /**
   * Reads a committed block. Without {@code withTransactions}, they may be left out.
   *
   * @throws StoreDamage also if its segment has been deleted
   */
  public SegmentRecord read(long height, boolean withTransactions) {
    Tail now = tail.orElseThrow();
    if (height > now.end().height()) {
      return now.waiting().get((int) (height - now.end().height() - 1));
    }
    long open = now.end().first();
    if (height >= open) {
      int position = now.positions().get().get((int) (height - open));
      return readSegment(open, file -> file.read(height, position, withTransactions));
    }
    return readSegment(
        segmentStartOf(height),
        file -> {
          long last = file.readLastHeight();
          if (height > last) {
            throw missingSegmentError(last + 1);
          }
          return file.read(height, file.readRecordPosition(height, last), withTransactions);
        });
  }

  private long segmentStartOf(long height) {
    return Objects.requireNonNullElse(firsts.floor(height), height);
  }

  /**
   * Like {@link #write}, but lets a small block wait, unless it begins or closes a segment. The
   * caller commits a waiting block itself.
   */
  public Tail writeOrDeferSmallBlock(List<SegmentRecord> records, long maxBlocks) {
    Tail now = tail.orElseThrow();
    List<SegmentRecord> waiting = Stream.concat(now.waiting().stream(), records.stream()).toList();
    long length = now.end().length();
    for (SegmentRecord record : waiting) {
      length += SegmentFile.sizeOf(record);
    }
    return records.size() == 1
            && WaitingBlocks.canDeferSegmentWrite(now.height() + 1, records.getFirst())
            && now.end().length() > 0
            && !isFull(now.height() + 1, length, maxBlocks)
        ? new Tail(now.end(), now.positions(), waiting)
        : write(records, maxBlocks);
  }

  private boolean isFull(long height, long length, long maxBlocks) {
    long before = end().first() - 1;
    return length >= MAX_BYTES
        || height - before >= Math.min(maxBlocks, Math.max(FIRST_BLOCKS, before));
  }

  /**
   * Writes and syncs the waiting blocks and the next ones. Commit the result's end, and then {@link
   * #makeVisibleToReaders} it. After a failure, the store must be opened again.
   *
   * @param maxBlocks closes the segment if it has this many blocks
   */
  public Tail write(List<SegmentRecord> records, long maxBlocks) {
    End end = end();
    Path path = path(end.first());
    boolean isNew = end.length() == 0;
    if (isNew) {
      disk.mkdirs(folder);
    }
    try (DiskFile file = isNew ? disk.create(path) : disk.open(path)) {
      SegmentFile segment = new SegmentFile(path, file, end.genesis(), end.first());
      if (file.size() != end.length()) {
        throw SegmentFile.damageError(
            path, file.size(), "another program has changed the file's size");
      }
      Tail next = writeRecords(segment, records);
      if (isFull(next.height(), next.end().length(), maxBlocks)) {
        segment.appendOffsetTableAndFooter(next.positions().get());
        next =
            new Tail(
                End.emptyAfter(end.genesis(), next.end().height()),
                ImmutableIntArray::of,
                List.of());
      }
      file.sync();
      if (isNew) {
        disk.syncDirectory(folder);
      }
      return next;
    }
  }

  private Tail writeRecords(SegmentFile segment, List<SegmentRecord> records) {
    End end = end();
    List<SegmentRecord> waiting = tail.orElseThrow().waiting();
    ImmutableIntArray before = tail.orElseThrow().positions().get();
    ImmutableIntArray.Builder positions =
        ImmutableIntArray.builder(before.length() + waiting.size() + records.size()).addAll(before);
    List<Bytes> encoded = new ArrayList<>();
    long height = end.height();
    int length = end.length();
    for (SegmentRecord record : Iterables.concat(waiting, records)) {
      positions.add(length);
      encoded.add(segment.encode(++height, record, encoded.size() <= waiting.size()));
      length += encoded.getLast().length();
    }
    segment.file().write(end.length(), Bytes.join(encoded));
    return new Tail(
        new End(end.genesis(), height, end.first(), length),
        Suppliers.ofInstance(positions.build()),
        List.of());
  }

  public void makeVisibleToReaders(Tail committed) {
    firsts.add(end().first());
    tail = Optional.of(committed);
  }

  /**
   * Durably removes what a crash has left beyond the end. First call {@link
   * #requireAtMostOneUncommittedAppend}.
   */
  public void truncateUncommitted() {
    End end = end();
    Path path = path(end.first());
    if (!tail.orElseThrow().positions().get().isEmpty()) {
      try (DiskFile file = disk.open(path)) {
        if (file.size() > end.length()) {
          file.truncate(end.length());
          file.sync();
        }
      }
    } else if (disk.exists(path)) {
      delete(List.of(end.first()));
    }
  }

  /**
   * Throws {@link StoreDamage} if more than one append follows the newest block. LevelDB has then
   * lost a commit, and these may be the only copies of final blocks. Nobody may be appending.
   */
  public void requireAtMostOneUncommittedAppend() {
    End end = end();
    if (firsts.higher(end.first()) != null
        || (firsts.contains(end.first())
            && readSegment(
                end.first(),
                open ->
                    open.hasBatchStartingAbove(height() + 1, end.height() + 1, end.length())))) {
      throw SegmentFile.damageError(
          path(end.first()),
          end.length(),
          "final blocks follow, but the LevelDB beside this folder ends at height " + height());
    }
  }

  /** Throws {@link StoreDamage} if a segment begins above the last block that LevelDB knows of. */
  public void requireNoneAbove(long height) {
    if (listFirstHeights().stream().anyMatch(first -> first > height)) {
      throw SegmentFile.damageError(
          folder, 0, "the LevelDB of these blocks is missing or out of date");
    }
  }

  /** Returns the first heights of the closed segments that have no block above a height. */
  public List<Long> closedSegmentsUpTo(long height) {
    return firsts.headSet(height, true).stream()
        .filter(first -> findClosedSegmentEnd(first).filter(last -> last <= height).isPresent())
        .toList();
  }

  /** Durably deletes segments, oldest first. */
  public void delete(List<Long> segments) {
    for (long first : segments) {
      disk.delete(path(first));
      disk.syncDirectory(folder);
      firsts.remove(first);
      files.closeHandles();
    }
  }

  /**
   * Checks that the files have all blocks above {@code pruned}, and returns the first damage of
   * each.
   *
   * @param isReadWhole selects the files of which every byte is verified, and not only the framing
   */
  public List<StoreDamage> findDamage(long pruned, Predicate<Path> isReadWhole) {
    List<StoreDamage> found = new ArrayList<>();
    long height = pruned + 1;
    while (height <= end().height()) {
      Optional<Long> closed = findClosedSegmentEnd(height);
      long first = closed.isPresent() ? segmentStartOf(height) : end().first();
      long last = closed.orElse(end().height());
      try {
        boolean isWhole = isReadWhole.test(path(first));
        if (closed.isPresent()) {
          requireClosedSegmentIntact(first, last, isWhole);
        } else {
          LongStream.rangeClosed(isWhole ? first : last, last).forEach(at -> read(at, true));
        }
      } catch (StoreDamage damage) {
        found.add(damage);
      }
      height = last + 1;
    }
    return found;
  }

  private void requireClosedSegmentIntact(long first, long last, boolean isWhole) {
    long found =
        readSegment(first, isWhole ? SegmentFile::verifyClosed : SegmentFile::readLastHeight);
    if (found < last) {
      throw missingSegmentError(found + 1);
    }
  }

  private <T> T readSegment(long first, Function<SegmentFile, T> reading) {
    Path path = path(first);
    try {
      return files.read(
          path, file -> reading.apply(new SegmentFile(path, file, end().genesis(), first)));
    } catch (DiskFailure failure) {
      throw disk.exists(path) ? failure : missingSegmentError(first);
    }
  }

  private StoreDamage missingSegmentError(long height) {
    return SegmentFile.damageError(
        path(height), 0, "the segment with block " + height + " is missing");
  }

  /** Closes the files. The next read opens them again. */
  public void releaseOpenFiles() {
    files.closeHandles();
  }

  @Override
  public void close() {
    files.close();
  }
}
