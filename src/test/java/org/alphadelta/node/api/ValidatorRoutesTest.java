package org.alphadelta.node.api;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.http.HttpServer;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.client.ProvenEntry;
import org.alphadelta.protocol.genesis.ChangedUpgrade;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.ChangeOutlook;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** The node is v1. It sees v1 to v5 in certificates, and a change to remove v5 is open. */
class ValidatorRoutesTest {
  @RegisterExtension private static final LoopbackServers servers = new LoopbackServers();
  private static final SmallWorld world = servers.node.world;
  private static final String CHANGES = "/v1/admin/validators/changes";
  private static final String VOTE = CHANGES + "/" + world.change.id() + "/vote";

  @Test
  void servesTheChangesThatAStateProofNeeds() {
    TestChains chains = ChangedUpgrade.CHAINS;
    SimStore store = new SimStore();
    chains.storeAlpha(store);
    servers.node.ledger =
        Optional.of(
            new ChainLedger.View(ChangedUpgrade.SOURCE.alpha(), chains.alpha, store, List.of()));
    String account = TestChains.accountKey(ChainKind.ALPHA, v(1)).key();
    JsonNode entry =
        servers.getJson(
            "/network/program/credits.alpha/mapping/account/" + account + "?proof=true");

    assertThat(ProvenEntry.claimedCommitteeChangeCount(entry)).as("without the split").isEqualTo(5);
    assertThat(
            ProvenEntry.decodeCommitteeChanges(
                servers.getJson("/network/alpha/committee-changes?from=2"), ""))
        .isEqualTo(store.changes().subList(2, 5));
    assertThat(servers.getJson("/network/alpha/committee-changes?from=5").path("changes"))
        .isEmpty();
  }

  @Test
  void showsTheSignaturesOfBothKeysOfAValidatorInOneRow() {
    GenesisPair pair = Pairs.testnet(4);
    TestChains chains = Pairs.chains(pair);
    Application next = Application.sign(chains.alpha.chain(), Actors.pair(5), Optional.of(v(4)));
    Pairs.include(chains, 4, new Payload.ProposeChange(new ValidatorChange.Rotate(v(4), next)));
    chains.alphaTo(15);
    SimStore store = new SimStore();
    chains.storeAlpha(store);
    servers.node.ledger =
        Optional.of(new ChainLedger.View(pair.alpha(), chains.alpha, store, List.of()));

    JsonNode rows = servers.getJson("/network/alpha/signatures").path("validators");

    assertThat(rows.findValuesAsString("first_key")).hasSize(4).contains(v(4).hex());
    assertThat(rows.findValuesAsString("address"))
        .contains(new Address(pair.id().network(), v(5)).toString());
    assertThat(rows.findValuesAsString("marks")).noneMatch(marks -> marks.contains("-"));
  }

  @Test
  void reportsTheNewCommitteeAndWhatWouldLapse() {
    JsonNode outlook =
        servers.getJson("/v1/validators/changes/" + world.change.id()).path("outlook");

    assertThat(outlook.path("members").asInt()).isEqualTo(4);
    assertThat(outlook.path("tolerates").asString()).isEqualTo("1");
    assertThat(outlook.path("lapsing_changes")).isEmpty();
    assertThat(outlook.path("lapsing_upgrades").path(0).asString())
        .isEqualTo(world.proposal.id().hex());
  }

  @Test
  void refusesAYesAndADepartureWithoutAQuorumInSightUnlessForced() {
    servers.node.pruned = true; // without certificates, a node sees itself and its peer v2
    AdminServer fresh = new AdminServer(servers.node, FakeNode.access(LoopbackServers.TOKEN));
    try (HttpServer admin = fresh.bind(HttpServer::listen, 0)) {
      String base = "http://" + admin;
      LoopbackServers.problem(
          servers.postAdmin(base + VOTE, "{\"ballot\":\"yes\"}"), 409, ChangeOutlook.NO_QUORUM);
      LoopbackServers.problem(
          servers.postAdmin(base + "/v1/admin/validators/departure", "{}"),
          409,
          ChangeOutlook.NO_QUORUM);
      assertThat(servers.node.commands).isEmpty();

      servers.postAdmin(base + VOTE, "{\"ballot\":\"no\"}");
      servers.postAdmin(base + VOTE, "{\"ballot\":\"yes\",\"force\":true}");
      servers.postAdmin(base + "/v1/admin/validators/departure", "{\"force\":true}");
      assertThat(servers.node.commands)
          .containsExactly("vote no on a change", "vote yes on a change", "leave");
    }
  }

