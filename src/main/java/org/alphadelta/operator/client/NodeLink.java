package org.alphadelta.operator.client;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.config.ConfigException;

/** A client that outlasts a restart of its node, after which the port and the token may differ. */
public final class NodeLink {
  /** Finds the node. */
  @FunctionalInterface
  public interface Dialer {
    NodeHttpClient dial() throws IOException, ConfigException;
  }

  private final Dialer dialer;
  private final Function<Exception, OperatorError> explanation;
  private Optional<NodeHttpClient> client;
  private boolean isLost;

  /** Dials the node. If a later dial fails, {@code explanation} gives the error to throw. */
  public NodeLink(Dialer dialer, Function<Exception, OperatorError> explanation)
      throws IOException, ConfigException {
    this(dialer, explanation, Optional.of(dialer.dial()));
  }

  private NodeLink(
      Dialer dialer,
      Function<Exception, OperatorError> explanation,
      Optional<NodeHttpClient> client) {
    this.dialer = dialer;
    this.explanation = explanation;
    this.client = client;
    this.isLost = client.isEmpty();
  }

  /** Returns a link that dials for its first request, so that only requests can fail. */
  public static NodeLink dialLater(Dialer dialer, Function<Exception, OperatorError> explanation) {
    return new NodeLink(dialer, explanation, Optional.empty());
  }

  /** Returns the newest client. */
  public NodeHttpClient client() {
    return client.orElseThrow();
  }

  /** Makes a request once. If the node was unreachable last time, it is looked up again first. */
  public <T> T sendRequest(Function<NodeHttpClient, T> request) {
    try {
      if (isLost) {
        NodeHttpClient next = dialer.dial();
        client.ifPresent(NodeHttpClient::shutdown);
        client = Optional.of(next);
        isLost = false;
      }
      return request.apply(client());
    } catch (OperatorError failure) {
      isLost |= failure.exitCode() == ExitCode.UNREACHABLE;
      throw failure;
    } catch (IOException | ConfigException failure) {
      throw explanation.apply(failure);
    }
  }
}
