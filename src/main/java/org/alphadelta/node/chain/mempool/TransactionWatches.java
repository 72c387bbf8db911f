package org.alphadelta.node.chain.mempool;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Hash;
import org.alphadelta.node.chain.mempool.TransactionWatch.Exit;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * The watches on one mempool's pending transactions. Only the {@link Mempool} actor calls it, so no
 * block can come between the check that a transaction is pending and the registration. The public
 * port limits the number of watches.
 */
final class TransactionWatches {
  private final Map<Hash, List<TransactionWatch>> byId = new LinkedHashMap<>();
  private long height;

  TransactionWatches(long height) {
    this.height = height;
  }

  void add(TransactionWatch watch, Function<Hash, Optional<TransactionFate>> fates) {
    for (Hash id : watch.ids()) {
      switch (fates.apply(id).orElseGet(() -> new TransactionFate.Included(id))) {
        case TransactionFate.Pending pending ->
            byId.computeIfAbsent(id, any -> new ArrayList<>(1)).add(watch);
        case TransactionFate.Dropped dropped -> watch.recordExit(id, exitOf(dropped));
        case TransactionFate.SignedAgain again -> watch.recordExit(id, Exit.UNKNOWN);
        case TransactionFate.Included included -> watch.recordExit(id, Exit.UNKNOWN);
      }
    }
  }

  void remove(TransactionWatch watch) {
    for (Hash id : watch.ids()) {
      byId.computeIfPresent(id, (same, all) -> all.remove(watch) && all.isEmpty() ? null : all);
    }
  }

  /**
   * Reports the transactions of the new blocks up to a height. Block sync brings several blocks at
   * once.
   */
  void reportBlocks(long newHeight, List<SignedTransaction> included) {
    if (!byId.isEmpty()) {
      Exit exit =
          newHeight == height + 1
              ? new Exit(Optional.of(newHeight), Optional.empty())
              : Exit.UNKNOWN;
      included.forEach(signed -> reportExit(signed.id(), exit));
    }
    height = newHeight;
  }

  void reportDrops(List<TransactionFate> changes) {
    if (byId.isEmpty()) {
      return;
    }
    for (TransactionFate change : changes) {
      if (change instanceof TransactionFate.Dropped dropped) {
        reportExit(dropped.id(), exitOf(dropped));
      }
    }
  }

  void endAll() {
    byId.values().forEach(watches -> watches.forEach(TransactionWatch::endWait));
    byId.clear();
  }

  private void reportExit(Hash id, Exit exit) {
    List<TransactionWatch> watches = byId.remove(id);
    if (watches != null) {
      watches.forEach(watch -> watch.recordExit(id, exit));
    }
  }

  private static Exit exitOf(TransactionFate.Dropped dropped) {
    return new Exit(Optional.empty(), Optional.of(dropped.reason()));
  }
}
