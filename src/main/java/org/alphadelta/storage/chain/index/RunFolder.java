package org.alphadelta.storage.chain.index;

import com.google.common.collect.Iterators;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.OpenFiles;
import org.alphadelta.storage.disk.StoreClosed;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * The runs of one folder, in the order of their heights. They never overlap, but may leave gaps.
 * Any thread may search and {@link #putReplacingOverlaps}, but only one at a time may change files.
 */
public final class RunFolder {
  /** A merge makes a run this many times as large as its largest input, so entries move rarely. */
  private static final int GROWTH = 6;

  private static final int MAX_INPUTS = 64;

  /** Smaller runs count as this large when merges are chosen. */
  private static final long SMALL_ENTRIES = 1_000;

  /** A merge of fewer bytes fits into the space at which a node stops. */
  private static final long SMALL_MERGE_BYTES = 1 << 20;

  /** A miss reads every run, and a billion entries make about this many. */
  private static final int IDLE_FILES = 32;

  private final Disk disk;
  private final OpenFiles handles;
  private final Path folder;
  private final Consumer<StoreDamage> found;
  private volatile List<IndexRun> runs = List.of();
  private volatile boolean isClosed;

  /** {@code found} receives the damage of each run that is left out because of it. */
  public RunFolder(Disk disk, Path folder, Consumer<StoreDamage> found) {
    this.disk = disk;
    this.handles = new OpenFiles(disk, IDLE_FILES);
    this.folder = folder;
    this.found = found;
  }

  /** Lists the files. The result of a merge comes before the inputs that a crash has left. */
  public List<RunFile.Name> listFileNames() {
    return disk.list(folder).stream()
        .flatMap(name -> RunFile.Name.parse(name).stream())
        .sorted(
            Comparator.<RunFile.Name>comparingLong(name -> name.heights().first())
                .thenComparingLong(name -> -name.heights().last())
                .thenComparingLong(RunFile.Name::count))
        .toList();
  }

  /**
   * Takes the intact files into use, and changes none.
   *
   * @param origins gives the origin that a run must have, or empty if the run is of no use
   */
  public void load(Function<IndexRun.Heights, Optional<Hash>> origins, boolean everyPage) {
    List<IndexRun> intact = new ArrayList<>();
    for (RunFile.Name name : listFileNames()) {
      if (intact.isEmpty() || intact.getLast().heights().last() < name.heights().first()) {
        origins
            .apply(name.heights())
            .map(origin -> new RunFile(handles, folder, name, origin))
            .filter(run -> verify(run, everyPage))
            .ifPresent(intact::add);
      }
    }
    runs = List.copyOf(intact);
  }

  private boolean verify(RunFile run, boolean everyPage) {
    try {
      Optional<StoreDamage> damage = StoreDamage.findIn(() -> run.verify(everyPage));
      damage.ifPresent(found);
      return damage.isEmpty();
    } finally {
      releaseOpenFiles();
    }
  }

  List<IndexRun> runs() {
    return runs;
  }

  List<RunFile> files() {
    return runs.stream().filter(RunFile.class::isInstance).map(RunFile.class::cast).toList();
  }

  /**
   * Applies a query to one consistent list of runs. If a run is replaced meanwhile or cannot be
   * read, the query is repeated without it, so the query must look for gaps.
   */
  <T> T search(Function<List<IndexRun>, T> query) {
    List<IndexRun> current = runs;
    List<IndexRun> readable = current;
    while (!isClosed) {
      try {
        return query.apply(readable);
      } catch (StoreDamage | DiskFailure failure) {
        RunFile failed = findAndDropFailedRun(readable, failure);
        List<IndexRun> now = runs;
        readable =
            (now.equals(current) ? readable : now)
                .stream().filter(run -> !run.equals(failed)).toList();
        current = now;
      }
    }
    throw new StoreClosed(folder);
  }

  /** Returns the run that has failed, and leaves it out from now on if the file is at fault. */
  private RunFile findAndDropFailedRun(
      List<? extends IndexRun> suspects, RuntimeException failure) {
    Path failed =
        failure instanceof DiskFailure unreadable
            ? unreadable.file()
            : ((StoreDamage) failure).file();
    for (IndexRun run : suspects) {
      if (run instanceof RunFile file && file.path().equals(failed)) {
        if (!isTransient(failure) && removeFromUse(file::equals)) {
          found.accept(
              failure instanceof DiskFailure unreadable
                  ? StoreDamage.of(unreadable)
                  : (StoreDamage) failure);
        }
        return file;
      }
    }
    throw failure;
  }

  /** A lack of file handles says nothing about the file. */
  private boolean isTransient(RuntimeException failure) {
    return failure instanceof DiskFailure unreadable
        && unreadable.operation().equals("open")
        && disk.exists(unreadable.file());
  }

  /** Returns an entry with this key. The newest runs come first. */
  static Optional<IndexEntry> find(List<IndexRun> runs, Bytes key) {
    IndexEntry least = new IndexEntry(key, 0);
    for (IndexRun run : runs.reversed()) {
      Optional<IndexEntry> entry = run.seek(least, true).filter(next -> next.key().equals(key));
      if (entry.isPresent()) {
        return entry;
      }
    }
    return Optional.empty();
  }

  /** Returns at most {@code limit} keys that begin with a prefix. */
  static List<Bytes> findByPrefix(List<IndexRun> runs, Bytes prefix, int limit) {
    List<Bytes> keys = new ArrayList<>();
    Bytes least = Bytes.of(Arrays.copyOf(prefix.toArray(), Hash.LENGTH));
    for (IndexRun run : runs.reversed()) {
      Optional<IndexEntry> next = run.seek(new IndexEntry(least, 0), true);
      while (keys.size() < limit
          && next.isPresent()
          && next.get().key().slice(0, prefix.length()).equals(prefix)) {
        keys.add(next.get().key());
        next = run.seek(new IndexEntry(keys.getLast(), Long.MAX_VALUE), true);
      }
    }
    return keys;
  }

  /** Puts a run in the place of all that it overlaps. */
  void putReplacingOverlaps(IndexRun added) {
    replace(
        run ->
            run.heights().first() <= added.heights().last()
                && added.heights().first() <= run.heights().last(),
        List.of(added));
  }

  /** Takes runs out of use, and returns whether there were any. Their files stay. */
  boolean removeFromUse(Predicate<IndexRun> unwanted) {
    return replace(unwanted, List.of());
  }

  private synchronized boolean replace(Predicate<IndexRun> unwanted, List<IndexRun> added) {
    List<IndexRun> kept = new ArrayList<>(runs);
    boolean hasRemoved = kept.removeIf(unwanted);
    kept.addAll(added);
    kept.sort(Comparator.comparingLong(run -> run.heights().first()));
    runs = List.copyOf(kept);
    return hasRemoved;
  }

  /** Writes sorted entries durably, and {@linkplain #putReplacingOverlaps puts} their run. */
  void save(IndexRun.Heights heights, Hash origin, Iterable<IndexEntry> entries) {
    save(heights, origin, entries.iterator(), () -> {});
  }

  private void save(
      IndexRun.Heights heights, Hash origin, Iterator<IndexEntry> entries, Runnable pause) {
    RunFile.Name name = RunFile.write(disk, folder, heights, origin, entries, pause);
    releaseOpenFiles(); // The file may replace a damaged one of the same name.
    putReplacingOverlaps(new RunFile(handles, folder, name, origin));
  }

  /**
   * Makes one merge if one is due and the disk has room, and returns whether the runs have changed.
   *
   * @param floor entries up to this height are left out
   * @param pause see {@link RunFile#write}
   */
  boolean mergeIfDue(long floor, long maxEntries, Runnable pause) {
    List<RunFile> inputs = chooseMergeInputs(floor, maxEntries);
    if (inputs.isEmpty()) {
      return false;
    }
    IndexRun.Heights heights =
        new IndexRun.Heights(
            Math.max(floor + 1, inputs.getFirst().heights().first()),
            inputs.getLast().heights().last());
    try {
      Iterator<IndexEntry> all =
          Iterators.mergeSorted(
              inputs.stream().map(RunFile::entries).toList(),
              Comparator.<IndexEntry>naturalOrder());
      save(
          heights,
          inputs.getLast().origin(),
          Iterators.filter(all, entry -> entry.height() > floor),
          pause);
    } catch (StoreDamage | DiskFailure failure) {
      RunFile failed = findAndDropFailedRun(inputs, failure);
      if (runs.contains(failed)) {
        throw failure;
      }
    }
    return true;
  }

  /** Returns the longest row of adjacent files that is worth merging, or none. */
  private List<RunFile> chooseMergeInputs(long floor, long maxEntries) {
    List<RunFile> files = files().stream().filter(run -> run.heights().last() > floor).toList();
    List<RunFile> best = List.of();
    for (int from = 0; from < files.size(); from++) {
      long total = 0;
      long largest = 0;
      long next = files.get(from).heights().first();
      for (int to = from;
          to < Math.min(files.size(), from + MAX_INPUTS) && files.get(to).heights().first() == next;
          to++) {
        long size = Math.max(SMALL_ENTRIES, files.get(to).entryCount());
        total += size;
        largest = Math.max(largest, size);
        next = files.get(to).heights().last() + 1;
        if (to - from >= best.size()
            && total >= GROWTH * largest
            && total <= maxEntries
            && hasRoom(total * IndexEntry.BYTES)) {
          best = files.subList(from, to + 1);
        }
      }
    }
    return best;
  }

  /** Work that can wait takes at most half of the spare room, because there are two chains. */
  boolean hasRoom(long bytes) {
    return bytes < SMALL_MERGE_BYTES
        || FreeSpaceCheck.at(folder).freeBytes()
            > 2 * bytes + ((long) FreeSpaceCheck.SPARE_MIB << 20);
  }

  /** Deletes unfinished files, and the runs that are out of use and {@code dispensable}. */
  void deleteUnused(Predicate<IndexRun.Heights> dispensable) {
    List<Path> used = files().stream().map(RunFile::path).toList();
    List<String> unused =
        disk.list(
            folder,
            name ->
                !used.contains(folder.resolve(name))
                    && RunFile.Name.parse(name)
                        .map(run -> dispensable.test(run.heights()))
                        .orElse(name.endsWith(RunFile.TEMPORARY)));
    if (!unused.isEmpty()) {
      // A killed process may have renamed their replacement without this sync.
      disk.syncDirectory(folder);
      unused.forEach(name -> disk.delete(folder.resolve(name)));
      releaseOpenFiles();
      disk.syncDirectory(folder);
    }
  }

  void releaseOpenFiles() {
    handles.closeHandles();
  }

  void close() {
    isClosed = true;
    handles.close();
    removeFromUse(run -> true);
  }
}
