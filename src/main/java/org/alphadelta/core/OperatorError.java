package org.alphadelta.core;

import java.util.List;
import java.util.Optional;

/**
 * An error that the operator must fix. It ends the command with an exit code and prints one line
 * per problem.
 */
public final class OperatorError extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int exitCode;
  private final transient List<String> lines;
  private final transient Optional<String> code;

  public OperatorError(int exitCode, String line) {
    this(exitCode, List.of(line));
  }

  public OperatorError(int exitCode, List<String> lines) {
    this(exitCode, lines, Optional.empty());
  }

  private OperatorError(int exitCode, List<String> lines, Optional<String> code) {
    super(String.join("\n", lines));
    this.exitCode = exitCode;
    this.lines = List.copyOf(lines);
    this.code = code;
  }

  /** Returns a usage or configuration error (exit code 2) that says what to do next. */
  public static OperatorError usage(String message) {
    return new OperatorError(ExitCode.USAGE, message);
  }

  /** Returns the error for a failed check (exit code 3). */
  public static OperatorError no(String message) {
    return new OperatorError(ExitCode.NO, message);
  }

  /** Returns the error for a question that cannot be answered now (exit code 4). */
  public static OperatorError cannotTell(String message) {
    return new OperatorError(ExitCode.CANNOT_TELL, message);
  }

  /** Returns the error for a step that is refused because it would be unsafe (exit code 10). */
  public static OperatorError safetyStop(String message) {
    return new OperatorError(ExitCode.SAFETY_STOP, message);
  }

  /** Returns the error for something that is not there yet, so that a later attempt may succeed. */
  public static OperatorError notReady(String message) {
    return new OperatorError(ExitCode.NOT_READY, message);
  }

  /** Returns a usage error (exit code 2) of the form {@code what: found ..., expected ...}. */
  public static OperatorError usage(String what, String found, String expected) {
    return new OperatorError(ExitCode.USAGE, formatMismatch(what, found, expected));
  }

  public static OperatorError of(int exitCode, Rejection rejection) {
    return new OperatorError(exitCode, rejection.sentence());
  }

  /**
   * Fails with exit code 3 if a validation has produced a {@code rejection}. {@code subject} names
   * the validated input in the error message.
   */
  public static void requireValid(Object subject, Optional<Rejection> rejection) {
    if (rejection.isPresent()) {
      throw no(subject + ": " + rejection.get().sentence());
    }
  }

  /**
   * Returns this error with exit code 4 in place of 3, for a command whose 3 is a proven verdict.
   */
  public OperatorError toInconclusive() {
    return exitCode == ExitCode.NO ? new OperatorError(ExitCode.CANNOT_TELL, lines, code) : this;
  }

  /** Returns this error with the stable code of its problem, on which callers may branch. */
  public OperatorError withCode(String problemCode) {
    return new OperatorError(exitCode, lines, Optional.of(problemCode));
  }

  /** Names the failed call behind this error, and returns the error. */
  public OperatorError causedBy(Throwable cause) {
    initCause(cause);
    return this;
  }

  public boolean hasCode(String problemCode) {
    return code.filter(problemCode::equals).isPresent();
  }

  public Optional<String> code() {
    return code;
  }

  public int exitCode() {
    return exitCode;
  }

  public List<String> lines() {
    return lines;
  }

  private static String formatMismatch(String what, String found, String expected) {
    return what + ": " + Rejection.describe(found, expected);
  }
}
