package org.alphadelta.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Printable;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.NearbyHomes;
import org.alphadelta.operator.access.OperatorErrors;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Turns the exceptions of all commands into messages on stderr and an exit code. Under {@code -o
 * json}, the error is also printed to stdout, as one line of JSON.
 */
public final class Failures implements IParameterExceptionHandler, IExecutionExceptionHandler {
  private static final String PREFIX = "adn: ";
  private static final Pattern ASKS_FOR_HOME = Pattern.compile("(Give|Missing required) .*--home");
  private static final Pattern JSON_OUTPUT =
      Pattern.compile("(?i)(?:^|\0)(?:-o[=\0]?|--output[=\0])json(?:\0|$)");
  private static final FileOutputStream STDERR = new FileOutputStream(FileDescriptor.err);
  private static final byte[] OUT_OF_MEMORY =
      (PREFIX + "Out of memory. Give the command more, as with ADN_JAVA_OPTS=-Xmx4g.\n")
          .getBytes(StandardCharsets.UTF_8);

  /** Each reading renews a soft reference, which the JVM would otherwise clear for its age. */
  private static final long CANARY_POLL_MILLIS = 1000;

  /**
   * What {@code -o json} prints under the key {@code error}. {@code message} has a line per
   * problem.
   */
  record ErrorJson(int exitCode, String message) {}

  @Override
  public int handleParseException(ParameterException mistake, String[] args) {
    return report(
        OperatorError.usage(UsageErrors.describe(mistake)),
        mistake.getCommandLine(),
        List.of(args));
  }

  @Override
  public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed) {
    return report(failure, command, parsed.originalArgs());
  }

  /** Looks for {@code -o json} in the arguments, because they may not have been parsed. */
  private static int report(Exception failure, CommandLine command, List<String> arguments) {
    OperatorError problem = explain(failure, command);
    if (JSON_OUTPUT.matcher(String.join("\0", arguments)).find()) {
      ErrorJson error =
          new ErrorJson(
              problem.exitCode(),
              String.join("\n", problem.lines().stream().map(Printable::escapeLine).toList()));
      command.getOut().println(Json.write(Map.of("error", error)).utf8());
      command.getOut().flush();
    }
    return report(problem, failure, command.getErr());
  }

  /** Returns the error of a failed command, with what only its command line can add. */
  public static OperatorError explain(Exception failure, CommandLine command) {
    OperatorError problem = OperatorErrors.of(failure);
    SuggestedCommands typed = SuggestedCommands.of(command);
    List<String> lines = new ArrayList<>(problem.lines().stream().map(typed::complete).toList());
    NearbyHomes.describe(listPlacesForHomes(problem, command, typed))
        .ifPresent(homes -> lines.add(lines.removeLast().replaceFirst("[.]?$", ". ") + homes));
    return new OperatorError(problem.exitCode(), lines);
  }

  /** Returns where to look for the home that a command lacks, or nothing if it lacks none. */
  private static List<Path> listPlacesForHomes(
      OperatorError problem, CommandLine command, SuggestedCommands typed) {
    Path here = Path.of("");
    if (problem.hasCode(HomeFiles.NO_HOME)) {
      Path given = typed.home().map(Path::of).orElse(here);
      return List.of(given, Objects.requireNonNullElse(given.getParent(), here), here);
    }
    boolean asksForHome =
        problem.exitCode() == ExitCode.USAGE
            && ASKS_FOR_HOME.matcher(problem.lines().getFirst()).lookingAt()
            && typed.home().isEmpty()
            && !command.getCommandName().matches("init|restore");
    return asksForHome ? List.of(here) : List.of();
  }

  /** Prints the failure, with a stack trace if it is unexpected, and returns its exit code. */
  public static int report(Throwable failure, PrintWriter err) {
    return report(OperatorErrors.of(failure), failure, err);
  }

  private static int report(OperatorError problem, Throwable failure, PrintWriter err) {
    problem.lines().forEach(line -> printError(err, PREFIX + Printable.escapeLine(line)));
    if (problem.exitCode() == ExitCode.FAILURE && !(failure instanceof OperatorError)) {
      printStackTrace(failure, err);
    }
    err.flush();
    return problem.exitCode();
  }

  /**
   * Ends the process with one line and exit code 13 once a thread has run out of memory. By then,
   * that thread has cleaned up.
   */
  public static void exitOnLackOfMemory(Shell shell) {
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, failure) -> {
          if (failure instanceof OutOfMemoryError) {
            haltForLackOfMemory();
          }
          printStackTrace(failure, shell.err());
          shell.err().flush();
        });
  }

  /**
   * Ends the process in the same way even if the error is caught. A tool catches all that its nodes
   * and checks throw, and would make a verdict of it. The JVM clears every soft reference before it
   * gives up.
   *
   * <p>Only the serial and the parallel collector wait that long. G1 and the concurrent collectors
   * also clear them when they fall behind in a heap with plenty of room, so nothing is watched
   * under those.
   */
  public static void watchForLackOfMemory() {
    ReferenceQueue<Object> cleared = new ReferenceQueue<>();
    SoftReference<Object> canary = new SoftReference<>(new Object(), cleared);
    Runnable watch =
        () -> {
          try {
            if (!clearsSoftReferencesAsLastResort()) {
              return;
            }
            while (canary.get() != null) {
              var unused = cleared.remove(CANARY_POLL_MILLIS);
            }
          } catch (InterruptedException ending) {
            return;
          } catch (OutOfMemoryError full) {
            // Waiting needs memory too.
          }
          haltForLackOfMemory();
        };
    Thread.ofPlatform().daemon().name("memory-watch").start(watch);
  }

  private static boolean clearsSoftReferencesAsLastResort() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .anyMatch(collector -> collector.getName().contains("MarkSweep"));
  }

  /** Allocates nothing, because other threads may keep the heap full. */
  private static synchronized void haltForLackOfMemory() {
    try {
      STDERR.write(OUT_OF_MEMORY);
    } catch (IOException closed) {
      // The exit code says it too.
    } finally {
      Runtime.getRuntime().halt(ExitCode.NOT_READY);
    }
  }

  /** Prints a stack trace in the JDK's format, but escapes control characters in the messages. */
  private static void printStackTrace(Throwable failure, PrintWriter err) {
    String begin = "";
    for (Throwable at = failure; at != null; at = at.getCause()) {
      printError(err, begin + Printable.escapeLine(at.toString()));
      for (StackTraceElement frame : at.getStackTrace()) {
        printError(err, "\tat " + frame);
      }
      begin = "Caused by: ";
    }
  }

  private static void printError(PrintWriter err, String line) {
    err.println(Shell.levelPrefix(err, "ERROR") + line);
  }
}
