package org.alphadelta.node.api.routes;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.util.List;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.StateApi.SupplyJson;
import org.alphadelta.node.chain.ledger.LedgerView;

/** The route for a chain's number of accounts and its supply. */
public final class SupplyRoutes {
  /** The tree nodes that one request reads. They hold about 6,700 accounts. */
  private static final int NODES_PER_REQUEST = 16_384;

  /** More chains than a node has open. */
  private static final int MAX_CHAINS = 64;

  private final NodeClient client;
  private final Cache<ChainId, ChainSupply> chains =
      CacheBuilder.newBuilder().concurrencyLevel(1).maximumSize(MAX_CHAINS).build();

  public SupplyRoutes(NodeClient client) {
    this.client = client;
  }

  public List<HttpOperation> endpoints() {
    return List.of(
        HttpOperation.get(
                "/{network}/{chain}/supply",
                "Get the number of accounts and the sum of their balances",
                this::serveSupply)
            .withOperationId("getSupply", SupplyJson.class)
            .withGenerationQuery());
  }

  private Answer serveSupply(Call call) {
    LedgerView view = client.requireState(call, call.chain());
    return chains
        .asMap()
        .computeIfAbsent(view.chain(), chain -> new ChainSupply(NODES_PER_REQUEST))
        .countNextAccounts(view)
        .map(Answer::ok)
        .orElseGet(SupplyRoutes::stillCounting);
  }

  private static Answer stillCounting() {
    return Problem.of(Status.UNAVAILABLE, SupplyJson.COUNTING, "a partial count", "a whole count")
        .withDetail("The node is still counting the accounts.")
        .withHint("Repeat the request at once. Each request continues the count.")
        .toAnswer()
        .withHeader("Retry-After", "0");
  }
}
