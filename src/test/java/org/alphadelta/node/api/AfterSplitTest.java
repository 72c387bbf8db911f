package org.alphadelta.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.AdminOrders;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RequestApi.BatchRequestJson;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.SplitChains;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every answer about an old chain says what does not count. See also {@link EventTopicsTest}. */
class AfterSplitTest {
  @RegisterExtension private static final LoopbackServers servers = new LoopbackServers();
  private static final String MARK = "after_split";

  private static SplitView serve(ChainKind kind, boolean pruned) {
    return serve(new SplitView(kind, pruned));
  }

  private static SplitView serve(SplitView view) {
    servers.node.ledger = Optional.of(view);
    servers.node.feed().onChainAdvanced(SplitChains.PAIR.id(), view, true);
    return view;
  }

  private static JsonNode get(ChainKind kind, String route) {
    return servers.getJson("/network/" + kind + "/" + route);
  }

  @Test
  void aTransferIsNeitherIncludedNorPruned() {
    for (ChainKind kind : ChainKind.values()) {
      for (boolean pruned : List.of(false, true)) {
        JsonNode found = get(kind, "transaction/" + serve(kind, pruned).lateTransfer().id().hex());
        assertThat(found.path("status").asText()).isEqualTo("after-split");
        assertThat(found.has("transaction")).isEqualTo(!pruned);
      }
    }
  }

  @Test
  void theBlockOfTheSplitIsTheLastThatCounts() {
    for (ChainKind kind : ChainKind.values()) {
      SplitView view = serve(kind, false);
      assertThat(get(kind, "block/" + (view.height() - 1)).has(MARK)).isFalse();
      for (Object name : List.of("latest", view.height(), view.headHash().hex())) {
        assertThat(get(kind, "block/" + name).findParents(MARK))
            .as("the block and its transfer")
            .hasSize(2);
      }
      assertThat(get(kind, "blocks?limit=2").path("blocks"))
          .map(block -> block.has(MARK))
          .containsExactly(true, false);
      assertThat(get(kind, "transactions").findParents(MARK))
          .map(one -> one.path("id").asText())
          .containsExactly(view.lateTransfer().id().hex());
    }
  }

  @Test
  void balancesAndSearchResultsAreMarked() {
    SplitView view = serve(ChainKind.ALPHA, false);
    String key = Actors.v(1).hex();
    assertThat(
            List.of(
                "/network/program/credits.alpha/mapping/account/" + key,
                "/network/alpha/mempool/account/" + key,
                "/network/alpha/supply",
                "/network/alpha/height/latest",
                "/v1/search?q=" + key,
                "/v1/search?q=" + view.height(),
                "/v1/search?q=" + view.lateTransfer().id().hex()))
        .allMatch(path -> servers.getJson(path).findPath(MARK).asBoolean());
  }

  @Test
  void anIncompleteIndexServesHitsAndDeniesNothing() {
    SplitView view = serve(new SplitView(ChainKind.ALPHA, false, true));
    Hash id = Sha256.plain(Bytes.utf8("dropped here, and perhaps paid elsewhere"));
    servers.node.fates = List.of(new TransactionFate.Dropped(id, DropReasons.EXPIRED));
    for (String route :
        List.of("/network/alpha/transaction/", "/network/alpha/block/", "/v1/search?q=")) {
      var answer = servers.get(route + id.hex());
      assertThat(answer.statusCode()).as(route).isEqualTo(503);
      assertThat(LoopbackServers.json(answer).path("code").asText()).isEqualTo("index-building");
      Hash known = route.contains("block") ? view.headHash() : view.lateTransfer().id();
      assertThat(servers.get(route + known.hex()).statusCode()).as(route).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSenderLearnsThatItsTransferWillNotCount(boolean isIndexing) {
    SplitView view = serve(new SplitView(ChainKind.ALPHA, false, isIndexing));
    SignedTransaction signed =
        TestChains.sign(view.head(), Actors.pair(4), TestChains.pay(Actors.v(1), 1));
    servers.node.fates = List.of(new TransactionFate.Pending(signed.id(), signed, 1000));
    byte[] batch = Json.write(new BatchRequestJson(List.of(signed.canonical()))).toArray();
    var transfer = AdminOrders.next("alpha", Actors.v(1).hex(), 1);
    assertThat(
            List.of(
                servers.post(
                    "/network/transaction/broadcast",
                    "application/octet-stream",
                    signed.canonical().toArray()),
                servers.post("/network/transaction/batch", "application/json", batch),
                servers.postAdmin("/v1/admin/transfers", Json.write(transfer).utf8()),
                servers.get("/network/alpha/transaction/" + signed.id().hex())))
        .allMatch(answer -> LoopbackServers.json(answer).findPath(MARK).asBoolean());
  }
}
