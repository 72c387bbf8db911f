package org.alphadelta.bench.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.alphadelta.core.Digits;
import org.alphadelta.core.MonotonicClock;

/**
 * A reading of cumulative CPU time from the operating system, in nanoseconds.
 *
 * @param measured the time of the processes under test
 * @param own the time of this process, which generates the load
 * @param machine the time of all processes; negative if {@code /proc/stat} does not exist
 * @param at when the reading was taken, on the monotonic clock
 */
public record ProcessorTime(long measured, long own, long machine, long at) {
  private static final Path STAT = Path.of("/proc/stat");
  private static final long NANOS_PER_TICK = 10_000_000L;

  /** The positions of the idle and iowait fields in the {@code cpu} line of {@code /proc/stat}. */
  private static final List<Integer> IDLE = List.of(3, 4);

  /**
   * The number of fields to read from the {@code cpu} line of {@code /proc/stat}: user, nice,
   * system, idle, iowait, irq, softirq and steal. The guest fields are skipped, because user time
   * already includes them.
   */
  private static final int NUMBERS = 8;

  public static ProcessorTime of(List<Long> pids) throws IOException {
    return new ProcessorTime(
        pids.stream().mapToLong(ProcessorTime::readCpuNanos).sum(),
        readCpuNanos(ProcessHandle.current().pid()),
        Files.exists(STAT) ? parseBusyNanos(Files.readAllLines(STAT).getFirst()) : -1,
        MonotonicClock.system().nanos());
  }

  private static long readCpuNanos(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().totalCpuDuration())
        .orElse(Duration.ZERO)
        .toNanos();
  }

  public static long parseBusyNanos(String line) {
    String[] words = line.trim().split("\\s+");
    long ticks = 0;
    for (int i = 0; i < NUMBERS; i++) {
      ticks += IDLE.contains(i) ? 0 : Digits.toLong(words[i + 1]);
    }
    return ticks * NANOS_PER_TICK;
  }

  /** Returns the wall-clock seconds since an earlier reading. */
  public double elapsedSeconds(ProcessorTime before) {
    return (at - before.at) / 1e9;
  }

  /**
   * Returns the CPU microseconds that the processes under test have used since an earlier reading.
   */
  public double usedCpuMicros(ProcessorTime before) {
    return (measured - before.measured) / 1e3;
  }

  /**
   * Returns the fraction of the machine's CPU that unrelated processes have used since an earlier
   * reading, or empty if that is unknown.
   */
  Optional<Double> otherProcessesShare(ProcessorTime before) {
    if (machine < 0) {
      return Optional.empty();
    }
    return Optional.of(
        Math.max(0, cpuShare(before, time -> time.machine - time.measured - time.own)));
  }

  /** Returns the fraction of the machine's CPU that one part has used since an earlier reading. */
  double cpuShare(ProcessorTime before, ToLongFunction<ProcessorTime> part) {
    double capacity = (double) (at - before.at) * Runtime.getRuntime().availableProcessors();
    return (part.applyAsLong(this) - part.applyAsLong(before)) / capacity;
  }
}
