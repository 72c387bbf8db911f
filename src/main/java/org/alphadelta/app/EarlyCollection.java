package org.alphadelta.app;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.alphadelta.core.MonotonicClock;

/**
 * Collects the old generation before it is full, so that a node's memory follows its live data and
 * not {@code -Xmx}. The serial collector of Java 25 first fills the whole heap, and evicted cache
 * entries are enough to do that. Not thread-safe.
 */
final class EarlyCollection {
  /** The old generation may grow by this many bytes, or by half if that is more. */
  private static final long MIN_GROWTH_BYTES = 40L << 20;

  /** The node runs this many times as long as a collection took, before the next one. */
  private static final int REST_FACTOR = 8;

  private final LongSupplier oldBytes;
  private final Runnable collect;
  private final MonotonicClock clock;
  private long liveBytes = MIN_GROWTH_BYTES;
  private long restUntilMillis = Long.MIN_VALUE;

  EarlyCollection(LongSupplier oldBytes, Runnable collect, MonotonicClock clock) {
    this.oldBytes = oldBytes;
    this.collect = collect;
    this.clock = clock;
  }

  /** Returns empty if the operator has chosen another collector, which has its own rules. */
  static Optional<EarlyCollection> ofThisProcess(MonotonicClock clock) {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getName().equals("Tenured Gen")) {
        return Optional.of(new EarlyCollection(() -> pool.getUsage().getUsed(), System::gc, clock));
      }
    }
    return Optional.empty();
  }

  /** Runs a full collection if one is due. That pauses every thread. */
  void runFullGcIfDue() {
    long used = oldBytes.getAsLong();
    // The JVM may have collected by itself. The lower bound spares a small node any collection.
    liveBytes = Math.max(MIN_GROWTH_BYTES, Math.min(liveBytes, used));
    long begin = clock.millis();
    if (used - liveBytes > Math.max(MIN_GROWTH_BYTES, liveBytes / 2) && begin >= restUntilMillis) {
      collect.run();
      liveBytes = oldBytes.getAsLong();
      long end = clock.millis();
      restUntilMillis = end + REST_FACTOR * (end - begin);
    }
  }
}
