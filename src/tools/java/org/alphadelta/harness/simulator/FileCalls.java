package org.alphadelta.harness.simulator;

import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.storage.disk.Volumes;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.DBFactory;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.Snapshot;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;
import org.jspecify.annotations.Nullable;

/**
 * Files and LevelDB are real. These calls tie them to their process, let a sync take virtual time,
 * and report each change to the {@link WriteCache} of the process.
 */
public final class FileCalls {

  private static final long DISK_BYTES = 1L << 40;

  private static final WriteCache NO_CACHE = new WriteCache(path -> false);

  private FileCalls() {}

  /** Each call that opens, changes or closes a file comes here, and so waits for a frozen disk. */
  private static WriteCache awaitDiskAndReturnCache() {
    awaitDiskUnfrozen();
    return SimulatedProcess.current().computer.map(own -> own.cache).orElse(NO_CACHE);
  }

  private static void awaitDiskUnfrozen() {
    SimulatedProcess.current().awaitDiskUnfrozen();
  }

  private static void unregisterAndClose(Closeable resource) throws IOException {
    SimulatedProcess.current().open.remove(resource);
    awaitDiskAndReturnCache().onClosed(resource);
    resource.close();
  }

  private static <T extends AutoCloseable> T registerOpen(T resource, Path path)
      throws IOException {
    SimulatedProcess.current().open.put(resource, path);
    awaitDiskAndReturnCache().onOpened(resource, path);
    return resource;
  }

  @Replaces(FileChannel.class)
  public static FileChannel open(Path file, OpenOption[] options) throws IOException {
    return open(file, Set.copyOf(List.of(options)), new FileAttribute<?>[0]);
  }

  @Replaces(FileChannel.class)
  public static FileChannel open(Path file, Set<OpenOption> options, FileAttribute<?>[] attributes)
      throws IOException {
    WriteCache.Call<FileChannel> call = () -> FileChannel.open(file, options, attributes);
    return registerOpen(
        options.contains(StandardOpenOption.TRUNCATE_EXISTING)
            ? awaitDiskAndReturnCache().runRecordingFileWrite(call, file)
            : awaitDiskAndReturnCache().runRecordingNameChange(call, file),
        file);
  }

  @Replaces(FileChannel.class)
  public static int write(FileChannel self, ByteBuffer bytes) throws IOException {
    awaitDiskAndReturnCache()
        .saveRangeBeforeWrite(self, self.position(), self.position() + bytes.remaining());
    return self.write(bytes);
  }

  @Replaces(FileChannel.class)
  public static int write(FileChannel self, ByteBuffer bytes, long position) throws IOException {
    awaitDiskAndReturnCache().saveRangeBeforeWrite(self, position, position + bytes.remaining());
    return self.write(bytes, position);
  }

  @Replaces(FileChannel.class)
  public static FileChannel truncate(FileChannel self, long size) throws IOException {
    awaitDiskAndReturnCache().saveRangeBeforeWrite(self, size, Long.MAX_VALUE);
    return self.truncate(size);
  }

  @Replaces(FileChannel.class)
  public static void close(FileChannel self) throws IOException {
    unregisterAndClose(self);
  }

