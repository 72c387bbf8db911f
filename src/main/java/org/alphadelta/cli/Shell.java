package org.alphadelta.cli;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Printable;
import org.alphadelta.core.log.SystemdJournal;
import org.alphadelta.operator.access.OperatorShell;

/**
 * The streams and environment of a command.
 *
 * @param out receives the command's result
 * @param err receives messages and prompts
 * @param terminal the user's input; empty unless the command runs in a terminal
 * @param suggestions completes the commands that notes suggest
 */
public record Shell(
    PrintWriter out,
    PrintWriter err,
    Map<String, String> environment,
    Optional<BufferedReader> terminal,
    SecureRandom random,
    SuggestedCommands suggestions)
    implements OperatorShell {
  public Shell {
    environment = Map.copyOf(environment);
  }

  public Shell(
      PrintWriter out,
      PrintWriter err,
      Map<String, String> environment,
      Optional<BufferedReader> terminal,
      SecureRandom random) {
    this(out, err, environment, terminal, random, SuggestedCommands.UNCHANGED);
  }

  Shell with(SuggestedCommands ofCommand) {
    return new Shell(out, err, environment, terminal, random, ofCommand);
  }

  /** A standard error that systemd's journal receives, as that of {@code adn signer serve}. */
  private static final class ToJournal extends PrintWriter {
    ToJournal() {
      super(System.err, true, StandardCharsets.UTF_8);
    }
  }

  /** Returns what begins a line of this log level on {@code err}, which is usually nothing. */
  static String levelPrefix(PrintWriter err, String level) {
    return err instanceof ToJournal ? SystemdJournal.prefixOf(level) : "";
  }

  /** Returns a shell with the standard streams and environment of this process. */
  public static Shell ofProcess() {
    return new Shell(
        StandardOutput.ofProcess(),
        SystemdJournal.receivesStandardError()
            ? new ToJournal()
            : new PrintWriter(System.err, true, StandardCharsets.UTF_8),
        System.getenv(),
        isTerminal()
            ? Optional.of(
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)))
            : Optional.empty(),
        new SecureRandom());
  }

  /**
   * Returns whether output may be coloured, which requires a terminal and no {@code NO_COLOR}
   * variable.
   */
  public boolean supportsColour() {
    return terminal.isPresent() && !isDumb() && environment.getOrDefault("NO_COLOR", "").isEmpty();
  }

  /** Returns whether the terminal, if there is one, lacks escape sequences. */
  boolean isDumb() {
    return "dumb".equals(environment.get("TERM"));
  }

  /** Prints a message to stderr as one line, with control characters escaped. */
  @Override
  public void printNote(String line) {
    String level = line.startsWith("warning: ") ? levelPrefix(err, "WARN") : "";
    err.println(level + Printable.escapeLine(suggestions.complete(line)));
    err.flush();
  }

  /**
   * Prints a warning. Then asks the user to confirm, unless {@code yes} is set.
   *
   * @throws OperatorError with exit code 6 if the user declines or there is no terminal
   */
  void requireConfirmation(String whatWillHappen, boolean yes) {
    printNote("warning: " + whatWillHappen);
    if (yes) {
      return;
    }
    if (terminal.isEmpty()) {
      throw new OperatorError(
          ExitCode.NOT_CONFIRMED,
          "Cannot ask for confirmation without a terminal. Add --yes to confirm.");
    }
    String answer = ask("Continue? [y/N]").orElseThrow();
    if (!answer.equals("y") && !answer.equals("yes")) {
      throw new OperatorError(
          ExitCode.NOT_CONFIRMED, "Cancelled. To confirm, answer y or add --yes.");
    }
  }

  /** Asks a question, and returns the answer in lower case, or empty if there is no terminal. */
  public Optional<String> ask(String question) {
    return terminal.map(
        input -> {
          err.print(question + " ");
          err.flush();
          return readAnswer(input);
        });
  }

  /** Reads a line without showing it, or returns empty if there is no terminal. */
  @SuppressWarnings("SystemConsoleNull") // It is null without a terminal.
  @Override
  public Optional<String> askSecret(String question) {
    Console console = System.console();
    if (console == null || terminal.isEmpty()) {
      return Optional.empty();
    }
    char[] answer = console.readPassword("%s ", question);
    return Optional.of(answer == null ? "" : new String(answer));
  }

  private static String readAnswer(BufferedReader terminal) {
    try {
      String line = terminal.readLine();
      return line == null ? "" : line.strip().toLowerCase(Locale.ROOT);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @SuppressWarnings("SystemConsoleNull") // It is null without a terminal.
  private static boolean isTerminal() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }
}
