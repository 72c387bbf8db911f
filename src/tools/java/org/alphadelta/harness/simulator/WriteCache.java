package org.alphadelta.harness.simulator;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The unsynced changes that one computer has made to the real files below a directory. A power cut
 * undoes some or all of them.
 *
 * <p>It promises what POSIX does, which is less than ext4. The sync of a file covers its content,
 * and the sync of a directory its names. A rename is atomic. Time alone makes nothing durable.
 *
 * <p>Files are known by their inodes, so they stay at risk when a real {@code mv} moves them. The
 * changes of such a program are durable at once.
 */
final class WriteCache implements Closeable {
  private static final int LOG_BLOCK_BYTES = 32 * 1024;
  private static final int LOG_HEADER_BYTES = 7;

  /** The types of the records with which a batch begins: FULL and FIRST in log_format.md. */
  private static final Set<Byte> BATCH_STARTS = Set.of((byte) 1, (byte) 2);

  /** A real call to the file system. */
  interface Call<T> {
    T run() throws IOException;
  }

  private record Name(Inode directory, String text) {}

  private record Binding(Name name, Optional<Inode> before, Optional<Inode> after) {}

  private enum Fate {
    KEPT,
    TORN,
    LOST
  }

  private final Predicate<Path> isTracked;
  private final Map<Object, Inode> inodes = new LinkedHashMap<>();
  private final Map<AutoCloseable, Inode> open = new HashMap<>();

  /**
   * Oldest first. A rename has two bindings, its source and its target, and the others have one.
   */
  private final List<List<Binding>> changes = new ArrayList<>();

  /** For the directory of a LevelDB, the batches since its last sync. */
  private final Map<Inode, Integer> batches = new LinkedHashMap<>();

  WriteCache(Predicate<Path> isTracked) {
    this.isTracked = isTracked;
  }

  /** Runs a call that may create, link or delete one name, or rename the first to the second. */
  <T> T runRecordingNameChange(Call<T> call, Path... paths) throws IOException {
    if (!Stream.of(paths).allMatch(isTracked)) {
      return call.run();
    }
    List<Optional<Inode>> before = new ArrayList<>();
    for (Path path : paths) {
      before.add(findOrRegisterInode(path));
    }
    T result = call.run();
    List<Binding> change = new ArrayList<>();
    for (int i = 0; i < paths.length; i++) {
      findChangedBinding(paths[i], before.get(i)).ifPresent(change::add);
    }
    if (change.size() == paths.length) {
      changes.add(change);
      change.forEach(binding -> batches.remove(binding.name().directory()));
    }
    return result;
  }

  /** Notes a new file or directory whose name the JDK has chosen. */
  Path recordCreatedPath(Path path) throws IOException {
    findChangedBinding(path, Optional.empty()).map(List::of).ifPresent(changes::add);
    return path;
  }

  private Optional<Binding> findChangedBinding(Path path, Optional<Inode> before)
      throws IOException {
    Optional<Inode> after = findOrRegisterInode(path);
    String text = String.valueOf(path.getFileName());
    return after.equals(before)
        ? Optional.empty()
        : findOrRegisterInode(path.resolveSibling("."))
            .map(in -> new Binding(new Name(in, text), before, after));
  }

  /** Runs a call that may create a file, and may change any of its content. */
  <T> T runRecordingFileWrite(Call<T> call, Path file) throws IOException {
    Optional<Inode> before = findOrRegisterInode(file);
    if (before.isPresent()) {
      before.get().saveSyncedSectors(0, Long.MAX_VALUE);
    }
    T result = runRecordingNameChange(call, file);
    Optional<Inode> after = findOrRegisterInode(file);
    if (!after.equals(before) && Files.isRegularFile(file)) {
      after.ifPresent(Inode::markNeverSynced);
    }
    return result;
  }

  /** Ties a channel or a LevelDB to its inode, which may get another name while it is open. */
  void onOpened(AutoCloseable handle, Path path) throws IOException {
    findOrRegisterInode(path).ifPresent(inode -> open.put(handle, inode));
  }

