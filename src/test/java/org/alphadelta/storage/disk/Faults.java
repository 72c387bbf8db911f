package org.alphadelta.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.chaos.engine.FaultyDisk.Fault;

/**
 * Runs work on a fresh disk for every write operation and every kind of crash, then checks what the
 * next process finds.
 */
public final class Faults {
  public static final HomeLayout HOME = new HomeLayout(Path.of("/home"));

  private static final List<Fault> CRASHES =
      List.of(Fault.CRASH_BEFORE, Fault.CRASH_TORN, Fault.CRASH_AFTER);
  private static final int POWER_LOSSES = 8;

  private Faults() {}

  public interface Work {
    /** Does the work on a fresh disk and remembers which writes were acknowledged. */
    void run(FaultyDisk disk) throws IOException;
  }

  /** Checks the disk after the work was interrupted. */
  public interface Check {
    void found(String how, FaultyDisk disk) throws IOException;
  }

  /**
   * Runs {@code prepare} without faults, then interrupts {@code work} at each operation with each
   * kind of crash.
   */
  public static int everywhere(Work prepare, Work work, Check check) throws IOException {
    FaultyDisk whole = new FaultyDisk();
    prepare.run(whole);
    long first = whole.countOperations() + 1;
    work.run(whole);
    long last = whole.countOperations();
    assertThat(last).as("operations of the work").isGreaterThanOrEqualTo(first);
    int checks = 0;
    for (long at = first; at <= last; at++) {
      for (Fault crash : CRASHES) {
        for (int seed = -1; seed < POWER_LOSSES; seed++) {
          FaultyDisk disk = new FaultyDisk();
          prepare.run(disk);
          disk.scheduleFault(at, crash);
          String how =
              crash
                  + " at operation "
                  + at
                  + (seed < 0 ? ", killed" : ", power lost, seed " + seed);
          cutOff(how, work, disk);
          FaultyDisk next = seed < 0 ? disk.afterKill() : disk.afterPowerLoss(new Random(seed));
          check.found(how, next);
          checks++;
        }
      }
    }
    return checks;
  }

  private static void cutOff(String how, Work work, FaultyDisk disk) throws IOException {
    try {
      work.run(disk);
    } catch (FaultyDisk.Crash expected) {
      return;
    }
    throw new AssertionError("the work was not cut off: " + how);
  }
}
