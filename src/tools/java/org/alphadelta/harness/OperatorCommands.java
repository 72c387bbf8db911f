package org.alphadelta.harness;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.app.Main;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.ShellWord;
import org.alphadelta.node.api.json.Json;
import tools.jackson.databind.JsonNode;

/** Runs operator commands in this process, with the same environment as the nodes. */
public final class OperatorCommands {
  /** Names the directory below which a payment command notes its attempts. */
  static final String STATE_VARIABLE = "XDG_STATE_HOME";

  private OperatorCommands() {}

  /** Runs a command, which must succeed, and returns the JSON that it prints. */
  public static JsonNode json(List<String> arguments) {
    return Json.parse(run(Terminal.words("%s -o json", arguments)));
  }

  /** Runs a command, which must succeed, and returns its standard output. */
  public static String run(List<String> arguments) {
    Terminal.Outcome outcome = runForOutcome(arguments);
    if (outcome.exitCode() != 0) {
      throw new IllegalStateException(
          "adn %s exited with code %s: %s"
              .formatted(arguments, outcome.exitCode(), outcome.err() + outcome.out()));
    }
    return outcome.out();
  }

  /** Returns the output of {@code adn status}, whose exit code depends on the node's health. */
  public static String status(Path home, String... options) {
    return runForOutcome(Terminal.words("status --home %s %s", home, List.of(options))).out();
  }

  /** Runs a command (see {@link Terminal#words}), and returns whether its exit code is 0. */
  public static boolean succeeds(String line, Object... values) {
    return runForOutcome(Terminal.words(line, values)).exitCode() == 0;
  }

  /** A command that belongs to no run finds no notes of earlier payments, and leaves none. */
  static Terminal.Outcome runForOutcome(List<String> arguments) {
    try {
      Path state = Files.createTempDirectory("adn-state");
      try {
        return runForOutcome(arguments, new StringWriter(), state);
      } finally {
        Directories.delete(state);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Terminal.Outcome runForOutcome(List<String> arguments, StringWriter err, Path state) {
    Map<String, String> environment = withoutNodeVariables(System.getenv());
    environment.put(STATE_VARIABLE, state.toString());
    StringWriter out = new StringWriter();
    Shell shell =
        new Shell(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            environment,
            Optional.empty(),
            new SecureRandom());
    int exitCode = Main.run(shell, arguments.toArray(String[]::new));
    return new Terminal.Outcome(
        "adn " + ShellWord.quote(arguments), exitCode, out.toString(), err.toString());
  }

  /**
   * Returns a copy of the environment without the {@code ADN_} variables that configure a node,
   * such as its port. Every node of a test network would otherwise inherit the same values.
   */
  public static Map<String, String> withoutNodeVariables(Map<String, String> all) {
    Map<String, String> kept = new TreeMap<>(all);
    List<String> ours = List.of("ADN_ARCHIVE", "ADN_BUILD", "ADN_JAVA_OPTS", "ADN_LOG");
    kept.keySet().removeIf(name -> name.startsWith("ADN_") && !ours.contains(name));
    return kept;
  }
}
