package org.alphadelta.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.alphadelta.core.Digits;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ProcessLocal;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.crypto.HomeOwner;

/**
 * Ensures that only one process uses a home, through an operating system lock on the file {@code
 * lock}. The system releases the lock however the process exits. This class does not use {@link
 * Disk}, which cannot simulate locks.
 */
public final class HomeLock implements AutoCloseable {
  private static final int PID_TEXT_LIMIT = 32;

  /**
   * The lock files that this process holds. They are tracked here so that the process never opens
   * one a second time: POSIX releases a lock as soon as the process closes any descriptor of the
   * file.
   */
  private static final ProcessLocal<Set<Path>> HELD =
      new ProcessLocal<>(ConcurrentSkipListSet::new);

  private final Path file;
  private final FileChannel channel;

  private HomeLock(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /** The result of {@link #tryAcquire}. */
  public sealed interface Outcome {}

  /** The lock is held until {@link HomeLock#close} is called or the process exits. */
  public record Taken(HomeLock lock) implements Outcome {}

  /**
   * The home is already locked, by another process or by this one.
   *
   * @param pid the process id found in the lock file, if any
   */
  public record InUse(Path home, OptionalLong pid) implements Outcome, Rejection {
    @Override
    public String code() {
      return "home-in-use";
    }

    @Override
    public String found() {
      return home
          + " is locked by "
          + (pid.isPresent() ? "process " + pid.getAsLong() : "an unknown process")
          + "; stop that process first";
    }
  }

  /**
   * Tries to lock an existing home. Returns {@link Taken}, or {@link InUse} if a process already
   * holds the lock.
   */
  public static Outcome tryAcquire(HomeLayout home) {
    return tryAcquire(home.root(), home.lockFile());
  }

  /** Like {@link #tryAcquire(HomeLayout)}, with a lock file that guards a part of a directory. */
  public static Outcome tryAcquire(Path directory, Path lockFile) {
    HomeOwner.requireMayWrite(lockFile);
    try {
      Path file = realPath(directory, lockFile);
      if (!HELD.get().add(file)) {
        return new InUse(directory, OptionalLong.of(ProcessHandle.current().pid()));
      }
      Optional<FileChannel> channel = Optional.empty();
      try {
        channel = tryLockFile(file);
        return channel.isPresent()
            ? new Taken(new HomeLock(file, channel.get()))
            : new InUse(directory, readPid(file));
      } finally {
        if (channel.isEmpty()) {
          HELD.get().remove(file);
        }
      }
    } catch (IOException e) {
      throw new DiskFailure("lock", lockFile, e);
    }
  }

  /**
   * Takes the lock for a command that changes the home, and records the format of a new home.
   *
   * @throws OperatorError with exit code 10 if the home is in use, 11 if it has another format, or
   *     13 if one of its volumes is absent
   */
  public static HomeLock acquire(HomeLayout home) {
    HomeVolumes volumes = HomeVolumes.find(home);
    volumes.requirePresent();
    HomeLock lock =
        switch (tryAcquire(home)) {
          case Taken taken -> taken.lock();
          case InUse use -> throw OperatorError.of(ExitCode.SAFETY_STOP, use);
        };
    try {
      FormatFile format = new FormatFile(home);
      format.requireReadable();
      format.writeIfAbsent(new FileDisk());
      volumes.recordMountPoints();
      return lock;
    } catch (RuntimeException refused) {
      lock.close();
      throw refused;
    }
  }

  /**
   * Returns the process that has locked the home, or empty if the home is not locked. This needs
   * only read permission and writes nothing.
   */
  public static Optional<InUse> findHolder(HomeLayout home) {
    if (!FileStatus.exists(home.lockFile())) {
      return Optional.empty();
    }
    try {
      Path file = realPath(home.root(), home.lockFile());
      if (HELD.get().contains(file)) {
        return Optional.of(new InUse(home.root(), OptionalLong.of(ProcessHandle.current().pid())));
      }
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
          FileLock shared = channel.tryLock(0, Long.MAX_VALUE, true)) {
        return shared == null
            ? Optional.of(new InUse(home.root(), readPid(file)))
            : Optional.empty();
      }
    } catch (IOException e) {
      throw new DiskFailure("lock", home.lockFile(), e);
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UnsafeState("cannot release the lock " + file, e);
    }
    HELD.get().remove(file);
  }

  private static Path realPath(Path directory, Path lockFile) throws IOException {
    return directory.toRealPath().resolve(lockFile.getFileName());
  }

  private static Optional<FileChannel> tryLockFile(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      if (channel.tryLock() != null) {
        writePid(channel, ProcessHandle.current().pid());
        FileDisk.sync(channel, file);
        return Optional.of(channel);
      }
    } catch (IOException | RuntimeException failure) {
      channel.close();
      throw failure;
    }
    channel.close();
    return Optional.empty();
  }

  private static void writePid(FileChannel channel, long pid) throws IOException {
    channel.truncate(0);
    channel.write(ByteBuffer.wrap((pid + "\n").getBytes(StandardCharsets.US_ASCII)), 0);
  }

  private static OptionalLong readPid(Path file) throws IOException {
    ByteBuffer text = ByteBuffer.allocate(PID_TEXT_LIMIT);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      channel.read(text, 0);
    }
    String pid = new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII).trim();
    return pid.matches("[0-9]{1,18}") ? OptionalLong.of(Digits.toLong(pid)) : OptionalLong.empty();
  }
}
