package org.alphadelta.api.http;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.TokenBucket;
import org.alphadelta.p2p.budget.CostAccount;
import org.alphadelta.p2p.budget.GroupedQueue;

/**
 * Limits the fraction of time that the node spends serving remote HTTP clients. The node serves one
 * request at a time, and then pauses in proportion to the time that the request took. Waiting
 * clients are served round-robin, first by subnet and then by address. Local clients never wait.
 * This class is thread-safe.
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

  /**
   * Permission to serve one request. Closing the permit counts the elapsed time against the rate
   * limit, which may delay the next request.
   */
  interface Permit extends AutoCloseable {
    @Override
    void close();
  }

  private final double part;
  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final GroupedQueue<Condition> waiting = new GroupedQueue<>();
  private final TokenBucket bucket;
  private long nextNanos;

  /**
   * Creates a rate limiter under which the node spends at most {@code 1 / part} of its time on
   * remote HTTP clients.
   */
  ClientTimeShare(double part, MonotonicClock clock) {
    this.part = part;
    this.clock = clock;
    this.nextNanos = clock.nanos();
    this.bucket = new TokenBucket(BURST_NANOS, nextNanos);
  }

  /**
   * Blocks until the rate limit allows a request from this client to be served.
   *
   * @throws InterruptedIOException if the client's connection is closed meanwhile
   */
  Permit take(Client client) throws InterruptedIOException {
    if (client.isLocal()) {
      return () -> {};
    }
    CostAccount account = CostAccount.of(client.range());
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
      long price = (long) (part * Math.max(MIN_NANOS, now - begunNanos));
      nextNanos = now + bucket.charge(Math.min(price, LONGEST_NANOS - bucket.owedNanos(now)), now);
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
