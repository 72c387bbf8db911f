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
 * Rate-limits inbound handshakes, which cost this node more than they cost the dialer. Untrusted
 * hosts are served round-robin by subnet and IP range. {@link KnownHosts} do not wait behind them.
 *
 * @param <C> a queued connection
 * @param <P> a connection whose handshake has started
 */
final class Handshakes<C, P> {
  /**
   * The maximum number of concurrent handshakes. It applies separately to untrusted hosts and to
   * known hosts.
   */
  static final int MAX_PER_KIND = 32;

  static final int MAX = 2 * MAX_PER_KIND;

  /** The maximum number of connections queued for a handshake. */
  static final int MAX_WAITING = 256;

  static final int MAX_WAITING_PER_RANGE = 8;

  /** A handshake that takes longer than this is aborted if other connections are queued. */
  static final long GRACE_MILLIS = 2_500;

  /** The interval between untrusted handshakes that keeps them within the untrusted CPU budget. */
  static final long PACE_MILLIS =
      Cost.HANDSHAKE.toMillis() * 1_000 / WorkBudget.share(PeerClass.STRANGER);

  /**
   * The number of handshakes that a known host may start in a burst. After that it is limited to
   * one per {@link #PACE_MILLIS}.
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
   * Queues a connection from an untrusted host. Returns a connection to close if the queue is full.
   */
  Optional<C> offer(AddressRange range, C connection) {
    CostAccount account = CostAccount.of(range);
    if (waiting.size(account) >= MAX_WAITING_PER_RANGE) {
      return Optional.of(connection);
    }
    waiting.add(account, connection);
    return waiting.size() > MAX_WAITING
        ? Optional.of(waiting.removeFromLargest())
        : Optional.empty();
  }

  /**
   * Returns whether a known host's handshake may start immediately, and if so counts it. Known
   * hosts are rate-limited too, because untrusted peers may share their address.
   */
  boolean admitsKnown(AddressRange host, long nowMillis) {
    paidMillis.values().removeIf(until -> until <= nowMillis);
    long until = paidMillis.getOrDefault(host, nowMillis) + PACE_MILLIS;
    if (count(true) >= MAX_PER_KIND || until - nowMillis > BURST_OF_KNOWN * PACE_MILLIS) {
      return false;
    }
    paidMillis.put(host, until);
    return true;
  }

  void begun(P connection, boolean known, long nowMillis) {
    running.put(connection, new Running(known, nowMillis));
  }

  /** Records that a handshake has completed or its connection has closed. */
  void ended(P connection) {
    running.remove(connection);
  }

  /** Returns the next queued connection, if its handshake may start now. */
  Optional<C> next(long nowMillis) {
    if (waiting.isEmpty() || nowMillis < nextMillis || count(false) >= MAX_PER_KIND) {
      return Optional.empty();
    }
    nextMillis = Math.max(nextMillis, nowMillis - PACE_MILLIS) + PACE_MILLIS;
    return Optional.of(waiting.remove());
  }

  /** Returns the slow untrusted handshakes that should be aborted because others are queued. */
  List<P> late(long nowMillis) {
    List<P> late = new ArrayList<>();
    if (!waiting.isEmpty() && count(false) >= MAX_PER_KIND) {
      running.forEach(
          (connection, begun) -> {
            if (!begun.known() && nowMillis - begun.sinceMillis() > GRACE_MILLIS) {
              late.add(connection);
            }
          });
    }
    return late;
  }

  private long count(boolean known) {
    return running.values().stream().filter(begun -> begun.known() == known).count();
  }
}
