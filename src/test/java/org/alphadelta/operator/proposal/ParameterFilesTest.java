package org.alphadelta.operator.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Sha256;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ParameterFilesTest {
  @TempDir private Path directory;

  @Test
  void anOversizedFileDoesNotHideTheWantedFile() throws IOException {
    Bytes wanted = Bytes.utf8("wanted");
    Files.write(directory.resolve("a.params"), new byte[GenesisParameters.MAX_FILE_BYTES + 1]);
    Files.write(directory.resolve("b.params"), wanted.toArray());

    assertThat(ParameterFiles.readContent(directory, new Cid(Sha256.plain(wanted))))
        .isEqualTo(wanted);
  }
}
