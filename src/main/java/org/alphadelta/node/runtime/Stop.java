package org.alphadelta.node.runtime;

import akka.persistence.typed.internal.JournalFailureException;
import com.google.common.base.Throwables;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.Stopping;

/**
 * The exit code and the reason with which a node stops itself. The journal gets the public wording
 * of {@code why}, and the log gets its details.
 *
 * @param cause the exception, if any, from which {@code RestartRule} decides the final code
 */
public record Stop(int exitCode, PublicText why, Optional<Throwable> cause) {
  public Stop(int exitCode, PublicText why) {
    this(exitCode, why, Optional.empty());
  }

  /** Creates a stop of which the journal learns only what the exit code means. */
  public Stop(int exitCode, String details) {
    this(exitCode, describeExitCode(exitCode).withDetails(details));
  }

  private static PublicText describeExitCode(int exitCode) {
    return switch (exitCode) {
      case ExitCode.USAGE -> PublicText.of("the configuration is wrong");
      case ExitCode.SAFETY_STOP -> PublicText.of("it would be unsafe to continue");
      case ExitCode.WRONG_BUILD -> PublicText.of("it needs another release or build of adn");
      case ExitCode.NO_ROOM -> PublicText.of("the disk is full");
      case ExitCode.NOT_READY -> PublicText.of("an address, a port or a file is not available");
      default -> PublicText.of("an unexpected failure");
    };
  }

  /** Returns the reason with its details, which only the operator may read. */
  public String reason() {
    return why.detailed();
  }

  /** Returns the line to print for the operator. */
  public String formatLine() {
    return exitCode == ExitCode.SAFETY_STOP ? "safety stop: " + reason() : reason();
  }

  /**
   * Maps an actor's failure to an exit code. Only adn's own exceptions and a failed journal can be
   * safety stops.
   *
   * @param who the name of an actor or another part of the node, which is public
   */
  public static Stop of(String who, Throwable failure) {
    Stop stop =
        Throwables.getCausalChain(failure).stream()
            .flatMap(at -> fromKnownFailure(who, at).stream())
            .findFirst()
            .orElseGet(
                () ->
                    new Stop(
                        ExitCode.FAILURE,
                        PublicText.of("%s failed", PublicText.vouchFor(who))
                            .withDetails(who + " failed: " + failure)));
    return new Stop(stop.exitCode(), stop.why(), Optional.of(failure));
  }

  private static Optional<Stop> fromKnownFailure(String who, Throwable failure) {
    return switch (failure) {
      case Stopping own -> attributedTo(own.exitCode(), who, own.kind().withDetails(failure));
      case JournalFailureException journal ->
          attributedTo(
              ExitCode.SAFETY_STOP,
              who,
              PublicText.of("the journal has failed").withDetails(journal));
      default -> Optional.empty();
    };
  }

  private static Optional<Stop> attributedTo(int exitCode, String who, PublicText reason) {
    return Optional.of(
        new Stop(exitCode, PublicText.of("%s: %s", PublicText.vouchFor(who), reason)));
  }
}