  @Replaces(FileChannel.class)
  public static void force(FileChannel self, boolean metadata) throws IOException {
    SimulatedProcess process = SimulatedProcess.current();
    process.reportSync(self);
    process.awaitSyncLatency(self);
    if (!self.isOpen()) {
      throw new ClosedChannelException();
    }
    process.hangIfPowerFailsAtSync(self, false);
    awaitDiskAndReturnCache().markSynced(self);
    process.hangIfPowerFailsAtSync(self, true);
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

  /** LevelDB turns the logs that it finds into tables, and syncs those and their directory. */
  @Replaces(DBFactory.class)
  public static DB open(DBFactory self, File directory, Options options) throws IOException {
    Path path = directory.toPath();
    DB database =
        registerOpen(
            awaitDiskAndReturnCache()
                .runRecordingNameChange(() -> self.open(directory, options), path),
            path);
    awaitDiskAndReturnCache().markBatchesSynced(database);
    awaitDiskAndReturnCache().markSynced(database);
    return database;
  }

  @Replaces(DB.class)
  public static void close(DB self) throws IOException {
    unregisterAndClose(self);
  }

  @Replaces(DB.class)
  public static Snapshot write(DB self, WriteBatch batch, WriteOptions options) {
    return writeToLevelDb(self, options, unsynced -> self.write(batch, unsynced));
  }

  @Replaces(DB.class)
  public static void write(DB self, WriteBatch batch) {
    write(self, batch, new WriteOptions());
  }

  @Replaces(DB.class)
  public static Snapshot put(DB self, byte[] key, byte[] value, WriteOptions options) {
    return writeToLevelDb(self, options, unsynced -> self.put(key, value, unsynced));
  }

  @Replaces(DB.class)
  public static void put(DB self, byte[] key, byte[] value) {
    put(self, key, value, new WriteOptions());
  }

  /** The time of the sync passes first, because LevelDB shows readers no batch that awaits it. */
  private static Snapshot writeToLevelDb(
      DB database, WriteOptions options, Function<WriteOptions, Snapshot> write) {
    SimulatedProcess process = SimulatedProcess.current();
    if (options.sync()) {
      process.awaitSyncLatency(database);
    }
    Snapshot written = write.apply(new WriteOptions().snapshot(options.snapshot()));
    awaitDiskAndReturnCache().recordUnsyncedBatch(database);
    if (options.sync()) {
      process.hangIfPowerFailsAtSync(database, false);
      awaitDiskAndReturnCache().markBatchesSynced(database);
      process.hangIfPowerFailsAtSync(database, true);
      try {
        process.reportSync(database);
      } catch (IOException e) {
        throw new DBException(e.getMessage(), e);
      }
    }
    return written;
  }

  @Replaces(Files.class)
  public static Path createFile(Path file, FileAttribute<?>[] attributes) throws IOException {
    return awaitDiskAndReturnCache()
        .runRecordingNameChange(() -> Files.createFile(file, attributes), file);
  }

  @Replaces(Files.class)
  public static Path createDirectory(Path directory, FileAttribute<?>[] attributes)
      throws IOException {
    return awaitDiskAndReturnCache()
        .runRecordingNameChange(() -> Files.createDirectory(directory, attributes), directory);
  }

  @Replaces(Files.class)
  public static Path createDirectories(Path directory, FileAttribute<?>[] attributes)
      throws IOException {
    Path parent = directory.getParent();
    if (parent != null && Files.notExists(parent)) {
      createDirectories(parent, attributes);
    }
    return awaitDiskAndReturnCache()
        .runRecordingNameChange(() -> Files.createDirectories(directory, attributes), directory);
  }

  @Replaces(Files.class)
  public static Path createTempFile(
      Path parent, String prefix, String suffix, FileAttribute<?>[] attributes) throws IOException {
    return awaitDiskAndReturnCache()
        .recordCreatedPath(Files.createTempFile(parent, prefix, suffix, attributes));
  }

  @Replaces(Files.class)
  public static Path createTempDirectory(Path parent, String prefix, FileAttribute<?>[] attributes)
      throws IOException {
    return awaitDiskAndReturnCache()
        .recordCreatedPath(Files.createTempDirectory(parent, prefix, attributes));
  }

  @Replaces(Files.class)
  public static Path createTempDirectory(String prefix, FileAttribute<?>[] attributes)
      throws IOException {
    Path directory = Files.createTempDirectory(prefix, attributes);
    SimulatedProcess.current().computer.ifPresent(own -> own.temporary.add(directory));
    return directory;
  }

  @Replaces(Files.class)
  public static Path createLink(Path link, Path file) throws IOException {
    return awaitDiskAndReturnCache()
        .runRecordingNameChange(() -> Files.createLink(link, file), link);
  }

  @Replaces(Files.class)
  public static Path move(Path from, Path to, CopyOption[] options) throws IOException {
    return awaitDiskAndReturnCache()
        .runRecordingNameChange(() -> Files.move(from, to, options), from, to);
  }

  @Replaces(Files.class)
  public static void delete(Path path) throws IOException {
    if (!deleteIfExists(path)) {
      throw new NoSuchFileException(path.toString());
    }
  }

  @Replaces(Files.class)
  public static boolean deleteIfExists(Path path) throws IOException {
    return awaitDiskAndReturnCache().runRecordingNameChange(() -> Files.deleteIfExists(path), path);
  }

  @Replaces(Files.class)
  public static Path copy(Path from, Path to, CopyOption[] options) throws IOException {
    return awaitDiskAndReturnCache().runRecordingFileWrite(() -> Files.copy(from, to, options), to);
  }

  @Replaces(Files.class)
  public static long copy(InputStream from, Path to, CopyOption[] options) throws IOException {
    return awaitDiskAndReturnCache().runRecordingFileWrite(() -> Files.copy(from, to, options), to);
  }

  @Replaces(Files.class)
  public static OutputStream newOutputStream(Path file, OpenOption[] options) throws IOException {
    return awaitDiskAndReturnCache()
        .runRecordingFileWrite(() -> Files.newOutputStream(file, options), file);
  }

  @Replaces(Files.class)
  public static BufferedWriter newBufferedWriter(Path file, OpenOption[] options)
      throws IOException {
    return awaitDiskAndReturnCache()
        .runRecordingFileWrite(() -> Files.newBufferedWriter(file, options), file);
  }

  @Replaces(Files.class)
  public static Path write(Path file, byte[] content, OpenOption[] options) throws IOException {
    awaitDiskAndReturnCache()
        .runRecordingFileWrite(() -> Files.write(file, content, options), file);
    if (List.of(options).contains(StandardOpenOption.DSYNC)
        || List.of(options).contains(StandardOpenOption.SYNC)) {
      FileChannel channel = registerOpen(FileChannel.open(file), file);
      try {
        force(channel, false);
      } finally {
        unregisterAndClose(channel);
      }
    }
    return file;
  }

  @Replaces(Files.class)
  public static Path writeString(Path file, CharSequence text, OpenOption[] options)
      throws IOException {
    return write(file, text.toString().getBytes(StandardCharsets.UTF_8), options);
  }

  @Replaces(Files.class)
  public static Stream<Path> list(Path directory) throws IOException {
    awaitDiskUnfrozen();
    return Files.list(directory).sorted();
  }

  @Replaces(FileChannel.class)
  public static int read(FileChannel self, ByteBuffer bytes, long position) throws IOException {
    awaitDiskUnfrozen();
    return self.read(bytes, position);
  }

  @Replaces(FileChannel.class)
  public static long size(FileChannel self) throws IOException {
    awaitDiskUnfrozen();
    return self.size();
  }

  @Replaces(DB.class)
  public static byte @Nullable [] get(DB self, byte[] key, ReadOptions options) {
    awaitDiskUnfrozen();
    return self.get(key, options);
  }

  @Replaces(Files.class)
  public static boolean exists(Path path, LinkOption[] options) {
    awaitDiskUnfrozen();
    return Files.exists(path, options);
  }

  @Replaces(Files.class)
  public static boolean notExists(Path path, LinkOption[] options) {
    awaitDiskUnfrozen();
    return Files.notExists(path, options);
  }

  @Replaces(Files.class)
  public static boolean isDirectory(Path path, LinkOption[] options) {
    awaitDiskUnfrozen();
    return Files.isDirectory(path, options);
  }

  @Replaces(Files.class)
  public static boolean isRegularFile(Path path, LinkOption[] options) {
    awaitDiskUnfrozen();
    return Files.isRegularFile(path, options);
  }

  @Replaces(Files.class)
  public static byte[] readAllBytes(Path file) throws IOException {
    awaitDiskUnfrozen();
    return Files.readAllBytes(file);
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
