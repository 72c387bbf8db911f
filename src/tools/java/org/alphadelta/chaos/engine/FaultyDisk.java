package org.alphadelta.chaos.engine;

import static com.google.common.base.Preconditions.checkState;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.DiskFile;

/**
 * An in-memory disk that can tear writes, run out of space, fail and lose unsynced data.
 *
 * <p>Modifying operations are numbered from 1, and a {@link Fault} can be scheduled for any of
 * them. After a {@link Crash}, call {@link #afterPowerLoss} or {@link #afterKill} to get the disk
 * as the restarted process sees it. Not thread-safe.
 */
public final class FaultyDisk implements Disk {
  /**
   * The faults that can hit an operation of the simulated disk. CRASH_TORN crashes in the middle of
   * a write. For any other operation, it behaves like CRASH_AFTER.
   */
  public enum Fault {
    CRASH_BEFORE,
    CRASH_TORN,
    CRASH_AFTER,
    FULL,
    IO_ERROR
  }

  /**
   * Simulates the death of the process. It is an Error, not a {@link DiskFailure}, so that the
   * node's code does not catch it.
   */
  public static final class Crash extends Error {
    public Crash(String operation) {
      super(operation);
    }
  }

  /** Sees each modifying operation, such as "write" or "sync", and may choose a fault for it. */
  interface Interference {
    Optional<Fault> chooseFault(String operation, Path file);
  }

  /** Creates, removes or renames a file in a table of names. */
  private interface NameChange {
    void applyTo(Map<Path, FaultyContent> table);
  }

  private Map<Path, FaultyContent> names = new TreeMap<>();
  private Map<Path, FaultyContent> durableNames = new TreeMap<>();
  private final TreeSet<Path> directories = new TreeSet<>();
  private final List<NameChange> unsyncedNames = new ArrayList<>();
  private long operations;
  private long faultAt = -1;
  private Fault fault = Fault.CRASH_BEFORE;
  private long freeBytes = Long.MAX_VALUE;
  private boolean losesAll;
  private boolean dead;
  private Interference interference = (operation, file) -> Optional.empty();

  void setFaultHook(Interference other) {
    interference = other;
  }

  /** Makes the next power loss discard everything that is not synced. */
  void loseAllUnsyncedOnPowerLoss() {
    losesAll = true;
  }

  /** Returns the number of modifying operations so far. */
  public long countOperations() {
    return operations;
  }

  /**
   * Schedules one fault for the disk operation with this number. Modifying operations are numbered
   * from 1.
   */
  public FaultyDisk scheduleFault(long operation, Fault kind) {
    faultAt = operation;
    fault = kind;
    return this;
  }

  /** Limits the free space to {@code bytesLeft}. */
  public FaultyDisk limitFreeSpace(long bytesLeft) {
    freeBytes = bytesLeft;
    return this;
  }

  /** Returns all files, sorted by path. */
  public List<Path> files() {
    return List.copyOf(names.keySet());
  }

  /**
   * Returns the disk after a power loss. Unsynced directory entries and content are kept or lost at
   * random.
   */
  public FaultyDisk afterPowerLoss(Random random) {
    dead = true;
    int survive =
        unsyncedNames.isEmpty() || losesAll ? 0 : random.nextInt(unsyncedNames.size() + 1);
    Map<Path, FaultyContent> found = new TreeMap<>(durableNames);
    unsyncedNames.subList(0, survive).forEach(change -> change.applyTo(found));
    found.values().stream()
        .distinct()
        .forEach(losesAll ? FaultyContent::loseUnsynced : content -> content.losePower(random));
    return withFiles(found);
  }

  /**
   * Returns the disk after the process was killed. All writes survive, but a later power loss may
   * still take those that are not synced.
   */
  public FaultyDisk afterKill() {
    dead = true;
    FaultyDisk disk = withFiles(names);
    disk.durableNames = new TreeMap<>(durableNames);
    disk.unsyncedNames.addAll(unsyncedNames);
    return disk;
  }

  /** Returns an independent copy of the disk, for use as a backup. */
  public FaultyDisk copy() {
    Map<Path, FaultyContent> copies = new TreeMap<>();
    names.forEach((path, content) -> copies.put(path, content.copy()));
    copies.values().forEach(FaultyContent::sync);
    return withFiles(copies);
  }

  /** Flips one bit of a file. */
  public void flipBit(Path file, int position, int bit) {
    requireFile("flip", file).flipBit(position, bit);
  }

  @Override
  public DiskFile open(Path file) {
    return new Handle(file, requireFile("open", file));
  }

  @Override
  public DiskFile create(Path file) {
    Optional<Crash> crash = countOperationAndInjectFault("create", file, 0);
    if (names.containsKey(file)) {
      throw new DiskFailure("create", file, "file exists");
    }
    FaultyContent content = new FaultyContent();
    applyNameChange(table -> table.put(file, content));
    throwIfCrashed(crash);
    return open(file);
  }

