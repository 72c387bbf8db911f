package org.alphadelta.api.http;

import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.alphadelta.actor.peer.AddressRange;
import org.alphadelta.actor.peer.CostAccount;
import org.alphadelta.actor.peer.GroupedQueue;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.TimeDebt;

/**
 * Limits the fraction of time that the node spends serving remote HTTP clients. One client is
 * served at a time, followed by a delay in proportion to the time it took. Waiting clients are
 * served round-robin, first by subnet and then by address. Clients on 127.0.0.1 or ::1 never wait.
 * This class is thread-safe.
 */
final class ClientTimeShare {
  /**
   * The minimum time charged for a request, in nanoseconds. It covers reading from and writing to
   * the socket.
   */
  static final long LEAST_NANOS = 125_000;

  /**
   * The maximum unused time, in nanoseconds, that an idle port can save up for a burst of requests.
   */
  static final long BURST_NANOS = Duration.ofMillis(250).toNanos();

  /**
   * The longest time that clients wait for another client's request, and the longest delay after
   * it. The cap keeps a slow node from blocking all clients.
   */
  static final long LONGEST_NANOS = Duration.ofSeconds(1).toNanos();

  private static final Set<String> OWN_HOST = Set.of("127.0.0.1", "0:0:0:0:0:0:0:1");

  /** Permission to do one piece of work. Closing it charges the elapsed time. */
  interface Permit extends AutoCloseable {
    @Override
    void close();
  }

  private final int part;
  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final GroupedQueue<Condition> waiting = new GroupedQueue<>();
  private final TimeDebt debt;
  private long nextNanos;

  /** Creates a limiter that gives remote clients {@code 1 / part} of the time. */
  ClientTimeShare(int part, MonotonicClock clock) {
    this.part = part;
    this.clock = clock;
    this.nextNanos = clock.nanos();
    this.debt = new TimeDebt(BURST_NANOS, nextNanos);
  }

  /**
   * Blocks until this client may proceed.
   *
   * @throws InterruptedIOException if the client's connection is closed meanwhile
   */
  Permit take(InetAddress client) throws InterruptedIOException {
    if (OWN_HOST.contains(client.getHostAddress())) {
      return () -> {};
    }
    CostAccount account = CostAccount.of(AddressRange.of(client));
    Condition ticket = lock.newCondition();
    lock.lock();
    try {
      waiting.add(account, ticket);
      while (!isFirst(ticket) || nextNanos - clock.nanos() > 0) {
        ticket.awaitNanos(isFirst(ticket) ? nextNanos - clock.nanos() : Long.MAX_VALUE);
      }
      waiting.remove();
      long begun = clock.nanos();
      nextNanos = begun + LONGEST_NANOS;
      return () -> end(begun);
    } catch (InterruptedException e) {
      waiting.remove(account, ticket);
      throw new InterruptedIOException("the connection was closed");
    } finally {
      wakeFirstAndUnlock();
    }
  }

  private boolean isFirst(Condition ticket) {
    return waiting.first().equals(ticket);
  }

  private void end(long begunNanos) {
    lock.lock();
    try {
      long now = clock.nanos();
      long price = part * Math.max(LEAST_NANOS, now - begunNanos);
      nextNanos = now + debt.charge(Math.min(price, LONGEST_NANOS - debt.owedNanos(now)), now);
    } finally {
      wakeFirstAndUnlock();
    }
  }

  private void wakeFirstAndUnlock() {
    if (!waiting.isEmpty()) {
      waiting.first().signal();
    }
    lock.unlock();
  }
}
