package org.alphadelta.node.runtime;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A queue with two levels of round-robin. It rotates over groups (such as subnets), and within each
 * group over accounts (such as IP ranges). Each item is added with a {@link CostAccount} that names
 * its group and account. It is fair only if all items cost about the same. Otherwise use a {@link
 * FairQueue}.
 */
public final class GroupedQueue<T> {
  private final Map<Object, Map<Object, Deque<T>>> groups = new LinkedHashMap<>();

  public boolean isEmpty() {
    return groups.isEmpty();
  }

  public int size() {
    return groups.values().stream().mapToInt(GroupedQueue::size).sum();
  }

  /** Returns the number of items queued for this account. */
  public int size(CostAccount account) {
    return Optional.ofNullable(groups.get(account.group()))
        .map(holders -> holders.get(account.holder()))
        .map(Deque::size)
        .orElse(0);
  }

  public void add(CostAccount account, T item) {
    itemsOf(account).addLast(item);
  }

  void addFirst(CostAccount account, T item) {
    itemsOf(account).addFirst(item);
  }

  private Deque<T> itemsOf(CostAccount account) {
    return groups
        .computeIfAbsent(account.group(), group -> new LinkedHashMap<>())
        .computeIfAbsent(account.holder(), holder -> new ArrayDeque<>());
  }

  /**
   * Removes the next item, round-robin over groups (such as subnets) and then over the accounts in
   * each group. The queue must not be empty.
   */
  public T removeNext() {
    return removeNext(account -> true).orElseThrow();
  }

  /** Like {@link #removeNext()}, but skips the accounts that are not due. They keep their place. */
  Optional<T> removeNext(Predicate<CostAccount> isDue) {
    return findAccount(isDue).map(this::removeFirstAndRotate);
  }

  boolean hasAccount(Predicate<CostAccount> test) {
    return findAccount(test).isPresent();
  }

  private Optional<CostAccount> findAccount(Predicate<CostAccount> test) {
    for (Map.Entry<Object, Map<Object, Deque<T>>> group : groups.entrySet()) {
      for (Object holder : group.getValue().keySet()) {
        CostAccount account = new CostAccount(group.getKey(), holder);
        if (test.test(account)) {
          return Optional.of(account);
        }
      }
    }
    return Optional.empty();
  }

  private T removeFirstAndRotate(CostAccount account) {
    Map<Object, Deque<T>> holders = Objects.requireNonNull(groups.remove(account.group()));
    Deque<T> own = Objects.requireNonNull(holders.remove(account.holder()));
    T item = own.remove();
    if (!own.isEmpty()) {
      holders.put(account.holder(), own);
    }
    if (!holders.isEmpty()) {
      groups.put(account.group(), holders);
    }
    return item;
  }

  /** Removes a specific queued item. */
  public void remove(CostAccount account, T item) {
    Map<Object, Deque<T>> holders = Objects.requireNonNull(groups.get(account.group()));
    Deque<T> own = Objects.requireNonNull(holders.get(account.holder()));
    own.removeLastOccurrence(item);
    if (own.isEmpty()) {
      holders.remove(account.holder());
    }
    if (holders.isEmpty()) {
      groups.remove(account.group());
    }
  }

  /**
   * Removes an item from the heaviest user of the queue. It picks the group with the most items,
   * then that group's account with the most items, and removes the account's newest item. In a tie,
   * it picks the group or account that would be served last.
   */
  public T removeFromLargest() {
    Map.Entry<Object, Map<Object, Deque<T>>> group =
        lastMaxEntry(groups, Comparator.comparingInt(GroupedQueue::size));
    Map.Entry<Object, Deque<T>> holder =
        lastMaxEntry(group.getValue(), Comparator.comparingInt(Deque::size));
    T item = holder.getValue().getLast();
    remove(new CostAccount(group.getKey(), holder.getKey()), item);
    return item;
  }

  private static int size(Map<Object, ? extends Deque<?>> holders) {
    return holders.values().stream().mapToInt(Deque::size).sum();
  }

  private static <V> Map.Entry<Object, V> lastMaxEntry(Map<Object, V> turns, Comparator<V> order) {
    return turns.entrySet().stream()
        .reduce((one, other) -> order.compare(other.getValue(), one.getValue()) >= 0 ? other : one)
        .orElseThrow();
  }
}
