package org.alphadelta.node.runtime;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.alphadelta.protocol.wire.PeerClass;

/**
 * The work that waits to be done for peers. Committee members, configured peers and untrusted peers
 * each have a CPU budget, which a {@link FairQueue} shares among them. Not thread-safe.
 *
 * @param <T> a piece of work
 */
public final class PeerWork<T> {
  /** The unused time that a class of peers can save up, and spend later in a burst. */
  static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** With a budget of 2 %, each second of a hung disk would otherwise cost a peer 50 s. */
  static final long MAX_DEBT_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** The peer classes in order of priority. */
  private static final List<PeerClass> ORDER =
      List.of(PeerClass.MEMBER, PeerClass.PINNED, PeerClass.UNTRUSTED);

  /** A piece of work, and who pays for it. */
  public record Turn<T>(PeerClass from, CostAccount account, T work) {}

  private final int percent;
  private final ProcessorDemand demand;
  private final Map<PeerClass, FairQueue<Turn<T>>> queues = new EnumMap<>(PeerClass.class);

  /**
   * Creates empty queues.
   *
   * @param percent the CPU budget of all committee members while consensus needs the processor, in
   *     percent of one core; configured peers and untrusted peers each get half as much
   */
  public PeerWork(int percent, ProcessorDemand demand, long nowNanos) {
    this.demand = demand;
    this.percent = percent;
    ORDER.forEach(each -> queues.put(each, new FairQueue<>(BURST_NANOS, MAX_DEBT_NANOS, nowNanos)));
  }

  public void add(Turn<T> turn, long nowNanos) {
    queue(turn.from()).add(turn.account(), turn, nowNanos);
  }

  /** Removes the next work that may start now. The caller must {@link #charge} for it once. */
  public Optional<Turn<T>> poll(long nowNanos) {
    for (PeerClass from : ORDER) {
      Optional<Turn<T>> next = queue(from).poll(nowNanos);
      if (next.isPresent()) {
        return next;
      }
    }
    return Optional.empty();
  }

  /** Charges for the CPU time of a turn. */
  public void charge(Turn<T> turn, long workNanos, long nowNanos) {
    chargeAtLeast(turn, workNanos, 0, nowNanos);
  }

  /** Like {@link #charge}, for a turn that another limit lets cost at least {@code leastNanos}. */
  public void chargeAtLeast(Turn<T> turn, long workNanos, long leastNanos, long nowNanos) {
    double share = (turn.from() == PeerClass.MEMBER ? percent : percent / 2) / 100.0;
    long cost = demand.budgetCostNanos(workNanos, share);
    queue(turn.from()).chargeAtLeast(turn.account(), cost, leastNanos, nowNanos);
  }

  /** Returns how long to wait before the next {@link #poll}, or empty if nothing is queued. */
  public Optional<Long> delayUntilNextNanos(long nowNanos) {
    return queues.values().stream()
        .flatMap(queue -> queue.delayUntilNextNanos(nowNanos).stream())
        .min(Long::compare);
  }

  FairQueue<Turn<T>> queue(PeerClass from) {
    return Objects.requireNonNull(queues.get(from));
  }
}
