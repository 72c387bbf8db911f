package org.alphadelta.app;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.util.function.Consumer;
import org.alphadelta.store.disk.FreeSpaceCheck;

/**
 * Stops a running node before its disk is full. The condition {@code disk-low} warns long before.
 */
final class FreeSpaceMonitor {
  /**
   * How often the free disk space is checked. The interval is short, because another process can
   * fill the disk quickly.
   */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private FreeSpaceMonitor() {}

  /** Starts polling each volume. {@code stop} receives the reason when too little space is left. */
  static void start(ActorSystem<?> system, FreeSpaceCheck freeSpace, Consumer<String> stop) {
    system
        .scheduler()
        .scheduleWithFixedDelay(
            Duration.ZERO,
            POLL_INTERVAL,
            () -> freeSpace.shortage().ifPresent(stop),
            system.executionContext());
  }
}
