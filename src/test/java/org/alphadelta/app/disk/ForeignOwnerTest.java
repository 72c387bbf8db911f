package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.HomeTree;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Root runs commands on directories that belong to a service's user. */
@NotInMainnetBuild
@Tag("slow")
class ForeignOwnerTest extends BackupScene {
  private static final int SERVICE = 65533;

  @BeforeEach
  void requireRoot() {
    assumeTrue(SystemCommand.isRoot(), "giving files away needs root");
  }

  @Test
  void aCommandThatWritesInANodesHomeIsRefused() throws IOException {
    Files.writeString(
        new HomeLayout(old).adminTokens(),
        "{\"tokens\":[{\"name\":\"alice\",\"sha256\":\"" + "0".repeat(64) + "\"}]}");
    backUp();
    HomeTree before = giveAway(old);

    for (String command :
        List.of(
            "token revoke alice --home HOME",
            "backup ticket --home HOME",
            "backup restore " + backup + " --home HOME --yes",
            "backup create HOME/backup --home HOME",
            "signer recover --home HOME --accept-double-signing --yes",
            "genesis import " + sole.pair() + " --home HOME",
            "keys generate HOME/keys/other.key --passphrase-file HOME/keys/passphrase")) {
      cli.type(command.replace("HOME", old.toString())).isRefused(ExitCode.USAGE, "chown");
    }
    assertThat(Adn.run("start", "--home", old.toString()).exitCode()).isEqualTo(ExitCode.USAGE);
    cli.type("token list --home %s", old).exitsWith(0);
    cli.type("backup create %s --home %s", directory.resolve("second"), old).exitsWith(0);

    assertThat(HomeTree.of(old)).isEqualTo(before);
  }

  @Test
  void aCommandThatWritesInASignersDirectoryIsRefused() throws IOException {
    cli.type("signer init --network devnet --home %s", fresh).exitsWith(0);
    HomeTree before = giveAway(fresh);

    cli.type("signer add-key --home %s", fresh).isRefused(ExitCode.USAGE, "chown");
    cli.type("signer status --home %s", fresh).exitsWith(0);

    assertThat(HomeTree.of(fresh)).isEqualTo(before);
  }

  @Test
  void onlyTheFilesThatTheNodeWritesSayWhoOwnsIt() throws IOException {
    giveAway(old);
    Files.setAttribute(new HomeLayout(old).formatFile(), "unix:uid", 0);

    cli.type("signer recover --home %s --accept-double-signing --yes", old).exitsWith(0);
  }

  private static HomeTree giveAway(Path home) throws IOException {
    try (Stream<Path> files = Files.walk(home)) {
      for (Path file : files.toList()) {
        Files.setAttribute(file, "unix:uid", SERVICE);
      }
    }
    return HomeTree.of(home);
  }
}
