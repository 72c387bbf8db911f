package org.alphadelta.actor.peer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.wire.Cost;
import org.alphadelta.wire.PeerClass;

/**
 * Order of incoming connections up to the end of their handshake, which costs more than what it
 * takes to ask for one. Networks, and their addresses, take turns at a bounded pace; hosts that the
 * operator or a committee named do not wait for strangers. {@code C} is a connection that waits,
 * {@code P} one whose handshake has begun. Time comes in as an argument.
 */
final class Handshakes<C, P> {
  /** Handshakes at once, of strangers and as many of known hosts. */
  static final int MOST_OF_A_KIND = 32;

  static final int MOST = 2 * MOST_OF_A_KIND;

  /** Connections that wait for their handshake. */
  static final int MOST_WAITING = 256;

  static final int MOST_WAITING_OF_RANGE = 8;

  /** A handshake that takes longer gives way when others wait. */
  static final long GRACE_MILLIS = 2_500;

  /** All strangers' handshakes together take the share of strangers. */
  static final long PACE_MILLIS =
      Cost.HANDSHAKE.toMillis() * 1_000 / WorkBudget.share(PeerClass.STRANGER);

  /**
   * Handshakes that a known host may begin at once; then it has the pace of strangers for itself.
   */
  static final int BURST_OF_KNOWN = 128;

  private record Running(boolean known, long sinceMillis) {}

  private final GroupedQueue<C> waiting = new GroupedQueue<>();
  private final Map<P, Running> running = new LinkedHashMap<>();
  private final Map<AddressRange, Long> paidMillis = new HashMap<>();
  private long nextMillis;

  Handshakes(long nowMillis) {
    this.nextMillis = nowMillis;
  }

  /**
   * A new connection of a stranger; returns the one that has to be closed, if there are too many.
   */
  Optional<C> offer(AddressRange range, C connection) {
    CostAccount account = CostAccount.of(range);
    if (waiting.size(account) >= MOST_WAITING_OF_RANGE) {
      return Optional.of(connection);
    }
    waiting.add(account, connection);
    return waiting.size() > MOST_WAITING
        ? Optional.of(waiting.removeFromLargest())
        : Optional.empty();
  }

  /**
   * Whether a known host's handshake can begin at once, which counts against its pace: strangers
   * may share its address.
   */
  boolean admitsKnown(AddressRange host, long nowMillis) {
    paidMillis.values().removeIf(until -> until <= nowMillis);
    long until = paidMillis.getOrDefault(host, nowMillis) + PACE_MILLIS;
    if (count(true) >= MOST_OF_A_KIND || until - nowMillis > BURST_OF_KNOWN * PACE_MILLIS) {
      return false;
    }
    paidMillis.put(host, until);
    return true;
  }

  void begun(P connection, boolean known, long nowMillis) {
    running.put(connection, new Running(known, nowMillis));
  }

  /** The handshake is complete, or the connection has ended. */
  void ended(P connection) {
    running.remove(connection);
  }

  /** The next stranger whose handshake begins now. */
  Optional<C> next(long nowMillis) {
    if (waiting.isEmpty() || nowMillis < nextMillis || count(false) >= MOST_OF_A_KIND) {
      return Optional.empty();
    }
    nextMillis = Math.max(nextMillis, nowMillis - PACE_MILLIS) + PACE_MILLIS;
    return Optional.of(waiting.remove());
  }

  /** Handshakes of strangers that take too long while others wait. */
  List<P> late(long nowMillis) {
    List<P> late = new ArrayList<>();
    if (!waiting.isEmpty() && count(false) >= MOST_OF_A_KIND) {
      running.forEach(
          (connection, begun) -> {
            if (!begun.known() && nowMillis - begun.sinceMillis() > GRACE_MILLIS) {
              late.add(connection);
            }
          });
    }
    return late;
  }

  boolean isWaiting() {
    return !waiting.isEmpty();
  }

  private long count(boolean known) {
    return running.values().stream().filter(begun -> begun.known() == known).count();
  }
}
