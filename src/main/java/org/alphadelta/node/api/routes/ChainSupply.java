package org.alphadelta.node.api.routes;

import java.util.Optional;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi.SupplyJson;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.protocol.ledger.state.AccountCounter;
import org.alphadelta.protocol.ledger.state.AccountTotals;
import org.alphadelta.protocol.ledger.state.ChainState;

/**
 * Counts one chain's accounts and supply for HTTP clients. Each request does one bounded step, and
 * all clients share the progress. A count stays with the height at which it began, so that it ends
 * on a busy chain too. Thread-safe.
 */
final class ChainSupply {
  /**
   * A finished count answers requests for this many blocks while the next one is in progress.
   * Otherwise one client could take every result, and leave the others only the steps.
   */
  static final int VALID_BLOCKS = 100;

  private final AccountCounter counter = new AccountCounter();
  private final int nodesPerStep;
  private Optional<Long> countedHeight = Optional.empty();
  private Optional<SupplyJson> finished = Optional.empty();
  private long finishedAtHeight;

  ChainSupply(int nodesPerStep) {
    this.nodesPerStep = nodesPerStep;
  }

  /** Does one step, and returns the newest recent result. */
  synchronized Optional<SupplyJson> countNextAccounts(LedgerView view) {
    Optional<ChainState> begun = countedHeight.flatMap(view::state);
    long height = begun.isPresent() ? countedHeight.orElseThrow() : view.height();
    countedHeight = Optional.of(height);
    try {
      counter
          .continueCount(begun.orElseGet(view::state).trees().getFirst(), nodesPerStep)
          .ifPresent(totals -> recordTotals(view, height, totals));
    } catch (IllegalArgumentException pruned) {
      countedHeight = Optional.empty();
    }
    return finished.filter(result -> view.height() - finishedAtHeight <= VALID_BLOCKS);
  }

  private void recordTotals(LedgerView view, long height, AccountTotals totals) {
    ChainIdJson chain = ChainIdJson.of(view.chain());
    finished =
        Optional.of(
            new SupplyJson(
                chain,
                height,
                totals.accounts(),
                totals.supply(),
                Json.trueOrAbsent(view.isAfterSplit(height))));
    finishedAtHeight = view.height();
    countedHeight = Optional.empty();
  }
}
