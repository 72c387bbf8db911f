package org.alphadelta.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.AdminOrders;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RequestApi.BatchRequestJson;
import org.alphadelta.protocol.genesis.ChainStanding;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.SplitChains;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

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
        assertThat(found.path("status").asString()).isEqualTo("after-split");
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
          .map(one -> one.path("id").asString())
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
      assertThat(LoopbackServers.json(answer).path("code").asString()).isEqualTo("index-building");
      Hash known = route.contains("block") ? view.headHash() : view.lateTransfer().id();
      assertThat(servers.get(route + known.hex()).statusCode()).as(route).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSenderLearnsThatItsTransferWillNotCount(boolean isIndexing) {
    SplitView view = serve(new SplitView(ChainKind.ALPHA, false, isIndexing));
    servers.node.standings.put(ChainKind.ALPHA, ChainStanding.STAYING);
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

  @Test
  void aLeftNodeRefusesOnlyTransfersOnTheChainThatHasSplit() {
    ChainHead alpha = new SplitView(ChainKind.ALPHA, false).head();
    ChainHead delta = new SplitView(ChainKind.DELTA, false).head();
    serve(ChainKind.ALPHA, false);
    var transfer = TestChains.pay(Actors.v(1), 1);
    var vote = new Payload.VoteOnChange(Sha256.plain(Bytes.utf8("a change")), Ballot.NO);
    List<Bytes> batch =
        List.of(
            TestChains.sign(delta, Actors.pair(4), transfer).canonical(),
            TestChains.sign(alpha, Actors.pair(4), transfer).canonical(),
            TestChains.sign(alpha, Actors.pair(4), vote).canonical());
    byte[] body = Json.write(new BatchRequestJson(batch)).toArray();
    String path = "/network/transaction/batch";
    String account = "/mempool/account/" + Actors.v(1).hex();
    servers.node.standings.put(ChainKind.ALPHA, ChainStanding.LEFT);
    try {
      assertThat(LoopbackServers.json(servers.post(path, "application/json", body)).path("results"))
          .map(result -> result.at("/problem/code").asString())
          .containsExactly("", "left-behind", "");
      assertThat(
              LoopbackServers.json(
                      servers.post(path + "?after_split=true", "application/json", body))
                  .path("results"))
          .hasSize(3)
          .allMatch(result -> result.hasNonNull("id"));
      assertThat(servers.get("/network/alpha" + account).statusCode()).isEqualTo(503);
      assertThat(servers.get("/network/delta" + account).statusCode()).isEqualTo(200);
      assertThat(servers.get("/readyz").statusCode()).isEqualTo(503);
    } finally {
      servers.node.standings.clear();
    }
  }
}
