package org.alphadelta.protocol.governance;

import java.util.Comparator;
import org.alphadelta.core.Hash;

/** A closed upgrade proposal's id, with the height of the block that closed it. */
public record ClosedProposal(long height, Hash proposal) {
  static final Comparator<ClosedProposal> OLDEST_FIRST =
      Comparator.comparingLong(ClosedProposal::height).thenComparing(ClosedProposal::proposal);
}
