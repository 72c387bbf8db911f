package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsensusWarmUpTest {
  @Test
  void decidesEveryHeightAndDeletesAllItsFiles(@TempDir Path directory) throws IOException {
    Path folder = Files.createDirectory(directory.resolve("rehearsal"));
    Files.writeString(folder.resolve("left"), "by a kill");

    assertThat(ConsensusWarmUp.run(SoleValidator.NETWORK, folder, new SecureRandom()))
        .isEqualTo(ConsensusWarmUp.HEIGHTS);
    assertThat(directory).isEmptyDirectory();
  }
}
