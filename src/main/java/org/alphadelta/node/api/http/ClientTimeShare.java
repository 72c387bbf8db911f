package org.alphadelta.node.api.http;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongUnaryOperator;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.node.runtime.FairQueue;
import org.alphadelta.node.runtime.ProcessorDemand;

/**
 * Makes remote HTTP clients wait for one of a few slots, whose time a {@link FairQueue} shares by
 * subnet and address. Local clients never wait. Thread-safe.
 */
final class ClientTimeShare {
  /** The least work that a request is charged, for reading from and writing to the socket. */
  static final long MIN_NANOS = 125_000;

  /** The time that an idle port saves up, which later requests can use without a pause. */
  static final long BURST_NANOS = Duration.ofMillis(250).toNanos();

  /**
   * The longest time for which a request that has the processor keeps the next one waiting. It is
   * also the most that an address can owe.
   */
  static final long LONGEST_NANOS = Duration.ofSeconds(1).toNanos();

  private final int slots;
  private final long longestHoldNanos;
  private final LongUnaryOperator price;
  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final FairQueue<Condition> queue;

  /** The queued requests. Only the oldest watches the clock, on behalf of all. */
  private final SequencedSet<Condition> waiting = new LinkedHashSet<>();

  private int free;
  private long grantedNanos;

  private ClientTimeShare(
      int slots, long longestHoldNanos, LongUnaryOperator price, MonotonicClock clock) {
    this.slots = slots;
    this.free = slots;
    this.longestHoldNanos = longestHoldNanos;
    this.price = price;
    this.clock = clock;
    this.queue = new FairQueue<>(BURST_NANOS, LONGEST_NANOS, clock.nanos());
  }

  /**
   * Returns a share of the processor, which serves one request at a time.
   *
   * @param share the fraction of the time that clients get while consensus needs the rest
   */
  static ClientTimeShare ofProcessor(double share, ProcessorDemand demand, MonotonicClock clock) {
    return new ClientTimeShare(
        1, LONGEST_NANOS, work -> demand.budgetCostNanos(Math.max(MIN_NANOS, work), share), clock);
  }

  /**
   * Returns slots for requests that wait inside the node, whose queues cannot tell one client from
   * another. Charge the time for which a slot was held. A client that is alone may use all slots
   * all the time.
   */
  static ClientTimeShare ofSlots(int slots, MonotonicClock clock) {
    return new ClientTimeShare(
        slots, Long.MAX_VALUE, held -> Math.min(held, BURST_NANOS) / slots, clock);
  }

  /** Like {@link #tryAcquire}, without a timeout. */
  void acquire(Client client) throws InterruptedIOException {
    tryAcquire(client, Long.MAX_VALUE);
  }

  /**
   * Blocks until this client has a slot, and returns false if it gets none in time. Otherwise call
   * {@link #releaseAndCharge} afterwards.
   *
   * @throws InterruptedIOException if the client's connection is closed meanwhile
   */
  boolean tryAcquire(Client client, long timeoutNanos) throws InterruptedIOException {
    if (client.isLocal()) {
      return true;
    }
    CostAccount account = client.range().costAccount();
    Condition ticket = lock.newCondition();
    lock.lock();
    try {
      long since = clock.nanos();
      queue.add(account, ticket, since);
      waiting.add(ticket);
      for (long pause = grantSlots(); waiting.contains(ticket); pause = grantSlots()) {
        long left = timeoutNanos - (clock.nanos() - since);
        if (left <= 0) {
          return false;
        }
        if (free > 0) {
          waiting.getFirst().signal(); // its pause may have changed
        }
        ticket.awaitNanos(waiting.getFirst().equals(ticket) ? Math.min(pause, left) : left);
      }
      return true;
    } catch (InterruptedException e) {
      if (!waiting.contains(ticket)) {
        releaseAndCharge(client, 0);
      }
      throw new InterruptedIOException("the connection was closed");
    } finally {
      if (waiting.remove(ticket)) {
        queue.remove(account, ticket, clock.nanos());
      }
      wakeOldestAndUnlock();
    }
  }

  /** Frees the slot, and charges for the work since it was acquired. */
  void releaseAndCharge(Client client, long workNanos) {
    if (client.isLocal()) {
      return;
    }
    lock.lock();
    try {
      free = Math.min(slots, free + 1); // the next request may have overtaken this one
      queue.charge(client.range().costAccount(), price.applyAsLong(workNanos), clock.nanos());
      grantSlots();
    } finally {
      wakeOldestAndUnlock();
    }
  }

  /** Wakes the requests that may start now, and returns the time until the next one may. */
  private long grantSlots() {
    long now = clock.nanos();
    while (free > 0 || now - grantedNanos >= longestHoldNanos) {
      Optional<Condition> next = queue.poll(now);
      if (next.isEmpty()) {
        return queue.delayUntilNextNanos(now).orElse(Long.MAX_VALUE);
      }
      free = Math.max(0, free - 1);
      grantedNanos = now;
      waiting.remove(next.get());
      next.get().signal();
    }
    return longestHoldNanos - (now - grantedNanos);
  }

  private void wakeOldestAndUnlock() {
    if (!waiting.isEmpty()) {
      waiting.getFirst().signal();
    }
    lock.unlock();
  }
}
