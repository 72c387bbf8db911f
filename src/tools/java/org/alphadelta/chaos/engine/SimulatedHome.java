package org.alphadelta.chaos.engine;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.storage.disk.HomeLayout;

/** One simulated machine's disk, with the faults that act on it or hold the machine down. */
final class SimulatedHome {
  static final HomeLayout LAYOUT = new HomeLayout(Path.of("/home"));

  private final Draws draws;
  private final Map<String, FaultyDisk.Interference> interferences = new LinkedHashMap<>();
  private final Set<String> holders = new HashSet<>();
  private FaultyDisk disk = new FaultyDisk();
  private Optional<Event.StopCause> cause = Optional.empty();
  private int powerLosses;

  SimulatedHome(Draws draws) {
    this.draws = draws;
    erase();
  }

  /** Replaces the disk with that of a new machine. */
  void erase() {
    FaultyDisk empty = new FaultyDisk();
    empty.mkdirs(LAYOUT.signing());
    replaceDisk(empty);
  }

  /** Returns the current disk. Do not keep the result, because a crash replaces it. */
  FaultyDisk disk() {
    return disk;
  }

  void replaceDisk(FaultyDisk other) {
    disk = other;
    disk.setFaultHook(this::chooseFault);
  }

  private Optional<FaultyDisk.Fault> chooseFault(String operation, Path file) {
    if (!interferences.isEmpty()) {
      for (FaultyDisk.Interference interference : List.copyOf(interferences.values())) {
        Optional<FaultyDisk.Fault> fault = interference.chooseFault(operation, file);
        if (fault.isPresent()) {
          return fault;
        }
      }
    }
    return Optional.empty();
  }

  void addDiskFaultHook(String rule, FaultyDisk.Interference interference) {
    interferences.put(rule, interference);
  }

  /** Removes a rule's interference. Returns false if it had none. */
  boolean removeDiskFaultHook(String rule) {
    return interferences.remove(rule) != null;
  }

  /** Keeps the machine's process from starting until the rule is released. */
  void blockStart(String rule) {
    holders.add(rule);
  }

  void unblockStart(String rule) {
    holders.remove(rule);
  }

  boolean isStartBlocked() {
    return !holders.isEmpty();
  }

  /** Notes that an injected fault is about to end the process. */
  void recordStopCause(Event.StopCause injected) {
    cause = Optional.of(injected);
  }

  /** Returns and forgets the injected fault that explains why the process has ended. */
  Optional<Event.StopCause> takeInjectedStopCause() {
    Optional<Event.StopCause> taken = cause;
    cause = Optional.empty();
    return taken;
  }

  /**
   * Simulates a crash. A kill keeps all written data, and a power loss only synced data for sure.
   */
  void crash(boolean powerLoss) {
    if (!powerLoss) {
      replaceDisk(disk.afterKill());
      return;
    }
    Draws loss = draws.of("power loss").of(powerLosses++);
    if (loss.chance(0.5)) {
      disk.loseAllUnsyncedOnPowerLoss();
    }
    replaceDisk(disk.afterPowerLoss(new Random(loss.state())));
  }
}
