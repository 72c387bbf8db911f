package org.alphadelta.core.codec;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Sorts lists by a key, and checks that they are strictly ascending. A fixed order gives each set
 * of elements exactly one binary encoding.
 */
public final class Ascending {
  private Ascending() {}

  /**
   * Checks that a list is sorted and has no duplicate keys.
   *
   * @param rule the requirement to quote in the error, such as "a committee names each key once"
   * @throws IllegalArgumentException naming the first element that is out of order
   */
  public static <E, K extends Comparable<? super K>> void require(
      String rule, List<E> elements, Function<E, K> key) {
    for (int i = 1; i < elements.size(); i++) {
      K last = key.apply(elements.get(i - 1));
      K next = key.apply(elements.get(i));
      int order = last.compareTo(next);
      if (order == 0) {
        throw new IllegalArgumentException(rule + ", found twice: " + next);
      } else if (order > 0) {
        throw new IllegalArgumentException(
            rule + ", in ascending order, found " + next + " after " + last);
      }
    }
  }

  /** Sorts the elements by key. Duplicates are kept so that {@link #require} can reject them. */
  public static <E, K extends Comparable<? super K>> List<E> sorted(
      Collection<E> elements, Function<E, K> key) {
    return elements.stream().sorted(Comparator.comparing(key)).toList();
  }
}
