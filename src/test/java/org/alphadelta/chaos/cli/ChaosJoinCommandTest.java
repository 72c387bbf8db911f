package org.alphadelta.chaos.cli;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Everything for which {@code adn chaos join} starts no node. */
@Tag("slow")
class ChaosJoinCommandTest {
  private static final String ATTACK = "byzantine.me = [{ does = equivocate-votes }]\n";

  @TempDir private static Path founded;

  private HomeLayout home;

  @BeforeAll
  static void found() throws IOException {
    LiveNetwork.found(founded, 2, 200).createNewcomer("outsider");
  }

  @BeforeEach
  void copy(@TempDir Path directory) {
    home = new HomeLayout(directory.resolve("home"));
    Directories.copy(founded.resolve("v1"), home.root());
  }

  @Test
  void asksFirstAndNamesTheValidator() throws IOException {
    assertThat(refused(ExitCode.NOT_CONFIRMED, ATTACK))
        .contains("  me is ", "  v2 is ", "evidence");
  }

  @Test
  void refusesMainnet() throws IOException {
    Files.writeString(home.config(), "\nadn.network = mainnet\n", APPEND);
    assertThat(refused(ExitCode.USAGE, ATTACK, "--yes")).contains("mainnet").hasLineCount(1);
  }

  @Test
  void refusesAKeyFromOutsideTheCommittee() throws IOException {
    Path foreign = new HomeLayout(founded.resolve("outsider")).validatorKey();
    Files.copy(foreign, home.validatorKey(), StandardCopyOption.REPLACE_EXISTING);
    assertThat(refused(ExitCode.USAGE, ATTACK, "--yes")).contains("committee").hasLineCount(1);
  }

  @Test
  void refusesAHomeWithoutAGenesis() throws IOException {
    Files.delete(home.genesisCache());
    assertThat(refused(ExitCode.USAGE, ATTACK, "--yes")).contains("genesis").hasLineCount(1);
  }

  @Test
  void refusesAClusteredValidator() throws IOException {
    Files.writeString(
        home.config(),
        "adn.cluster.addresses = \"m1=" + "ab".repeat(32) + "@127.0.0.1:4133\"\n",
        StandardOpenOption.APPEND);
    assertThat(refused(ExitCode.USAGE, ATTACK, "--yes")).contains("clustered").hasLineCount(1);
  }

  @Test
  void refusesARunningNode() throws IOException {
    try (HomeLock running = HomeLock.acquire(home)) {
      assertThat(refused(ExitCode.SAFETY_STOP, ATTACK, "--yes")).hasLineCount(1);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "faults = [{ does = drop }]",
        "operations = [{ does = upgrade }]",
        "joiners = [j1]",
        "byzantine.v1 = [{ does = mute }]",
        "byzantine.me = [{ does = twin }]",
        "byzantine.me = [{ does = flood, kind = slow-rest }]",
        "byzantine.me = [{ does = equivocate-votes, sides = [[v1], [v2]] }]"
      })
  void refusesWhatOneValidatorOfThisNetworkCannotDo(String line) throws IOException {
    assertThat(refused(ExitCode.USAGE, ATTACK + line, "--yes"))
        .containsPattern("attack.conf:[12]:")
        .hasLineCount(1);
  }

  private String refused(int exitCode, String scenario, String... options) throws IOException {
    Joining joining = Joining.join(home.root(), scenario, options);
    assertThat(joining.exitCode()).as(joining.err()).isEqualTo(exitCode);
    assertThat(home.root().resolveSibling("run")).doesNotExist();
    return joining.err();
  }
}