  void onClosed(AutoCloseable handle) {
    open.remove(handle);
  }

  /** Announces a write to a range of an open file, or its truncation. */
  void saveRangeBeforeWrite(AutoCloseable channel, long from, long to) throws IOException {
    Inode file = open.get(channel);
    if (file != null) {
      file.saveSyncedSectors(from, to);
    }
  }

  /** Notes that an open LevelDB has appended a batch to its log. */
  void recordUnsyncedBatch(AutoCloseable database) {
    Optional.ofNullable(open.get(database)).ifPresent(at -> batches.merge(at, 1, Integer::sum));
  }

  void markBatchesSynced(AutoCloseable database) {
    Optional.ofNullable(open.get(database)).ifPresent(batches::remove);
  }

  /** Makes the content of an open file, or the names in an open directory, durable. */
  void markSynced(AutoCloseable handle) throws IOException {
    Inode inode = open.get(handle);
    if (inode != null) {
      inode.markSynced();
      if (changes.removeIf(
          change -> change.stream().anyMatch(one -> one.name().directory().equals(inode)))) {
        releaseUnused();
      }
    }
  }

  /**
   * Undoes unsynced changes: in every second cut all of them, and otherwise each by its own draw.
   * No process may be using the files.
   *
   * @param root contains all tracked files
   * @return the paths that have lost a change, each with a phrase that says what it has lost
   */
  SortedMap<Path, String> loseUnsyncedChanges(Path root, SplittableRandom random)
      throws IOException {
    boolean losesAll = random.nextBoolean();
    Supplier<Fate> fates =
        () ->
            losesAll ? Fate.LOST : List.of(Fate.values()).get(random.nextInt(Fate.values().length));
    Map<Inode, Path> places = new HashMap<>();
    locateInodes(root, places);
    SortedMap<Path, String> lost = new TreeMap<>();
    for (Inode inode : inodes.values()) {
      Optional<Path> place = Optional.ofNullable(places.get(inode));
      int unsynced = place.isPresent() ? batches.getOrDefault(inode, 0) : 0;
      Fate fate = unsynced > 0 || inode.isDirty() ? fates.get() : Fate.KEPT;
      if (fate == Fate.KEPT) {
        continue;
      }
      String loss =
          (fate == Fate.TORN ? "some of " : "")
              + (unsynced > 0
                  ? "the batches written since its last sync (" + unsynced + ")"
                  : inode.describeUnsynced());
      place.ifPresent(path -> lost.put(path, loss));
      if (unsynced > 0) {
        boolean isTorn = fate == Fate.TORN;
        dropLastLevelDbBatches(
            place.orElseThrow(), isTorn ? 1 + random.nextInt(unsynced) : unsynced, isTorn);
      } else if (fate == Fate.TORN) {
        inode.loseRandomUnsyncedSectors(random.split());
      } else {
        inode.revert();
      }
    }
    Set<Name> settled = new HashSet<>();
    for (List<Binding> change : changes.reversed()) {
      if (change.stream()
              .allMatch(one -> !settled.contains(one.name()) && isStillBound(one, places))
          && fates.get() == Fate.LOST) {
        lost.merge(
            undo(change, places), describe(change), (content, name) -> name + ", and " + content);
      } else {
        change.forEach(one -> settled.add(one.name()));
      }
    }
    close();
    return lost;
  }

  private static String describe(List<Binding> change) {
    if (change.size() > 1) {
      return "the rename to this name";
    }
    return change.getFirst().after().isPresent() ? "its creation" : "its deletion";
  }

  /** Returns whether a name is still as a change has left it. */
  private boolean isStillBound(Binding binding, Map<Inode, Path> places) {
    Path directory = places.get(binding.name().directory());
    if (directory == null) {
      return false;
    }
    Optional<Object> found = readFileKey(directory.resolve(binding.name().text()));
    return binding.after().isEmpty()
        ? found.isEmpty()
        : binding.after().equals(found.map(inodes::get));
  }

