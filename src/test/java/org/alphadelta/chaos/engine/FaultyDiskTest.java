package org.alphadelta.chaos.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.alphadelta.chaos.engine.FaultyDisk.Fault;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.DiskFile;
import org.junit.jupiter.api.Test;

/**
 * Checks that the simulated disk loses data as a real disk can. Otherwise the crash tests would
 * prove nothing.
 */
class FaultyDiskTest {
  private static final Path DIRECTORY = Path.of("/d");
  private static final Path FILE = DIRECTORY.resolve("f");
  private static final Path OTHER = DIRECTORY.resolve("g");

  @Test
  void powerLossAffectsOnlyUnsyncedWrites() {
    Set<String> found = new TreeSet<>();
    for (int seed = 0; seed < 200; seed++) {
      FaultyDisk disk = synced("old!");
      disk.open(FILE).write(2, Bytes.utf8("NEW!"));
      found.add(text(disk.afterPowerLoss(new Random(seed)), FILE));
    }
    assertThat(found).contains("old!", "olNEW!", "olN!", "olNE").allMatch(t -> t.startsWith("ol"));
  }

  @Test
  void keepsEverythingWhenOnlyTheProcessDies() {
    FaultyDisk disk = synced("old!");
    disk.open(FILE).write(0, Bytes.utf8("new"));
    assertThat(text(disk.afterKill(), FILE)).isEqualTo("new!");
    assertThatThrownBy(() -> disk.open(FILE).write(0, Bytes.utf8("x")))
        .isInstanceOf(IllegalStateException.class);
  }

  @Test
  void losesNamesThatWereNotSyncedInOrder() {
    Set<String> found = new TreeSet<>();
    for (int seed = 0; seed < 100; seed++) {
      FaultyDisk disk = synced("old!");
      disk.rename(FILE, OTHER);
      disk.create(FILE);
      FaultyDisk next = disk.afterPowerLoss(new Random(seed));
      found.add(next.exists(FILE) + " " + next.exists(OTHER));
    }
    assertThat(found).containsExactly("false true", "true false", "true true");
    FaultyDisk disk = synced("old!");
    disk.rename(FILE, OTHER);
    disk.syncDirectory(DIRECTORY);
    assertThat(text(disk.afterPowerLoss(new Random(1)), OTHER)).isEqualTo("old!");
  }

  @Test
  void strikesAtTheChosenOperationOnly() {
    FaultyDisk before = synced("old!");
    before.scheduleFault(before.countOperations() + 2, Fault.CRASH_BEFORE);
    before.open(FILE).write(0, Bytes.utf8("1"));
    assertThatThrownBy(() -> before.open(FILE).write(1, Bytes.utf8("22")))
        .isInstanceOf(FaultyDisk.Crash.class);
    assertThat(text(before.afterKill(), FILE)).isEqualTo("1ld!");
    FaultyDisk torn = synced("old!");
    torn.scheduleFault(torn.countOperations() + 1, Fault.CRASH_TORN);
    assertThatThrownBy(() -> torn.open(FILE).write(0, Bytes.utf8("1234")))
        .isInstanceOf(FaultyDisk.Crash.class);
    assertThat(text(torn.afterKill(), FILE)).isEqualTo("12d!");
    FaultyDisk full = synced("old!").limitFreeSpace(2);
    assertThatThrownBy(() -> full.open(FILE).write(0, Bytes.utf8("123")))
        .isInstanceOf(DiskFailure.class)
        .hasMessageContaining("No space left");
  }

  private static FaultyDisk synced(String content) {
    FaultyDisk disk = new FaultyDisk();
    disk.mkdirs(DIRECTORY);
    try (DiskFile file = disk.create(FILE)) {
      file.write(0, Bytes.utf8(content));
      file.sync();
    }
    disk.syncDirectory(DIRECTORY);
    return disk;
  }

  private static String text(FaultyDisk disk, Path file) {
    return Optional.of(disk.open(file)).map(f -> f.read(0, 100).utf8()).orElseThrow();
  }

  @Test
  void aKillSyncsNoName() {
    for (boolean syncs : new boolean[] {false, true}) {
      FaultyDisk disk = synced("old!");
      disk.rename(FILE, OTHER);
      FaultyDisk restarted = disk.afterKill();
      if (syncs) {
        restarted.syncDirectory(DIRECTORY);
      }
      restarted.loseAllUnsyncedOnPowerLoss();
      assertThat(restarted.afterPowerLoss(new Random(1)).files())
          .containsExactly(syncs ? OTHER : FILE);
    }
  }
}
