package org.alphadelta.actor;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.TimeDebt;
import org.alphadelta.wire.PeerClass;

/**
 * Work for peers that waits its turn: the peers of a class take turns, whatever each has waiting,
 * and a class that has used up its share of a processor rests. Time comes in as an argument.
 * Confined to one thread or guarded by its owner.
 *
 * @param <T> a piece of work
 */
public final class FairQueue<T> {
  /** Time that an idle class saves up. */
  static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Members are first in line. */
  private static final List<PeerClass> ORDER =
      List.of(PeerClass.MEMBER, PeerClass.PINNED, PeerClass.STRANGER);

  /** One piece of work, taken out; report its cost with {@link #spent}. */
  public record Turn<T>(PeerClass from, String peer, T work) {}

  private static final class Line<T> {
    private final Map<String, Deque<T>> peers = new LinkedHashMap<>();
    private final TimeDebt debt;

    Line(long nowNanos) {
      this.debt = new TimeDebt(BURST_NANOS, nowNanos);
    }
  }

  private final int percent;
  private final Map<PeerClass, Line<T>> lines = new EnumMap<>(PeerClass.class);

  /**
   * @param percent of one processor's time that this work may take for members; for each other
   *     class it is half of that
   */
  public FairQueue(int percent, long nowNanos) {
    this.percent = percent;
    for (PeerClass each : PeerClass.values()) {
      lines.put(each, new Line<>(nowNanos));
    }
  }

  /** Adds work behind the other work of its peer. */
  public void add(PeerClass from, String peer, T work) {
    line(from).peers.computeIfAbsent(peer, key -> new ArrayDeque<>()).addLast(work);
  }

  /** Puts unfinished work back: it is the next of its peer, which waits for the others first. */
  public void again(Turn<T> turn) {
    line(turn.from())
        .peers
        .computeIfAbsent(turn.peer(), key -> new ArrayDeque<>())
        .addFirst(turn.work());
  }

  /** Drops the work of a peer. */
  public void forget(String peer) {
    lines.values().forEach(line -> line.peers.remove(peer));
  }

  /** The next piece of work of a class that has time left, members first. */
  public Optional<Turn<T>> next(long nowNanos) {
    for (PeerClass from : ORDER) {
      Line<T> line = line(from);
      if (!line.peers.isEmpty() && line.debt.owedNanos(nowNanos) <= 0) {
        return Optional.of(take(from, line));
      }
    }
    return Optional.empty();
  }

  private static <T> Turn<T> take(PeerClass from, Line<T> line) {
    String peer = line.peers.keySet().iterator().next();
    Deque<T> waiting = line.peers.remove(peer);
    T work = waiting.removeFirst();
    if (!waiting.isEmpty()) {
      line.peers.put(peer, waiting); // behind the others
    }
    return new Turn<>(from, peer, work);
  }

  /** Charges a class for work that took so long. */
  public void spent(PeerClass from, long nanos, long nowNanos) {
    line(from).debt.charge(nanos * 100 / percent(from), nowNanos);
  }

  /** How long until {@link #next} has something; empty when nothing waits. */
  public Optional<Long> pauseNanos(long nowNanos) {
    return lines.values().stream()
        .filter(line -> !line.peers.isEmpty())
        .map(line -> Math.max(0, line.debt.owedNanos(nowNanos)))
        .min(Long::compare);
  }

  private int percent(PeerClass from) {
    return from == PeerClass.MEMBER ? percent : percent / 2;
  }

  private Line<T> line(PeerClass from) {
    return Objects.requireNonNull(lines.get(from));
  }
}
