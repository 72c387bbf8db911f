package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Shell;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.OperatorCommands;
import picocli.CommandLine;

/**
 * Runs adn commands with the arguments that an operator would type. They run in this process, which
 * saves a JVM start. Each command is logged and appended to the {@link Script}.
 */
final class CommandRunner {

  private final CliContext context;
  private final Function<CliContext, CommandLine> commands;
  private final RunLog runLog;
  private final Script script;
  private BiPredicate<List<String>, Outcome> remedy = (command, failed) -> false;

  /** Result of a command. */
  record Outcome(String line, int exitCode, String out, String err) {
    /** Returns the last line on stderr, which usually describes the error. */
    String complaint() {
      List<String> lines = err.strip().lines().toList();
      return lines.isEmpty() ? "exit code " + exitCode : lines.get(lines.size() - 1);
    }

    JsonNode json() {
      return Json.parse(out);
    }
  }

  /** Creates a runner. {@code commands} builds the command tree for a given context. */
  CommandRunner(
      CliContext context,
      Function<CliContext, CommandLine> commands,
      RunLog runLog,
      Script script) {
    this.context = context;
    this.commands = commands;
    this.runLog = runLog;
    this.script = script;
  }

  /** Logs a command and runs it. */
  Outcome type(String... arguments) {
    String line = Script.line(List.of(arguments));
    runLog.command(line);
    write(line);
    return run(line, arguments);
  }

  /**
   * Runs a command that is expected to fail. In the run's command list, {@code commands.sh}, the
   * command is prefixed with {@code !}.
   */
  Outcome attempt(String... arguments) {
    String line = Script.line(List.of(arguments));
    runLog.command(line);
    write("! " + line);
    return run(line, arguments);
  }

  /** Runs a command that must succeed, and parses the JSON it prints. */
  JsonNode demand(String step, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("-o");
    all.add("json");
    Outcome typed = type(all.toArray(String[]::new));
    if (typed.exitCode() != 0 && remedy.test(all, typed)) {
      typed = type(all.toArray(String[]::new));
    }
    if (typed.exitCode() != 0) {
      throw new MissionFailed(
          step,
          "'" + typed.line() + "' exited with code " + typed.exitCode() + ": " + typed.complaint());
    }
    return typed.json();
  }

  /**
   * Returns a {@link HomeSetup} whose commands are logged and recorded as part of the given step.
   */
  HomeSetup setup(String step) {
    return new HomeSetup(arguments -> demand(step, arguments.toArray(String[]::new)));
  }

  /** Logs a shell command without running it. The caller performs the equivalent action itself. */
  void shell(String line) {
    runLog.command(line);
    write(line);
  }

  /**
   * Adds a comment to {@code commands.sh}, the list of the commands that the test run has executed.
   */
  void comment(String sentence) {
    try {
      script.comment(sentence);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sets what {@link #demand} does about a failed command. It repeats the command after a true. */
  void whenRefused(BiPredicate<List<String>, Outcome> other) {
    remedy = other;
  }

  private Outcome run(String line, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Shell shell =
        new Shell(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            OperatorCommands.environment(context.shell().environment()),
            Optional.empty(),
            context.shell().random());
    CliContext captured = context.in(shell);
    int exitCode = commands.apply(captured).execute(arguments);
    shell.out().flush();
    shell.err().flush();
    return new Outcome(line, exitCode, out.toString(), err.toString());
  }

  private void write(String line) {
    try {
      script.command(line);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
