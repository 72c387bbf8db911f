package org.alphadelta.node.api;

import static org.alphadelta.node.api.LoopbackServers.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.api.http.BindFailure;
import org.alphadelta.node.api.http.HttpServer;
import org.alphadelta.node.api.routes.BatchBody;
import org.alphadelta.node.metrics.Scrape;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Hang;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.state.StateProof;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.disk.StoreClosed;
import org.alphadelta.storage.disk.Underway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class RestServerTest {
  @RegisterExtension private static final LoopbackServers servers = new LoopbackServers();
  private static final SmallWorld world = servers.node.world;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "/v1/nope, 404, no-such-route",
    "/mainnet/alpha/height/latest, 404, other-network",
    "/network/alpha/height/latest?generation=1, 404, other-network",
    "/network/alpha/height/latest?generation=-1, 400, malformed-generation",
    "/v1/proposals?network=devnet, 404, other-network",
    "/v1/proposals?network=elsewhere, 404, other-network",
    "/network/gamma/height/latest, 404, unknown-chain",
    "/network/alpha/block/99, 404, unknown-height",
    "/network/alpha/block/0, 400, malformed-height",
    "/network/alpha/block/-1, 400, malformed-height",
    "/network/alpha/block/9223372036854775808, 400, malformed-height",
    "/network/alpha/block/x, 400, malformed-height",
    "/network/alpha/block/NO_HEX, 400, malformed-block",
    "/network/alpha/block/ZERO, 404, unknown-block",
    "/network/alpha/committee/5, 404, unknown-height",
    "/network/alpha/transaction/12, 400, malformed-id",
    "/network/alpha/transaction/ZERO, 404, unknown-transaction",
    "/network/program/credits.gamma/mapping/account/x, 404, unknown-program",
    "/network/program/credits.alpha/mapping/accounts/x, 404, unknown-mapping",
    "/network/program/credits.alpha/mapping/account/x, 400, malformed-key",
    "/network/program/credits.alpha/mapping/upgrade_votes/00, 400, malformed-key",
    "/network/program/credits.alpha/mapping/account/ZERO, 404, unknown-key",
    "/network/program/credits.alpha/mapping/account/ZERO:00, 400, malformed-key",
    "/network/program/credits.alpha/mapping/account/ZERO:000102030405060708090a0b0c0d0e0F, 404, unknown-key",
    "/network/genesis?chain=gamma, 400, unknown-chain",
    "/network/genesis?color=red, 400, unknown-query",
    "/v1/proposals?skip=-1, 400, malformed-skip",
    "/v1/proposals/12, 400, malformed-proposal",
    "/v1/proposals/ZERO/tally, 404, unknown-proposal",
    "/v1/upgrades/ZERO, 404, unknown-upgrade",
    "/v1/journal/streams/nope/events, 404, unknown-stream",
    "/v1/journal/streams/governor/events?from=0, 400, malformed-from",
    "/v1/journal/streams/governor/events?limit=1001, 400, malformed-limit",
    "/readyz?verbose=maybe, 400, malformed-verbose"
  })
  void reportsErrorsAsProblemDetails(String target, int status, String code) {
    HttpResponse<String> answer =
        servers.get(
            target.replace("ZERO", "0".repeat(64)).replace("NO_HEX", "zz" + "0".repeat(62)));
    JsonNode problem = problem(answer, status, code);
    assertThat(answer.headers().firstValue("Content-Type")).hasValue("application/problem+json");
    assertThat(problem.path("status").asInt()).isEqualTo(status);
    assertThat(problem.path("actual").isString()).isTrue();
    assertThat(problem.path("expected").isString()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/network/governors", "/network/genesis/certificate"})
  void sharedResourcesAcceptAChainParameter(String target) {
    assertThat(servers.get(target).statusCode()).isEqualTo(200);
    assertThat(servers.get(target + "?chain=delta").body()).isEqualTo(servers.get(target).body());
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "PUT", "DELETE", "OPTIONS"})
  void refusesAWrongMethodAndNamesTheRightOnes(String method) {
    HttpResponse<String> answer = servers.method(method, "/network/genesis");
    assertThat(answer.statusCode()).isEqualTo(405);
    assertThat(answer.headers().firstValue("Allow")).hasValue("GET, HEAD");
  }

  @Test
  void aLookupTellsPendingIncludedDroppedAndPrunedApart() {
    Hash waiting = Hash.ofHex("1".repeat(64));
    Hash gone = Hash.ofHex("2".repeat(64));
    Hash landed = world.transfer.id();
    servers.node.fates =
        List.of(
            new TransactionFate.Pending(waiting, world.transfer, 5),
            new TransactionFate.Dropped(gone, DropReasons.EXPIRED),
            new TransactionFate.Dropped(landed, DropReasons.EXPIRED));

    assertThat(lookup(waiting).path("status").asString()).isEqualTo("pending");
    assertThat(lookup(gone).path("status").asString()).isEqualTo("dropped");
    assertThat(lookup(gone).at("/dropped/reason").asString()).isEqualTo("expired");
    assertThat(lookup(gone).at("/dropped/scope").asString()).isEqualTo("this-node");
    JsonNode included = lookup(landed);
    assertThat(included.path("status").asString()).as("the chain decides").isEqualTo("included");
    servers.node.pruned = true;
    assertThat(lookup(landed).path("status").asString()).isEqualTo("pruned");
    assertThat(lookup(landed).get("height")).isEqualTo(included.get("height"));
  }

  private static JsonNode lookup(Hash transaction) {
    return LoopbackServers.json(servers.get("/network/alpha/transaction/" + transaction.hex()));
  }

  @Test
  void rejectsAnUnknownMethodWithProblemDetails() {
    problem(servers.method("BREW", "/livez"), 501, "malformed-request");
  }

  @Test
  void livezFailsOnlyAfterAMinuteOfAHang() {
    try {
      servers.node.hang =
          Optional.of(new Hang(Underway.Kind.DISK, "the disk of chains/", 59, Hang.Level.STUCK));
      assertThat(servers.get("/livez").statusCode()).isEqualTo(200);
      servers.node.hang =
          Optional.of(new Hang(Underway.Kind.DISK, "the disk of chains/", 60, Hang.Level.DEAD));
      HttpResponse<String> answer = servers.get("/livez");
      assertThat(answer.statusCode()).isEqualTo(503);
      assertThat(answer.body()).contains("chains/");
    } finally {
      servers.node.hang = Optional.empty();
    }
  }

  @Test
  void sendsSecurityHeadersAndAllowsNoOtherOrigin() {
    HttpResponse<String> answer = servers.get("/livez");
    assertThat(answer.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
    assertThat(answer.headers().firstValue("Content-Security-Policy")).isPresent();
    assertThat(answer.headers().firstValue("Access-Control-Allow-Origin")).isEmpty();
    assertThat(answer.headers().firstValue("Server")).isEmpty();
  }

  @Test
  void localFilesMayReadOnlyWhatTheSavedVerifierChecks() {
    for (String target :
        List.of(
            "/network/genesis",
            "/network/genesis/certificate",
            "/network/alpha/block/1",
            "/network/alpha/block/999999",
            "/network/alpha/committee-changes",
            "/network/program/credits.alpha/mapping/account/nobody")) {
      assertThat(allowedOrigins("null", target)).as(target).containsExactly("null");
      assertThat(allowedOrigins("https://other.example", target)).as(target).isEmpty();
    }
    for (String target : List.of("/v1/node/status", "/v1/node/peers", "/v1/journal/streams")) {
      assertThat(allowedOrigins("null", target)).as(target).isEmpty();
    }
  }

  private List<String> allowedOrigins(String origin, String target) {
    return servers
        .send(HttpRequest.newBuilder(servers.open.resolve(target)).header("Origin", origin))
        .headers()
        .allValues("Access-Control-Allow-Origin");
  }

  @Test
  void respondsWith304ForAKnownImmutableResource() {
    HttpResponse<String> first = servers.get("/network/alpha/block/1");
    String tag = first.headers().firstValue("ETag").orElseThrow();
    HttpResponse<String> again =
        servers.send(
            HttpRequest.newBuilder(servers.open.resolve("/network/alpha/block/1"))
                .header("If-None-Match", tag));
    assertThat(again.statusCode()).isEqualTo(304);
    assertThat(again.body()).isEmpty();
    assertThat(again.headers().firstValue("Content-Length")).isEmpty();
    assertThat(servers.get("/network/alpha/block/latest").headers().firstValue("ETag")).isEmpty();
  }

  @Test
  void acceptsTheNameOfItsNetworkInThePath() {
    assertThat(servers.get("/testnet/alpha/height/latest").body())
        .isEqualTo(servers.get("/network/alpha/height/latest").body());
  }

  @Test
  void findsABlockByItsHash() {
    String hash = world.alpha.get(1).block().hash().hex();
    JsonNode block = servers.getJson("/network/alpha/block/" + hash);
    assertThat(block.path("header").path("height").asString()).isEqualTo("2");
  }

  @Test
  void givesTheCanonicalBytesOfABlock() {
    CertifiedBlock block = world.alpha.get(1);
    for (String name : List.of("2", block.block().hash().hex())) {
      HttpResponse<byte[]> answer =
          servers.bytes("/network/alpha/block/" + name + "?canonical=true");
      assertThat(answer.headers().firstValue("Content-Type")).hasValue("application/octet-stream");
      assertThat(Bytes.of(answer.body())).isEqualTo(block.canonical());
    }
  }

  @Test
  void provesAValueAgainstTheStateRoot() {
    String address = new Address(SmallWorld.NETWORK, world.key(2).publicKey()).toString();
    JsonNode answer =
        servers.getJson(
            "/network/program/credits.alpha/mapping/account/" + address + "?proof=true");
    JsonNode proof = answer.path("proof");
    StateProof proven =
        StateProof.CODEC.decode(Bytes.ofHex(proof.path("canonical").asString())).orThrow();
    Hash root = Hash.ofHex(proof.path("state_root").asString());
    assertThat(root).isEqualTo(world.state(ChainKind.ALPHA).root());
    assertThat(proven.verify(root)).isTrue();
    assertThat(proven.at().key()).isEqualTo(address);
    assertThat(answer.path("value").path("balance").asString()).isEqualTo("999740");
  }

  @Test
  void provesThatAKeyHasNoValue() {
    String unused = new Address(SmallWorld.NETWORK, Actors.v(20)).toString();
    String target = "/network/program/credits.alpha/mapping/account/" + unused;
    assertThat(servers.get(target).statusCode()).isEqualTo(404);
    JsonNode answer = servers.getJson(target + "?proof=true");
    StateProof proof =
        StateProof.CODEC
            .decode(Bytes.ofHex(answer.path("proof").path("canonical").asString()))
            .orThrow();
    assertThat(answer.path("value").isNull()).isTrue();
    assertThat(proof.at().key()).isEqualTo(unused);
    assertThat(proof.value()).isEmpty();
    assertThat(proof.verify(world.state(ChainKind.ALPHA).root())).isTrue();
  }

  @Test
  void showsEveryFieldOfTheOriginalProposal() {
    String id = world.proposal.id().hex();
    JsonNode value =
        servers
            .getJson("/network/program/credits.alpha/mapping/network_upgrade_proposals/" + id)
            .path("value");
    List<String> fields = new ArrayList<>();
    value.propertyNames().forEach(fields::add);
    ObjectNode proposal = servers.getJson("/v1/proposals/" + id).deepCopy().asObject();
    assertThat((Object) value).isEqualTo(proposal.put("type", "proposal"));
    assertThat(fields)
        .contains(
            "proposal_id",
            "source_network",
            "target_network",
            "activation_height",
            "alpha_expected_hash",
            "alpha_params_hash",
            "delta_expected_hash",
            "delta_params_hash",
            "delta_min_alpha_blocks",
            "min_governor_validators",
            "min_public_validators",
            "governor_yes",
            "governor_no",
            "public_yes",
            "public_no",
            "proposer",
            "created_at_height",
            "voting_ends_height");
  }

  @Test
  void reportsNoneWhenNoFaultIsTolerated() {
    String id = world.proposal.id().hex();
    JsonNode tally = servers.getJson("/v1/proposals/" + id + "/tally");
    assertThat(tally.path("needed").asInt()).isEqualTo(3);
    assertThat(tally.path("missing").asInt()).isEqualTo(1);
    assertThat(tally.path("tolerates").path("staying").asString()).isEqualTo("none");
    assertThat(tally.path("tolerates").path("new").asString()).isEqualTo("none");
    assertThat(tally.path("rules").size()).isEqualTo(5);
    assertThat(tally.path("stayers").path(0).path("last_seen").asString()).isEqualTo("3");
  }

  @Test
  void reportsAttestationProgressBeforeTheGenesis() {
    servers.node.genesisAccepted = false;
    for (String target :
        List.of("/network/genesis", "/network/genesis/hash", "/network/governors")) {
      HttpResponse<String> answer = servers.get(target);
      assertThat(answer.statusCode()).isEqualTo(503);
      assertThat(LoopbackServers.json(answer).path("actual").asString()).isEqualTo("2 of 3 needed");
    }
    assertThat(servers.get("/network/alpha/height/latest").statusCode()).isEqualTo(503);
    assertThat(servers.get("/readyz").statusCode()).isEqualTo(503);
    assertThat(servers.get("/livez").statusCode()).isEqualTo(200);
  }

  @Test
  void respondsWith503WhenTheNodeTimesOutOrItsChainHasStopped() {
    for (Exception failure : List.of(new TimeoutException(), new StoreClosed(Path.of("blocks")))) {
      servers.node.failure = Optional.of(failure);
      problem(servers.get("/v1/node/status"), 503, "node-silent");
    }
  }

  @Test
  void acceptsATransactionAsBytesOrJson() {
    SignedTransaction transfer = world.transfer;
    byte[] bytes = transfer.canonical().toArray();
    String json = "{\"transaction\":\"" + transfer.canonical().hex() + "\"}";
    String target = "/network/transaction/broadcast";
    List<HttpResponse<String>> answers =
        List.of(
            servers.post(target, "application/octet-stream", bytes),
            servers.post(target, "application/json", json.getBytes(StandardCharsets.UTF_8)));
    for (HttpResponse<String> answer : answers) {
      assertThat(answer.statusCode()).isEqualTo(202);
      assertThat(LoopbackServers.json(answer).path("id").asString()).isEqualTo(transfer.id().hex());
    }
    assertThat(servers.node.commands).hasSize(2).containsOnly("broadcast " + transfer.id());
  }

  @ParameterizedTest
  @CsvSource({"X-Other, broadcast", "X-Forwarded-For, remote broadcast"})
  void aBatchHasAResultForEachTransactionInOrder(String header, String command) {
    String hex = world.transfer.canonical().hex();
    String json = "{\"transactions\":[\"" + hex + "\",\"00\",\"" + hex + "\"]}";
    HttpResponse<String> answer =
        servers.send(
            HttpRequest.newBuilder(servers.open.resolve("/network/transaction/batch"))
                .header("Content-Type", "application/json")
                .header(header, "192.0.2.1")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    String id = world.transfer.id().hex();
    assertThat(LoopbackServers.json(answer).findValues("id"))
        .map(JsonNode::stringValue)
        .containsExactly(id, null, id);
    assertThat(LoopbackServers.json(answer).at("/results/1/problem/status").asInt()).isEqualTo(400);
    assertThat(servers.node.commands).hasSize(2).containsOnly(command + " " + world.transfer.id());
  }

  @Test
  void aRemoteBatchGoesWholeAndItsUnansweredRestInSmallParts() {
    servers.node.batchSizes.clear();
    byte[] body = BatchBody.encode(Collections.nCopies(5, world.transfer)).toArray();
    servers.send(
        HttpRequest.newBuilder(servers.open.resolve("/network/transaction/batch"))
            .header("Content-Type", "application/octet-stream")
            .header("X-Forwarded-For", "192.0.2.1")
            .POST(HttpRequest.BodyPublishers.ofByteArray(body)));
    assertThat(servers.node.batchSizes).containsExactly(5, 2, 2, 2, 1);
  }

  @Test
  void aBatchIsBounded() {
    String target = "/network/transaction/batch";
    String binary = "application/octet-stream";
    byte[] full =
        BatchBody.encode(Collections.nCopies(BatchBody.MAX_TRANSACTIONS, world.transfer)).toArray();
    for (int length : new int[] {0, 3, full.length - 1, full.length + Integer.BYTES}) {
      problem(
          servers.post(target, binary, Arrays.copyOf(full, length)), 400, "malformed-transactions");
    }
    problem(servers.post(target, binary, new byte[100_000]), 413, "body-too-large");
    assertThat(servers.node.commands).isEmpty();
    assertThat(LoopbackServers.json(servers.post(target, binary, full)).path("results"))
        .hasSize(BatchBody.MAX_TRANSACTIONS);
  }

  @Test
  void aProxyOnTheSameMachineDoesNotMakeItsClientsLocal() {
    servers.send(
        HttpRequest.newBuilder(servers.open.resolve("/network/transaction/broadcast"))
            .header("Content-Type", "application/octet-stream")
            .header("X-Forwarded-For", "192.0.2.1")
            .POST(HttpRequest.BodyPublishers.ofByteArray(world.transfer.canonical().toArray())));
    assertThat(servers.node.commands).containsExactly("remote broadcast " + world.transfer.id());
  }

  @Test
  void rejectsAMalformedTransactionBeforeItReachesTheNode() {
    byte[] bytes = world.transfer.canonical().toArray();
    byte[] more = Arrays.copyOf(bytes, bytes.length + 1);
    String target = "/network/transaction/broadcast";
    assertThat(servers.post(target, "application/octet-stream", more).statusCode()).isEqualTo(400);
    assertThat(servers.post(target, "application/json", new byte[] {'['}).statusCode())
        .isEqualTo(400);
    assertThat(servers.post(target, "text/plain", bytes).statusCode()).isEqualTo(415);
    for (int size : new int[] {60_000, 100_000, 3_000_000}) {
      assertThat(servers.post(target, "application/octet-stream", new byte[size]).statusCode())
          .isEqualTo(413);
    }
    assertThat(servers.node.commands).isEmpty();
  }

  @Test
  void limitsABodyWithoutContentLength() {
    problem(
        servers.send(
            HttpRequest.newBuilder(servers.open.resolve("/network/transaction/broadcast"))
                .header("Content-Type", "application/octet-stream")
                .POST(
                    HttpRequest.BodyPublishers.ofInputStream(
                        () -> new ByteArrayInputStream(new byte[80_000])))),
        413,
        "body-too-large");
  }

  @ParameterizedTest
  @CsvSource({"wrong-sequence, 409", "bad-signature, 422"})
  void forwardsTheNodesRejection(String code, int status) {
    servers.node.refusal = Optional.of(new CommandResult.Refused(code, "sequence 4", "sequence 5"));
    HttpResponse<String> answer =
        servers.post(
            "/network/transaction/broadcast",
            "application/octet-stream",
            world.transfer.canonical().toArray());
    problem(answer, status, code);
    assertThat(LoopbackServers.json(answer).path("expected").asString()).isEqualTo("sequence 5");
  }

  @Test
  void onlyTheAdminPortShowsWhereAPeerIs() {
    servers.node.stalePeer = true;
    for (String route : List.of("peers", "status")) {
      assertThat(servers.get("/v1/node/" + route).body()).doesNotContain("127.0.0.1");
      assertThat(servers.send(servers.authorized("/v1/admin/" + route)).body())
          .contains("127.0.0.1:40001");
    }
  }

  @Test
  void refusesAnUnknownTopic() {
    for (String topics : List.of("blocks", "head,heads", "head,", "")) {
      LoopbackServers.problem(servers.get("/v1/events?topics=" + topics), 400, "unknown-topic");
    }
  }

  @Test
  void neverSignsAtThePublicPort() {
    assertThat(servers.get("/v1/admin/status").statusCode()).isEqualTo(404);
    assertThat(
            servers.post("/v1/admin/votes", "application/json", new byte[] {'{', '}'}).statusCode())
        .isEqualTo(404);
  }

  @Test
  void pagesThroughAStream() {
    String target = "/v1/journal/streams/governor/events";
    JsonNode first = servers.getJson(target + "?limit=1");
    assertThat(first.path("events").size()).isEqualTo(1);
    assertThat(first.path("next").asString()).isEqualTo("2");
    JsonNode rest = servers.getJson(target + "?from=2");
    assertThat(rest.path("events").path(0).path("reading").asString()).isEqualTo("known");
    assertThat(servers.getJson(target + "?from=3").path("next").asString()).isEqualTo("3");
  }

  @Test
  void showsEachChainInItsMetrics() {
    String text = servers.get("/metrics").body();
    assertThat(text)
        .contains("adn_build_info{build=\"network-upgrades\"")
        .containsPattern("adn_height\\{chain=\"alpha\",[^}]*} 3.0")
        .containsPattern("adn_height\\{chain=\"delta\",[^}]*} 1.0");
  }

  @Test
  void showsWhySigningIsDisabledInItsMetrics() {
    servers.node.alphaDisabled = Optional.of(DisabledReason.RECOVERED_LATER);

    Scrape scrape = new Scrape(servers.get("/metrics").body());

    assertThat(scrape.sum("adn_chain_barred", "alpha", "recovered-later")).isEqualTo(1);
    assertThat(scrape.series("adn_chain_barred")).hasSize(4);
    assertThat(scrape.sum("adn_chain_barred")).isEqualTo(1);
  }

  @Test
  void hasMetricsBeforeItHasAGenesis() {
    servers.node.genesisAccepted = false;

    Scrape scrape = new Scrape(servers.get("/metrics").body());

    assertThat(scrape.sum("adn_phase", "fetching")).isEqualTo(1);
    assertThat(scrape.sum("jvm_memory_used_bytes", "heap")).isPositive();
    assertThat(scrape.series("adn_block_interval_seconds_count")).hasSize(2);
  }

  @Test
  void countsRequestsAndRejectionsWithoutALabelFromTheClient() {
    String target = "/network/transaction/broadcast";
    Scrape before = Scrape.of(servers.node.metrics());
    servers.get("/invented");
    servers.get("/invented/alpha/height/latest");
    servers.post(target, "application/octet-stream", new byte[] {1});
    servers.node.refusal = Optional.of(new CommandResult.Refused("wrong-sequence", "4", "5"));
    servers.post(target, "application/octet-stream", world.transfer.canonical().toArray());
    Scrape after = Scrape.of(servers.node.metrics());

    assertThat(after.text()).doesNotContain("invented");
    Map.of(
            "none", "adn_http_request_duration_seconds_count",
            "/{network}/{chain}/height/latest", "adn_http_request_duration_seconds_count",
            "409", "adn_http_responses_total",
            "malformed", "adn_transactions_rejected_total",
            "wrong-sequence", "adn_transactions_rejected_total")
        .forEach(
            (label, name) ->
                assertThat(after.sum(name, label) - before.sum(name, label))
                    .as(label)
                    .isEqualTo(1));
  }

  @Test
  void answersHeadWithoutABody() {
    HttpResponse<String> answer = servers.method("HEAD", "/v1/node/status");
    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.body()).isEmpty();
  }

  @Test
  void givesItsPortBackWhenItCloses() throws IOException {
    int port;
    try (LoopbackServers others = new LoopbackServers()) {
      port = others.open.getPort();
    }
    try (ServerSocket again = new ServerSocket()) {
      again.setReuseAddress(true);
      again.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      assertThat(again.isBound()).isTrue();
    }
  }

  @Test
  void closesAPortThatNeverServed() {
    HttpServer waiting =
        new RestServer(servers.node, NodeEvents.codecs(), List.of(), RestSettings.STANDARD)
            .listen(HttpServer::listen, "127.0.0.1", 0);
    assertThatCode(waiting::close).doesNotThrowAnyException();
  }

  @Test
  void namesAPortThatIsInUse() {
    RestServer second =
        new RestServer(servers.node, NodeEvents.codecs(), List.of(), RestSettings.STANDARD);
    int taken = servers.open.getPort();
    assertThatThrownBy(() -> second.bind("127.0.0.1", taken))
        .isInstanceOf(BindFailure.class)
        .hasMessageContaining("127.0.0.1:" + taken);
  }
}
