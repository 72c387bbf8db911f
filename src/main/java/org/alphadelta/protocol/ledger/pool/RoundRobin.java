package org.alphadelta.protocol.ledger.pool;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One first-in, first-out queue for each {@link Share}. The shares take turns, and a turn moves one
 * transaction. A share that cannot use its turn keeps it for the next time.
 */
final class RoundRobin<T> {
  /** What a turn has done with the first item of a share. */
  enum Turn {
    /** Nothing. The share is not asked again during this {@link #serve}. */
    BLOCKED,
    /** It has moved a transaction, and the item has more. */
    ADVANCED,
    /** The item is finished. */
    FINISHED
  }

  /** The share that was served longest ago is first. No queue is empty. */
  private final SequencedMap<Share, Deque<T>> queues = new LinkedHashMap<>();

  private int size;

  int size() {
    return size;
  }

  void add(Share share, T item) {
    queues.computeIfAbsent(share, first -> new ArrayDeque<>()).add(item);
    size++;
  }

  /** Gives turns until every share is empty or blocked. {@code turn} must not add items. */
  void serve(Function<T, Turn> turn) {
    Deque<Map.Entry<Share, Deque<T>>> open = new ArrayDeque<>(queues.size());
    queues.forEach((share, queue) -> open.add(Map.entry(share, queue)));
    while (!open.isEmpty()) {
      Map.Entry<Share, Deque<T>> next = open.remove();
      Deque<T> queue = next.getValue();
      Turn done = turn.apply(queue.getFirst());
      if (done == Turn.FINISHED) {
        queue.remove();
        size--;
      }
      if (queue.isEmpty()) {
        queues.remove(next.getKey());
      } else if (done != Turn.BLOCKED) {
        queues.putLast(next.getKey(), queue);
        open.add(next);
      }
    }
  }

  void removeIf(Predicate<T> isGone) {
    queues.values().forEach(queue -> queue.removeIf(isGone));
    queues.values().removeIf(Deque::isEmpty);
    size = queues.values().stream().mapToInt(Deque::size).sum();
  }

  List<T> items() {
    return queues.values().stream().flatMap(Deque::stream).toList();
  }
}
