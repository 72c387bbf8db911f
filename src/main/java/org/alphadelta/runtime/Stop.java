package org.alphadelta.runtime;

import akka.persistence.typed.internal.JournalFailureException;
import com.google.common.base.Throwables;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Stopping;

/** The exit code and the reason with which a node stops itself. */
public record Stop(int exitCode, String reason) {
  /** Returns the line to print for the operator. */
  public String line() {
    return exitCode == ExitCode.SAFETY_STOP ? "safety stop: " + reason : reason;
  }

  /**
   * Maps an actor's failure to an exit code. Only adn's own exceptions and a failed journal are
   * safety stops. An unreachable database or a lost seat explains any failure that it has caused.
   * Neither is a sign of damaged data, so a restart is safe.
   */
  public static Stop of(String who, Throwable failure) {
    List<Stop> known =
        Throwables.getCausalChain(failure).stream()
            .flatMap(at -> byType(who, at).stream())
            .toList();
    return known.stream()
        .filter(stop -> stop.exitCode() == ExitCode.UNREACHABLE)
        .findFirst()
        .or(() -> known.stream().findFirst())
        .orElseGet(() -> new Stop(ExitCode.FAILURE, who + " failed: " + failure));
  }

  private static Optional<Stop> byType(String who, Throwable failure) {
    return switch (failure) {
      case Stopping own -> citing(own.exitCode(), who, failure);
      case JournalFailureException journal -> citing(ExitCode.SAFETY_STOP, who, journal);
      // The message of a failed batch has the whole statement, with its values.
      case SQLException sql ->
          citing(
              ExitCode.UNREACHABLE, who, Objects.requireNonNullElse(sql.getNextException(), sql));
      default -> Optional.empty();
    };
  }

  private static Optional<Stop> citing(int exitCode, String who, Throwable reason) {
    return Optional.of(new Stop(exitCode, who + ": " + reason.getMessage()));
  }
}
