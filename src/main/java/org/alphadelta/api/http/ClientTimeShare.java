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
 * A share of time for all clients from other hosts together: one has its turn, and a rest follows
 * in proportion to what it took. Networks take turns, and so do their addresses. The operator's own
 * host never waits. Any thread may call it.
 */
final class ClientTimeShare {
  /** What a turn costs at least: the way from the socket and back. */
  static final long LEAST_NANOS = 125_000;

  /** Rest that an idle port saves up. */
  static final long BURST_NANOS = Duration.ofMillis(250).toNanos();

  /** The longest turn that others wait for, and the longest rest: the node itself may be slow. */
  static final long LONGEST_NANOS = Duration.ofSeconds(1).toNanos();

  private static final Set<String> OWN_HOST = Set.of("127.0.0.1", "0:0:0:0:0:0:0:1");

  /** Ends when it is closed. */
  interface Turn extends AutoCloseable {
    @Override
    void close();
  }

  private final int part;
  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final GroupedQueue<Condition> waiting = new GroupedQueue<>();
  private final TimeDebt debt;
  private long nextNanos;

  /** Turns take one in {@code part} of the time. */
  ClientTimeShare(int part, MonotonicClock clock) {
    this.part = part;
    this.clock = clock;
    this.nextNanos = clock.nanos();
    this.debt = new TimeDebt(BURST_NANOS, nextNanos);
  }

  /** Waits for a turn of this client, or until its connection is dismissed. */
  Turn take(InetAddress client) throws InterruptedIOException {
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
