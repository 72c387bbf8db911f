package org.alphadelta.api.routes;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.alphadelta.actor.chain.LedgerView;
import org.alphadelta.consensus.message.VoteSignature;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;

/**
 * Finds the validators that signed a chain's recent blocks. It caches the signers of each block,
 * because otherwise every request would decode many blocks with all their transactions.
 * Thread-safe.
 */
final class RecentSigners {
  /** The number of recent blocks that are searched for a validator's last signature. */
  static final int BLOCKS = 20;

  /** Enough for both chains, before and after an upgrade. */
  private static final int CACHED_BLOCKS = 8 * BLOCKS;

  private record At(ChainId chain, long height) {}

  private final Cache<At, List<PublicKey>> cache =
      CacheBuilder.newBuilder().concurrencyLevel(1).maximumSize(CACHED_BLOCKS).build();

  /**
   * Returns, for each validator, the newest height at which it appears in a recent commit
   * certificate. This is only a hint, because another node's certificate for the same block may
   * list different signers.
   */
  Map<PublicKey, Long> lastSeen(LedgerView view) {
    ChainId chain = view.chain();
    Map<PublicKey, Long> seen = new TreeMap<>();
    for (long height = view.height(); height > Math.max(0, view.height() - BLOCKS); height--) {
      for (PublicKey signer :
          cache.asMap().computeIfAbsent(new At(chain, height), at -> signers(view, at.height()))) {
        seen.putIfAbsent(signer, height);
      }
    }
    return seen;
  }

  private static List<PublicKey> signers(LedgerView view, long height) {
    return view.block(height).stream()
        .flatMap(block -> block.certificate().signatures().stream())
        .map(VoteSignature::validator)
        .toList();
  }
}
