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
import org.alphadelta.toolbox.CommandTree;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Model.CommandSpec;

/** An operator uses this version on a real home of release 0.1.0, which must stay as it is. */
@Tag("slow")
@NotInMainnetBuild
class FirstReleaseHomeTest {
  private static final Path PACKED = Path.of("src/test/resources/released-homes/0.1.0.txt");
  private static final Pattern HOME = Pattern.compile("(?<=--home )\\S+|(?<=--from )node\\d");
  private static final String FOUNDING = "network = devnet\ngovernors = alice\n";

  private final CommandTree adn = new CommandTree();
  @TempDir private Path old;
  @TempDir private Path directory;
  private Map<String, Hash> before = Map.of();

  @BeforeEach
  void unpack() throws IOException {
    PackedHome.unpack(Files.readString(PACKED), old);
    before = TestFiles.contents(old);
  }

  @AfterEach
  void theHomeIsUntouched() {
    assertThat(TestFiles.contents(old)).isEqualTo(before);
  }

  /** An example that names a further file or needs an empty directory may fail for that first. */
  @Test
  void everyExampleOfTheHelpIsRefusedInOneLine() {
    List<String> examples =
        adn.leaves()
            .flatMap(FirstReleaseHomeTest::confirmedExamples)
            .filter(HOME.asPredicate())
            .toList();
    assertThat(examples).hasSizeGreaterThan(50);

    for (String example : examples) {
      Cli.Outcome outcome = adn.type(HOME.matcher(example).replaceAll(old.toString()));
      assertThat(outcome.exitCode()).as(example).isIn(ExitCode.WRONG_BUILD, ExitCode.USAGE);
      assertThat(outcome.err().lines().filter(line -> !line.startsWith("warning: ")))
          .as(example)
          .hasSize(1);
    }
  }

  @Test
  void itsKeyNeitherSignsNorMovesToASignerNorFoundsANetwork() throws IOException {
    Path founding = Files.writeString(directory.resolve("founding.txt"), FOUNDING);
    Path signer = directory.resolve("signer");

    type(ExitCode.WRONG_BUILD, "start --home " + old);
    type(
        ExitCode.WRONG_BUILD,
        "signer init --network devnet --yes --home " + signer + " --from " + old);
    type(
        ExitCode.WRONG_BUILD,
        "validator apply --name alice --founding " + founding + " --home " + old);

    assertThat(signer).doesNotExist();
  }

  /** Follows docs/reference/formats.md with the output of that release's 'adn account export'. */
  @Test
  void itsExportedBalancesFoundANewNetwork() throws IOException {
    String exported =
        """
        # balances of devnet g1 alpha 0bb650cd at height 9
        axdev1r0uq9ggs5fh677z2f023mpnm4tpyh7pja0tjf06qesfflkzgqxxqsgzzta=120
        axdev1g53mex3cd3k5q5ynrhsxv50nzcmsawlm6xld8dtegu78ema6m2lsqxtsn7=0
        # 2 accounts with 120 credits
        """;
    Path founding = directory.resolve("founding.txt");
    Files.writeString(founding, FOUNDING + exported.replaceAll("(?m)^ax", "credits.ax"));
    String home = " --home " + directory.resolve("new");
    Path application = directory.resolve("alice.json");
    Path genesis = directory.resolve("genesis");

    type(ExitCode.DONE, "init --network devnet" + home);
    type(
        ExitCode.DONE,
        "validator apply --name alice --founding " + founding + " --out " + application + home);
    String found =
        type(
            ExitCode.DONE,
            "genesis found " + founding + " " + application + " --out " + genesis + home);

    assertThat(found).contains("120 credits");
  }

  private static Stream<String> confirmedExamples(CommandSpec command) {
    boolean asks = command.optionsMap().containsKey("--yes");
    return CommandTree.examples(command).stream()
        .map(line -> asks && !line.contains("--yes") ? line + " --yes" : line);
  }

  private String type(int exitCode, String line) {
    Cli.Outcome outcome = adn.type("adn " + line);
    assertThat(outcome.exitCode()).as("%s%n%s", line, outcome.err()).isEqualTo(exitCode);
    return outcome.out();
  }
}
