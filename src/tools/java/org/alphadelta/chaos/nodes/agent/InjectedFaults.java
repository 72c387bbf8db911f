package org.alphadelta.chaos.nodes.agent;

import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import org.alphadelta.chaos.fault.Machine.DiskCall;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.Underway;

/**
 * The faults that are switched on inside a node's process, with the disk and the clock that suffer
 * them. LevelDB does its own file operations, which are not affected. Thread-safe.
 */
final class InjectedFaults {

  private final Map<String, Signal.Fault> on = new ConcurrentSkipListMap<>();
  private final Set<String> reportedJumps = ConcurrentHashMap.newKeySet();
  private final BiConsumer<String, String> fired;
  private final Runnable halt;

  /**
   * Creates the faults, all switched off.
   *
   * @param fired receives the rule and what it does, before the node sees the effect
   * @param halt ends the process at once
   */
  InjectedFaults(BiConsumer<String, String> fired, Runnable halt) {
    this.fired = fired;
    this.halt = halt;
  }

  void onSignal(Signal signal) {
    if (signal instanceof Signal.Fault fault) {
      on.put(fault.rule(), fault);
    } else if (signal instanceof Signal.Lift(String rule)) {
      on.remove(rule);
      reportedJumps.remove(rule);
    }
  }

  InstantSource wrapClock(InstantSource real) {
    return () -> real.instant().plusMillis(reportAndSumJumpsMillis());
  }

  private long reportAndSumJumpsMillis() {
    long millis = 0;
    for (Signal.ShiftClock jump : faultsOf(Signal.ShiftClock.class)) {
      if (reportedJumps.add(jump.rule())) {
        fired.accept(jump.rule(), "shifts the clock by " + jump.byMillis() + " ms");
      }
      millis += jump.byMillis();
    }
    return millis;
  }

  Disk wrapDisk(Disk real) {
    return new FaultedDisk(real);
  }

  private <T extends Signal.Fault> List<T> faultsOf(Class<T> type) {
    return on.values().stream().filter(type::isInstance).map(type::cast).toList();
  }

  private void throwIfFailing(DiskCall call, String operation, Path path) {
    List<Signal.FailDisk> rules =
        faultsOf(Signal.FailDisk.class).stream().filter(one -> one.calls().contains(call)).toList();
    if (!rules.isEmpty()) {
      rules.forEach(
          rule -> fired.accept(rule.rule(), "fails to " + operation + " " + path.getFileName()));
      throw new DiskFailure(operation, path, rules.getFirst().reason());
    }
  }

  private void injectSyncDelayOrFailure(Path path) {
    for (Signal.DelaySyncs slow : faultsOf(Signal.DelaySyncs.class)) {
      fired.accept(slow.rule(), "delays the sync of " + path.getFileName());
      // The node's watchdog must see the delay as a part of the call, as with a real disk.
      try (Underway call = Underway.beginDiskCall(path)) {
        Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(slow.byMillis()));
      }
    }
    throwIfFailing(DiskCall.SYNC, "sync", path);
  }

  private final class FaultedDisk implements Disk {
    private final Disk real;

    FaultedDisk(Disk real) {
      this.real = real;
    }

    @Override
    public DiskFile open(Path file) {
      return new FaultedFile(real.open(file), file);
    }

    @Override
    public DiskFile create(Path file) {
      throwIfFailing(DiskCall.WRITE, "create", file);
      return new FaultedFile(real.create(file), file);
    }

    @Override
    public boolean exists(Path path) {
      return real.exists(path);
    }

    @Override
    public List<String> list(Path directory) {
      return real.list(directory);
    }

    @Override
    public void mkdirs(Path directory) {
      real.mkdirs(directory);
    }

    @Override
    public void rename(Path from, Path to) {
      real.rename(from, to);
    }

    @Override
    public void syncDirectory(Path directory) {
      injectSyncDelayOrFailure(directory);
      real.syncDirectory(directory);
    }

    @Override
    public void delete(Path file) {
      real.delete(file);
    }
  }

  private final class FaultedFile implements DiskFile {
    private final DiskFile real;
    private final Path path;

    FaultedFile(DiskFile real, Path path) {
      this.real = real;
      this.path = path;
    }

    @Override
    public long size() {
      return real.size();
    }

    @Override
    public Bytes read(long position, int length) {
      throwIfFailing(DiskCall.READ, "read", path);
      return real.read(position, length);
    }

    @Override
    public void write(long position, Bytes content) {
      throwIfFailing(DiskCall.WRITE, "write", path);
      List<Signal.TearWrite> tearing = faultsOf(Signal.TearWrite.class);
      if (tearing.isEmpty()) {
        real.write(position, content);
        return;
      }
      tearing.forEach(rule -> fired.accept(rule.rule(), "tears a write to " + path.getFileName()));
      real.write(position, content.slice(0, content.length() / 2));
      halt.run();
    }

    @Override
    public void truncate(long size) {
      real.truncate(size);
    }

    @Override
    public void sync() {
      injectSyncDelayOrFailure(path);
      real.sync();
    }

    @Override
    public void close() {
      real.close();
    }
  }
}
