package org.alphadelta.harness.simulator;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * A real file or directory, with the content that it had at its last sync. It is held open, so it
 * survives its deletion, and no other file gets its number.
 */
final class Inode implements Closeable {
  /** A disk writes a sector whole or not at all, and several sectors in any order. */
  private static final int SECTOR_BYTES = 512;

  private final Closeable handle;
  private final Set<PosixFilePermission> mode;
  private final Map<Long, byte[]> syncedSectors = new TreeMap<>();

  /** Empty while the file has no unsynced content. */
  private OptionalLong syncedSize = OptionalLong.empty();

  /** The bytes that open channels have written since the last sync. */
  private long unsyncedBytes;

  Inode(Path path) throws IOException {
    mode = Files.getPosixFilePermissions(path);
    handle =
        Files.isDirectory(path)
            ? FileChannel.open(path)
            : new RandomAccessFile(path.toFile(), Files.isWritable(path) ? "rw" : "r");
  }

  boolean isDirty() {
    return syncedSize.isPresent();
  }

  /** Notes that the file is new, so that none of its content is synced. */
  void markNeverSynced() {
    syncedSize = OptionalLong.of(0);
  }

  /** Saves the synced bytes of a range that is about to be written or cut off. */
  void saveSyncedSectors(long from, long to) throws IOException {
    if (handle instanceof RandomAccessFile file) {
      long size = syncedSize.orElse(file.length());
      syncedSize = OptionalLong.of(size);
      unsyncedBytes += to == Long.MAX_VALUE ? 0 : to - from;
      for (long at = from - from % SECTOR_BYTES; at < Math.min(to, size); at += SECTOR_BYTES) {
        if (!syncedSectors.containsKey(at)) {
          syncedSectors.put(at, readSector(file, at));
        }
      }
    }
  }

  void markSynced() {
    syncedSize = OptionalLong.empty();
    syncedSectors.clear();
    unsyncedBytes = 0;
  }

  /**
   * A new file gets no count, because it may be a copy of a journal, whose size differs in a
   * replay.
   */
  String describeUnsynced() {
    if (syncedSize.orElseThrow() == 0) {
      return "its content, which was never synced";
    }
    return unsyncedBytes == 0
        ? "the changes since its last sync"
        : "the " + unsyncedBytes + " bytes written since its last sync";
  }

  /** Puts the synced content back. */
  void revert() throws IOException {
    revert(syncedSize.orElseThrow(), () -> true);
  }

  /** Keeps some of the unsynced sectors, in a file of the old size, the new size or one between. */
  void loseRandomUnsyncedSectors(SplittableRandom random) throws IOException {
    long old = syncedSize.orElseThrow();
    long growth = ((RandomAccessFile) handle).length() - old;
    double share = growth < 0 ? random.nextInt(2) : Math.min(1, random.nextDouble(2));
    revert(old + (long) (growth * share), random::nextBoolean);
  }

  private void revert(long size, BooleanSupplier isLost) throws IOException {
    RandomAccessFile file = (RandomAccessFile) handle;
    long written = file.length();
    for (long at = 0; at < size; at += SECTOR_BYTES) {
      boolean isChanged = syncedSectors.containsKey(at) || at >= syncedSize.orElseThrow();
      boolean wasCutOff = Math.min(size, at + SECTOR_BYTES) > written;
      if (isChanged && (wasCutOff || isLost.getAsBoolean())) {
        file.seek(at);
        file.write(syncedSectors.getOrDefault(at, new byte[SECTOR_BYTES]));
      }
    }
    file.setLength(size);
  }

  private static byte[] readSector(RandomAccessFile file, long at) throws IOException {
    byte[] bytes = new byte[SECTOR_BYTES];
    file.seek(at);
    file.readFully(bytes, 0, Math.clamp(file.length() - at, 0, SECTOR_BYTES));
    return bytes;
  }

  /** Creates a copy of the file, or an empty directory. */
  void recreateAt(Path path) throws IOException {
    if (handle instanceof RandomAccessFile file) {
      Files.copy(Channels.newInputStream(file.getChannel().position(0)), path);
    } else {
      Files.createDirectory(path);
    }
    Files.setPosixFilePermissions(path, mode);
  }

  @Override
  public void close() throws IOException {
    handle.close();
  }
}
