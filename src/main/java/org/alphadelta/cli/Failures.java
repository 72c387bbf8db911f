package org.alphadelta.cli;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.alphadelta.api.json.Json;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Printable;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.FreeSpaceCheck;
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
  private static final Pattern JSON_OUTPUT =
      Pattern.compile("(?i)(?:^|\0)(?:-o[=\0]?|--output[=\0])json(?:\0|$)");

  /**
   * What {@code -o json} prints under the key {@code error}. {@code message} has a line per
   * problem.
   */
  record ErrorJson(int exitCode, String message) {}

  @Override
  public int handleParseException(ParameterException mistake, String[] args) {
    return report(
        OperatorError.usage(UsageErrors.line(mistake)), mistake.getCommandLine(), List.of(args));
  }

  @Override
  public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed) {
    return report(failure, command, parsed.originalArgs());
  }

  /** Looks for {@code -o json} in the arguments, because they may not have been parsed. */
  private static int report(Exception failure, CommandLine command, List<String> arguments) {
    if (JSON_OUTPUT.matcher(String.join("\0", arguments)).find()) {
      OperatorError problem = told(failure);
      ErrorJson error =
          new ErrorJson(
              problem.exitCode(),
              String.join("\n", problem.lines().stream().map(Printable::line).toList()));
      command.getOut().println(Json.write(Map.of("error", error)).utf8());
      command.getOut().flush();
    }
    return report(failure, command.getErr());
  }

  /** Prints the failure, with a stack trace if it is unexpected, and returns its exit code. */
  public static int report(Throwable failure, PrintWriter err) {
    OperatorError problem = told(failure);
    problem.lines().forEach(line -> err.println(PREFIX + Printable.line(line)));
    if (problem.exitCode() == ExitCode.FAILURE && !(failure instanceof OperatorError)) {
      trace(failure, err);
    }
    err.flush();
    return problem.exitCode();
  }

  /** Prints a stack trace in the JDK's format, but escapes control characters in the messages. */
  private static void trace(Throwable failure, PrintWriter err) {
    String begin = "";
    for (Throwable at = failure; at != null; at = at.getCause()) {
      err.println(begin + Printable.line(at.toString()));
      for (StackTraceElement frame : at.getStackTrace()) {
        err.println("\tat " + frame);
      }
      begin = "Caused by: ";
    }
  }

  /** Returns the message and exit code for an exception. An unknown exception gets exit code 1. */
  public static OperatorError told(Throwable failure) {
    return fullDisk(failure).orElseGet(() -> byType(failure));
  }

  /** Returns exit code 12 for a local write that has found no room. */
  private static Optional<OperatorError> fullDisk(Throwable failure) {
    List<Throwable> causes = Throwables.getCausalChain(failure);
    if (failure instanceof OperatorError
        || causes.stream().anyMatch(SQLException.class::isInstance)) {
      return Optional.empty();
    }
    return causes.stream()
        .flatMap(cause -> fullDiskLine(cause).stream())
        .findFirst()
        .map(line -> new OperatorError(ExitCode.NO_ROOM, line));
  }

  private static Optional<String> fullDiskLine(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    return switch (failure) {
      case DiskFailure disk -> FreeSpaceCheck.at(disk.file()).explain("cannot " + message);
      case FileSystemException file when file.getFile() != null ->
          FreeSpaceCheck.at(Path.of(file.getFile())).explain("cannot write " + message);
      case IOException unnamed when message.contains(FreeSpaceCheck.NO_SPACE) ->
          Optional.of(
              "Cannot write a file: " + message + ". Free some space or inodes, and try again.");
      default -> Optional.empty();
    };
  }

  private static OperatorError byType(Throwable failure) {
    return switch (failure) {
      case OperatorError problem -> problem;
      case ConfigException config -> new OperatorError(ExitCode.USAGE, config.lines());
      case KeyFileException key -> OperatorError.usage(String.valueOf(key.getMessage()));
      case UnsafeState unsafe -> OperatorError.safetyStop("safety stop: " + unsafe.getMessage());
      case UncheckedIOException unchecked ->
          ofFile(Objects.requireNonNullElse(unchecked.getCause(), unchecked), unchecked);
      case IOException io -> ofFile(io, io);
      default -> new OperatorError(ExitCode.FAILURE, "unexpected failure: " + failure);
    };
  }

  private static OperatorError ofFile(Throwable cause, Throwable shown) {
    return switch (cause) {
      case NoSuchFileException missing ->
          OperatorError.usage(missing.getFile() + ": no such file. Check the path.");
      case AccessDeniedException denied ->
          OperatorError.usage(
              denied.getFile() + ": permission denied. Check the file's owner and permissions.");
      case FileAlreadyExistsException existing ->
          OperatorError.usage(
              existing.getFile() + " already exists. Remove it, or choose another name.");
      case FileSystemException file -> inaccessible(file);
      default -> new OperatorError(ExitCode.FAILURE, "unexpected failure: " + shown.getMessage());
    };
  }

  /** The JDK has no exception of its own for a path that leads through a regular file. */
  private static OperatorError inaccessible(FileSystemException failure) {
    Path path = Path.of(Objects.requireNonNullElse(failure.getFile(), ""));
    for (Path parent = path.getParent(); parent != null; parent = parent.getParent()) {
      if (Files.isRegularFile(parent)) {
        return OperatorError.usage(parent + " is a file, not a directory. Check the path.");
      }
    }
    return new OperatorError(
        ExitCode.FAILURE, "Cannot access " + failure.getFile() + ": " + failure.getReason());
  }
}
