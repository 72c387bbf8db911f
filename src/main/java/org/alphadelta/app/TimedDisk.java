package org.alphadelta.app;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.metrics.DiskMetrics;
import org.alphadelta.node.metrics.DiskMetrics.Store;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.DiskFile;

/**
 * A disk that records the duration of each sync in the node's metrics.
 *
 * @param failed receives each failed write or sync, before the caller does
 */
record TimedDisk(Disk disk, DiskMetrics metrics, MonotonicClock clock, Consumer<DiskFailure> failed)
    implements Disk {
  @Override
  public DiskFile open(Path file) {
    return new TimedFile(disk.open(file), storeKindOf(file), this);
  }

  @Override
  public DiskFile create(Path file) {
    return new TimedFile(disk.create(file), storeKindOf(file), this);
  }

  private static Store storeKindOf(Path file) {
    String name = String.valueOf(file.getFileName());
    if (name.startsWith("consensus.log")) {
      return Store.CONSENSUS_LOG;
    }
    return name.endsWith(".state") ? Store.SIGN_STATE : Store.OTHER;
  }

  private void timeSync(Store store, Runnable sync) {
    long start = clock.nanos();
    runAndReportFailure(sync);
    metrics.recordSync(store, clock.nanos() - start);
  }

  private void runAndReportFailure(Runnable call) {
    try {
      call.run();
    } catch (DiskFailure failure) {
      failed.accept(failure);
      throw failure;
    }
  }

  @Override
  public void syncDirectory(Path directory) {
    timeSync(Store.OTHER, () -> disk.syncDirectory(directory));
  }

  @Override
  public boolean exists(Path path) {
    return disk.exists(path);
  }

  @Override
  public List<String> list(Path directory) {
    return disk.list(directory);
  }

  @Override
  public List<String> list(Path directory, Predicate<String> wanted) {
    return disk.list(directory, wanted);
  }

  @Override
  public void mkdirs(Path directory) {
    disk.mkdirs(directory);
  }

  @Override
  public void rename(Path from, Path to) {
    disk.rename(from, to);
  }

  @Override
  public void delete(Path file) {
    disk.delete(file);
  }

  @Override
  public Optional<Bytes> read(Path file, int limit) {
    return disk.read(file, limit);
  }

  private record TimedFile(DiskFile file, Store store, TimedDisk timer) implements DiskFile {
    @Override
    public void sync() {
      timer.timeSync(store, file::sync);
    }

    @Override
    public long size() {
      return file.size();
    }

    @Override
    public Bytes read(long position, int length) {
      return file.read(position, length);
    }

    @Override
    public void write(long position, Bytes content) {
      timer.runAndReportFailure(() -> file.write(position, content));
    }

    @Override
    public void append(Bytes content) {
      timer.runAndReportFailure(() -> file.append(content));
    }

    @Override
    public void truncate(long size) {
      file.truncate(size);
    }

    @Override
    public void close() {
      file.close();
    }
  }
}