  @Test
  void rotatesOnlyToTheNextKeyThatTheCallerHasSaved() {
    AdminServer fresh = new AdminServer(servers.node, FakeNode.access(LoopbackServers.TOKEN));
    try (HttpServer admin = fresh.bind(HttpServer::listen, 0)) {
      String rotation = "http://" + admin + "/v1/admin/validators/rotation";
      String saved = rotation + "?saved=";
      LoopbackServers.problem(servers.postAdmin(rotation, ""), 422, "key-not-saved");
      LoopbackServers.problem(servers.postAdmin(saved + v(6).hex(), ""), 422, "key-not-saved");
      LoopbackServers.problem(servers.postAdmin(saved + v(1).hex(), ""), 422, "no-next-key");
      assertThat(servers.node.commands).isEmpty();

      servers.postAdmin(saved + v(7).hex(), "");
      assertThat(servers.node.commands).hasSize(1);
    }
  }

  @Test
  void answersAProposalWithTheIdOfItsChange() {
    JsonNode answer =
        LoopbackServers.json(
            servers.postAdmin(CHANGES, "{\"kind\":\"remove\",\"validator\":\"dave\"}"));

    assertThat(answer.path("change_id").asString())
        .isEqualTo(
            new ValidatorChange.Remove(v(4), Optional.empty())
                .id(world.chain(ChainKind.ALPHA), v(1), FakeNode.POOLED_SEQUENCE)
                .hex());
    LoopbackServers.problem(
        servers.postAdmin(CHANGES, "{\"kind\":\"remove\",\"validator\":\"eve\"}"),
        400,
        "malformed-validator");
  }

  @Test
  void proposesParametersUnlessTheyAreImpossible() {
    String now = servers.getJson("/v1/validators").at("/alpha/parameters").toString();
    String request = "{\"kind\":\"parameters\",\"parameters\":{\"old\":" + now + ",\"new\":";

    LoopbackServers.problem(
        servers.postAdmin(CHANGES, request + now.replace("2097152", "2097153") + "}}"),
        400,
        "malformed-parameters");
    assertThat(servers.postAdmin(CHANGES, request + now.replace("2097152", "100000") + "}}").body())
        .contains("2,097,152 bytes", "100,000 bytes");
    assertThat(servers.node.commands).containsExactly("parameters");
  }

  @Test
  void acceptsOnlyAnUneditedApplicationForThisChain() {
    String application = servers.postAdmin("/v1/admin/validators/application?name=erin", "").body();
    String request = "{\"kind\":\"add\",\"role\":\"public\",\"application\":" + application + "}";
    String otherKey =
        request.replace(
            new Address(SmallWorld.NETWORK, v(6)).toString(),
            new Address(SmallWorld.NETWORK, v(7)).toString());

    LoopbackServers.problem(servers.postAdmin(CHANGES, otherKey), 422, "bad-application");
    LoopbackServers.problem(
        servers.postAdmin(CHANGES, request.replace("erin", "eve")), 422, "bad-application");
    LoopbackServers.problem(
        servers.postAdmin(CHANGES, request.replace("\"generation\":0", "\"generation\":1")),
        422,
        "other-chain");
    LoopbackServers.problem(
        servers.postAdmin(CHANGES, request.replace("\"role\":\"public\",", "")),
        400,
        "malformed-role");
    assertThat(servers.postAdmin(CHANGES, request).statusCode()).isEqualTo(202);
    assertThat(servers.node.commands).containsExactly("add");
  }

  @Test
  void filtersTheChangesByStatus() {
    assertThat(servers.getJson("/v1/validators/changes?status=open").path("changes")).hasSize(1);
    assertThat(servers.getJson("/v1/validators/changes?status=effective").path("changes"))
        .isEmpty();
    LoopbackServers.problem(
        servers.get("/v1/validators/changes?status=done"), 400, "malformed-status");
  }
}
