package org.alphadelta.storage.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.chain.segments.Segments;
import org.alphadelta.storage.chain.segments.WaitingBlocks;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileCopy;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.disk.Underway;
import org.alphadelta.storage.leveldb.LevelCopy;

/** Reads, checks and copies the {@link Segments} of a store without opening its LevelDB. */
final class StoredSegments implements AutoCloseable {
  private final Path directory;
  private final Map<Bytes, Optional<byte[]>> values = new HashMap<>();
  private final Segments segments;
  private final BlockReader blocks;

  private StoredSegments(Path directory) {
    this.directory = directory;
    this.segments = new Segments(ReadOnlyDisk.unbuffered(), new StoreFiles(directory).segments());
    this.blocks =
        new BlockReader(
            this::get,
            segments,
            new BlockRecords(
                this::get, (key, what) -> CheckedRecords.damageError(directory, key, what)),
            damage -> {});
    prefetch(
        Stream.concat(
                WaitingBlocks.keys().stream(),
                Stream.of(
                    BlockKeys.SEGMENTS,
                    BlockKeys.HEAD,
                    BlockKeys.WINDOW,
                    BlockKeys.PRUNED,
                    BlockKeys.PRUNED_HEADERS))
            .toList());
    segments.load(directory, this::get);
  }

  /**
   * Reads something of the blocks at these heights. The node may be running.
   *
   * @param keys returns the keys that {@code reading} may look up for a height
   */
  static <T> SortedMap<Long, T> read(
      Path directory,
      Collection<Long> heights,
      LongFunction<List<byte[]>> keys,
      BiFunction<BlockReader, Long, Optional<T>> reading) {
    SortedMap<Long, T> found = new TreeMap<>();
    NavigableSet<Long> left = new TreeSet<>(heights); // in order, so each committee is read once
    while (!left.isEmpty()) {
      try (StoredSegments store = new StoredSegments(directory)) {
        store.prefetch(
            left.stream()
                .filter(store::mayHavePartsInLevelDb)
                .flatMap(at -> keys.apply(at).stream())
                .toList());
        try {
          for (; !left.isEmpty(); left.removeFirst()) {
            reading
                .apply(store.blocks, left.first())
                .ifPresent(one -> found.put(left.first(), one));
          }
        } catch (StoreDamage damage) {
          if (!store.isPrunedFurtherIn(directory)) {
            throw damage;
          }
        }
      }
    }
    return found;
  }

  private boolean mayHavePartsInLevelDb(long height) {
    return height <= blocks.readNumber(BlockKeys.PRUNED)
        || height > blocks.readCertificateWindow().expired();
  }

  private boolean isPrunedFurtherIn(Path store) {
    return StoredBlocks.readValue(store, BlockKeys.PRUNED_HEADERS)
            .map(BlockKeys::decodeNumber)
            .orElse(0L)
        > prunedHeaderHeight();
  }

  private long prunedHeaderHeight() {
    return blocks.readNumber(BlockKeys.PRUNED_HEADERS);
  }

  /** Checks the framing of a closed store's segments. An unfinished append is no damage. */
  static List<StoreDamage> checkFraming(Path directory) {
    try (StoredSegments store = new StoredSegments(directory)) {
      store.blocks.requireNoLostCommit();
      return store.findDamageInCommitted(file -> false);
    } catch (StoreDamage damage) {
      return List.of(damage);
    } catch (DiskFailure failure) {
      return List.of(StoreDamage.of(failure));
    }
  }

  /** Like {@link Segments#findDamage}. The node may be running, and may prune meanwhile. */
  static List<StoreDamage> audit(Path directory, Predicate<Path> isReadWhole) {
    try (StoredSegments store = new StoredSegments(directory)) {
      return store.findDamageInCommitted(isReadWhole).stream()
          .filter(damage -> FileStatus.exists(damage.file()) || !store.isPrunedFurtherIn(directory))
          .toList();
    } catch (StoreDamage damage) {
      return List.of(damage);
    } catch (DiskFailure failure) {
      return List.of(StoreDamage.of(failure));
    }
  }

  private List<StoreDamage> findDamageInCommitted(Predicate<Path> isReadWhole) {
    return segments.isLoaded() && get(BlockKeys.HEAD).isPresent()
        ? segments.findDamage(prunedHeaderHeight(), isReadWhole)
        : List.of();
  }

  /**
   * Gives a copy of a store's LevelDB the segments that it has committed, as far as they still
   * exist.
   *
   * @param closed gets only the files that are closed in the copy. Opening the copy writes to its
   *     open segment, so that is never shared, even if the original has closed it since.
   * @return false if pruning has overtaken the copy, whose LevelDB must then be updated
   */
  static boolean tryCopy(Path from, Path to, LevelCopy.Copier closed) throws IOException {
    try (StoredSegments copy = new StoredSegments(to);
        Segments source =
            new Segments(ReadOnlyDisk.unbuffered(), new StoreFiles(from).segments())) {
      if (copy.segments.isLoaded()) {
        Files.createDirectories(new StoreFiles(to).segments());
        copy.copySegmentsFrom(source, closed);
      }
      return copy.findDamageInCommitted(file -> false).isEmpty() || !copy.isPrunedFurtherIn(from);
    } catch (StoreDamage damage) {
      return true; // The copy's LevelDB is damaged, which its check reports.
    }
  }

  private void copySegmentsFrom(Segments source, LevelCopy.Copier closed) throws IOException {
    Segments.End end = segments.end();
    for (long first : source.listFirstHeights()) {
      Path file = source.path(first);
      Path copy = segments.path(first);
      Underway.reportProgress();
      try {
        if (first < end.first()
            && (Files.notExists(copy) || Files.size(copy) != Files.size(file))) {
          Files.deleteIfExists(copy);
          closed.copy(file, copy);
        } else if (first == end.first() && end.length() > 0) {
          FileCopy.copyPrefix(file, copy, end.length());
        }
      } catch (IOException | DiskFailure failure) {
        if (FileStatus.exists(file)) {
          throw failure;
        }
      }
    }
    segments.load(end);
    for (long first : segments.closedSegmentsUpTo(prunedHeaderHeight())) {
      Files.delete(segments.path(first));
    }
  }

  /** Looks up many keys at once, because each lookup reads LevelDB's logs. */
  private void prefetch(List<byte[]> keys) {
    Map<Bytes, byte[]> found = StoredBlocks.readValues(directory, keys);
    keys.stream()
        .map(Bytes::of)
        .forEach(key -> values.put(key, Optional.ofNullable(found.get(key))));
  }

  private Optional<byte[]> get(byte[] key) {
    return values.computeIfAbsent(Bytes.of(key), absent -> StoredBlocks.readValue(directory, key));
  }

  @Override
  public void close() {
    segments.close();
  }
}
