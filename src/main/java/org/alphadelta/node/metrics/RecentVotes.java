package org.alphadelta.node.metrics;

import com.google.common.collect.Comparators;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.consensus.message.Position;

/**
 * The verdicts of {@link SignatureTally} for the newest heights of each chain. Thread-safe, and a
 * reader never makes consensus wait.
 */
public final class RecentVotes {
  /** The most heights that are remembered for a chain. */
  public static final int HEIGHTS = 128;

  private final Map<ChainId, NavigableMap<Long, Map<PublicKey, Boolean>>> chains =
      new ConcurrentHashMap<>();
  private final Map<ChainId, Position> own = new ConcurrentHashMap<>();

  /** Notes a vote of this node's validator, which this process has sent or received. */
  void recordOwn(ChainId chain, Position vote) {
    own.merge(chain, vote, Comparators::max);
  }

  /** Returns the newest vote of this node's validator, or {@link Position#NONE}. */
  public Position newestOwn(ChainId chain) {
    return own.getOrDefault(chain, Position.NONE);
  }

  /**
   * Records that a committee member has voted at a height, or that it has missed it. A vote
   * outweighs a miss.
   */
  public void record(ChainId chain, long height, PublicKey member, boolean voted) {
    var heights = chains.computeIfAbsent(chain, first -> new ConcurrentSkipListMap<>());
    heights
        .computeIfAbsent(height, first -> new ConcurrentHashMap<>())
        .merge(member, voted, Boolean::logicalOr);
    heights.headMap(heights.lastKey() - HEIGHTS, true).clear();
  }

  /** Returns whether each member has voted at a height. Members without a verdict are left out. */
  public Map<PublicKey, Boolean> votesAt(ChainId chain, long height) {
    Map<Long, Map<PublicKey, Boolean>> heights = chains.get(chain);
    return heights == null ? Map.of() : Map.copyOf(heights.getOrDefault(height, Map.of()));
  }
}
