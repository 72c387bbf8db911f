package org.alphadelta.node.api.http;

import static com.google.common.base.Strings.lenientFormat;

import java.net.BindException;
import java.net.UnknownHostException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.protocol.wire.ListenAddress;

/** Thrown when a TCP port cannot be bound. The message is one line for the operator. */
public final class BindFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public BindFailure(String host, int port, Throwable cause) {
    super(
        lenientFormat(
            "cannot listen on %s: %s. If this persists, choose a free port and an address of this machine.",
            ListenAddress.format(host, port), describeCause(cause)),
        cause);
  }

  /**
   * Returns {@link ExitCode#NOT_READY}, because a port can become free, an address can appear and a
   * name can begin to resolve. Only a port that this user may not bind is a configuration mistake.
   */
  public int exitCode() {
    return describeCause(this).contains("Permission denied") ? ExitCode.USAGE : ExitCode.NOT_READY;
  }

  private static String describeCause(Throwable failure) {
    for (Throwable at = failure; at != null; at = at.getCause()) {
      if (at instanceof BindException || at instanceof UnknownHostException) {
        return String.valueOf(at.getMessage());
      }
    }
    return failure.toString();
  }
}
