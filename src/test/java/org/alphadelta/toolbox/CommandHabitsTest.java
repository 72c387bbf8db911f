package org.alphadelta.toolbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.primitives.Primitives;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.app.Main;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.CommandList;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.SuggestedCommands;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.Setting;
import org.alphadelta.signer.store.SignerHome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Holds every command of both jars to docs/tasks/command-line.md. {@code HelpExamplesIT} runs them.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CommandHabitsTest {
  private static final String ESCAPE = "\u001b";

  private final CommandTree tree = new CommandTree();

  @Test
  void helpBeginsWithExamplesThatParse() {
    assertThat(tree.all())
        .allSatisfy(
            command -> {
              Cli.Outcome help = tree.type(command.qualifiedName() + " --help").exitsWith(0);
              assertThat(help.out()).startsWith("Examples:\n  adn ").doesNotContain(ESCAPE);
              assertThat(help.err()).isEmpty();
              assertThat(CommandTree.examples(command)).as(command.qualifiedName()).isNotEmpty();
              for (String example : command.usageMessage().footer()) {
                tree.root().parseArgs(CommandTree.arguments(example));
              }
            });
  }

  @Test
  void aSuggestionGetsTheHomeOrNodeOnlyIfItsCommandTakesIt(@TempDir Path signer)
      throws IOException {
    Files.createFile(SignerHome.of(signer).settingsFile());
    List<SuggestedCommands> homes =
        Stream.of(signer, signer.resolve("node"))
            .map(home -> new SuggestedCommands(Optional.of(home.toString()), Optional.empty()))
            .toList();
    SuggestedCommands url = new SuggestedCommands(Optional.empty(), Optional.of("URL"));
    List<String> forAnotherHome = List.of("adn chaos join", "adn cluster join");

    assertThat(tree.leaves().filter(command -> !forAnotherHome.contains(command.qualifiedName())))
        .allSatisfy(
            command -> {
              String line = "'" + command.qualifiedName() + "'";
              assertThat(homes.stream().anyMatch(home -> home.complete(line).contains("--home")))
                  .as(line)
                  .isEqualTo(command.findOption("--home") != null);
              if (url.complete(line).contains("--node")) {
                assertThat(command.findOption("--node")).as(line).isNotNull();
              }
            });
  }

  @Test
  void everyParagraphOfHelpConsistsOfWholeSentences() {
    Stream<String[]> ofCommands = tree.all().map(command -> command.usageMessage().description());
    Stream<String[]> ofArguments =
        tree.all().flatMap(command -> command.args().stream()).map(ArgSpec::description);

    assertThat(
            Stream.concat(ofCommands, ofArguments)
                .flatMap(Stream::of)
                .filter(paragraph -> !paragraph.endsWith(".")))
        .isEmpty();
  }

  @Test
  void aGroupListsEachOfItsCommandsWithOneShortSentence() {
    for (CommandSpec group : tree.all().filter(one -> !one.subcommands().isEmpty()).toList()) {
      String help = group.commandLine().getUsageMessage();
      for (String name : CommandList.visibleNames(group)) {
        assertThat(help)
            .as("'%s' has a job in CommandList, and a first sentence of at most two lines", name)
            .containsPattern("\n  " + name + "  +[A-Z](.*\n    )?.*[.]\n(?!   )");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "journal, 'anchor, replay, retire, streams'",
    "bench, 'age, agreement, idle, state, store, upgrade'"
  })
  void commandsForDevelopersAreOnlyNamedAtTheEndOfTheHelp(String group, String names) {
    String help = tree.type("adn " + group + " --help").out();
    String offered = tree.type("adn " + group).err();
    List<String> completed =
        tree.type("adn completion bash")
            .out()
            .lines()
            .filter(line -> line.contains("'adn " + group + "')"))
            .toList();

    assertThat(help).endsWith(": " + names + "\n");
    for (String name : names.split(", ", -1)) {
      assertThat(help).doesNotContain("\n  " + name + " ");
      assertThat(offered).doesNotContain(name);
      assertThat(completed).singleElement().asString().doesNotContain(name);
    }
  }

  @Test
  void theNodesOwnHelpListsTheToolsToo() {
    Typed typed = new Typed();

    assertThat(Main.run(typed.shell(), "--help")).isZero();
    assertThat(typed.out())
        .isEqualTo(tree.type("adn --help").out())
        .containsSubsequence("\n  start ", "\n  status ", "\n  testnet ", "\n  journal ");
  }

  @Test
  void everyCommandTellsItsVersion() {
    String version = tree.type("adn version").out();

    assertThat(tree.all())
        .allSatisfy(
            command ->
                assertThat(tree.type(command.qualifiedName() + " --version").exitsWith(0).out())
                    .isEqualTo(version));
  }

  @Test
  void theEntryPointKnowsHelpAndVersion() {
    Typed typed = new Typed();

    assertThat(Main.run(typed.shell(), "--version")).isZero();
    assertThat(Main.run(typed.shell(), "help", "tx", "transfer")).isZero();
    assertThat(typed.out()).startsWith(tree.type("adn version").out()).contains("--amount");
  }

  @Test
  void aMistypedCommandGetsTheNearestOneUnlessThatMayBeFinal() {
    assertThat(tree.all().skip(1))
        .allSatisfy(
            command -> {
              String name = command.qualifiedName();
              boolean mayBeFinal =
                  command.findOption("--yes") != null
                      || name.matches("adn (tx (transfer|send)|token revoke|signer withdraw)");
              String typed = command.name().replaceFirst(".", "$0q");
              tree.type(command.parent().qualifiedName() + " " + typed)
                  .isRefused(2, mayBeFinal ? "'" + typed + "' (see " : "'" + name + "'");
            });
  }

  @ParameterizedTest
  @CsvSource({
    "strat, adn start",
    "val, adn validator",
    "doctor, adn status",
    "balance, adn account show",
    "evidence, adn journal explain evidence",
    "logs, adn journal show",
    "vote, adn proposal",
    "validator propose, adn proposal",
    "proof, adn verify"
  })
  void aSlipOrSynonymLeadsToACommandThatExists(String typed, String meant) {
    tree.type("adn " + typed).isRefused(2, "'" + meant + "'");
    assertThat(tree.root().parseArgs(CommandTree.arguments(meant + " --help")).asCommandLineList())
        .allSatisfy(command -> assertThat(command.getUnmatchedArguments()).isEmpty());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "stop",
        "leave",
        "drop",
        "frobnicate",
        "signer sto",
        "signer stpo",
        "version --banana"
      })
  void aFarOrFinalCommandIsNotSuggested(String typed) {
    assertThat(tree.type("adn " + typed).exitsWith(2).err()).doesNotContain("nearest", "'adn ");
  }

  @Test
  void noGroupHasOnlyOneCommand() {
    assertThat(tree.all()).noneMatch(group -> group.subcommands().size() == 1);
  }

  @Test
  void aMistypedOptionGetsTheNearestOneAndItsValueIsNotRepeated() {
    assertThat(tree.leaves())
        .allSatisfy(
            command -> {
              Cli.Outcome outcome = tree.type(command.qualifiedName() + " --outptu=hunter2");
              outcome.isRefused(2, " --output ");
              assertThat(outcome.err()).doesNotContain("hunter2");
            });
  }

  @Test
  void everyCommandHasBothFormatsAlsoForErrors() {
    assertThat(tree.leaves())
        .allSatisfy(
            command -> {
              assertThat(command.findOption("-o").type()).isEqualTo(OutputFormat.class);
              Cli.Outcome outcome = tree.type(command.qualifiedName() + " -o json --nonsense");
              outcome.isRefused(2, "--nonsense");
              assertThat(Json.parse(outcome.out()).at("/error/exit_code").asInt()).isEqualTo(2);
            });
  }

  @Test
  void aNegativeNumberIsRefusedWithTheNameOfItsOption() {
    assertThat(options().filter(CommandHabitsTest::isCount))
        .isNotEmpty()
        .allSatisfy(
            option -> {
              String name = option.longestName();
              String example = CommandTree.examples(option.command()).getFirst();
              String others =
                  example.replaceAll(" (" + String.join("|", option.names()) + ") [^ ]+", "");
              tree.type(others + " " + name + "=-1").isRefused(2, name + " must not be negative");
            });
  }

  @Test
  void secretsComeOnlyFromFiles() {
    Predicate<String> isSecret = Pattern.compile("passw|phrase|secret|token|private").asPredicate();

    assertThat(options().filter(option -> isSecret.test(option.longestName())))
        .isNotEmpty()
        .allSatisfy(option -> assertThat(option.auxiliaryTypes()).containsExactly(Path.class));
    assertThat(ConfigKeys.ALL.stream().map(Setting::key).filter(isSecret))
        .allMatch(key -> key.endsWith("-file"));
    Cli.Outcome outcome = tree.type("adn status --node http://me:hunter2@127.0.0.1:1");
    assertThat(outcome.exitsWith(2).err()).doesNotContain("hunter2");
  }

  @Test
  void onlyAnOptionThatStatesTrustNeedsAWholeHash() {
    assertThat(
            tree.leaves()
                .filter(
                    command ->
                        command.args().stream()
                            .anyMatch(argument -> argument.auxiliaryTypes()[0] == Hash.class))
                .map(CommandSpec::qualifiedName))
        .containsExactlyInAnyOrder("adn genesis create", "adn verify certificate");
  }

  @Test
  void dangerousCommandsAskInTheSameWay() {
    List<OptionSpec> confirmations =
        options().filter(option -> option.longestName().equals("--yes")).toList();

    assertThat(confirmations).allSatisfy(option -> assertThat(option.names()).contains("-y"));
    assertThat(confirmations)
        .extracting(option -> option.command().qualifiedName())
        .contains(
            "adn proposal vote",
            "adn proposal withdraw",
            "adn journal retire",
            "adn journal anchor",
            "adn signer recover",
            "adn testnet up");
  }

  @ParameterizedTest
  @CsvSource({"TERM, xterm, true, true", "NO_COLOR, 1, false, true", "TERM, dumb, false, false"})
  void coloursAndProgressNeedATerminalThatWantsThem(
      String variable, String value, boolean colours, boolean progress) {
    Shell script = new Typed().shell();
    Shell terminal =
        new Shell(
            script.out(),
            script.err(),
            Map.of(variable, value),
            Optional.of(new BufferedReader(Reader.nullReader())),
            script.random());

    Cli.Outcome help = new Cli().answering("").with(variable, value).run("status", "--help");

    assertThat(help.out().contains(ESCAPE)).isEqualTo(colours);
    assertThat(new ProgressLine(terminal).hasCapableTerminal()).isEqualTo(progress);
    assertThat(new ProgressLine(script).hasCapableTerminal()).isFalse();
  }

  @Test
  void longWorkShowsItsTimeOnATerminalUntilTheLineIsErased() {
    Typed script = new Typed();
    StringWriter screen = new StringWriter();
    Shell terminal =
        new Shell(
            script.shell().out(),
            new PrintWriter(screen),
            Map.of(),
            Optional.of(new BufferedReader(Reader.nullReader())),
            script.shell().random());

    try (ProgressLine hidden = new ProgressLine(script.shell());
        ProgressLine shown = new ProgressLine(terminal)) {
      hidden.showActivity("Working");
      shown.showActivity("Working");
      await().atMost(Duration.ofMinutes(1)).until(() -> screen.toString().contains("Working, "));
    }

    assertThat(screen.toString()).endsWith(ESCAPE + "[K");
    assertThat(script.err()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"version", "version -o json", "journal show --help", "completion bash"})
  void outputThatCannotBeWrittenIsAFailure(String line) {
    Typed script = new Typed();
    PrintWriter failing = new PrintWriter(Writer.nullWriter());
    failing.close();
    Shell shell =
        new Shell(
            failing, script.shell().err(), Map.of(), Optional.empty(), script.shell().random());

    assertThat(Main.run(shell, line.split(" ", -1))).isEqualTo(ExitCode.NO_ROOM);
    assertThat(script.err()).startsWith("adn: ").hasLineCount(1);
  }

  @Test
  void aWrongChoiceListsTheValuesAsTheyAreTyped() {
    tree.type("adn version -o yaml").isRefused(2, "'yaml' is not one of text, json");
    tree.type("adn completion $1").isRefused(2, "'$1' is not one of bash, zsh, fish");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tx transfer",
        "proposal submit",
        "proposal vote",
        "proposal withdraw",
        "genesis import",
        "debug log-level"
      })
  void aCommandThatSignsOrChangesANodeNeedsItsHome(String command) {
    String example =
        tree.leaves()
            .filter(leaf -> leaf.qualifiedName().equals("adn " + command))
            .flatMap(leaf -> CommandTree.examples(leaf).stream())
            .findFirst()
            .orElseThrow();

    tree.type(example.replace("--home node1", "--node http://127.0.0.1:1")).isRefused(2, "--home");
  }

  private Stream<OptionSpec> options() {
    return tree.leaves().flatMap(command -> command.options().stream());
  }

  private static boolean isCount(OptionSpec option) {
    return Number.class.isAssignableFrom(Primitives.wrap(option.auxiliaryTypes()[0]))
        && !option.longestName().endsWith("-seed");
  }
}
