package org.alphadelta.protocol.ledger;

import java.util.Iterator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A lookup cannot tell whether something exists, because a part of an index is missing. This never
 * means that it does not exist, and the node keeps running.
 */
public final class IndexUnavailable extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String detail;
  private final boolean isBuilding;

  private IndexUnavailable(String detail, boolean isBuilding) {
    super(detail, null, false, false);
    this.detail = detail;
    this.isBuilding = isBuilding;
  }

  /** The node fills this gap by itself, from its blocks. */
  public static IndexUnavailable building(long first, long last) {
    return new IndexUnavailable(
        "This node is still indexing the blocks " + first + " to " + last + ".", true);
  }

  /** The blocks of this gap are pruned, so it stays until the operator acts. */
  public static IndexUnavailable lost(long first, long last) {
    return new IndexUnavailable(
        "This node cannot read the transaction ids of the pruned blocks "
            + first
            + " to "
            + last
            + ".",
        false);
  }

  /** Names only heights, so anybody may see it. */
  public String detail() {
    return detail;
  }

  public boolean isBuilding() {
    return isBuilding;
  }

  /**
   * Returns the first result of several lookups, even if an earlier one could not tell.
   *
   * @throws IndexUnavailable if none has a result, and one could not tell
   */
  public static <T> Optional<T> firstFoundOrRethrow(Stream<Supplier<Optional<T>>> lookups) {
    Optional<IndexUnavailable> unknown = Optional.empty();
    for (Iterator<Supplier<Optional<T>>> rest = lookups.iterator(); rest.hasNext(); ) {
      try {
        Optional<T> found = rest.next().get();
        if (found.isPresent()) {
          return found;
        }
      } catch (IndexUnavailable e) {
        unknown = unknown.or(() -> Optional.of(e));
      }
    }
    if (unknown.isPresent()) {
      throw unknown.get();
    }
    return Optional.empty();
  }
}
