package org.alphadelta.actor.node;

import java.util.List;
import java.util.function.Supplier;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.LinkChain;

/**
 * The details that the node writes to its journal when it starts.
 *
 * @param configuration the hash of all configuration keys and values
 * @param changedSettings returns the keys that have changed; asked once, when the start is
 *     journaled
 * @param recovered descriptions of incomplete writes that were discarded after a crash
 * @param before the last record hashes of the previous journal, if a new journal replaces it
 * @param seat for a validator that runs on several machines, the state of the seat (the right to
 *     sign)
 */
public record NodeStart(
    Hash configuration,
    Supplier<List<String>> changedSettings,
    List<String> recovered,
    List<LinkChain> before,
    SeatReport seat) {
  public NodeStart {
    recovered = List.copyOf(recovered);
    before = List.copyOf(before);
  }
}
