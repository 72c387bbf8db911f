package org.alphadelta.app;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.Optional;
import org.alphadelta.core.MonotonicClock;

/**
 * Makes a node's memory follow its live data and its load, and not {@code -Xmx}. The serial
 * collector sizes the heap only in a full collection, and that of Java 25 begins none until the
 * whole heap is full. So this class begins them. Not thread-safe.
 *
 * <ul>
 *   <li>Under load, garbage gathers in the old generation. Collecting it also gives the young
 *       generation the size that {@code conf/jvm.options} asks for.
 *   <li>After a quiet minute, one collection returns the room that the load has taken. It is
 *       repeated when the old generation has grown by an eighth.
 * </ul>
 */
final class HeapSizing {
  /** The old generation may grow by this many bytes, or by half if that is more. */
  private static final long MIN_GROWTH_BYTES = 40L << 20;

  /** The node runs this many times as long as a collection took, before the next one. */
  private static final int REST_FACTOR = 8;

  private static final long QUIET_MILLIS = 60_000;

  /** A quiet minute allocates less. An idle validator of four allocates a fifth of this. */
  private static final long QUIET_BYTES = 300L << 20;

  /** The JVM's heap. Both kinds of collection pause every thread. */
  interface Heap {
    long oldGenerationUsedBytes();

    /** The young generation follows this size. */
    long oldGenerationSizeBytes();

    /** Returns the sum of all objects that the process has ever created. */
    long allocatedBytes();

    void collect();

    void collectAndShrink();
  }

  private final Heap heap;
  private final MonotonicClock clock;
  private long liveBytes;
  private long restUntilMillis = Long.MIN_VALUE;
  private long minuteEndMillis;
  private long allocatedBeforeMinuteBytes;
  private long shrunkBytes;

  HeapSizing(Heap heap, MonotonicClock clock) {
    this.heap = heap;
    this.clock = clock;
    beginMinute();
  }

  /** Returns empty if the operator has chosen another collector, which has its own rules. */
  static Optional<HeapSizing> ofThisProcess(MonotonicClock clock) {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getName().equals("Tenured Gen"))
        .findFirst()
        .map(old -> new HeapSizing(new SerialHeap(old), clock));
  }

  /** Runs a full collection if one is due. Call it about once a second. */
  void collectIfDue() {
    long used = heap.oldGenerationUsedBytes();
    liveBytes = Math.min(liveBytes, used); // The JVM may have collected by itself.
    long begin = clock.millis();
    if (used - liveBytes > Math.max(MIN_GROWTH_BYTES, liveBytes / 2) && begin >= restUntilMillis) {
      heap.collect();
      liveBytes = heap.oldGenerationUsedBytes();
      shrunkBytes = 0;
      long end = clock.millis();
      restUntilMillis = end + REST_FACTOR * (end - begin);
    } else if (begin >= minuteEndMillis) {
      boolean wasQuiet = heap.allocatedBytes() - allocatedBeforeMinuteBytes < QUIET_BYTES;
      if (wasQuiet && heap.oldGenerationSizeBytes() > shrunkBytes + shrunkBytes / 8) {
        heap.collectAndShrink();
        shrunkBytes = heap.oldGenerationSizeBytes();
      }
      beginMinute();
    }
  }

  private void beginMinute() {
    minuteEndMillis = clock.millis() + QUIET_MILLIS;
    allocatedBeforeMinuteBytes = heap.allocatedBytes();
  }

  private record SerialHeap(MemoryPoolMXBean old) implements Heap {
    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";

    @Override
    public long oldGenerationUsedBytes() {
      return old.getUsage().getUsed();
    }

    @Override
    public long oldGenerationSizeBytes() {
      return old.getUsage().getCommitted();
    }

    @Override
    public long allocatedBytes() {
      return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getTotalThreadAllocatedBytes();
    }

    @Override
    public void collect() {
      System.gc();
    }

    /**
     * Leaves a twentieth of the old generation free. The JVM refuses a minimum above the maximum.
     */
    @Override
    public void collectAndShrink() {
      var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      String min = jvm.getVMOption(MIN_FREE).getValue();
      String max = jvm.getVMOption(MAX_FREE).getValue();
      jvm.setVMOption(MIN_FREE, "0");
      jvm.setVMOption(MAX_FREE, "5");
      collect();
      jvm.setVMOption(MAX_FREE, max);
      jvm.setVMOption(MIN_FREE, min);
    }
  }
}
