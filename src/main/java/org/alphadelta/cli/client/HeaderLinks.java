package org.alphadelta.cli.client;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.Header;

/**
 * Follows hash links down from the checkpoints of one chain. It remembers some hashes on the way,
 * so that many old blocks cost one walk. Not thread-safe.
 */
final class HeaderLinks {
  private static final int PAGE = 1_000;
  private static final int REMEMBERED_EVERY = 100;

  private final NavigableMap<Long, Hash> known = new TreeMap<>();

  /**
   * Returns the hash of the block at a height below a trusted checkpoint. Fails like {@link
   * ChainReader#block}.
   */
  Hash hashAt(long height, Anchor checkpoint, ChainReader reader, Deadline deadline) {
    known.put(checkpoint.height(), checkpoint.hash());
    Map.Entry<Long, Hash> start = Objects.requireNonNull(known.ceilingEntry(height));
    long at = start.getKey();
    Hash expected = start.getValue();
    while (at > height) {
      deadline.requireTime(start.getKey() - at);
      for (Header header : reader.headers(at, (int) Math.min(PAGE, at - height))) {
        expected = reader.linked(header, expected).previous();
        if (--at % REMEMBERED_EVERY == 0) {
          known.put(at, expected);
        }
      }
    }
    return expected;
  }
}
