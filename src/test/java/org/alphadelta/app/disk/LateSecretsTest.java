package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.core.ExitCode;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service starts a node again whose file is late, but not one whose secret is wrong. */
@NotInMainnetBuild
@Tag("slow")
class LateSecretsTest extends BackupScene {
  private void assertThatStartAndCheckExitWith(int code, String file) {
    for (Adn.Outcome outcome :
        List.of(
            Adn.run("start", "--home", old.toString()),
            Adn.run("start", "--check", "--home", old.toString()))) {
      assertThat(outcome.exitCode()).as(outcome.err()).isEqualTo(code);
      assertThat(outcome.err()).contains(file).doesNotContain("Exception");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"keys/passphrase", "keys/node.key", "keys/validator.key"})
  void aMissingKeyFileMayStillCome(String file) throws IOException {
    Files.delete(old.resolve(file));
    assertThatStartAndCheckExitWith(ExitCode.NOT_READY, file);
  }

  @Test
  void aMissingCertificateMayStillCome() throws IOException {
    Files.writeString(
        new HomeLayout(old).config(),
        "\nadn.rest.tls { certificate-file = late.pem, key-file = late.key }\n",
        StandardOpenOption.APPEND);
    assertThatStartAndCheckExitWith(ExitCode.NOT_READY, "late.pem");
  }

  @Test
  void aWrongPassphraseIsNotTriedAgain() throws IOException {
    Files.writeString(new HomeLayout(old).passphrase(), "another one\n");
    assertThatStartAndCheckExitWith(ExitCode.USAGE, "node.key");
  }
}
