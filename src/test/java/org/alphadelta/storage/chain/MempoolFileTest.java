package org.alphadelta.storage.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.storage.disk.FileDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MempoolFileTest {
  private static final int SLACK = 100;

  @TempDir private Path directory;
  private final List<String> warnings = new ArrayList<>();

  private MempoolFile open() {
    return new MempoolFile(new FileDisk(), directory.resolve("log"), InstantSource.system(), SLACK);
  }

  private static TransactionFate dropped(String name) {
    return new TransactionFate.Dropped(Sha256.plain(Bytes.utf8(name)), DropReasons.EXPIRED);
  }

  @Test
  void aTornRecordIsCutOffAndLaterRecordsAreRead() throws IOException {
    try (MempoolFile file = open()) {
      file.append(List.of(dropped("whole"), dropped("torn")));
    }
    byte[] bytes = Files.readAllBytes(directory.resolve("log"));
    Files.write(directory.resolve("log"), Arrays.copyOf(bytes, bytes.length - 1));

    try (MempoolFile file = open()) {
      assertThat(file.readAndRepair(warnings::add)).containsExactly(dropped("whole"));
      file.append(List.of(dropped("later")));
      assertThat(file.readAndRepair(warnings::add))
          .containsExactly(dropped("whole"), dropped("later"));
    }
    assertThat(warnings).hasSize(1);
  }

  @Test
  void aGrownFileIsReplaced() {
    try (MempoolFile file = open()) {
      TransactionFate old = new TransactionFate.Included(dropped("old").id());
      file.append(Collections.nCopies(SLACK + 1, old));
      assertThat(file.needsCompaction()).isTrue();

      file.replace(List.of(dropped("kept")));
      file.append(List.of(dropped("later")));

      assertThat(file.needsCompaction()).isFalse();
      assertThat(file.readAndRepair(warnings::add))
          .containsExactly(dropped("kept"), dropped("later"));
    }
  }

  @Test
  void aRecordThatWasRestoredAfterAKillSurvivesAPowerCut() {
    Path log = Path.of("/home/log");
    FaultyDisk first = new FaultyDisk();
    first.mkdirs(log.getParent());
    new MempoolFile(first, log, InstantSource.system(), SLACK).append(List.of(dropped("unsynced")));
    FaultyDisk second = first.afterKill();
    new MempoolFile(second, log, InstantSource.system(), SLACK).readAndRepair(warnings::add);

    for (int seed = 0; seed < 20; seed++) {
      FaultyDisk third = second.afterPowerLoss(new Random(seed));
      assertThat(
              new MempoolFile(third, log, InstantSource.system(), SLACK)
                  .readAndRepair(warnings::add))
          .containsExactly(dropped("unsynced"));
    }
  }
}
