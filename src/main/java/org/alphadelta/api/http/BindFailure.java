package org.alphadelta.api.http;

import static com.google.common.base.Strings.lenientFormat;

import java.net.BindException;
import org.alphadelta.wire.ListenAddress;

/**
 * Thrown when a TCP port cannot be bound. The message is one line for the operator, and the caller
 * chooses the exit code.
 */
public final class BindFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public BindFailure(String host, int port, Throwable cause) {
    super(
        lenientFormat(
            "cannot listen on %s: %s. Choose a free port and an address of this machine.",
            ListenAddress.text(host, port), reason(cause)),
        cause);
  }

  private static String reason(Throwable failure) {
    for (Throwable at = failure; at != null; at = at.getCause()) {
      if (at instanceof BindException bind) {
        return String.valueOf(bind.getMessage());
      }
    }
    return failure.toString();
  }
}
