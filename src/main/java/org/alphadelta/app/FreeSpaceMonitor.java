package org.alphadelta.app;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.alphadelta.store.disk.FreeSpaceCheck;

/** Looks at the room on the disk while a node runs, and warns before it ends. */
final class FreeSpaceMonitor {
  /** Often, because a disk fills as fast as any process writes to it. */
  private static final Duration LOOK_EVERY = Duration.ofMillis(50);

  private FreeSpaceMonitor() {}

  /** {@code stop} hears why the node cannot go on. */
  static void start(ActorSystem<?> system, FreeSpaceCheck room, Consumer<String> stop) {
    AtomicBoolean low = new AtomicBoolean();
    system
        .scheduler()
        .scheduleWithFixedDelay(
            Duration.ZERO,
            LOOK_EVERY,
            () -> {
              Optional<String> warning = room.warning();
              if (low.getAndSet(warning.isPresent()) != warning.isPresent()) {
                system.log().warn(warning.orElse("the disk has room again"));
              }
              room.shortage().ifPresent(stop);
            },
            system.executionContext());
  }
}
