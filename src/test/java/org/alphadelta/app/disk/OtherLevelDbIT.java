package org.alphadelta.app.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.TestFiles;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SecondVerifier;
import org.alphadelta.app.SecondVerifierIT;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A current LevelDB, the npm package classic-level, opens a stopped node's journal and block
 * stores. It writes {@code .ldb} tables with Snappy compression and Bloom filters. {@code .ci/run}
 * installs the package, and names its directory in {@code TEST_CLASSIC_LEVEL}.
 */
@NotInMainnetBuild
class OtherLevelDbIT {
  private static final String LIBRARY = System.getenv().getOrDefault("TEST_CLASSIC_LEVEL", "");

  /** Opens the databases, prints a line, and closes them at the end of its input. */
  private static final String PROGRAM =
      """
      const [library, action, ...directories] = process.argv.slice(1);
      const { ClassicLevel } = require(library);
      (async () => {
        const all = directories.map(directory => new ClassicLevel(directory, { keyEncoding: "buffer" }));
        for (const db of all) {
          await db.open({ createIfMissing: false });
          if (action === "write") await db.put(Buffer.from("note"), "hello");
          if (action !== "open") await db.compactRange(Buffer.alloc(1), Buffer.alloc(64, 255));
        }
        console.log("open");
        process.stdin.resume().on("end", () => all.forEach(db => db.close()));
      })();
      """;

  @TempDir private Path directory;

  @BeforeEach
  void requireTheLibrary() {
    assumeTrue(
        !LIBRARY.isEmpty(), "TEST_CLASSIC_LEVEL does not name the npm package classic-level");
    assumeTrue(SecondVerifier.isPresent(), "no python3");
  }

  @ParameterizedTest
  @CsvSource({"open, NATIVE", "compact, JAVA"})
  void theHomeVerifiesAndTheNodeStarts(String action, LevelEngine engine) throws Exception {
    try (SoleValidator sole = SoleValidator.used(directory)) {
      HomeLayout home = new HomeLayout(sole.home());
      SecondVerifier.Judgement before = SecondVerifier.first(home.root());
      String export = Adn.run("journal", "export", "--home", home.root().toString()).out();
      List<Path> databases = databases(home);
      assertThat(databases).hasSize(3);

      close(open(action, databases));

      Map<String, Hash> files = TestFiles.contents(home.root());
      assertThat(home.journal()).isDirectoryContaining("glob:**.ldb");
      assertThat(before.verdict()).isEqualTo("ok");
      assertThat(SecondVerifier.first(home.root())).isEqualTo(before);
      assertThat(SecondVerifier.second(home.root())).isEqualTo(before);
      assertThat(Adn.run("journal", "export", "--home", home.root().toString()).out())
          .isEqualTo(export);
      assertThat(TestFiles.contents(home.root())).isEqualTo(files);

      sole.startOn(engine);
      sole.awaitAlphaBlocks(1);
      assertThat(sole.get("/network/alpha/block/1").status()).isEqualTo(200);
      assertThat(sole.get("/v1/journal/streams/governor/events").body().toString())
          .contains("governor.tally-recorded");
      sole.stop();
      assertThat(SecondVerifier.first(home.root()).verdict()).isEqualTo("ok");
    }
  }

  @Test
  void nothingIsChangedWhileTheProgramHasADatabaseOpen() throws Exception {
    try (SoleValidator sole = SoleValidator.used(directory)) {
      HomeLayout layout = new HomeLayout(sole.home());
      String home = sole.home().toString();
      for (Path database : databases(layout)) {
        Process program = open("compact", List.of(database));
        try {
          assertThat(SecondVerifier.first(sole.home()).verdict()).isEqualTo("unknown");
          Adn.Outcome start = Adn.run("start", "--home", home);
          assertThat(start.exitCode()).isEqualTo(ExitCode.SAFETY_STOP);
          assertThat(start.err().lines()).singleElement().asString().contains(database.toString());
          assertThat(database).isDirectoryContaining("glob:**.ldb");
          if (database.equals(layout.journal())) {
            assertThat(SecondVerifier.second(sole.home()).verdict()).isEqualTo("unknown");
            assertThat(Adn.run("journal", "retire", "--yes", "--home", home).exitCode())
                .isEqualTo(ExitCode.SAFETY_STOP);
          }
        } finally {
          close(program);
        }
      }
    }
  }

  @Test
  void findsWhatTheProgramWroteAndDamageInItsFilter() throws Exception {
    try (SoleValidator sole = SoleValidator.used(directory)) {
      Path written = SecondVerifierIT.copyOf(sole.home(), directory);
      close(open("write", List.of(new HomeLayout(written).journal())));
      assertThat(SecondVerifier.first(written).verdict()).isEqualTo("wrong");
      assertThat(SecondVerifier.second(written).verdict()).isEqualTo("wrong");
      assertThat(Adn.run("start", "--home", written.toString()).exitCode())
          .isEqualTo(ExitCode.SAFETY_STOP);

      Path journal = new HomeLayout(sole.home()).journal();
      close(open("open", List.of(journal)));
      Path table = TestFiles.first(journal, ".ldb");
      // The filter block ends just before the metaindex, which holds its name.
      int inFilter = Files.readString(table, ISO_8859_1).lastIndexOf("filter.leveldb") - 16;
      TestFiles.flipBit(table, inFilter);
      SecondVerifier.Judgement first = SecondVerifier.first(sole.home()).ofBytes();
      assertThat(first.places()).containsExactly("damaged " + table + " " + inFilter);
      assertThat(SecondVerifier.second(sole.home()).ofBytes()).isEqualTo(first);
    }
  }

  private static List<Path> databases(HomeLayout home) throws IOException {
    try (Stream<Path> files = Files.walk(home.root())) {
      return files.filter(file -> file.endsWith("CURRENT")).map(Path::getParent).sorted().toList();
    }
  }

  private static Process open(String action, List<Path> databases) throws IOException {
    List<String> command = new ArrayList<>(List.of("node", "-e", PROGRAM, LIBRARY, action));
    databases.forEach(database -> command.add(database.toString()));
    Process program = new ProcessBuilder(command).redirectErrorStream(true).start();
    assertThat(program.inputReader(ISO_8859_1).readLine()).isEqualTo("open");
    return program;
  }

  private static void close(Process program) throws IOException, InterruptedException {
    program.getOutputStream().close();
    assertThat(program.waitFor()).isZero();
  }
}
