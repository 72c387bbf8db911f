package org.alphadelta.protocol.ledger.tree;

import java.util.Comparator;

/**
 * Addresses a value in a chain's state by program (a namespace, such as {@code credits.alpha}),
 * mapping (a table, such as {@code account}) and key. Instances sort by these three fields in that
 * order.
 */
public record StateKey(String program, String mapping, String key) implements Comparable<StateKey> {
  private static final Comparator<StateKey> ORDER =
      Comparator.comparing(StateKey::program)
          .thenComparing(StateKey::mapping)
          .thenComparing(StateKey::key);

  @Override
  public int compareTo(StateKey other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return program + "/" + mapping + "/" + key;
  }
}
