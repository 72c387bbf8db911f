package org.alphadelta.storage.signing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.SlotFile;
import org.junit.jupiter.api.Test;

/** A process was killed between a rename and its sync. Its successor must not rely on that name. */
class KillThenPowerCutTest {
  private static final Path WRITTEN = Path.of("/home/written");
  private static final Path RENAMED = Path.of("/home/renamed");
  private static final int SLOT_BYTES = 512;

  private final FaultyDisk disk = new FaultyDisk();

  @Test
  void anOpenedSlotFileKeepsItsName() {
    SlotFile.overwrite(disk, WRITTEN, SLOT_BYTES, Bytes.utf8("state"));
    disk.rename(WRITTEN, RENAMED);
    SlotFile.open(disk, RENAMED, SLOT_BYTES).orElseThrow().close();
    assertDurable();
  }

  @Test
  void anOpenedConsensusLogKeepsItsName() throws IOException {
    FileConsensusLog.open(disk, WRITTEN).close();
    disk.rename(WRITTEN, RENAMED);
    FileConsensusLog.open(disk, RENAMED).close();
    assertDurable();
  }

  private void assertDurable() {
    Random random = new Random(1);
    for (int cut = 0; cut < 10; cut++) {
      assertThat(disk.afterPowerLoss(random).files()).containsExactly(RENAMED);
    }
  }
}
