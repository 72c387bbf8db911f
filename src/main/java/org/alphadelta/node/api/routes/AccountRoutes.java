package org.alphadelta.node.api.routes;

import static org.alphadelta.node.api.http.RouteTable.await;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi.BalancesJson;
import org.alphadelta.node.api.json.StateApi.ChainBalanceJson;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.protocol.ledger.state.Account;

/** The route that shows one key across upgrades, which may change the form of its address. */
public record AccountRoutes(NodeClient client) {
  public List<HttpOperation> endpoints() {
    return List.of(
        HttpOperation.get(
                "/v1/accounts/{address}",
                "Get the balances of a key on all stored chains, also by an earlier network's address",
                this::serveBalances)
            .withOperationId("listBalances", BalancesJson.class));
  }

  private Answer serveBalances(Call call) {
    NetworkId network = client.node().network();
    PublicKey owner = Call.parseKeyUpTo("address", network, call.pathParam("address"));
    List<LedgerView> views = client.listViews();
    List<GenesisPairId> pairs = await(client.node().pairs());
    return Answer.ok(
        new BalancesJson(
            new Address(network, owner),
            Json.mapList(views, view -> readBalance(view, owner, isReplaced(view, pairs)))));
  }

  private boolean isReplaced(LedgerView view, List<GenesisPairId> pairs) {
    ChainId chain = view.chain();
    return view.splitHeight().isPresent()
        || LeftBehind.isLeft(client.node(), chain.kind())
        || pairs.stream().limit(1).noneMatch(running -> running.chain(chain.kind()).equals(chain));
  }

  private static ChainBalanceJson readBalance(LedgerView view, PublicKey owner, boolean replaced) {
    Optional<Account> account = view.state().findAccount(owner);
    return new ChainBalanceJson(
        ChainIdJson.of(view.chain()),
        new Address(view.chain().network(), owner),
        replaced,
        view.height(),
        account.orElse(Account.EMPTY).balance(),
        account.map(Account::nextSequence),
        Json.trueOrAbsent(view.isAfterSplit(view.height())));
  }
}
