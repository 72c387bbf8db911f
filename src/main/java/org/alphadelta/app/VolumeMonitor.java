package org.alphadelta.app;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.alphadelta.core.ExitCode;
import org.alphadelta.node.health.HealthSnapshot;
import org.alphadelta.node.health.MachineGauges;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeVolumes;

/**
 * Stops a running node when a volume has gone, and before one is full. The condition {@code
 * disk-low} warns long before.
 */
final class VolumeMonitor {
  private static final long MIN_PAUSE_MILLIS = 50;
  private static final long MAX_PAUSE_MILLIS = 1_000;

  /** How fast another process may fill a disk. */
  private static final long MIB_PER_MILLISECOND = 4;

  private final HomeLayout home;
  private final HomeVolumes attached;
  private final FreeSpaceCheck freeSpace;
  private volatile List<HealthSnapshot.Volume> volumes;

  /** Whether each poll schedules the next, because the regular one would come too late. */
  private volatile boolean isHurried;

  VolumeMonitor(HomeLayout home, HomeVolumes attached, FreeSpaceCheck freeSpace) {
    this.attached = attached;
    this.home = home;
    this.freeSpace = freeSpace;
    this.volumes = MachineGauges.measureVolumes(home, freeSpace);
  }

  /** Returns the last measurement, so that the status does not hang with a disk. */
  List<HealthSnapshot.Volume> volumes() {
    return volumes;
  }

  /**
   * Starts polling each volume. {@code stop} receives the reason to stop. A poll may hang with its
   * disk, so it takes no thread of the actors.
   */
  void start(ActorSystem<?> system, Consumer<Stop> stop) {
    Duration interval = Duration.ofMillis(MAX_PAUSE_MILLIS);
    system
        .scheduler()
        .scheduleAtFixedRate(
            Duration.ZERO,
            interval,
            () -> {
              if (!isHurried) {
                checkVolumes(system, stop);
              }
            },
            system.dispatchers().lookup(DispatcherSelector.blocking()));
  }

  /** Returns a pause in which no writer can use up the free space, unless little is left. */
  static Duration pollInterval(long freeMib) {
    long millis = (freeMib - FreeSpaceCheck.FLOOR_MIB) / MIB_PER_MILLISECOND;
    return Duration.ofMillis(Math.clamp(millis, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS));
  }

  private void schedulePoll(Duration pause, ActorSystem<?> system, Consumer<Stop> stop) {
    try {
      system
          .scheduler()
          .scheduleOnce(
              pause,
              () -> checkVolumes(system, stop),
              system.dispatchers().lookup(DispatcherSelector.blocking()));
    } catch (IllegalStateException terminated) {
      // The node has stopped.
    }
  }

  private void checkVolumes(ActorSystem<?> system, Consumer<Stop> stop) {
    attached.findDetached().ifPresent(line -> stop.accept(new Stop(ExitCode.NOT_READY, line)));
    volumes = MachineGauges.measureVolumes(home, freeSpace);
    long freeMib = volumes.stream().mapToLong(HealthSnapshot.Volume::freeMib).min().orElse(0);
    if (freeMib < FreeSpaceCheck.FLOOR_MIB) {
      freeSpace.findShortage().ifPresent(line -> stop.accept(new Stop(ExitCode.NO_ROOM, line)));
    }
    isHurried = pollInterval(freeMib).toMillis() < MAX_PAUSE_MILLIS;
    if (isHurried) {
      schedulePoll(pollInterval(freeMib), system, stop);
    }
  }
}
