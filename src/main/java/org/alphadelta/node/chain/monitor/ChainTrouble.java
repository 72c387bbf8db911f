package org.alphadelta.node.chain.monitor;

import java.util.Optional;
import org.alphadelta.protocol.ledger.sync.BlockSync;

/**
 * The latest reports of a chain's fetcher and snapshot writer, for the node's conditions.
 *
 * @param snapshotFailure why the pair's last snapshot has failed; always empty for Delta
 */
public record ChainTrouble(Lag lag, Optional<String> snapshotFailure) {

  public static final ChainTrouble NONE =
      new ChainTrouble(new Lag(0, BlockSync.Gap.NONE), Optional.empty());

  public sealed interface Report {}

  /**
   * The distance to the trusted peers, which is 0 if the node has none.
   *
   * @param gap how many peers have pruned this node's next block
   */
  public record Lag(long blocks, BlockSync.Gap gap) implements Report {}

  public record SnapshotEnded(Optional<String> failure) implements Report {}

  public ChainTrouble with(Report report) {
    return switch (report) {
      case Lag now -> new ChainTrouble(now, snapshotFailure);
      case SnapshotEnded(var failure) -> new ChainTrouble(lag, failure);
    };
  }
}