  private Path undo(List<Binding> change, Map<Inode, Path> places) throws IOException {
    List<Path> paths =
        change.stream()
            .map(Binding::name)
            .map(name -> Objects.requireNonNull(places.get(name.directory())).resolve(name.text()))
            .toList();
    Path target = paths.getLast();
    places.values().removeIf(place -> place.startsWith(target));
    if (paths.size() == 1) {
      deleteTree(target);
    } else {
      locateInodes(Files.move(target, paths.getFirst()), places);
    }
    Optional<Inode> replaced = change.getLast().before();
    if (replaced.isPresent()) {
      replaced.get().recreateAt(target);
      inodes.put(readFileKey(target).orElseThrow(), replaced.get());
      places.put(replaced.get(), target);
    }
    return target;
  }

  /**
   * Drops the last batches from the newest log of a closed LevelDB. Older logs are left alone,
   * because a real thread decides when they become tables.
   */
  private static void dropLastLevelDbBatches(Path database, int count, boolean isTorn)
      throws IOException {
    Optional<Path> newest =
        children(database).filter(file -> file.toString().endsWith(".log")).max(Path::compareTo);
    if (newest.isEmpty()) {
      return;
    }
    byte[] bytes = Files.readAllBytes(newest.get());
    ByteBuffer log = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    List<Integer> ends = new ArrayList<>();
    for (int at = 0; at + LOG_HEADER_BYTES <= log.limit(); ) {
      int length = LOG_HEADER_BYTES + log.getChar(at + Integer.BYTES);
      if (BATCH_STARTS.contains(log.get(at + LOG_HEADER_BYTES - 1))) {
        ends.add(isTorn ? at + length / 2 : at);
      }
      int left = LOG_BLOCK_BYTES - (at + length) % LOG_BLOCK_BYTES;
      at += length + (left < LOG_HEADER_BYTES ? left : 0);
    }
    if (!ends.isEmpty()) {
      Files.write(newest.get(), Arrays.copyOf(bytes, ends.get(Math.max(0, ends.size() - count))));
    }
  }

  static void deleteTree(Path root) throws IOException {
    if (Files.exists(root)) {
      MoreFiles.deleteRecursively(root, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  private void locateInodes(Path path, Map<Inode, Path> places) {
    readFileKey(path).map(inodes::get).ifPresent(inode -> places.put(inode, path));
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      children(path).forEach(child -> locateInodes(child, places));
    }
  }

  private static Stream<Path> children(Path directory) {
    return Stream.ofNullable(directory.toFile().list())
        .flatMap(Arrays::stream)
        .sorted()
        .map(directory::resolve);
  }

  private Optional<Inode> findOrRegisterInode(Path path) throws IOException {
    Optional<Object> key =
        isTracked.test(path) && !Files.isSymbolicLink(path) ? readFileKey(path) : Optional.empty();
    if (key.isPresent() && !inodes.containsKey(key.get())) {
      inodes.put(key.get(), new Inode(path));
    }
    return key.map(inodes::get);
  }

  private static Optional<Object> readFileKey(Path path) {
    try {
      return Optional.of(
          Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
              .fileKey());
    } catch (IOException absent) {
      return Optional.empty();
    }
  }

  private void releaseUnused() throws IOException {
    Set<Inode> used = new HashSet<>(open.values());
    used.addAll(batches.keySet());
    for (Binding binding : changes.stream().flatMap(List::stream).toList()) {
      used.add(binding.name().directory());
      binding.before().ifPresent(used::add);
      binding.after().ifPresent(used::add);
    }
    for (Iterator<Inode> all = inodes.values().iterator(); all.hasNext(); ) {
      Inode inode = all.next();
      if (!inode.isDirty() && !used.contains(inode)) {
        inode.close();
        all.remove();
      }
    }
  }

  /** Makes everything durable. The cache can be used again. */
  @Override
  public void close() throws IOException {
    inodes.values().forEach(Inode::markSynced);
    List.of(open.keySet(), batches.keySet(), changes).forEach(Collection::clear);
    releaseUnused();
  }
}
