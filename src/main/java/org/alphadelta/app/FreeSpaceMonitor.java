package org.alphadelta.app;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.alphadelta.health.HealthSnapshot;
import org.alphadelta.health.MachineGauges;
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

  private final FreeSpaceCheck freeSpace;
  private volatile List<HealthSnapshot.Volume> volumes;

  FreeSpaceMonitor(FreeSpaceCheck freeSpace) {
    this.freeSpace = freeSpace;
    this.volumes = MachineGauges.volumes(freeSpace);
  }

  /** Returns the last measurement, so that the status does not hang with a disk. */
  List<HealthSnapshot.Volume> volumes() {
    return volumes;
  }

  /** Starts polling each volume. {@code stop} receives the reason when too little space is left. */
  void start(ActorSystem<?> system, Consumer<String> stop) {
    system
        .scheduler()
        .scheduleWithFixedDelay(
            Duration.ZERO,
            POLL_INTERVAL,
            () -> {
              volumes = MachineGauges.volumes(freeSpace);
              if (volumes.stream().anyMatch(one -> one.freeMib() < FreeSpaceCheck.FLOOR_MIB)) {
                freeSpace.shortage().ifPresent(stop);
              }
            },
            system.executionContext());
  }
}
