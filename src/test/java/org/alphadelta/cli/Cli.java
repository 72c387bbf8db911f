package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.alphadelta.app.Main;
import org.alphadelta.app.NodeWiring;
import org.alphadelta.app.Upgrades;
import org.alphadelta.cli.root.Commands;
import org.alphadelta.core.crypto.QuickKeys;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.root.JournaledActors;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs commands in this process and captures their stdout, stderr and exit code. */
public final class Cli {
  private final Map<String, String> environment = new LinkedHashMap<>();
  private static final AtomicLong USERS = new AtomicLong(System.nanoTime());

  {
    // Each instance is a user of its own, who has no open payments yet.
    Path target = Path.of(System.getProperty("adn.classes")).resolveSibling("state");
    environment.put("XDG_STATE_HOME", target.resolve("user" + USERS.incrementAndGet()).toString());
  }

  private Optional<String> answer = Optional.empty();
  private BuildInfo.Kind build = BuildInfo.Kind.NETWORK_UPGRADES;
  private EventCodecs codecs = NodeEvents.codecs();

  public record Outcome(int exitCode, String out, String err) {
    public List<String> errLines() {
      return err.lines().toList();
    }

    /** Asserts the exit code. */
    public Outcome exitsWith(int expected) {
      assertThat(exitCode).as(toString()).isEqualTo(expected);
      return this;
    }

    /** Asserts that the command printed only one error line, which contains this text. */
    public void isRefused(int expected, String text) {
      exitsWith(expected);
      assertThat(err).hasLineCount(1).startsWith("adn: ").contains(text);
      assertThat(out)
          .satisfiesAnyOf(
              none -> assertThat(none).isEmpty(),
              json ->
                  assertThat(json)
                      .hasLineCount(1)
                      .startsWith("{\"error\":{\"exit_code\":" + expected + ","));
    }

    /** Returns the JSON output of a command that must have succeeded. */
    public JsonNode json() throws IOException {
      return new JsonMapper().readTree(exitsWith(0).out());
    }
  }

  public Cli with(String variable, String value) {
    environment.put(variable, value);
    return this;
  }

  public Cli build(BuildInfo.Kind kind) {
    build = kind;
    return this;
  }

  Cli codecs(EventCodecs known) {
    codecs = known;
    return this;
  }

  /** Simulates a user at a terminal who gives this answer to a prompt. */
  public Cli answering(String text) {
    answer = Optional.of(text);
    return this;
  }

  public CommandLine root(PrintWriter out, PrintWriter err) {
    return Commands.buildFullTree(context(out, err), List.of());
  }

  public CliContext context(PrintWriter out, PrintWriter err) {
    Shell shell =
        new Shell(
            out,
            err,
            environment,
            answer.map(a -> new BufferedReader(new StringReader(a + "\n"))),
            new SecureRandom());
    BuildInfo info = new BuildInfo(build, "1.2.3", List.of(new BuildInfo.Module("extras", false)));
    return new CliContext(
        shell,
        info,
        () -> new CliContext.JournalTypes(codecs, List.of(), JournaledActors.initialStates()),
        VotePreflight.NONE);
  }

  public Outcome run(Object... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String[] texts = Stream.of(arguments).map(Object::toString).toArray(String[]::new);
    CliContext context = context(new PrintWriter(out, true), new PrintWriter(err, true));
    // As in Main, because building all commands takes longer than most of them run.
    int exitCode =
        Commands.buildTreeFor(context, texts)
            .orElseGet(
                () ->
                    texts.length > 0 && texts[0].equals("start")
                        ? Main.node(context, NodeWiring.standard())
                        : Commands.buildFullTree(context, Upgrades.commands()))
            .execute(texts);
    return new Outcome(exitCode, out.toString(), err.toString());
  }

  /** Runs a command line, as {@link Typed#words} splits it. */
  public Outcome type(String line, Object... values) {
    return run((Object[]) Typed.words(line, values));
  }

  /** Drafts a proposal for height 100000 from a home, and prints it as JSON. */
  Outcome draft(Path out, Path parameters, Path home) {
    return type(Typed.DRAFT + " --home %s -o json", out, parameters, 100_000, home);
  }

  /** Creates a home with keys that are quick to read, and returns its validator's address. */
  public static String init(Path home, String network) throws IOException {
    JsonNode made = new Cli().type("init -o json --home %s --network %s", home, network).json();
    QuickKeys.in(home);
    return made.path("validator").path("address").asString();
  }
}
