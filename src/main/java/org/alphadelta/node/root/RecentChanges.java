package org.alphadelta.node.root;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The newest changes of one kind, numbered consecutively, for readers that each remember how far
 * they have read. Adding never waits for a reader, and the oldest change makes room. Thread-safe.
 */
public final class RecentChanges<T> {
  public static final int CAPACITY = 1_024;

  private final Deque<T> kept = new ArrayDeque<>();
  private long newest;

  /**
   * The changes that follow a reader's position.
   *
   * @param after the number before the first of {@code changes}. If it is not the reader's
   *     position, the reader has missed changes.
   */
  public record Page<T>(long after, List<T> changes) {}

  /** Creates an empty list, whose first change gets the number after {@code origin}. */
  RecentChanges(long origin) {
    this.newest = origin;
  }

  public synchronized void add(T change) {
    if (kept.size() == CAPACITY) {
      kept.removeFirst();
    }
    kept.addLast(change);
    newest++;
  }

  /** Returns the number of the newest change. */
  public synchronized long newestNumber() {
    return newest;
  }

  /** Returns the changes after this number. For an unknown number, begins with the oldest. */
  public synchronized Page<T> pageAfter(long seen, int limit) {
    long before = newest - kept.size();
    long after = seen < before || seen > newest ? before : seen;
    return new Page<>(after, kept.stream().skip(after - before).limit(limit).toList());
  }
}