  @Override
  public boolean exists(Path path) {
    return names.containsKey(path) || directories.contains(path);
  }

  @Override
  public List<String> list(Path directory) {
    return Stream.concat(names.keySet().stream(), directories.stream())
        .filter(path -> directory.equals(path.getParent()))
        .map(path -> String.valueOf(path.getFileName()))
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Creates directories and makes them durable at once. This simplification is safe, because the
   * node's crash recovery does not depend on when a directory becomes durable.
   */
  @Override
  public void mkdirs(Path directory) {
    if (directories.contains(directory)) {
      return;
    }
    Optional<Crash> crash = countOperationAndInjectFault("mkdirs", directory, 0);
    for (Path at = directory; at != null; at = at.getParent()) {
      directories.add(at);
    }
    throwIfCrashed(crash);
  }

  @Override
  public void rename(Path from, Path to) {
    Optional<Crash> crash = countOperationAndInjectFault("rename", from, 0);
    FaultyContent content = requireFile("rename", from);
    applyNameChange(
        table -> {
          table.remove(from);
          table.put(to, content);
        });
    throwIfCrashed(crash);
  }

  /**
   * Makes all pending file creations, renames and deletions durable in their original order, as a
   * journaling file system does.
   */
  @Override
  public void syncDirectory(Path directory) {
    Optional<Crash> crash = countOperationAndInjectFault("sync directory", directory, 0);
    unsyncedNames.forEach(change -> change.applyTo(durableNames));
    unsyncedNames.clear();
    throwIfCrashed(crash);
  }

  @Override
  public void delete(Path file) {
    if (names.containsKey(file)) {
      Optional<Crash> crash = countOperationAndInjectFault("delete", file, 0);
      applyNameChange(table -> table.remove(file));
      throwIfCrashed(crash);
    }
  }

  private void applyNameChange(NameChange change) {
    change.applyTo(names);
    unsyncedNames.add(change);
  }

  private FaultyDisk withFiles(Map<Path, FaultyContent> found) {
    FaultyDisk disk = new FaultyDisk();
    disk.names = new TreeMap<>(found);
    disk.durableNames = new TreeMap<>(found);
    disk.directories.addAll(directories);
    return disk;
  }

  private FaultyContent requireFile(String operation, Path file) {
    FaultyContent content = names.get(file);
    if (content == null) {
      throw new DiskFailure(operation, file, "no such file");
    }
    return content;
  }

  /**
   * Counts a disk operation that is about to run, and throws if a scheduled fault prevents the
   * operation. If a crash is scheduled for just after the operation, returns that crash for the
   * caller to throw.
   */
  private Optional<Crash> countOperationAndInjectFault(String operation, Path file, long bytes) {
    checkState(!dead, "the disk was used after its process crashed: %s %s", operation, file);
    operations++;
    interference.chooseFault(operation, file).ifPresent(kind -> scheduleFault(operations, kind));
    if (bytes > freeBytes) {
      throw new DiskFailure(operation, file, "No space left on device");
    }
    freeBytes -= freeBytes == Long.MAX_VALUE ? 0 : bytes;
    if (operations != faultAt) {
      return Optional.empty();
    }
    String what = "operation " + operations + ": " + fault + " at " + operation + " " + file;
    return switch (fault) {
      case CRASH_BEFORE -> throw new Crash(what);
      case FULL -> throw new DiskFailure(operation, file, "No space left on device");
      case IO_ERROR -> throw new DiskFailure(operation, file, "Input/output error");
      case CRASH_TORN, CRASH_AFTER -> Optional.of(new Crash(what));
    };
  }

  private static void throwIfCrashed(Optional<Crash> crash) {
    if (crash.isPresent()) {
      throw crash.get();
    }
  }

  private final class Handle implements DiskFile {
    private final Path file;
    private final FaultyContent content;

    private Handle(Path file, FaultyContent content) {
      this.file = file;
      this.content = content;
    }

    @Override
    public long size() {
      return content.size();
    }

    @Override
    public Bytes read(long position, int length) {
      return content.read(position, length);
    }

    @Override
    public void write(long position, Bytes bytes) {
      Optional<Crash> crash = countOperationAndInjectFault("write", file, bytes.length());
      boolean torn = crash.isPresent() && fault == Fault.CRASH_TORN;
      Bytes written = torn ? bytes.slice(0, bytes.length() / 2) : bytes;
      content.write((int) position, written.toArray());
      throwIfCrashed(crash);
    }

    @Override
    public void truncate(long size) {
      Optional<Crash> crash = countOperationAndInjectFault("truncate", file, 0);
      content.truncate((int) size);
      throwIfCrashed(crash);
    }

    @Override
    public void sync() {
      Optional<Crash> crash = countOperationAndInjectFault("sync", file, 0);
      content.sync();
      throwIfCrashed(crash);
    }

    @Override
    public void close() {}
  }
}
