package org.alphadelta.app;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.alphadelta.core.MonotonicClock;

/**
 * Ends a process that does little but collect garbage. A heap that is nearly full fails no
 * allocation for a long time, so that {@code -XX:+ExitOnOutOfMemoryError} does not help.
 */
final class HeapWatchdog implements AutoCloseable {
  /** As the JVM does when an allocation fails; a service manager starts the node again. */
  static final int EXIT_CODE = 3;

  static final String THREAD = "heap-watch";

  private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

  /** Looks in a row, each with a greater share of collections than allowed. */
  private static final int LOOKS = 10;

  private static final int MOST_PERCENT = 80;

  private final List<GarbageCollectorMXBean> collectors =
      ManagementFactory.getGarbageCollectorMXBeans();
  private final MonotonicClock clock = MonotonicClock.system();
  private final Consumer<String> say;

  private final Thread thread = Thread.ofPlatform().daemon().name(THREAD).unstarted(this::watch);

  private HeapWatchdog(Consumer<String> say) {
    this.say = say;
  }

  /** Watches until it is closed: a process that has run a node may go on with other work. */
  static HeapWatchdog start(Consumer<String> say) {
    HeapWatchdog watch = new HeapWatchdog(say);
    watch.thread.start();
    return watch;
  }

  @Override
  public void close() {
    thread.interrupt();
  }

  private void watch() {
    try {
      int looks = 0;
      while (looks < LOOKS) {
        long begin = clock.millis();
        long collected = collectingMillis();
        Thread.sleep(LOOK_EVERY);
        long share = 100 * (collectingMillis() - collected) / (clock.millis() - begin);
        looks = share > MOST_PERCENT ? looks + 1 : 0;
      }
      say.accept(
          "java heap: found more than "
              + MOST_PERCENT
              + " % of the time spent on collections for "
              + LOOKS
              + " s, expected room; start with a larger -Xmx in ADN_JAVA_OPTS");
      Runtime.getRuntime().halt(EXIT_CODE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private long collectingMillis() {
    return collectors.stream().mapToLong(GarbageCollectorMXBean::getCollectionTime).sum();
  }
}
