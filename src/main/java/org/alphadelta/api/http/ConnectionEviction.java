package org.alphadelta.api.http;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.actor.peer.AddressRange;

/**
 * Chooses the client that has to leave when a newcomer finds no free connection. A newcomer always
 * gets in, so that nobody can shut others out by keeping connections: first leaves who keeps the
 * server waiting, at the address with the most connections. Sockets are not its concern.
 *
 * @param total connections of one port
 * @param perAddress connections from one address
 */
public record ConnectionEviction(int total, int perAddress) {
  /** What a connection is doing, in the order in which it has to go. */
  enum Activity {
    /** The client is to send or to read. */
    CLIENTS_TURN,
    /** A whole request waits until others are answered. */
    IN_LINE,
    /** The node works on the answer. */
    SERVED
  }

  /**
   * One connection.
   *
   * @param isTrusted whether its client has shown the token; it leaves after all others
   * @param sinceNanos when the activity began, on a monotonic clock
   */
  record Place(AddressRange from, boolean isTrusted, Activity activity, long sinceNanos) {
    Place now(Activity next, long nanos) {
      return new Place(from, isTrusted, next, nanos);
    }

    Place trusted() {
      return new Place(from, true, activity, sinceNanos);
    }
  }

  /** The part of a process's descriptors that one port may take; the rest is for the chains. */
  private static final int PART = 8;

  /** As many places as a process with so many file descriptors can afford. */
  ConnectionEviction among(long descriptors) {
    int most = (int) Math.max(PART, Math.min(total, descriptors / PART));
    return new ConnectionEviction(most, Math.min(perAddress, most));
  }

  /** The connection that a newcomer replaces; empty while there is room. */
  <C> Optional<C> leaver(Map<C, Place> taken, AddressRange newcomer) {
    Map<AddressRange, Integer> counts = new HashMap<>();
    taken.values().forEach(place -> counts.merge(place.from(), 1, Integer::sum));
    if (counts.getOrDefault(newcomer, 0) >= perAddress) {
      return first(taken, newcomer);
    }
    return taken.size() < total
        ? Optional.empty()
        : counts.entrySet().stream()
            .max(Map.Entry.comparingByValue())
            .flatMap(busiest -> first(taken, busiest.getKey()));
  }

  /** The connection that has kept the server waiting longest, if since before {@code nanos}. */
  static <C> Optional<C> waitingSince(Map<C, Place> taken, long nanos) {
    return taken.entrySet().stream()
        .filter(entry -> entry.getValue().activity() == Activity.CLIENTS_TURN)
        .filter(entry -> entry.getValue().sinceNanos() - nanos < 0)
        .min(Map.Entry.comparingByValue(ORDER))
        .map(Map.Entry::getKey);
  }

  private static <C> Optional<C> first(Map<C, Place> taken, AddressRange from) {
    List<Map.Entry<C, Place>> candidates = new ArrayList<>(taken.entrySet());
    candidates.removeIf(entry -> !entry.getValue().from().equals(from));
    return candidates.stream().min(Map.Entry.comparingByValue(ORDER)).map(Map.Entry::getKey);
  }

  /** Of those in line the last goes: the first would have waited for nothing. */
  private static final Comparator<Place> ORDER =
      Comparator.comparing(Place::isTrusted)
          .thenComparing(Place::activity)
          .thenComparing(
              (a, b) -> {
                int older = Long.signum(a.sinceNanos() - b.sinceNanos());
                return a.activity() == Activity.IN_LINE ? -older : older;
              });
}
