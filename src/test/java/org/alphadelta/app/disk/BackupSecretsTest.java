package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.harness.Directories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The credentials of IPFS gateways stay out of backups, moves and dumps. */
@NotInMainnetBuild
@Tag("slow")
class BackupSecretsTest extends BackupScene {
  private static final String SECRET = "s3cr3t";
  private static final String GATEWAY =
      "adn.ipfs.gateways = [\"https://ann:s3cr3t@gw.example\", \"http://127.0.0.1:8080/ipfs\"]";

  @ParameterizedTest
  @ValueSource(
      strings = {
        GATEWAY,
        "adn.ipfs.gateways = [\"https://gw.example/s3cr3t/ipfs\"]",
        "adn.ipfs.gateways = \"http://a.example,https://gw.example?key=s3cr3t\"",
        "adn { ipfs {\n gateways = [\n \"\"\"https://s3cr3t@gw.example\"\"\" # ours\n ]\n} }",
        "adn.ipfs.gateways = [\"https:\\/\\/ann:\"s3cr3t\"\\u0040gw.example\"]",
        "adn.ipfs { gateways = [\"https:\\/\\/s3cr3t@old.example\"] }\n" + GATEWAY,
        "# before: https://ann:s3cr3t@old.example\n" + GATEWAY
      })
  void aRestoreNamesTheGatewayWhoseCredentialsWereLeftOut(String setting) throws IOException {
    append(setting + "\nadn.ipfs.timeout = 7s");
    backUp();

    assertThatNoSecretIsIn(backup);
    assertThat(restore(backup, fresh).exitsWith(0).err())
        .contains("adn.ipfs.gateways", "https://gw.example", fresh + "/config/adn.conf");
    assertThat(cli.run("config", "--home", fresh).exitsWith(0).out())
        .contains("\"https://gw.example\"", "7s");
    assertThat(old.resolve("config/adn.conf")).content().contains(SECRET);
  }

  @Test
  void includedOverriddenAndArchivedSettingsLoseTheirCredentialsInAMove() throws IOException {
    Files.writeString(old.resolve("config/ipfs.conf"), GATEWAY);
    Path archived = Files.createDirectories(old.resolve("archive/config"));
    Files.writeString(archived.resolve("adn.conf"), GATEWAY + "\n}");
    Files.writeString(archived.resolve("other-program.conf"), "password = " + SECRET);
    append(GATEWAY + "\nadn.ipfs.gateways = []\ninclude file(\"ipfs.conf\")");
    move(backup, old, ticket(fresh)).exitsWith(0);

    assertThatNoSecretIsIn(backup);
    assertThat(restore(backup, fresh).exitsWith(0).err()).contains(fresh + "/config/ipfs.conf");
    Directories.copy(old.resolve("keys"), fresh.resolve("keys"));
    assertThat(Adn.run("start", "--check", "--home=" + fresh).exitCode()).isZero();
    assertThat(cli.run("config", "--home", fresh).out()).contains("http://127.0.0.1:8080");
  }

  @Test
  void aConfigurationWithoutCredentialsIsCopiedAsItIs() throws IOException {
    append(
        """
        adn.ipfs.gateways = "http://a.example:80/ipfs/,https://[::1]:8080/" # see https://b.example.
        adn.rest.cors-origins = "https://a.example,https://b.example"
        """);
    backUp();

    assertThat(restore(backup, fresh).exitsWith(0).err()).doesNotContain("adn.ipfs.gateways");
    assertThat(fresh.resolve("config/adn.conf"))
        .hasSameBinaryContentAs(old.resolve("config/adn.conf"));
  }

  @Test
  void aRestoreNamesAnIncludedFileThatNoBackupHolds() throws IOException {
    Files.writeString(old.resolve("keys/ipfs.conf"), GATEWAY);
    append("include file(\"../keys/ipfs.conf\")");
    backUp();

    assertThatNoSecretIsIn(backup);
    assertThat(restore(backup, fresh).exitsWith(0).err()).contains(fresh + "/keys/ipfs.conf");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "adn.ipfs = \"https://ann:s3cr3t@gw.example\"",
        "adn.ipfs.gateways \"https://gw.example/?key=s3cr3t\""
      })
  void aDumpDoesNotQuoteTheUrlOfAMistypedSetting(String mistake) throws IOException {
    append(mistake);
    Path dump = directory.resolve("dump.zip");
    Adn.Outcome dumped = Adn.run("debug", "dump", "--home=" + old, "--out=" + dump);

    assertThat(dumped.exitCode()).as(dumped.err()).isZero();
    try (FileSystem zip = FileSystems.newFileSystem(dump)) {
      assertThatNoSecretIsIn(zip.getPath("/"));
    }
  }

  private void append(String lines) throws IOException {
    Files.writeString(old.resolve("config/adn.conf"), lines + "\n", StandardOpenOption.APPEND);
  }

  private static void assertThatNoSecretIsIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      assertThat(files.filter(Files::isRegularFile))
          .isNotEmpty()
          .allSatisfy(
              file ->
                  assertThat(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1))
                      .doesNotContain(SECRET));
    }
  }
}
