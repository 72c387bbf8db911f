package org.alphadelta.node.api;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.metrics.RecentVotes;
import org.alphadelta.protocol.ledger.TestChains;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

class HistoryRoutesTest {
  @RegisterExtension private static final LoopbackServers servers = new LoopbackServers();
  private static final SmallWorld world = servers.node.world;

  private final AtomicInteger reads = new AtomicInteger();

  @Test
  void pagesThroughTheBlocksFromTheNewest() {
    JsonNode first = servers.getJson("/network/alpha/blocks?limit=2");
    assertThat(first.path("blocks").findValuesAsString("height")).containsExactly("3", "2");

    JsonNode last =
        servers.getJson("/network/alpha/blocks?before=" + first.path("next").asString());
    assertThat(last.path("blocks").findValuesAsString("height")).containsExactly("1");
    assertThat(last.path("next").isNull()).isTrue();
    assertThat(last.path("pruned").asBoolean()).isFalse();
    LoopbackServers.problem(servers.get("/network/alpha/blocks?limit=101"), 400, "malformed-limit");
  }

  @Test
  void aValidatorOutsideTheCertificateHasMissedOnlyIfItsVoteNeverCame() {
    RecentVotes votes = servers.node.metrics().chains().recentVotes();
    votes.record(world.chain(ChainKind.ALPHA), 3, v(4), false);
    votes.record(world.chain(ChainKind.ALPHA), 2, v(4), true);

    assertThat(marks(4)).isEqualTo("mvs");
    assertThat(marks(5)).isEqualTo("ss?");
  }

  @Test
  void provesABlockUnderALaterOne() {
    String route = "/network/alpha/block/1/proof";
    assertThat(servers.getJson(route).path("under").asString()).isEqualTo("3");
    assertThat(servers.getJson(route + "?under=2").path("canonical").asString())
        .isEqualTo(TestChains.prove(world.alpha, 1, 2).canonical().hex());
    LoopbackServers.problem(servers.get(route + "?under=1"), 400, "malformed-under");
    LoopbackServers.problem(servers.get(route + "?under=4"), 404, "unknown-height");
    LoopbackServers.problem(servers.get("/network/alpha/block/3/proof"), 404, "unknown-height");
  }

  @Test
  void servesBlocksWithoutACertificate() {
    try (LoopbackServers late = new LoopbackServers()) {
      late.node.hasCaughtUp = true;
      JsonNode block = late.getJson("/network/alpha/block/1");
      String id = block.at("/transactions/0/id").asString();
      JsonNode proof =
          late.getJson("/network/alpha/transaction/" + id + "?proof=true").path("proof");
      JsonNode list = late.getJson("/network/alpha/blocks").path("blocks");

      assertThat(List.of(block, proof))
          .allMatch(one -> one.has("header") && !one.has("certificate"));
      assertThat(list).hasSize(3);
      assertThat(list.findValues("signatures")).hasSize(1);
      assertThat(late.getJson("/network/alpha/transactions").findValuesAsString("id")).hasSize(4);
    }
  }

  @Test
  void listsTheTransactionsOfAllBlocks() {
    assertThat(servers.getJson("/network/alpha/transactions").findValuesAsString("id")).hasSize(4);
  }

  @Test
  void aPageOfLargeBlocksEndsEarly() {
    try (LoopbackServers large = chainOf(1, 6, 2000)) {
      JsonNode page = large.getJson("/network/alpha/blocks");
      assertThat(page.path("next").asString()).isEqualTo("5");
      assertThat(reads).hasValueLessThanOrEqualTo(2);
    }
  }

  @Test
  void saysWherePruningBegins() {
    try (LoopbackServers pruned = chainOf(5, 6, 0)) {
      JsonNode page = pruned.getJson("/network/alpha/blocks");

      assertThat(page.path("blocks").findValuesAsString("height")).containsExactly("6", "5");
      assertThat(page.path("pruned").asBoolean()).isTrue();
    }
  }

  private LoopbackServers chainOf(long oldest, long height, int transfers) {
    LoopbackServers other = new LoopbackServers();
    other.node.ledger =
        Optional.of(new GrowingChain(world, world.pair.alpha(), oldest, height, transfers, reads));
    return other;
  }

  private static String marks(int validator) {
    JsonNode rows = servers.getJson("/network/alpha/signatures").path("validators");
    return rows.get(rows.findValuesAsString("address").indexOf(address(validator)))
        .path("marks")
        .asString();
  }

  private static String address(int validator) {
    return new Address(SmallWorld.NETWORK, v(validator)).toString();
  }
}
