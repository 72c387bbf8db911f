package org.alphadelta.harness.simulator;

import java.io.File;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.store.disk.Volumes;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.DBFactory;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.Snapshot;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.jspecify.annotations.Nullable;

/**
 * Files and LevelDB are real. These calls only tie them to their process, and let a sync take
 * virtual time.
 */
public final class FileCalls {

  private static final long DISK_BYTES = 1L << 40;

  private FileCalls() {}

  private static <T extends AutoCloseable> T owned(T resource, Path path) {
    SimulatedProcess.current().open.put(resource, path);
    return resource;
  }

  @Replaces(FileChannel.class)
  public static FileChannel open(Path file, OpenOption[] options) throws IOException {
    return owned(FileChannel.open(file, options), file);
  }

  @Replaces(FileChannel.class)
  public static FileChannel open(Path file, Set<OpenOption> options, FileAttribute<?>[] attributes)
      throws IOException {
    return owned(FileChannel.open(file, options, attributes), file);
  }

  @Replaces(FileChannel.class)
  public static void close(FileChannel self) throws IOException {
    SimulatedProcess.current().open.remove(self);
    self.close();
  }

  @Replaces(FileChannel.class)
  public static void force(FileChannel self, boolean metadata) throws IOException {
    SimulatedProcess.current().sync(self);
    if (!self.isOpen()) {
      throw new ClosedChannelException();
    }
  }

  @Replaces(FileChannel.class)
  public static @Nullable FileLock tryLock(FileChannel self) throws IOException {
    return tryLock(self, 0, Long.MAX_VALUE, false);
  }

  @Replaces(FileChannel.class)
  public static @Nullable FileLock tryLock(
      FileChannel self, long position, long size, boolean shared) throws IOException {
    try {
      return self.tryLock(position, size, shared);
    } catch (OverlappingFileLockException heldByAnotherSimulatedProcess) {
      return null;
    }
  }

  @Replaces(DBFactory.class)
  public static DB open(DBFactory self, File directory, Options options) throws IOException {
    return owned(self.open(directory, options), directory.toPath());
  }

  @Replaces(DB.class)
  public static void close(DB self) throws IOException {
    SimulatedProcess.current().open.remove(self);
    self.close();
  }

  @Replaces(DB.class)
  public static Snapshot write(DB self, WriteBatch batch, WriteOptions options) {
    Snapshot written = self.write(batch, new WriteOptions().snapshot(options.snapshot()));
    try {
      if (options.sync()) {
        SimulatedProcess.current().sync(self);
      }
    } catch (IOException e) {
      throw new DBException(e.getMessage(), e);
    }
    return written;
  }

  @Replaces(Files.class)
  public static Stream<Path> list(Path directory) throws IOException {
    return Files.list(directory).sorted();
  }

  /** Each node asks 20 times a second, and would look for the directory first. */
  @Replaces(Volumes.class)
  public static long freeBytes(Path path) {
    return DISK_BYTES;
  }

  @Replaces(File.class)
  public static long getUsableSpace(File self) {
    return DISK_BYTES;
  }

  @Replaces(File.class)
  public static long getTotalSpace(File self) {
    return DISK_BYTES;
  }
}
