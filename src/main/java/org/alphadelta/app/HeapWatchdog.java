package org.alphadelta.app;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.MonotonicClock;

/**
 * Halts the process when it spends nearly all its time on garbage collection. A nearly full heap
 * can run for a long time without a failed allocation, so {@code -XX:+ExitOnOutOfMemoryError} is
 * not enough. Its thread also polls {@link HeapSizing}.
 */
final class HeapWatchdog implements AutoCloseable {
  /**
   * The exit code with which the watchdog halts the process. The JVM uses the same code when it
   * runs out of memory, and a service manager then restarts the node.
   */
  static final int EXIT_CODE = 3;

  static final String THREAD = "heap-watch";

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * The process halts after this many consecutive samples in which garbage collection took more
   * than {@link #MAX_PERCENT} percent of the time.
   */
  private static final int SAMPLES = 10;

  private static final int MAX_PERCENT = 80;

  private final List<GarbageCollectorMXBean> collectors =
      ManagementFactory.getGarbageCollectorMXBeans();
  private final MonotonicClock clock = MonotonicClock.system();
  private final Consumer<String> say;

  private final Thread thread =
      Thread.ofPlatform().daemon().name(THREAD).unstarted(this::haltWhenThrashing);

  private HeapWatchdog(Consumer<String> say) {
    this.say = say;
  }

  /**
   * Starts a thread that halts the process if garbage collection takes nearly all its time. Close
   * the watchdog when the node stops, because the process may go on to do other work.
   */
  static HeapWatchdog start(Consumer<String> say) {
    HeapWatchdog watch = new HeapWatchdog(say);
    watch.thread.start();
    return watch;
  }

  @Override
  public void close() {
    thread.interrupt();
  }

  private void haltWhenThrashing() {
    try {
      Optional<HeapSizing> sizing = HeapSizing.ofThisProcess(clock);
      int samples = 0;
      while (samples < SAMPLES) {
        sizing.ifPresent(HeapSizing::collectIfDue);
        long begin = clock.millis();
        long collected = totalGcMillis();
        Thread.sleep(POLL_INTERVAL);
        long share = 100 * (totalGcMillis() - collected) / (clock.millis() - begin);
        samples = share > MAX_PERCENT ? samples + 1 : 0;
      }
      say.accept(
          "out of heap space: garbage collection took more than "
              + MAX_PERCENT
              + " % of the last "
              + SAMPLES
              + " s. Restart with a larger -Xmx in ADN_JAVA_OPTS.");
      Runtime.getRuntime().halt(EXIT_CODE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private long totalGcMillis() {
    return collectors.stream().mapToLong(GarbageCollectorMXBean::getCollectionTime).sum();
  }
}
