package org.alphadelta.storage.disk;

import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Bytes;

/**
 * Keeps a bounded number of files open for reading. Thread-safe. No two readers share a handle,
 * because an interrupt of one would close it under the other.
 */
public final class OpenFiles implements AutoCloseable {
  private record Handle(Path path, DiskFile file, long generation) {}

  private final Disk disk;
  private final int maxIdle;

  /** The handles that nobody uses, the most recently used first. */
  private final List<Handle> idle = new ArrayList<>();

  private volatile long generation;
  private volatile boolean isClosed;

  /** Creates a pool that holds at most {@code maxIdle} handles besides those of running reads. */
  public OpenFiles(Disk disk, int maxIdle) {
    this.disk = disk;
    this.maxIdle = maxIdle;
  }

  /** Like {@link DiskFile#read}, with the errors of {@link #read(Path, Function)}. */
  public Bytes read(Path path, long position, int length) {
    return read(path, file -> file.read(position, length));
  }

  /**
   * Lends an open file to {@code reading}. After an interrupt it is repeated, and the thread stays
   * interrupted, so a failure is always the file's.
   *
   * @throws DiskFailure if the file is missing or cannot be read
   * @throws StoreClosed after {@link #close}
   */
  public <T> T read(Path path, Function<DiskFile, T> reading) {
    boolean interrupted = false;
    try {
      while (true) {
        interrupted |= Thread.interrupted();
        try {
          return readOnce(path, reading);
        } catch (DiskFailure failure) {
          if (!(failure.getCause() instanceof ClosedByInterruptException)) {
            throw failure;
          }
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private <T> T readOnce(Path path, Function<DiskFile, T> reading) {
    long current = generation;
    if (isClosed) {
      throw new StoreClosed(path);
    }
    Handle handle =
        takeIdleHandle(path).orElseGet(() -> new Handle(path, openToRead(path), current));
    Optional<Handle> surplus = Optional.of(handle);
    try {
      T result = reading.apply(handle.file());
      surplus = returnHandle(handle);
      return result;
    } finally {
      surplus.ifPresent(unused -> unused.file().close());
    }
  }

  /** The copy of a write-protected home has hard links, which are write-protected too. */
  private DiskFile openToRead(Path path) {
    return disk instanceof FileDisk real ? real.openToRead(path) : disk.open(path);
  }

  private synchronized Optional<Handle> takeIdleHandle(Path path) {
    for (int i = 0; i < idle.size(); i++) {
      if (idle.get(i).path().equals(path)) {
        return Optional.of(idle.remove(i));
      }
    }
    return Optional.empty();
  }

  /** Returns the handle that must be closed, if any. */
  private synchronized Optional<Handle> returnHandle(Handle handle) {
    if (handle.generation() != generation) {
      return Optional.of(handle);
    }
    idle.addFirst(handle);
    return idle.size() > maxIdle ? Optional.of(idle.removeLast()) : Optional.empty();
  }

  /**
   * Closes all handles, those of running reads when they end. Later reads open their files again.
   * Call it after deleting or replacing a file.
   */
  public void closeHandles() {
    invalidateHandles().forEach(handle -> handle.file().close());
  }

  private synchronized List<Handle> invalidateHandles() {
    long next = generation + 1;
    generation = next;
    List<Handle> all = List.copyOf(idle);
    idle.clear();
    return all;
  }

  @Override
  public void close() {
    isClosed = true;
    closeHandles();
  }
}
