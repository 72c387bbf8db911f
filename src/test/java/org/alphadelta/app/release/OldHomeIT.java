package org.alphadelta.app.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.TestFiles;
import org.alphadelta.app.Adn;
import org.alphadelta.app.HomeTree;
import org.alphadelta.app.Main;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Directories;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.conversion.Conversion;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who converts the home of an earlier release, and who must not. */
@NotInMainnetBuild
class OldHomeIT {
  @TempDir private Path directory;

  @BeforeEach
  void unpack() throws IOException {
    PackedHome.unpackRelease("0.3.0", directory);
  }

  private HomeLayout home() {
    return new HomeLayout(directory.resolve("home"));
  }

  private static boolean isDue(HomeLayout home) {
    return Conversion.ofHome(new ReadOnlyDisk(), home).isDue();
  }

  private static Adn.Outcome type(String line, Object... values) {
    return Adn.run(Typed.words(line, values));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "journal anchor --accept --home %s",
        "journal retire --home %s",
        "signer recover --accept-double-signing --home %s",
        "signer init --network devnet --from %s --home SIGNER"
      })
  void aCommandConvertsOnlyOnceItIsConfirmed(String command) {
    String line = command.replace("SIGNER", directory.resolve("new-signer").toString());
    HomeTree before = HomeTree.of(home().root());

    assertThat(type(line, home().root()).exitCode()).isEqualTo(ExitCode.NOT_CONFIRMED);
    assertThat(HomeTree.of(home().root())).isEqualTo(before);

    Adn.Outcome confirmed = type(line + " --yes", home().root());
    assertThat(confirmed.exitCode()).as(confirmed.err()).isZero();
    assertThat(confirmed.err()).contains("chains/devnet-g1");
    assertThat(isDue(home())).isFalse();
  }

  /** A start's own check does not read the tables, so only the conversion finds this. */
  @Test
  void aStartSignsAndChangesNothingUntilDamagedChainsAreDropped() throws IOException {
    Path left = home().blocks(home().pairNames(new FileDisk()).get(1), ChainKind.ALPHA);
    assertThat(left.toString()).contains("devnet-g0");
    TestFiles.flipBit(TestFiles.firstLiveTable(left), 100);
    HomeTree before = HomeTree.of(home().root());

    Adn.Outcome refused = Adn.process("start", "--home", home().root().toString());

    assertThat(refused.exitCode()).as(refused.err()).isEqualTo(ExitCode.SAFETY_STOP);
    assertThat(refused.err()).contains("adn block drop");
    assertThat(HomeTree.of(home().root()).files()).containsAllEntriesOf(before.files());
    Adn.Outcome dropped = type("block drop --yes --home %s", home().root());
    assertThat(dropped.exitCode()).as(dropped.err()).isZero();
    assertThat(Conversion.ofHome(new FileDisk(), home()).run(line -> {})).isTrue();
  }

  private HomeLayout addArchive() {
    Path copy = directory.resolve("copy");
    Directories.copy(home().root(), copy);
    Directories.copy(copy, home().archive().root());
    return home().archive();
  }

  @Test
  void aBackupKeepsAnOldArchiveAndARestoreConvertsIt() {
    HomeLayout archive = addArchive();
    Path backup = directory.resolve("way-back");
    HomeLayout restored = new HomeLayout(directory.resolve("restored"));

    assertThat(type("backup create %s --home %s", backup, home().root()).exitCode()).isZero();
    assertThat(type("backup restore %s --home %s", backup, restored.root()).exitCode()).isZero();

    assertThat(isDue(archive)).isTrue();
    assertThat(new HomeView(restored.archive()).stores())
        .filteredOn(store -> Files.isDirectory(store.segments()))
        .hasSize(4);
    assertThat(isDue(restored.archive())).isFalse();
    assertThat(restored.archive().formatFile()).hasContent(String.valueOf(FormatFile.CURRENT));
  }

  @Test
  void anArchiveNodeConvertsItsArchive() {
    HomeLayout archive = addArchive();
    try (SoleValidator client = SoleValidator.of(archive.root())) {
      client.started(
          Adn.RunningNode.start(
              Main.class.getName(),
              List.of(),
              archive.root(),
              directory.resolve("log"),
              "--archive"));

      assertThat(client.get("/devnet/alpha/block/3").status()).isEqualTo(200);
    }
    assertThat(isDue(archive)).isFalse();
    assertThat(isDue(home())).isTrue();
  }

  @Test
  void aNodeConvertsTheArchiveThatItReads() throws IOException {
    HomeLayout archive = addArchive();
    try (SoleValidator sole = SoleValidator.of(home().root())) {
      sole.indexAccounts();
      sole.start();
    }
    assertThat(isDue(archive)).isFalse();
  }
}
