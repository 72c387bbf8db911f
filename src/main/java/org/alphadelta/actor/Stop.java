package org.alphadelta.actor;

import akka.persistence.typed.internal.JournalFailureException;
import java.sql.SQLException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.store.disk.DiskFailure;

/** The exit code and the reason with which a node stops itself. */
public record Stop(int exitCode, String reason) {
  /** Returns the line to print for the operator. */
  public String line() {
    return exitCode == ExitCode.SAFETY_STOP ? "safety stop: " + reason : reason;
  }

  /**
   * Maps an actor's failure to an exit code. A broken invariant, damaged data or a failed disk
   * operation is a safety stop, because the node must not continue in an unknown state.
   */
  public static Stop of(String who, Throwable failure) {
    for (Throwable at = failure; at != null; at = at.getCause()) {
      if (at instanceof SQLException sql) {
        // The message of a failed batch has the whole statement, with its values.
        SQLException reason = sql.getNextException() == null ? sql : sql.getNextException();
        // An unreachable database is no sign of damaged data, so a restart is safe.
        return new Stop(ExitCode.UNREACHABLE, who + ": " + reason.getMessage());
      }
    }
    for (Throwable at = failure; at != null; at = at.getCause()) {
      if (at instanceof IllegalStateException
          || at instanceof DiskFailure
          || at instanceof JournalFailureException) {
        return new Stop(ExitCode.SAFETY_STOP, who + ": " + at.getMessage());
      }
    }
    return new Stop(ExitCode.FAILURE, who + " failed: " + failure);
  }
}
