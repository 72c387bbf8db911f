package org.alphadelta.bench.load;

import java.util.Arrays;

/** Collects durations in nanoseconds and computes percentiles. Not thread-safe. */
public final class Latencies {
  private static final double MILLI = 1e6;

  private long[] nanos = new long[1 << 12];
  private int count;

  public void add(long duration) {
    if (count == nanos.length) {
      nanos = Arrays.copyOf(nanos, 2 * count);
    }
    nanos[count++] = duration;
  }

  public void clear() {
    count = 0;
  }

  /** Returns the nearest-rank percentile in milliseconds, or 0 if there are no samples. */
  public double percentileMillis(int percent) {
    if (count == 0) {
      return 0;
    }
    long[] sorted = Arrays.copyOf(nanos, count);
    Arrays.sort(sorted);
    int rank = Math.max(1, (int) Math.ceil(count * percent / 100.0));
    return sorted[rank - 1] / MILLI;
  }
}
