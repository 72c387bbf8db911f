package org.alphadelta.storage.conversion;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Underway;
import org.alphadelta.storage.disk.Volumes;

/**
 * Runs the steps that a directory needs. There is no way back, so all that could stop a step is
 * checked first, while the earlier release can still open the directory.
 *
 * <p>The number in the {@link FormatFile} chooses no step. It rises before the first step, to keep
 * earlier releases out, so a directory with the newest number may still need any of them.
 */
public final class Conversion {
  private static final long MIB = 1 << 20;

  private final Disk disk;
  private final HomeLayout home;
  private final List<Step> row;
  private final ToLongFunction<Path> freeBytes;

  private Conversion(Disk disk, HomeLayout home, List<Step> row, ToLongFunction<Path> freeBytes) {
    this.disk = disk;
    this.home = home;
    this.row = row;
    this.freeBytes = freeBytes;
  }

  /** Returns the conversion of a node's home or of an archive. A home's archive is not included. */
  public static Conversion ofHome(Disk disk, HomeLayout home) {
    List<Step> row =
        new HomeView(home).stores().stream().flatMap(store -> stepsOf(store).stream()).toList();
    return new Conversion(disk, home, row, Volumes::freeBytes);
  }

  /** Returns the conversion of a signer's directory; see {@link PermissionFolders}. */
  public static Conversion ofSigner(
      Disk disk, HomeLayout home, Runnable checkState, Runnable writeState) {
    return new Conversion(
        disk,
        home,
        List.of(new PermissionFolders(home, checkState, writeState)),
        Volumes::freeBytes);
  }

  private static List<Step> stepsOf(StoreFiles store) {
    return List.of(
        new PagesToFiles(store), new BlocksToSegments(store), new OldRecordRemoval(store));
  }

  Conversion withFreeBytes(long bytes) {
    return new Conversion(disk, home, row, folder -> bytes);
  }

  /** Returns whether any step is due. It changes no file. */
  public boolean isDue() {
    return row.stream().anyMatch(Step::isDue);
  }

  /** Returns the free bytes that the due steps need. It reads all their data, and changes none. */
  public long measureBytesToWrite() {
    return row.stream()
        .filter(Step::isDue)
        .mapToLong(step -> step.measureBytesToWrite(new Progress(step.folder(), line -> {})))
        .sum();
  }

  /** Like {@link #run(Consumer)}, with the progress in the log. */
  public void run() {
    if (run(LogCode.STORAGE_CONVERTING::log)) {
      LogCode.STORAGE_CONVERTED.log("{} has the format of this version", home.root());
    }
  }

  /**
   * Raises the format, and runs each step that is due. The caller holds the directory's lock, and
   * signs nothing until this returns. After a crash, the next call continues.
   *
   * @return whether any step was due
   * @throws StoreDamage if a step's files are damaged. Nothing is changed then.
   * @throws OperatorError with exit code 12, likewise, if a disk has too little space
   */
  public boolean run(Consumer<String> progress) {
    List<Step> due = row.stream().filter(Step::isDue).toList();
    if (due.isEmpty()) {
      new FormatFile(home).raiseToCurrent(disk);
      return false;
    }
    progress.accept("converting " + home.root() + ", which an earlier version has written");
    // On a failed disk, a compaction of the native engine may never return. The watchdog logs that.
    try (Underway work = Underway.beginLongWork("the conversion of an earlier version's files")) {
      requireRoom(due, progress);
      due.forEach(step -> step.check(createProgress(step, progress)));
      new FormatFile(home).raiseToCurrent(disk);
      runDueSteps(progress);
    }
    return true;
  }

  /** Like {@link #run()}, for the private copy of a store, which may share a node's disk. */
  static void runOnCopy(StoreFiles copy) {
    var conversion =
        new Conversion(
            new FileDisk(), new HomeLayout(copy.directory()), stepsOf(copy), Volumes::freeBytes);
    conversion.requireRoom(conversion.row.stream().filter(Step::isDue).toList(), line -> {});
    conversion.runDueSteps(line -> {});
  }

  /** One step can make the next one due. */
  private void runDueSteps(Consumer<String> progress) {
    for (Step step : row) {
      if (step.isDue()) {
        step.run(disk, createProgress(step, progress));
      }
    }
  }

  /** The old files may be linked elsewhere, so their space does not count as freed. */
  private void requireRoom(List<Step> due, Consumer<String> progress) {
    Map<Object, Long> needed = new HashMap<>();
    List<Step> writing = new ArrayList<>();
    for (Step step : due) {
      long bytes = step.measureBytesToWrite(createProgress(step, progress));
      if (bytes > 0) {
        needed.merge(Volumes.volumeId(step.folder()), bytes, Long::sum);
        writing.add(step);
      }
    }
    for (Step step : writing) {
      long bytes = needed.getOrDefault(Volumes.volumeId(step.folder()), 0L);
      long neededMib = Math.ceilDiv(bytes, MIB) + FreeSpaceCheck.SPARE_MIB;
      long freeMib = freeBytes.applyAsLong(step.folder()) / MIB;
      if (freeMib < neededMib) {
        throw new OperatorError(
            ExitCode.NO_ROOM,
            lenientFormat(
                "Converting the files of an earlier version needs %s MiB on the disk of %s, which has %s MiB free. Free some space and try again; see docs/reference/formats.md.",
                neededMib, step.folder(), freeMib));
      }
    }
  }

  private Progress createProgress(Step step, Consumer<String> lines) {
    return new Progress(home.root().relativize(step.folder()), lines);
  }
}
