package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.app.Main;
import org.alphadelta.cli.root.Commands;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Printable;
import org.alphadelta.node.api.json.GovernanceApi.VotesJson;
import org.alphadelta.node.api.json.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Command;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks that terminal control sequences from a node, a file or an argument never reach the
 * terminal.
 */
@Tag("slow")
class HostileTextTest {
  private static final String ID = "5f".repeat(32);

  /** A set-title sequence, a bell, line breaks, C1 controls and bidirectional marks. */
  private static final String HOSTILE =
      "a\u001b]0;t\u0007\r\nadn: ok\u009b2J\u0085\u202eb\u2066\u200f\u2028c\u007f";

  private static final List<String> TEXTS =
      List.of(
          Typed.words(
              "network build version node_key phase step sentence blocked source chain height "
                  + "activity role genesis_hash proposal_id status target_network "
                  + "voting_ends_height governor_yes voter ballot name have need needed missing new "
                  + "staying yes no total address id code detail hint title stream manifest payload "
                  + "link previous severity since next_step page"));
  private static final List<String> OBJECTS =
      List.of("genesis", "validator", "upgrade", "governors", "public", "tolerates", "successor");
  private static final List<String> LISTS =
      List.of(
          Typed.words(
              "chains proposals votes rules members upgrades events records attestations conditions"));

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status",
        "proposal list",
        "proposal show ID",
        "proposal show ID --votes",
        "journal show governor 1",
        "proposal show ID --verify --params .",
        "journal streams",
        "journal show governor",
        "journal verify",
        "genesis export none"
      })
  void escapesControlCharactersFromANode(String command) throws IOException {
    compare(command, 200, "text");
    compare(command, 200, "json");
    compare(command, 409, "text");
  }

  @Test
  void escapesControlCharactersInWellFormedResponses() throws IOException {
    compareWellFormed("status", 200, Responses::status, ExitCode.DONE);
    compareWellFormed(
        "proposal show ID --votes", 200, text -> Responses.tally(text, true), ExitCode.DONE);
    compareWellFormed(
        "status", 409, text -> Responses.problem(409, text, text, Optional.of(text)), ExitCode.NO);
  }

  private static void compareWellFormed(
      String command, int status, Function<String, Record> response, int exitCode)
      throws IOException {
    for (String format : List.of("text", "json")) {
      try (StubServer node = new StubServer()) {
        Hash id = Responses.tally("x", true).proposalId();
        node.on("GET /v1/proposals/" + id + "/votes", new VotesJson(id, 7, List.of()));
        Cli.Outcome hostile =
            run(
                node.otherwise(status, Json.write(response.apply(HOSTILE)).utf8()),
                command,
                format);
        Cli.Outcome harmless =
            run(node.otherwise(status, Json.write(response.apply("x")).utf8()), command, format);

        assertThat(hostile.exitCode()).as(hostile.toString()).isEqualTo(exitCode);
        requireVisible(hostile);
        assertThat(hostile.out() + hostile.err()).contains("adn: ok");
        assertThat(hostile.out().lines().count()).isEqualTo(harmless.out().lines().count());
        assertThat(hostile.errLines()).hasSameSizeAs(harmless.errLines());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{\"height\":[],\"streams\":[null],\"network\":7,\"alpha\":null}"})
  void aResponseWithMissingOrMistypedFieldsIsOneErrorLine(String body) throws IOException {
    try (StubServer node = new StubServer().otherwise(200, body)) {
      for (String command :
          List.of(
              "status",
              "proposal list",
              "proposal show ID",
              "proposal show ID --votes",
              "journal streams",
              "genesis export none")) {
        Cli.Outcome outcome = run(node, command, "text");

        assertThat(outcome.exitCode()).as(outcome.toString()).isEqualTo(ExitCode.NO);
        assertThat(outcome.errLines()).hasSize(1);
        assertThat(outcome.out()).isEmpty();
      }
    }
  }

  private static void compare(String command, int status, String format) throws IOException {
    try (StubServer node = new StubServer().otherwise(status, document(HOSTILE))) {
      Cli.Outcome hostile = run(node, command, format);
      node.otherwise(status, document("x"));
      Cli.Outcome harmless = run(node, command, format);

      requireVisible(hostile);
      assertThat(hostile.out().lines().count()).isEqualTo(harmless.out().lines().count());
      assertThat(hostile.err()).doesNotContain("unexpected failure");
    }
  }

  @Test
  void escapesControlCharactersInFileNames() throws Exception {
    // Outside a UTF-8 locale, file names can contain only ASCII.
    boolean isUtf8 = System.getProperty("sun.jnu.encoding", "").equals("UTF-8");
    Path home = directory.resolve(isUtf8 ? HOSTILE : HOSTILE.replaceAll("[^\u0000-\u007f]", ""));
    Cli.Outcome made = new Cli().run("init", "--home", home, "--network", "testnet");
    requireVisible(made);
    assertThat(made.exitCode()).isZero();
    assertThat(made.out().lines()).hasSize(5);
    for (String command : List.of("status", "config --origin", "keys list", "journal verify")) {
      requireVisible(new Cli().type(command + " --home %s", home));
    }
    requireVisible(new Cli().run("genesis", "show", home.resolve("none")));
    requireVisible(new Cli().run("genesis", "show", home));
    requireVisible(new Cli().run(HOSTILE));
    requireVisible(new Cli().run("status", "--" + HOSTILE));
  }

  @Test
  void escapesControlCharactersFromFiles() throws Exception {
    Path home = directory.resolve("home");
    new Cli().run("init", "--home", home, "--network", "testnet");
    Path conf = home.resolve("config/adn.conf");
    String good = Files.readString(conf);
    String escaped = JsonNodeFactory.instance.stringNode(HOSTILE).toString();
    for (String line :
        List.of(
            escaped + " = 1", "adn.p2p.host = " + escaped, HOSTILE, "adn.role = \"" + HOSTILE)) {
      Files.writeString(conf, good + line + "\n");
      requireVisible(new Cli().run("config", "--home", home));
    }
    Files.writeString(conf, good);
    requireVisible(new Cli().with("ADN_ROLE", HOSTILE).run("config", "--home", home));
    requireVisible(new Cli().with("ADN_" + HOSTILE, "").run("config", "--home", home));
    requireVisible(
        new Cli()
            .with("ADN_KEYS_PASSPHRASE_FILE", HOSTILE)
            .run("config", "--origin", "--home", home));
    for (String pins : List.of(document(HOSTILE), "{\"network\":" + HOSTILE)) {
      Files.writeString(home.resolve("config/pins.json"), pins);
      requireVisible(new Cli().run("start", "--check", "--home", home));
    }
  }

  @Test
  void escapesControlCharactersInStreamedOutput() throws Exception {
    Typed typed = new Typed();

    @Command(name = "stream")
    class Streaming extends AdnCommand {
      @Override
      protected int run() {
        return printLine(HOSTILE) ? 0 : 1;
      }
    }
    Commands.of(Main.context(typed.shell()), List.of(new Streaming())).execute("stream");

    assertThat(typed.out().lines()).containsExactly(Printable.escapeLine(HOSTILE));
  }

  @Test
  void doesNotExpandArgumentFiles() throws IOException {
    Path more = Files.writeString(directory.resolve("more"), "--help");

    assertThat(new Cli().run("status", "@" + more).exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void rejectsNonAsciiDigits() {
    assertThat(new Cli().run("genesis", "create", "--generation", "\u0664").err())
        .contains("'\u0664' is not");
  }

  private static Cli.Outcome run(StubServer node, String command, String format) {
    return new Cli().type(command.replace("ID", ID) + " -o %s --node %s", format, node.url());
  }

  /** Returns a JSON document with {@code text} in every field that a command prints. */
  private static String document(String text) {
    ObjectNode flat = JsonNodeFactory.instance.objectNode();
    TEXTS.forEach(name -> flat.put(name, text));
    ObjectNode json = flat.deepCopy();
    OBJECTS.forEach(name -> json.set(name, flat.deepCopy()));
    LISTS.forEach(name -> json.putArray(name).add(flat.deepCopy()));
    json.putArray("streams").add(text).add("governor");
    json.putArray("offenders").add(text);
    json.put("evidence", 1);
    json.put(text, text);
    return new JsonMapper().createObjectNode().setAll(json).toString();
  }

  private static void requireVisible(Cli.Outcome outcome) {
    for (String part : List.of(outcome.out(), outcome.err())) {
      for (String line : part.split("\n")) {
        assertThat(Printable.escapeLine(line)).isEqualTo(line);
        assertThat(line).doesNotStartWith("adn: ok");
      }
    }
  }
}
