package org.alphadelta.node.cluster;

import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.Stopping;

/**
 * Thrown when this machine has lost the seat (the right to sign) or cannot tell whether it still
 * holds it. The machine must stop signing.
 */
public final class SeatLost extends RuntimeException implements Stopping {
  private static final long serialVersionUID = 1;

  private final transient PublicText reason;

  public SeatLost(PublicText reason) {
    super("the seat is lost: " + reason.detailed());
    this.reason = reason;
  }

  @Override
  public PublicText kind() {
    return PublicText.of("the seat is lost: %s", reason);
  }

  @Override
  public int exitCode() {
    return ExitCode.UNREACHABLE;
  }

  /**
   * Returns the error of a command: exit code 10 for a row without a valid MAC, and otherwise 5.
   */
  OperatorError toOperatorError() {
    return RowMacs.isForgery(reason)
        ? OperatorError.safetyStop(reason.detailed())
        : new OperatorError(ExitCode.UNREACHABLE, getMessage() + "; run the command again");
  }
}
