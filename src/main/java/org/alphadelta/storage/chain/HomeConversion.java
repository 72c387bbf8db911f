package org.alphadelta.storage.chain;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.disk.Underway;
import org.alphadelta.storage.disk.Volumes;

/**
 * Brings a home to this build's format at its first start. There is no way back, so all that could
 * stop the conversion is checked while the old release can still open the home.
 */
public final class HomeConversion {
  private static final long MIB = 1 << 20;
  private static final Duration REPORT_EVERY = Duration.ofSeconds(10);

  private final Disk disk;
  private final HomeLayout home;
  private final ToLongFunction<Path> freeBytes;
  private final Consumer<String> progress;

  public HomeConversion(Disk disk, HomeLayout home) {
    this(disk, home, Volumes::freeBytes, line -> LogCode.STORAGE_CONVERTING.log("{}", line));
  }

  HomeConversion(
      Disk disk, HomeLayout home, ToLongFunction<Path> freeBytes, Consumer<String> progress) {
    this.disk = disk;
    this.home = home;
    this.freeBytes = freeBytes;
    this.progress = progress;
  }

  /**
   * Raises the format, and converts each store that needs it. The caller holds the home's lock.
   * After a crash, the next call continues.
   *
   * @param indexesAccounts whether to build the index by account too
   * @throws StoreDamage if such a store is damaged. Nothing is changed then.
   * @throws OperatorError with exit code 12, likewise, if the disk has too little space
   */
  public void run(boolean indexesAccounts) {

    List<StoreFiles> due = findUnconvertedStores();
    if (!due.isEmpty()) {
      progress.accept(
          lenientFormat(
              "checking the %s block stores of %s before their conversion to format %s",
              due.size(), home.root(), FormatFile.CURRENT));
    }
    requireRoom(due);
    FormatFile format = new FormatFile(home);
    if (format.requireReadable() < FormatFile.CURRENT) {
      // Later it would only delay a conversion that verifies all that it reads.
      due.forEach(this::requireUndamaged);
      format.raiseToCurrent(disk);
    }
    Retention retention = Retention.STANDARD.withAccountIndex(indexesAccounts);
    for (StoreFiles store : due) {
      // On a failed disk, a compaction of the native engine may never return. The watchdog logs
      // that.
      try (Underway work = Underway.beginLongWork("the conversion of a block store")) {
        LevelBlockStore.open(disk, store.directory(), retention, damage -> {}, new Report(store))
            .close();
      }
    }
    if (!due.isEmpty()) {
      LogCode.STORAGE_CONVERTED.log(
          "{} is converted to format {}", home.root(), FormatFile.CURRENT);
    }
  }

  /**
   * Converts the archive of a node that reads it, unless another process is serving it. A failure
   * is only logged, because the node can also convert the copies that it reads, after each start.
   */
  public void convertArchiveIfUnlocked() {
    try {
      if (!findUnconvertedStores().isEmpty() && HomeLock.findHolder(home).isEmpty()) {
        try (HomeLock lock = HomeLock.acquire(home)) {
          run(true);
        }
      }
    } catch (OperatorError | UnsafeState | DiskFailure failure) {
      LogCode.STORAGE_WRITE_FAILED.log("the archive is not converted: {}", failure.getMessage());
    }
  }

  /**
   * Call this before opening the copy of a store. That converts an old one, perhaps on the disk of
   * a running node.
   *
   * @throws OperatorError with exit code 12 if the disk has too little space
   */
  public static void requireRoomForCopy(Path copy) {
    StoreFiles store = new StoreFiles(copy);
    if (store.needsConversion()) {
      requireFree(store, store.freeBytesNeededToConvert(() -> {}), Volumes.freeBytes(copy));
    }
  }

  private void requireUndamaged(StoreFiles store) {
    Runnable onRecord = new Report(store).createCounter("verifying records");
    store.check(database -> RecordAudit.check(database, onRecord)).requireUndamaged();
  }

  private List<StoreFiles> findUnconvertedStores() {
    return new HomeView(home).stores().stream().filter(StoreFiles::needsConversion).toList();
  }

  /** The old records may be linked elsewhere, so their space does not count as freed. */
  private void requireRoom(List<StoreFiles> due) {
    Map<Object, Long> needed = new HashMap<>();
    due.forEach(
        store ->
            needed.merge(
                Volumes.volumeId(store.directory()),
                store.freeBytesNeededToConvert(
                    new Report(store).createCounter("measuring records")),
                Long::sum));
    for (StoreFiles store : due) {
      requireFree(
          store,
          needed.getOrDefault(Volumes.volumeId(store.directory()), 0L),
          freeBytes.applyAsLong(store.directory()));
    }
  }

  private static void requireFree(StoreFiles store, long neededBytes, long freeBytes) {
    long neededMib = Math.ceilDiv(neededBytes, MIB) + FreeSpaceCheck.SPARE_MIB;
    if (freeBytes / MIB < neededMib) {
      throw new OperatorError(
          ExitCode.NO_ROOM,
          lenientFormat(
              "Converting the blocks of an earlier release needs %s MiB on the disk of %s, which has %s MiB free. Free some space and try again; see docs/reference/formats.md.",
              neededMib, store.directory(), freeBytes / MIB));
    }
  }

  /** Reports the beginning of each step, and then every {@link #REPORT_EVERY}. */
  private final class Report implements BlockConversion.Progress {
    private final Path name;
    private String lastStep = "";
    private long lastNanos;

    Report(StoreFiles store) {
      this.name = home.root().relativize(store.directory());
    }

    /** Returns what to run for each item of a step whose length is not known. */
    Runnable createCounter(String step) {
      AtomicLong done = new AtomicLong();
      return () -> report(step, done.getAndIncrement(), 0);
    }

    @Override
    public void report(String step, long done, long total) {
      long now = MonotonicClock.system().nanos();
      if (!step.equals(lastStep) || now - lastNanos >= REPORT_EVERY.toNanos()) {
        lastStep = step;
        lastNanos = now;
        progress.accept(
            lenientFormat(
                "%s: %s, %s %s", name, step, done, total == 0 ? "so far" : "of " + total));
      }
    }
  }
}
