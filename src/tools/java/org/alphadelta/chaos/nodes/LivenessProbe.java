package org.alphadelta.chaos.nodes;

import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.operator.client.NodeHttpClient;
import tools.jackson.databind.JsonNode;

/**
 * Judges {@code /livez} of one process. The port may be closed only while the process starts, and
 * once it stops.
 */
final class LivenessProbe {
  private final NodeHttpClient node;
  private boolean hasOpened;
  private boolean hasClosed;

  LivenessProbe(NodeHttpClient node) {
    this.node = node;
  }

  /** Sends one request, and returns the failure that it reveals. */
  Optional<String> probeForFailure(Duration timeout) {
    try {
      node.get("/livez", JsonNode.class, timeout);
      boolean hasReopened = hasClosed;
      hasOpened = true;
      hasClosed = false;
      return hasReopened ? Optional.of("its port was closed for a while") : Optional.empty();
    } catch (OperatorError e) {

      hasClosed |= hasOpened && e.getCause() instanceof ConnectException;
      boolean hasFailed =
          e.exitCode() != ExitCode.UNREACHABLE
              || NodeHttpClient.isNotReady(e)
              || (hasOpened && e.getCause() instanceof HttpTimeoutException);
      return hasFailed ? Optional.of(e.lines().getFirst()) : Optional.empty();
    }
  }
}
