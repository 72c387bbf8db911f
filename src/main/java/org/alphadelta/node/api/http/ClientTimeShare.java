package org.alphadelta.node.api.http;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.TokenBucket;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.node.runtime.GroupedQueue;
import org.alphadelta.node.runtime.ProcessorDemand;

/**
 * Limits the fraction of time that the node spends serving remote HTTP clients. The node serves one
 * request at a time, and then pauses as {@link ProcessorDemand} requires. Waiting clients are
 * served round-robin, first by subnet and then by address. Local clients never wait. This class is
 * thread-safe.
 */
final class ClientTimeShare {
  /**
   * The rate limit counts every request as taking at least this many nanoseconds. The minimum
   * accounts for reading from and writing to the socket.
   */
  static final long MIN_NANOS = 125_000;

  /**
   * The burst allowance of the rate limit, in nanoseconds. While a port is idle it saves up at most
   * this much time, which later requests can use without a pause.
   */
  static final long BURST_NANOS = Duration.ofMillis(250).toNanos();

  /**
   * The longest time, in nanoseconds, that a request in progress keeps the next request waiting. It
   * is also the longest pause that the rate limit adds after a request. Without this cap, one slow
   * request could block all clients.
   */
  static final long LONGEST_NANOS = Duration.ofSeconds(1).toNanos();

  private final double share;
  private final ProcessorDemand demand;
  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final GroupedQueue<Condition> waiting = new GroupedQueue<>();
  private final TokenBucket bucket;
  private long nextNanos;

  /** {@code share} is the fraction of the time that clients get while consensus needs the rest. */
  ClientTimeShare(double share, ProcessorDemand demand, MonotonicClock clock) {
    this.share = share;
    this.demand = demand;
    this.clock = clock;
    this.nextNanos = clock.nanos();
    this.bucket = new TokenBucket(BURST_NANOS, nextNanos);
  }

  /**
   * Blocks until the rate limit allows a request from this client to be served. Call {@link
   * #releaseAndCharge} afterwards.
   *
   * @throws InterruptedIOException if the client's connection is closed meanwhile
   */
  void acquire(Client client) throws InterruptedIOException {
    if (client.isLocal()) {
      return;
    }
    CostAccount account = client.range().costAccount();
    Condition ticket = lock.newCondition();
    lock.lock();
    try {
      waiting.add(account, ticket);
      while (!isFirst(ticket) || nextNanos - clock.nanos() > 0) {
        ticket.awaitNanos(isFirst(ticket) ? nextNanos - clock.nanos() : Long.MAX_VALUE);
      }
      waiting.removeNext();
      nextNanos = clock.nanos() + LONGEST_NANOS;
    } catch (InterruptedException e) {
      waiting.remove(account, ticket);
      throw new InterruptedIOException("the connection was closed");
    } finally {
      wakeFirstAndUnlock();
    }
  }

  private boolean isFirst(Condition ticket) {
    return waiting.peek().equals(ticket);
  }

  /** Charges for the work since {@link #acquire}, which may delay the next request. */
  void releaseAndCharge(Client client, long workNanos) {
    if (client.isLocal()) {
      return;
    }
    lock.lock();
    try {
      long now = clock.nanos();
      long price = demand.budgetCostNanos(Math.max(MIN_NANOS, workNanos), share);
      nextNanos =
          now + bucket.charge(Math.min(price, LONGEST_NANOS - bucket.requiredWaitNanos(now)), now);
    } finally {
      wakeFirstAndUnlock();
    }
  }

  private void wakeFirstAndUnlock() {
    if (!waiting.isEmpty()) {
      waiting.peek().signal();
    }
    lock.unlock();
  }
}
