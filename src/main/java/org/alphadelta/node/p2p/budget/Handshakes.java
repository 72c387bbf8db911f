package org.alphadelta.node.p2p.budget;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.node.runtime.GroupedQueue;
import org.alphadelta.node.runtime.RateLimiter;
import org.alphadelta.protocol.wire.Cost;
import org.alphadelta.protocol.wire.PeerClass;

/**
 * Rate-limits inbound handshakes, because a handshake takes more CPU time on this node than on the
 * dialer. Connections from untrusted hosts wait in a queue that is served round-robin by subnet and
 * IP range. Connections from {@code KnownHosts}, such as committee members, bypass the queue.
 *
 * @param <C> a queued connection
 * @param <P> a connection whose handshake has started
 */
public final class Handshakes<C, P> {
  /**
   * The maximum number of concurrent handshakes with untrusted hosts. {@code KnownHosts} have a
   * separate limit of the same size.
   */
  public static final int MAX_PER_KIND = 32;

  public static final int MAX = 2 * MAX_PER_KIND;

  /** The maximum number of connections queued for a handshake. */
  static final int MAX_WAITING = 256;

  public static final int MAX_WAITING_PER_RANGE = 8;

  /** A handshake that takes longer than this is aborted if other connections are queued. */
  static final long GRACE_MILLIS = 2_500;

  /**
   * The time between the starts of two handshakes with untrusted hosts. It is chosen so that
   * handshakes stay within the CPU budget for untrusted peers.
   */
  public static final long PACE_MILLIS =
      Cost.HANDSHAKE.toMillis() * 1_000 / WorkBudget.cpuSharePermille(PeerClass.UNTRUSTED);

  /**
   * The number of handshakes that one of the {@code KnownHosts} may start in a burst. After that,
   * the host may start one handshake per {@link #PACE_MILLIS}.
   */
  public static final int BURST_OF_KNOWN = 128;

  /** The burst for all hosts of one validator together, after which it gets one a second. */
  public static final int BURST_OF_VALIDATOR = 16;

  private record Running(boolean known, long sinceMillis) {}

  private final GroupedQueue<C> waiting = new GroupedQueue<>();
  private final Map<P, Running> running = new LinkedHashMap<>();
  private final RateLimiter<Object> ofHosts =
      new RateLimiter<>(Duration.ofMillis(PACE_MILLIS), BURST_OF_KNOWN);
  private final RateLimiter<Object> ofValidators =
      new RateLimiter<>(Duration.ofSeconds(1), BURST_OF_VALIDATOR);
  private long nextMillis;

  public Handshakes(long nowMillis) {
    this.nextMillis = nowMillis;
  }

  /**
   * Queues a connection from an untrusted host for its handshake. If that would exceed the queue's
   * limit, in total or for the host's IP range, one connection is dropped and returned. It may be
   * the new connection. The caller must close it.
   */
  public Optional<C> enqueueOrEvict(AddressRange range, C connection) {
    CostAccount account = range.costAccount();
    if (waiting.size(account) >= MAX_WAITING_PER_RANGE) {
      return Optional.of(connection);
    }
    waiting.add(account, connection);
    return waiting.size() > MAX_WAITING
        ? Optional.of(waiting.removeFromLargest())
        : Optional.empty();
  }

  /**
   * Returns whether a handshake with one of the {@code KnownHosts} may bypass the queue. If so,
   * counts the handshake against the rate limit of the host's {@code payer}. Known hosts need a
   * rate limit too, because an untrusted peer may have the same IP address.
   */
  public boolean tryAdmitKnownHost(Object payer, long nowMillis) {
    RateLimiter<Object> limiter = payer instanceof AddressRange ? ofHosts : ofValidators;
    limiter.forgetIdle(nowMillis);
    if (countRunning(true) >= MAX_PER_KIND || !limiter.allows(payer, nowMillis)) {
      return false;
    }
    limiter.recordEvent(payer, nowMillis);
    return true;
  }

  public boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  public void onHandshakeStarted(P connection, boolean known, long nowMillis) {
    running.put(connection, new Running(known, nowMillis));
  }

  /** Records that a handshake has completed or its connection has closed. */
  public void onHandshakeEnded(P connection) {
    running.remove(connection);
  }

  /** Returns the next queued connection, if its handshake may start now. */
  public Optional<C> dequeueIfAllowed(long nowMillis) {
    if (waiting.isEmpty() || nowMillis < nextMillis || countRunning(false) >= MAX_PER_KIND) {
      return Optional.empty();
    }
    nextMillis = Math.max(nextMillis, nowMillis - PACE_MILLIS) + PACE_MILLIS;
    return Optional.of(waiting.removeNext());
  }

  /**
   * Returns the handshakes with untrusted hosts that should be aborted, because they are slow and
   * other connections are waiting to start a handshake.
   */
  public List<P> findOverdue(long nowMillis) {
    List<P> late = new ArrayList<>();
    if (!waiting.isEmpty() && countRunning(false) >= MAX_PER_KIND) {
      running.forEach(
          (connection, begun) -> {
            if (!begun.known() && nowMillis - begun.sinceMillis() > GRACE_MILLIS) {
              late.add(connection);
            }
          });
    }
    return late;
  }

  private long countRunning(boolean known) {
    return running.values().stream().filter(begun -> begun.known() == known).count();
  }
}
