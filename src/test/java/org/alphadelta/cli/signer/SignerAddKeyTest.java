package org.alphadelta.cli.signer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import org.alphadelta.cli.Cli;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SignerAddKeyTest {
  @TempDir private Path directory;

  @Test
  void namesTheFilesToSave() {
    Path signer = directory.resolve("signer");
    new Cli().type("signer init --home %s --network devnet", signer).exitsWith(0);

    String said = new Cli().type("signer add-key --home %s", signer).exitsWith(0).out();

    assertThat(
            Arrays.stream(said.split("\\s+"))
                .filter(word -> word.startsWith(signer.toString()))
                .map(Path::of))
        .satisfiesExactly(
            key -> assertThat(key).isRegularFile().hasExtension("key"),
            settings -> assertThat(settings).isRegularFile().hasFileName("signer.conf"));
  }
}
