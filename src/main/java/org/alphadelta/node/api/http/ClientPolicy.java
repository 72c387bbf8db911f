package org.alphadelta.node.api.http;

import java.util.List;

/**
 * How a port identifies its clients and what it grants them.
 *
 * @param requests the maximum number of requests in progress, including event streams
 * @param requestsPerClient the same for one remote client
 * @param timePercent the percentage of the time in which the node works for remote clients while
 *     consensus needs the processor
 * @param origins the origins whose web pages may call the port (CORS); {@code *} allows all
 */
public record ClientPolicy(
    TrustedProxies proxies,
    int requests,
    int requestsPerClient,
    int timePercent,
    List<String> origins) {
  /** The policy of a port that has no settings. */
  public static final ClientPolicy STANDARD =
      new ClientPolicy(TrustedProxies.NONE, 256, 64, 25, List.of());

  public ClientPolicy {
    origins = List.copyOf(origins);
  }
}
