package org.alphadelta.app.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.TestFiles;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.toolbox.CommandTree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;

/**
 * An operator uses this version on a machine of a cluster of 0.4.0. {@link ReleasedHomeIT}
 * continues a home that has left such a cluster.
 */
@Tag("slow")
@NotInMainnetBuild
class DatabaseClusterHomeTest {
  private static final Path PACKED = Path.of("src/test/resources/released-homes/0.4.0.txt");
  private static final Pattern HOME = Pattern.compile("(?<=--home )\\S+|(?<=--from )node\\d");

  private final CommandTree adn = new CommandTree();
  @TempDir private Path old;
  @TempDir private Path directory;

  @BeforeEach
  void unpack() throws IOException {
    PackedHome.unpack(Files.readString(PACKED), old);
  }

  /** An example that names a further file or needs an empty directory may fail for that first. */
  @Test
  void noExampleOfTheHelpTouchesIt() throws IOException {
    Files.createDirectory(old.resolve("follower"));
    Map<String, Hash> before = TestFiles.contents(old);

    for (String example : listExamplesWithHome(adn, old)) {
      assertThat(adn.type(example).exitCode())
          .as(example)
          .isIn(ExitCode.WRONG_BUILD, ExitCode.USAGE);
    }

    assertThat(TestFiles.contents(old)).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"follower", "keys/cluster.key"})
  void eitherMarkerIsEnough(String marker) throws IOException {
    Files.createFile(old.resolve(marker));

    assertRefused("start --home " + old);
    assertRefused("cluster leave --home " + old);
    assertRefused("backup restore " + directory + " --yes --home " + old);
    assertRefused("signer init --network devnet --yes --home " + directory + " --from " + old);
  }

  @Test
  void soIsItsConfigurationUntilItHasLeft() throws IOException {
    Path config = new HomeLayout(old).config();
    String left =
        Files.readString(config)
            + """
        adn.cluster.machines = "2"
        adn.cluster.database.servers = "127.0.0.1:5432"
        adn.cluster.database.tls = "false"
        """;

    Files.writeString(config, left + "adn.cluster.machine = m1\n");
    assertRefused("start --home " + old);

    Files.writeString(config, left);
    Cli.Outcome check = adn.type("adn start --check --home " + old);
    assertThat(check.exitCode()).as(check.err()).isZero();
    assertThat(check.err()).isEmpty();
  }

  private static List<String> listExamplesWithHome(CommandTree adn, Path home) {
    return adn.leaves()
        .flatMap(DatabaseClusterHomeTest::confirmedExamples)
        .filter(HOME.asPredicate())
        .map(example -> HOME.matcher(example).replaceAll(home.toString()))
        .toList();
  }

  private static Stream<String> confirmedExamples(CommandSpec command) {
    boolean asks = command.optionsMap().containsKey("--yes");
    return CommandTree.examples(command).stream()
        .map(line -> asks && !line.contains("--yes") ? line + " --yes" : line);
  }

  private void assertRefused(String line) {
    Map<String, Hash> before = TestFiles.contents(old);

    Cli.Outcome outcome = adn.type("adn " + line);

    assertThat(outcome.exitCode())
        .as("%s%n%s", line, outcome.err())
        .isEqualTo(ExitCode.WRONG_BUILD);
    assertThat(outcome.err())
        .hasLineCount(1)
        .contains("0.4.0", "'adn cluster leave'", "'adn cluster init'");
    assertThat(TestFiles.contents(old)).isEqualTo(before);
  }
}
