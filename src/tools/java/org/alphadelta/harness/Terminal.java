package org.alphadelta.harness;

import com.google.common.base.Splitter;
import com.google.common.io.CharStreams;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ShellWord;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.storage.disk.HomeLayout;
import tools.jackson.databind.JsonNode;

/**
 * Types the commands of a test network's operators, and appends each to a shell script. An adn
 * command runs inside this process, which saves a JVM start, unless it needs another build or
 * environment. The commands keep their state, such as notes of payments, beside the script, and not
 * in the user's home. Thread-safe.
 *
 * <p>In a command line, each word {@code %s} stands for the next value. A collection becomes
 * several words.
 */
public final class Terminal {

  /** The launcher may first have to build the mainnet jar. */
  private static final Duration PATIENCE = Duration.ofMinutes(15);

  private static final Duration KILL_POLL = Duration.ofMillis(5);

  /** The exit code of a process after SIGKILL. */
  public static final int KILLED = 137;

  /** Only a command that lists keys or accounts is longer. */
  private static final int MAX_SHOWN_CHARACTERS = 1_000;

  /** Returns a command line for a message. Of a very long line, that is only the command's name. */
  public static String abbreviate(String line) {
    return line.length() <= MAX_SHOWN_CHARACTERS
        ? line
        : line.replaceFirst("(?s)^((?:\\S+ ){0,3}).*", "$1... (see commands.sh)");
  }

  /** A finished command, with its standard output and error. */
  public record Outcome(String line, int exitCode, String out, String err) {

    /** Returns a sentence with the command and its last line of error. */
    public String complaint() {
      return "'" + abbreviate(line) + "' exited with code " + exitCode + ": " + lastLine();
    }

    /** Counts a vote as a success if the node has recorded it, though no block has yet. */
    public Outcome asRecordedVote() {
      boolean isRecorded =
          exitCode == ExitCode.CANNOT_TELL && (err + out).contains("may still count");
      return isRecorded ? new Outcome(line, ExitCode.DONE, out, err) : this;
    }

    /** Returns the last line of the error or else of the output, but no frame of a stack trace. */
    public String lastLine() {
      return (err.isBlank() ? out : err)
          .strip()
          .lines()
          .filter(line -> !line.startsWith("\tat "))
          .reduce("", (one, later) -> later);
    }

    /** Returns this outcome, or throws {@link MissionFailed} if the exit code is not 0. */
    public Outcome orThrow() {
      if (exitCode != 0) {
        throw new MissionFailed.InCommand(complaint(), exitCode);
      }
      return this;
    }
  }

  /** Follows the commands, on the threads that type them. */
  public interface Echo {
    void typed(String command);

    /** An adn command is about to run. {@code err} fills up while it does. */
    default void running(StringWriter err) {}

    default void ended(Outcome outcome) {}
  }

  /** Decides where an adn command runs, and may run it again. */
  public interface Host {
    Outcome run(Terminal terminal, List<String> words, Function<List<String>, Outcome> command);
  }

  /** Where an adn command runs, with which release, and where it keeps its state. */
  private record Route(Host host, Function<List<String>, Optional<Path>> launchers, Path state) {}

  private final Path script;
  private final Echo echo;
  private final Launch launch;
  private final List<String> variables;
  private final Route route;

  private Terminal(Path script, Echo echo, Launch launch, List<String> variables, Route route) {
    this.script = script;
    this.echo = echo;
    this.launch = launch;
    this.variables = variables;
    this.route = route;
  }

