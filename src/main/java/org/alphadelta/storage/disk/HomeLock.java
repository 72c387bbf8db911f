package org.alphadelta.storage.disk;

import com.google.common.base.Strings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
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
 *
 * <p>Java can test a lock only by taking it, so a probe must not touch a byte that a start needs.
 * The holder therefore locks three separate ranges, which may lie beyond the file's end:
 *
 * <ul>
 *   <li>Byte 0 keeps other holders out. No probe touches it.
 *   <li>The bytes up to {@link #PORTS} show that the home is held. A probe tests the byte at the
 *       file's size plus one. If a suspended probe is in the way, the holder begins its range
 *       behind it, and pads the file so that later probes look there.
 *   <li>The byte at {@link #PORTS} plus a port's number shows that the holder listens there.
 * </ul>
 *
 * <p>Release 0.5.0 locks the whole file, and so overlaps with all three.
 */
public final class HomeLock implements AutoCloseable {
  private static final int PID_TEXT_LIMIT = 32;
  private static final int MAX_PADDING = 4096;
  private static final long PORTS = 1L << 30;

  /** How long to retry a lock that is refused although the home shows no holder. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private static final Duration POLL = Duration.ofMillis(5);

  /**
   * The lock files that this process holds or is taking. They are tracked here so that the process
   * never opens one a second time: POSIX releases a lock as soon as the process closes any
   * descriptor of the file.
   */
  private static final ProcessLocal<Map<Path, Optional<FileChannel>>> HELD =
      new ProcessLocal<>(ConcurrentSkipListMap::new);

  /** Held while a probe has a file open, because its close would release another thread's lock. */
  private static final ProcessLocal<Lock> PROBING = new ProcessLocal<>(ReentrantLock::new);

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
          + ", so its node may be running already. To work in the home, stop that process first";
    }
  }

  /**
   * Tries to lock an existing home. Returns {@link Taken}, or {@link InUse} if a process already
   * holds the lock. A crashed node's {@code run/admin.json} is deleted before any probe sees the
   * new holder.
   */
  public static Outcome tryAcquire(HomeLayout home) {
    for (long left = PATIENCE.dividedBy(POLL); ; left--) {
      Outcome outcome = tryAcquire(home.root(), home.lockFile(), () -> deleteAdminFile(home));
      if (outcome instanceof Taken || left == 0) {
        return outcome;
      }
      Optional<InUse> holder = findHolder(home);
      if (holder.isPresent()) {
        return holder.get();
      }
      // Another process is just taking or leaving the home, or a command of 0.5.0 probes it.
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  /** Tries once to lock a file that guards a part of a directory. It deletes nothing. */
  public static Outcome tryAcquire(Path directory, Path lockFile) {
    return tryAcquire(directory, lockFile, () -> {});
  }

  private static Outcome tryAcquire(Path directory, Path lockFile, Runnable beforeVisible) {
    HomeOwner.requireMayWrite(lockFile);
    try {
      Path file = realPath(directory, lockFile);
      if (!tryReserve(file)) {
        return new InUse(directory, OptionalLong.of(ProcessHandle.current().pid()));
      }
      Optional<FileChannel> channel = Optional.empty();
      try {
        channel = tryLockFile(file, beforeVisible);
        return channel.isPresent()
            ? new Taken(new HomeLock(file, channel.get()))
            : new InUse(directory, readPid(file));
      } finally {
        if (channel.isPresent()) {
          HELD.get().put(file, channel);
        } else {
          HELD.get().remove(file);
        }
      }
    } catch (IOException e) {
      throw new DiskFailure("lock", lockFile, e);
    }
  }

  private static boolean tryReserve(Path file) {
    Lock probing = PROBING.get();
    probing.lock();
    try {
      return HELD.get().putIfAbsent(file, Optional.empty()) == null;
    } finally {
      probing.unlock();
    }
  }

  private static void deleteAdminFile(HomeLayout home) {
    try {
      if (Files.isRegularFile(home.adminFile())) {
        Files.deleteIfExists(home.adminFile());
      }
    } catch (IOException e) {
      throw new DiskFailure("delete", home.adminFile(), e);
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
   * only read permission, writes nothing, and cannot keep a process from taking the lock. The
   * holder may be a command, and its id may be that of another container.
   */
  public static Optional<InUse> findHolder(HomeLayout home) {
    return probe(home, OptionalInt.empty());
  }

  /** Returns whether another process with the id of the last holder runs. */
  public static boolean isLastHolderAlive(HomeLayout home) {
    Lock probing = PROBING.get();
    probing.lock();
    try {
      Path file = realPath(home.root(), home.lockFile());
      return !HELD.get().containsKey(file)
          && readPid(file).stream()
              .anyMatch(
                  pid -> pid != ProcessHandle.current().pid() && ProcessHandle.of(pid).isPresent());
    } catch (IOException e) {
      throw new DiskFailure("read", home.lockFile(), e);
    } finally {
      probing.unlock();
    }
  }

  /** Shows that the holder, which is this process, listens on a port until it exits. */
  public static void announcePort(HomeLayout home, int port) {
    try {
      Path file = realPath(home.root(), home.lockFile());
      Optional<FileChannel> held = HELD.get().getOrDefault(file, Optional.empty());
      // A probe must not fail the start. At worst, the port stays unproven.
      for (long left = PATIENCE.dividedBy(POLL); held.isPresent() && left > 0; left--) {
        if (held.get().tryLock(PORTS + port, 1, false) != null) {
          return;
        }
        LockSupport.parkNanos(POLL.toNanos());
      }
    } catch (IOException e) {
      throw new DiskFailure("lock", home.lockFile(), e);
    }
  }

  /**
   * Returns whether the home's holder has {@linkplain #announcePort announced} a port. A holder of
   * release 0.5.0, or this process itself, counts for every port.
   */
  public static boolean isHolderOnPort(HomeLayout home, int port) {
    return findHolder(home).isPresent() && probe(home, OptionalInt.of(port)).isPresent();
  }

  private static Optional<InUse> probe(HomeLayout home, OptionalInt port) {
    if (!FileStatus.exists(home.lockFile())) {
      return Optional.empty();
    }
    Lock probing = PROBING.get();
    probing.lock();
    try {
      Path file = realPath(home.root(), home.lockFile());
      if (HELD.get().containsKey(file)) {
        return Optional.of(new InUse(home.root(), OptionalLong.of(ProcessHandle.current().pid())));
      }
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
          FileLock shared =
              channel.tryLock(
                  port.isPresent()
                      ? PORTS + port.getAsInt()
                      : Math.min(channel.size(), MAX_PADDING) + 1,
                  1,
                  true)) {
        return shared == null
            ? Optional.of(new InUse(home.root(), readPid(file)))
            : Optional.empty();
      }
    } catch (IOException e) {
      throw new DiskFailure("lock", home.lockFile(), e);
    } finally {
      probing.unlock();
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

  private static Optional<FileChannel> tryLockFile(Path file, Runnable beforeVisible)
      throws IOException {
    FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      if (channel.tryLock(0, 1, false) != null) {
        beforeVisible.run();
        for (int from = 1; from <= MAX_PADDING; from++) {
          if (channel.tryLock(from, PORTS - from, false) != null) {
            writePid(channel, ProcessHandle.current().pid(), from - 1);
            FileDisk.sync(channel, file);
            return Optional.of(channel);
          }
        }
      }
    } catch (IOException | RuntimeException failure) {
      channel.close();
      throw failure;
    }
    channel.close();
    return Optional.empty();
  }

  private static void writePid(FileChannel channel, long pid, int leastSize) throws IOException {
    String text = Strings.padEnd(pid + "\n", leastSize, '\n');
    channel.truncate(0);
    channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)), 0);
  }

  private static OptionalLong readPid(Path file) throws IOException {
    ByteBuffer text = ByteBuffer.allocate(PID_TEXT_LIMIT);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      channel.read(text, 0);
    } catch (NoSuchFileException deletedByItsHolder) {
      return OptionalLong.empty();
    }
    String pid = new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII).trim();
    return pid.matches("[0-9]{1,18}") ? OptionalLong.of(Digits.toLong(pid)) : OptionalLong.empty();
  }
}
