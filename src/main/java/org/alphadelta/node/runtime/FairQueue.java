package org.alphadelta.node.runtime;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.alphadelta.core.TokenBucket;
import org.alphadelta.protocol.wire.PeerClass;

/**
 * Schedules work for peers fairly. Each peer class (committee members, configured peers, untrusted
 * peers) has a CPU budget and must wait when it is used up. Within a class, peers are served
 * round-robin, however much each has queued. Not thread-safe.
 *
 * @param <T> a piece of work
 */
public final class FairQueue<T> {
  /**
   * The maximum unused CPU time, in nanoseconds, that a class of peers (such as all untrusted
   * peers) can save up while idle and spend later in a burst.
   */
  static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /**
   * The longest time for which one piece of work makes its class wait. A caller may measure elapsed
   * time, which includes any wait for a disk that hangs, and any pause of the process. With a
   * budget of 2 %, each second of that would otherwise keep innocent peers waiting for 50 s.
   */
  static final long LONGEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** The peer classes in order of priority. */
  private static final List<PeerClass> ORDER =
      List.of(PeerClass.MEMBER, PeerClass.PINNED, PeerClass.UNTRUSTED);

  /**
   * A piece of work that was removed from the queue, with the peer that asked for it. After doing
   * the work, report the CPU time that it took with {@link #charge}.
   */
  public record Turn<T>(PeerClass from, String peer, T work) {}

  private static final class ClassQueue<T> {
    private final Map<String, Deque<T>> peers = new LinkedHashMap<>();
    private final TokenBucket bucket;

    ClassQueue(long nowNanos) {
      this.bucket = new TokenBucket(BURST_NANOS, nowNanos);
    }
  }

  private final int percent;
  private final ProcessorDemand demand;
  private final Map<PeerClass, ClassQueue<T>> queues = new EnumMap<>(PeerClass.class);

  /**
   * Creates an empty queue.
   *
   * @param percent the CPU budget for the work of all committee members, in percent of one core;
   *     configured peers and untrusted peers each get half as much
   */
  public FairQueue(int percent, ProcessorDemand demand, long nowNanos) {
    this.demand = demand;
    this.percent = percent;
    for (PeerClass each : PeerClass.values()) {
      queues.put(each, new ClassQueue<>(nowNanos));
    }
  }

  /** Adds work to the end of its peer's queue. */
  public void add(PeerClass from, String peer, T work) {
    queue(from).peers.computeIfAbsent(peer, key -> new ArrayDeque<>()).addLast(work);
  }

  /**
   * Puts unfinished work back at the front of its peer's queue. The work continues on that peer's
   * next turn, after the other peers have had theirs.
   */
  public void requeue(Turn<T> turn) {
    queue(turn.from())
        .peers
        .computeIfAbsent(turn.peer(), key -> new ArrayDeque<>())
        .addFirst(turn.work());
  }

  /** Returns whether a class has no queued work, and some of its budget left. */
  boolean canRunNow(PeerClass from, long nowNanos) {
    return queue(from).peers.isEmpty() && queue(from).bucket.requiredWaitNanos(nowNanos) <= 0;
  }

  /** Drops queued work. */
  public void removeIf(Predicate<T> unwanted) {
    for (ClassQueue<T> queue : queues.values()) {
      queue.peers.values().forEach(waiting -> waiting.removeIf(unwanted));
      queue.peers.values().removeIf(Deque::isEmpty);
    }
  }

  /**
   * Removes the next piece of work. Committee members are served first, then configured peers, then
   * untrusted peers. A class of peers that has used up its CPU budget is skipped.
   */
  public Optional<Turn<T>> poll(long nowNanos) {
    for (PeerClass from : ORDER) {
      ClassQueue<T> queue = queue(from);
      if (!queue.peers.isEmpty() && queue.bucket.requiredWaitNanos(nowNanos) <= 0) {
        return Optional.of(takeRoundRobin(from, queue));
      }
    }
    return Optional.empty();
  }

  private static <T> Turn<T> takeRoundRobin(PeerClass from, ClassQueue<T> queue) {
    String peer = queue.peers.keySet().iterator().next();
    Deque<T> waiting = Objects.requireNonNull(queue.peers.remove(peer));
    T work = waiting.removeFirst();
    if (!waiting.isEmpty()) {
      queue.peers.put(peer, waiting); // move the peer to the end
    }
    return new Turn<>(from, peer, work);
  }

  /** Charges {@code nanos} of CPU time to the budget of a peer class. */
  public void charge(PeerClass from, long nanos, long nowNanos) {
    long price = demand.budgetCostNanos(nanos, budgetPercent(from) / 100.0);
    queue(from).bucket.charge(Math.min(price, LONGEST_WAIT_NANOS), nowNanos);
  }

  /** Returns the time until {@link #poll} will return work, or empty if nothing is queued. */
  public Optional<Long> delayUntilNextNanos(long nowNanos) {
    return queues.values().stream()
        .filter(queue -> !queue.peers.isEmpty())
        .map(queue -> Math.max(0, queue.bucket.requiredWaitNanos(nowNanos)))
        .min(Long::compare);
  }

  private int budgetPercent(PeerClass from) {
    return from == PeerClass.MEMBER ? percent : percent / 2;
  }

  private ClassQueue<T> queue(PeerClass from) {
    return Objects.requireNonNull(queues.get(from));
  }
}
