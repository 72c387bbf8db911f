package org.alphadelta.chaos.behavior;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.operations.Operation;
import org.alphadelta.chaos.operations.Operator;
import org.alphadelta.chaos.operations.UserOperation;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@Tag("campaign")
class UsersJarTest {
  private static final Path EXAMPLE = Path.of("examples/chaos-behaviour");

  @TempDir Path directory;

  private static void compile(Stream<Path> sources, String classes) {
    String path =
        System.getProperty("adn.classes")
            + File.pathSeparator
            + System.getProperty("adn.tools.classes");
    String[] arguments =
        Stream.concat(
                Stream.of("-proc:none", "-nowarn", "-cp", path, "-d", classes),
                sources.map(Path::toString))
            .toArray(String[]::new);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
  }

  /** Builds the example as a jar, without a services file. */
  static Path exampleJar(Path directory) {
    String classes = directory.resolve("classes").toString();
    compile(
        Stream.of("LatePrecommits", "HotAccount", "Reconfigure", "FewRounds")
            .map(name -> EXAMPLE.resolve(name + ".java")),
        classes);
    Path jar = directory.resolve("late.jar");
    assertThat(
            java.util.spi.ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(
                    System.out,
                    System.err,
                    "--create",
                    "--file",
                    jar.toString(),
                    "-C",
                    classes,
                    "."))
        .isZero();
    return jar;
  }

  private static ChaosRun example(Path directory) {
    return ChaosRun.text("byzantine.v4 = [{ does = late-precommits, heights = \"3-12\" }]")
        .withJar(exampleJar(directory));
  }

  @Test
  void everyClassOfTheGuideCompilesAsPrinted() throws IOException {
    String guides =
        Files.readString(Path.of("docs/tasks/write-a-behaviour.md"))
            + Files.readString(Path.of("docs/tasks/extend-chaos.md"));
    Matcher listing =
        Pattern.compile("(?s)```java\n(.*?public final class (\\w+).*?)```").matcher(guides);
    List<Path> sources = new ArrayList<>();
    while (listing.find()) {
      sources.add(
          Files.writeString(directory.resolve(listing.group(2) + ".java"), listing.group(1)));
    }

    assertThat(sources).isNotEmpty();
    compile(sources.stream(), directory.resolve("classes").toString());
  }

  @Test
  void theExampleCompilesFiresAndIsChecked() {
    Result result = example(directory).on(Mode.ENGINE).assertValid();

    assertThat(result.properties()).anyMatch(p -> p.name().equals("few-rounds") && p.checked() > 0);
  }

  @Test
  @Tag("full")
  @ResourceLock(Simulated.SANDBOX)
  void theExampleWorkloadReplacesTheDefault() {
    Result.Transfers transfers =
        ChaosRun.text("network.governors = 1, load.workload = hot-account")
            .withJar(exampleJar(directory))
            .assertValid()
            .transfers();
    assertThat(transfers.finalized()).isGreaterThan(10).isEqualTo(transfers.sent());
  }

  @Test
  @Tag("full")
  @ResourceLock(Simulated.SANDBOX)
  void theExampleOperationRunsBesideAByzantineNodeAndAWrongSettingIsNotTheNodesFault() {
    Path jar = exampleJar(directory);
    Result right = ChaosRun.file(EXAMPLE.resolve("reconfigure.conf")).withJar(jar).assertValid();
    Result wrong =
        ChaosRun.text(
                "operations = [{ does = reconfigure, node = v1, setting = \"adn.typo = 1\" }]")
            .withJar(jar)
            .assertVerdict(Verdict.UNKNOWN);

    assertThat(right.operations()).map(Result.OperationResult::outcome).containsExactly("done");
    assertThat(wrong.operations()).map(Result.OperationResult::outcome).containsExactly("mistaken");
  }

  /** It is not public, so that no other test finds it among the test classes. */
  private record Rotate() implements Operation {
    @Override
    public void perform(Operator operator, Arguments arguments) {}
  }

  private record Undescribed() implements Operation {
    @Override
    public String description() {
      throw new IllegalStateException("no words");
    }

    @Override
    public void perform(Operator operator, Arguments arguments) {}
  }

  @Test
  void refusesAnOperationWhoseNameIsTakenOrMalformed() {
    Operation nameless = (operator, given) -> {};

    assertThatThrownBy(() -> ChaosRun.text("").performing(Rotate::new).assertValid())
        .isInstanceOf(OperatorError.class)
        .hasMessageContaining("'rotate'");
    assertThatThrownBy(() -> ChaosRun.text("").performing(() -> nameless).assertValid())
        .isInstanceOf(OperatorError.class)
        .hasMessageContaining("lambda");
  }

  @Test
  void onlyABuiltInOperationIsSkippedForAStoppedNode() {
    Stage stage =
        ScenarioReader.read("scenario", "", new Catalog(List.of())).firstStage().afterStop("v1");
    Arguments given = Arguments.ofNode("v1");

    assertThat(OperationCall.of("transfer", given).findObstacle(stage)).isPresent();
    assertThat(UserOperation.of(new Rotate()).findObstacle(given, stage)).isEmpty();
  }

  @Test
  void namesAnOperationThatFailsToDescribeItself() {
    assertThatThrownBy(() -> ChaosRun.text("").performing(Undescribed::new))
        .isInstanceOf(OperatorError.class)
        .hasMessageContainingAll(Undescribed.class.getName(), "no words");
  }

  /** Users' jars find it through a services file. */
  public static final class Listed implements Behavior {}

  @Test
  void findsAClassThatAServicesFileNames() throws IOException {
    services(Listed.class.getName());

    assertThat(Behaviors.load(List.of(directory)).entries())
        .extracting(CatalogEntry::name)
        .containsExactly("listed");
  }

  @Test
  void namesAMissingClassOfAServicesFile() throws IOException {
    services("com.example.Gone");

    assertThatThrownBy(() -> Behaviors.load(List.of(directory)))
        .isInstanceOf(OperatorError.class)
        .hasMessageContaining("com.example.Gone");
  }

  @Test
  void namesAFileThatIsMissingOrNotAJar() throws IOException {
    for (Path jar :
        List.of(
            directory.resolve("gone.jar"),
            Files.writeString(directory.resolve("text.jar"), "text"))) {
      assertThatThrownBy(() -> Behaviors.load(List.of(jar)))
          .isInstanceOf(OperatorError.class)
          .hasMessageContaining(jar.toString());
    }
  }

  @Test
  void refusesAClassForANewerJavaBesideOneThatLoads() throws IOException {
    // The parent loader has the first class, so its file is not read.
    Files.createFile(
        Files.createDirectories(directory.resolve("java/lang")).resolve("Object.class"));
    Files.write(directory.resolve("Newer.class"), HexFormat.of().parseHex("cafebabe00007fff0001"));

    assertThatThrownBy(() -> Behaviors.load(List.of(directory)))
        .isInstanceOf(OperatorError.class)
        .hasMessageContaining("Newer");
  }

  private void services(String className) throws IOException {
    Path services = Files.createDirectories(directory.resolve("META-INF/services"));
    Files.writeString(services.resolve(Behavior.class.getName()), className);
  }
}
