package org.alphadelta.node.api.http;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.node.p2p.budget.AddressRange;

/**
 * Chooses the connection to close when a new client would exceed a connection limit. A new client
 * is always admitted, so holding connections open cannot lock others out. If the new client's IP
 * address is at its own limit, a connection from that address is closed. Otherwise the address with
 * the most connections loses a connection.
 *
 * @param total the maximum number of connections to one port
 * @param perAddress the maximum number of connections from one address
 */
public record ConnectionEviction(int total, int perAddress) {
  /**
   * What an HTTP connection is currently doing. When the server must close a connection to make
   * room, it prefers the activities that are declared first.
   */
  enum Activity {
    /** The server is waiting for the client to send or to read. */
    AWAITING_CLIENT,
    /** An event stream is waiting for new events, or an accepted request for its outcome. */
    STREAMING,
    /** A complete request is waiting in a queue. */
    QUEUED,
    /** The node is computing the response. */
    SERVED
  }

  /**
   * The facts about one connection from which the server decides which connection to close when it
   * needs room.
   *
   * @param isTrusted whether the client is authorized; authorized clients are closed last
   * @param sinceNanos when the current activity began, on a monotonic clock
   */
  record Slot(AddressRange from, boolean isTrusted, Activity activity, long sinceNanos) {
    Slot withActivity(Activity next, long nanos) {
      boolean keepsWaiting = next == Activity.STREAMING && activity == next;
      return keepsWaiting ? this : new Slot(from, isTrusted, next, nanos);
    }

    Slot withClient(Client client) {
      return new Slot(client.range(), isTrusted, activity, sinceNanos);
    }

    Slot asTrusted() {
      return new Slot(from, true, activity, sinceNanos);
    }
  }

  /** One port may use at most an eighth of the process's file descriptors. */
  private static final int PART = 8;

  /**
   * Returns a copy of these connection limits, lowered if necessary so that one port uses only a
   * fraction of the process's file descriptors. {@code descriptors} is the number that the process
   * may open.
   */
  ConnectionEviction cappedByDescriptors(long descriptors) {
    int most = (int) Math.max(PART, Math.min(total, descriptors / PART));
    return new ConnectionEviction(most, Math.min(perAddress, most));
  }

  /** Returns the limits for a trusted proxy, which may use all connections. */
  ConnectionEviction forProxy() {
    return new ConnectionEviction(total, total);
  }

  /**
   * Returns the connection that must be closed to make room for a new client, or empty if no
   * connection limit is reached.
   */
  <C> Optional<C> findVictim(Map<C, Slot> taken, AddressRange newcomer) {
    Map<AddressRange, Integer> counts = new HashMap<>();
    taken.values().forEach(slot -> counts.merge(slot.from(), 1, Integer::sum));
    if (counts.getOrDefault(newcomer, 0) >= perAddress) {
      return findVictimFrom(taken, newcomer);
    }
    return taken.size() < total
        ? Optional.empty()
        : counts.entrySet().stream()
            .max(Map.Entry.comparingByValue())
            .flatMap(busiest -> findVictimFrom(taken, busiest.getKey()));
  }

  /**
   * Picks a stalled connection to close. A connection qualifies if the server has been waiting for
   * its client to send or read since before the time {@code nanos}. Returns empty if no connection
   * qualifies.
   */
  static <C> Optional<C> findIdleSince(Map<C, Slot> taken, long nanos) {
    return taken.entrySet().stream()
        .filter(
            entry ->
                entry.getValue().activity() == Activity.AWAITING_CLIENT
                    || entry.getValue().activity() == Activity.STREAMING)
        .filter(entry -> entry.getValue().sinceNanos() - nanos < 0)
        .min(Map.Entry.comparingByValue(ORDER))
        .map(Map.Entry::getKey);
  }

  private static <C> Optional<C> findVictimFrom(Map<C, Slot> taken, AddressRange from) {
    List<Map.Entry<C, Slot>> candidates = new ArrayList<>(taken.entrySet());
    candidates.removeIf(entry -> !entry.getValue().from().equals(from));
    return candidates.stream().min(Map.Entry.comparingByValue(ORDER)).map(Map.Entry::getKey);
  }

  /**
   * The order in which connections are closed to make room for new clients. Among idle connections,
   * the oldest is closed first. Among connections with a queued request, the newest is closed
   * first, because older requests are about to be served.
   */
  private static final Comparator<Slot> ORDER =
      Comparator.comparing(Slot::isTrusted)
          .thenComparing(Slot::activity)
          .thenComparing(
              (a, b) -> {
                int older = Long.signum(a.sinceNanos() - b.sinceNanos());
                return a.activity() == Activity.QUEUED ? -older : older;
              });
}