  /** Creates the script, or continues it if it exists. {@code echo} receives each command. */
  public static Terminal open(Path script, Echo echo) throws IOException {
    Terminal terminal =
        new Terminal(
            script,
            echo,
            Launch.ofBuiltJar(),
            List.of(),
            new Route(
                (self, words, command) -> command.apply(words),
                words -> Optional.empty(),
                stateBeside(script)));
    if (!Files.exists(script)) {
      Files.createFile(
          script,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
      terminal.appendToScript(
          "#!/bin/sh",
          "# The commands of this run, in order. Ids and addresses are specific to it.",
          "cd " + ShellWord.quote(Path.of("").toAbsolutePath().toString()) + " || exit 1",
          "export " + terminal.stateAssignment(),
          "adn() { command " + ShellWord.quote(terminal.launch.launcher()) + " \"$@\"; }",
          "");
    }
    return terminal;
  }

  private static Path stateBeside(Path script) {
    return Path.of(script.toAbsolutePath() + ".state");
  }

  private String stateAssignment() {
    return OperatorCommands.STATE_VARIABLE + "=" + ShellWord.quote(route.state.toString());
  }

  /** Returns the terminal of another user, whose commands do not see this one's payments. */
  public Terminal withUser(String name) {
    Path state = stateBeside(script).resolve("users").resolve(name);
    return new Terminal(
        script, echo, launch, variables, new Route(route.host, route.launchers, state));
  }

  /** Returns a terminal whose commands also have this environment variable. */
  public Terminal with(String variable, Object value) {
    return new Terminal(
        script,
        echo,
        launch,
        Stream.concat(variables.stream(), Stream.of(variable + "=" + value)).toList(),
        route);
  }

  /** Returns a terminal whose adn commands go through a host. */
  public Terminal withHost(Host next) {
    return new Terminal(
        script, echo, launch, variables, new Route(next, route.launchers, route.state));
  }

  /**
   * Returns a terminal that runs other releases. {@code launchers} maps the words of an adn command
   * to the launcher of an installation, or to empty for this release.
   */
  public Terminal withLaunchers(Function<List<String>, Optional<Path>> launchers) {
    return new Terminal(
        script, echo, launch, variables, new Route(route.host, launchers, route.state));
  }

  /** Returns a terminal with the build that runs this network. */
  public Terminal withBuildFor(NetworkId network) {
    return network == NetworkId.MAINNET ? with("ADN_BUILD", network) : this;
  }

  /** Runs an adn command, which may fail. */
  public Outcome type(String line, Object... values) {
    return type(words(line, values), new StringWriter());
  }

  /**
   * Runs an adn command. If it runs in this process, other threads can follow its standard error in
   * {@code err}.
   */
  public Outcome type(List<String> words, StringWriter err) {
    String typed = prefixVariables(formatCommand(words));
    echo.typed(typed);
    echo.running(err);
    Outcome outcome =
        route.host.run(
            this,
            words,
            line ->
                variables.isEmpty() && route.launchers.apply(line).isEmpty()
                    ? OperatorCommands.runForOutcome(line, err, route.state)
                    : execute(typed, toProcessCommand(line), Optional.empty()));
    echo.ended(outcome);
    appendToScript((outcome.exitCode() == 0 ? "" : "! ") + typed);
    return outcome;
  }

  /**
   * Runs an adn command in a process of its own, and sends it SIGKILL as soon as {@code isDue}
   * accepts its standard error so far. The command may end by itself before that.
   */
  public Outcome typeAndKill(List<String> words, Predicate<String> isDue) {
    String typed = prefixVariables(formatCommand(words));
    echo.typed(typed);
    Outcome outcome = execute(typed, toProcessCommand(words), Optional.of(isDue));
    echo.ended(outcome);
    appendToScript(
        (outcome.exitCode() == 0 ? "" : "! ")
            + typed
            + (outcome.exitCode() == KILLED ? " # killed" : ""));
    return outcome;
  }

  /** Runs an adn command, and returns its JSON. Throws {@link MissionFailed} if it fails. */
  public JsonNode adn(String line, Object... values) {
    return Json.parse(type(line + " -o json", values).orThrow().out());
  }

  public HomeSetup homeSetup() {
    return new HomeSetup(words -> adn("%s", words));
  }

  /** Starts an adn command in the background, under a name and with a log. */
  public Process start(Processes processes, String name, Path log, String line, Object... values) {
    List<String> words = words(line, values);
    logBackgroundStart(words, log);
    return processes.start(name, toProcessCommand(words), log);
  }

  /** Notes an adn command that the caller starts in the background itself. */
  public void logBackgroundStart(List<String> words, Path log) {
    String output = ShellWord.quote(log.toString());
    logWithoutRunning(prefixVariables(formatCommand(words) + " >>" + output + " 2>&1 &"));
  }

  /**
   * Runs a line of shell, in which each {@code %s} becomes a quoted value. Throws {@link
   * MissionFailed} if it fails.
   */
  public void shell(String line, Object... values) {
    String typed =
        prefixVariables(
            line.formatted(
                Stream.of(values).map(value -> ShellWord.quote(words("%s", value))).toArray()));
    echo.typed(typed);
    appendToScript(typed);
    Outcome outcome = execute(typed, List.of("sh", "-ec", typed), Optional.empty());
    echo.ended(outcome);
    if (outcome.exitCode() != 0) {
      throw new MissionFailed.InShell(outcome.complaint());
    }
  }

  /** Appends settings to a node's configuration, where they override earlier lines. */
  public void configure(Path home, List<String> settings) {
    shell("printf '%%s\\n' %s >>%s", settings, new HomeLayout(home).config());
  }

  /** Notes a command whose effect the caller brings about itself. */
  public void logWithoutRunning(String typed) {
    echo.typed(typed);
    appendToScript(typed);
    echo.ended(new Outcome(typed, 0, "", ""));
  }

  public void comment(String sentence) {
    appendToScript("", "# " + sentence);
  }

  private String prefixVariables(String command) {
    return (route.state.equals(stateBeside(script)) ? "" : stateAssignment() + " ")
        + variables.stream()
            .map(one -> one.split("=", 2))
            .map(one -> one[0] + "=" + ShellWord.quote(one[1]) + " ")
            .collect(Collectors.joining())
        + command;
  }

  private String formatCommand(List<String> words) {
    return ShellWord.quote(
        route
            .launchers
            .apply(words)
            .map(launcher -> words("%s %s", launcher, words))
            .orElseGet(() -> words("adn %s", words)));
  }

  private List<String> toProcessCommand(List<String> words) {
    List<String> adn =
        route
            .launchers
            .apply(words)
            .map(launcher -> launch.launcherCommand(launcher, words))
            .orElseGet(
                () ->
                    variables.contains("ADN_BUILD=mainnet")
                        ? OtherBuilds.of(launch).mainnetCommand(words.toArray(String[]::new))
                        : launch.adn(words, false));
    String state = OperatorCommands.STATE_VARIABLE + "=" + route.state;
    return Stream.of(List.of("env", state), variables, adn).flatMap(List::stream).toList();
  }

  /** Returns the words of a command line, in which each {@code %s} stands for the next value. */
  public static List<String> words(String line, Object... values) {
    Iterator<Object> next = List.of(values).iterator();
    List<String> words = new ArrayList<>();
    for (String word : Splitter.on(' ').split(line)) {
      Object value = word.equals("%s") ? next.next() : word;
      (value instanceof Collection<?> several ? several : List.of(value))
          .forEach(one -> words.add(one.toString()));
    }
    return words;
  }

  private static Outcome execute(
      String typed, List<String> command, Optional<Predicate<String>> killWhen) {
    ProcessBuilder builder = new ProcessBuilder(command).redirectInput(new File("/dev/null"));
    builder
        .environment()
        .keySet()
        .retainAll(OperatorCommands.withoutNodeVariables(System.getenv()).keySet());
    try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
      Process process = builder.start();
      StringWriter said = new StringWriter();
      Future<String> out = readers.submit(() -> CharStreams.toString(process.inputReader()));
      Future<Long> err = readers.submit(() -> process.errorReader().transferTo(said));
      try {
        if (killWhen.isPresent()) {
          Waiting.until(
              PATIENCE,
              KILL_POLL,
              () -> !process.isAlive() || killWhen.get().test(said.toString()));
          // Unlike the process's own method, this leaves the output readable.
          process.toHandle().destroyForcibly();
        }
        // Process.onExit needs a thread of the common pool, whose only one may be the caller.
        if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
          throw new TimeoutException();
        }
        err.get();
        return new Outcome(typed, process.exitValue(), out.get(), said.toString());
      } finally {
        process.destroyForcibly();
      }
    } catch (IOException | ExecutionException | TimeoutException | InterruptedException e) {
      throw new MissionFailed("'" + typed + "' did not finish: " + e);
    }
  }

  private void appendToScript(String... lines) {
    try {
      Files.writeString(script, String.join("\n", lines) + "\n", StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
