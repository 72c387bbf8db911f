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
import org.alphadelta.harness.Directories;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.toolbox.CommandTree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine.Model.CommandSpec;

/**
 * An operator uses this version on a home whose conversion 0.4.0 has not finished. Its format is
 * already the current one, and only one of its four stores is affected.
 */
@Tag("slow")
@NotInMainnetBuild
class UnconvertedHomeTest {
  private static final Path PACKED = Path.of("src/test/resources/released-homes/0.4.0.txt");
  private static final Pattern HOME = Pattern.compile("(?<=--home )\\S+|(?<=--from )node\\d");

  private final CommandTree adn = new CommandTree();
  @TempDir private Path old;
  @TempDir private Path directory;

  /** How far the conversion of a store has come, as its LevelDB shows. */
  enum Step {
    BLOCKS_NOT_MOVED,
    OLD_RECORDS_NOT_DELETED
  }

  @BeforeEach
  void unpack() throws IOException {
    PackedHome.unpack(Files.readString(PACKED), old);
  }

  /** An example that names a further file or needs an empty directory may fail for that first. */
  @Test
  void everyExampleOfTheHelpIsRefusedInOneLine() {
    undoConversion(old, Step.BLOCKS_NOT_MOVED);
    Map<String, Hash> before = TestFiles.contents(old);
    List<String> examples = listExamplesWithHome(adn, old);

    assertThat(examples).hasSizeGreaterThan(50);
    for (String example : examples) {
      Cli.Outcome outcome = adn.type(example);

      assertThat(outcome.exitCode()).as(example).isIn(ExitCode.WRONG_BUILD, ExitCode.USAGE);
      assertThat(outcome.err().lines().filter(line -> !line.startsWith("warning: ")))
          .as(example)
          .hasSize(1);
    }
    assertThat(TestFiles.contents(old)).isEqualTo(before);
  }

  @ParameterizedTest
  @EnumSource
  void neitherAStartNorARestoreNorANewSignerTouchesIt(Step step) {
    undoConversion(old, step);

    assertRefused("start --home " + old);
    assertRefused("backup restore " + directory + " --yes --home " + old);
    assertRefused("signer init --network devnet --yes --home " + directory + " --from " + old);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void anUnconvertedArchiveCountsToo() throws IOException {
    Path archive = new HomeLayout(old).archive().root();
    PackedHome.unpack(Files.readString(PACKED), archive);
    undoConversion(archive, Step.BLOCKS_NOT_MOVED);

    assertRefused("start --home " + old);
    assertRefused("start --archive --home " + archive);
  }

  /** This version makes no such backup, so the test adds the store afterwards. */
  @Test
  void aBackupIsNeitherVerifiedNorRestored() {
    Path backup = directory.resolve("backup");
    Path fresh = directory.resolve("fresh");
    assertThat(adn.type("adn backup create " + backup + " --home " + old).exitCode()).isZero();
    Path archive = new HomeLayout(backup.resolve("home")).archive().root();
    Directories.copy(old.resolve("chains"), archive.resolve("chains"));
    undoConversion(archive, Step.BLOCKS_NOT_MOVED);

    assertRefused("backup verify " + backup);
    assertRefused("backup restore " + backup + " --yes --home " + fresh);
    assertThat(fresh).doesNotExist();
  }

  /** Gives a store of the chains that the home has left the marks of an unfinished conversion. */
  private static StoreFiles undoConversion(Path home, Step step) {
    StoreFiles store =
        new HomeView(new HomeLayout(home))
            .stores().stream()
                .filter(one -> Files.isDirectory(one.directory()))
                .findFirst()
                .orElseThrow();
    Directories.delete(store.directory().resolve("index"));
    try (CheckedRecords records = CheckedRecords.open(store.directory(), damage -> {})) {
      records.commit(
          batch ->
              switch (step) {
                case BLOCKS_NOT_MOVED -> batch.delete(BlockKeys.SEGMENTS);
                case OLD_RECORDS_NOT_DELETED -> batch.put(BlockKeys.CONVERTING, new byte[0]);
              });
    }
    return store;
  }

  static List<String> listExamplesWithHome(CommandTree adn, Path home) {
    return adn.leaves()
        .flatMap(UnconvertedHomeTest::confirmedExamples)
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
    assertThat(outcome.err()).hasLineCount(1).contains("0.4.0");
    assertThat(TestFiles.contents(old)).isEqualTo(before);
  }
}
