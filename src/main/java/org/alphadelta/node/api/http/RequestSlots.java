package org.alphadelta.node.api.http;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.alphadelta.node.api.http.ConnectionEviction.Slot;

/**
 * Limits the requests in progress. A remote client at its own limit is refused. Any other client is
 * admitted, and if the port is full, a request of the busiest client is dismissed for it. This
 * class is thread-safe.
 */
final class RequestSlots {
  private final ConnectionEviction eviction;
  private final int perClient;
  private final Set<ClientConnection> inProgress = new HashSet<>();

  RequestSlots(ClientPolicy policy) {
    this.eviction = new ConnectionEviction(policy.requests(), Integer.MAX_VALUE);
    this.perClient = policy.requestsPerClient();
  }

  /** Returns whether the connection's request holds a slot, which {@link #release} frees. */
  synchronized boolean tryAcquire(ClientConnection connection) {
    if (inProgress.contains(connection)) {
      return true; // the next batch of an event stream
    }
    Client client = connection.client();
    if (!client.isLocal()
        && inProgress.stream().filter(other -> other.client().equals(client)).count()
            >= perClient) {
      return false;
    }
    if (inProgress.size() >= eviction.total()) {
      Map<ClientConnection, Slot> taken = new HashMap<>();
      inProgress.stream()
          .filter(other -> !other.isDismissed())
          .forEach(other -> taken.put(other, other.slot()));
      eviction
          .findVictim(taken, client.range())
          .ifPresent(ClientConnection::cancelQueuedOrStreamingRequest);
    }
    inProgress.add(connection);
    return true;
  }

  synchronized void release(ClientConnection connection) {
    inProgress.remove(connection);
  }
}
