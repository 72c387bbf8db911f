package org.alphadelta.app;

import akka.actor.typed.ActorSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.alphadelta.store.disk.FreeSpaceCheck;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the free disk space while a node runs. It logs a warning when space is low, and stops the
 * node before the disk is full.
 */
final class FreeSpaceMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(FreeSpaceMonitor.class);

  /**
   * How often the free disk space is checked. The interval is short, because another process can
   * fill the disk quickly.
   */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private FreeSpaceMonitor() {}

  /** Starts polling each volume. {@code stop} receives the reason when too little space is left. */
  static void start(ActorSystem<?> system, FreeSpaceCheck freeSpace, Consumer<String> stop) {
    for (Path folder : freeSpace.folders()) {
      watch(system, folder, new FreeSpaceCheck(folder, freeSpace.warnBelowMib()), stop);
    }
  }

  private static void watch(
      ActorSystem<?> system, Path folder, FreeSpaceCheck freeSpace, Consumer<String> stop) {
    AtomicBoolean low = new AtomicBoolean();
    system
        .scheduler()
        .scheduleWithFixedDelay(
            Duration.ZERO,
            POLL_INTERVAL,
            () -> {
              Optional<String> warning = freeSpace.warning();
              if (low.getAndSet(warning.isPresent()) != warning.isPresent()) {
                LOG.warn(warning.orElse("The disk of " + folder + " has enough free space again."));
              }
              freeSpace.shortage().ifPresent(stop);
            },
            system.executionContext());
  }
}
