package org.alphadelta.governance;

import java.util.Comparator;
import org.alphadelta.core.Hash;

/** A closed upgrade proposal's id, with the height of the block that closed it. */
public record Closing(long height, Hash proposal) {
  static final Comparator<Closing> OLDEST_FIRST =
      Comparator.comparingLong(Closing::height).thenComparing(Closing::proposal);
}
