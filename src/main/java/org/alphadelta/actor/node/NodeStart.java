package org.alphadelta.actor.node;

import java.util.List;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.LinkChain;

/**
 * Facts about this start of the node, for the journal.
 *
 * @param configuration the hash of all configuration keys and values
 * @param recovered descriptions of incomplete writes that were discarded after a crash
 * @param before the last record hashes of the previous journal, if a new journal replaces it
 * @param seat the state of the seat (the right to sign), for a clustered validator
 */
public record NodeStart(
    Hash configuration, List<String> recovered, List<LinkChain> before, SeatReport seat) {
  public NodeStart {
    recovered = List.copyOf(recovered);
    before = List.copyOf(before);
  }
}
