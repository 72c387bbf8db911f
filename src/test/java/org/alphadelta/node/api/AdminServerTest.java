package org.alphadelta.node.api;

import static org.alphadelta.node.api.LoopbackServers.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Address;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.node.api.http.HttpServer;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RequestApi;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class AdminServerTest {
  @RegisterExtension private static final LoopbackServers servers = new LoopbackServers();
  private static final SmallWorld world = servers.node.world;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "Bearer",
        "Bearer wrong",
        "Basic " + LoopbackServers.TOKEN,
        "Bearer " + LoopbackServers.TOKEN + "0",
        LoopbackServers.TOKEN
      })
  void rejectsRequestsWithoutTheToken(String authorization) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(servers.admin.resolve("/v1/admin/votes"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(vote("yes")));
    if (!authorization.isEmpty()) {
      request.header("Authorization", authorization);
    }
    HttpResponse<String> answer = servers.send(request);
    assertThat(answer.statusCode()).isEqualTo(401);
    assertThat(answer.headers().firstValue("WWW-Authenticate")).hasValue("Bearer");
    assertThat(LoopbackServers.json(answer).path("code").asString()).isEqualTo("no-token");
    assertThat(servers.node.commands).isEmpty();
  }

  @Test
  void aNamedTokenCannotCreateOthersAndEndsAtOnce() {
    String token =
        LoopbackServers.json(servers.postAdmin("/v1/admin/tokens", "{\"name\":\"bob\"}"))
            .path("token")
            .asString();
    HttpRequest.Builder asBob =
        servers
            .authorized("/v1/admin/tokens")
            .setHeader("Authorization", "Bearer " + token)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{\"name\":\"eve\"}"));
    LoopbackServers.problem(servers.send(asBob), 403, "owner-only");
    LoopbackServers.problem(servers.send(asBob.copy().GET()), 403, "owner-only");
    servers.postAdmin("/v1/admin/tokens/bob/revoke", "");
    LoopbackServers.problem(servers.send(asBob), 401, "no-token");
    assertThat(servers.node.audited)
        .extracting(AdminEvent::caller)
        .containsExactly("owner", "owner", "bob", "bob", "bob", "bob", "owner", "owner");
    assertThat(servers.node.audited.toString()).doesNotContain(token);
  }

  @Test
  void votes() {
    isAccepted("/v1/admin/votes", vote("abstain"));
    assertThat(servers.node.commands).containsExactly("vote abstain on " + world.proposal.id());
  }

  @Test
  void submitsTheTermsItWasGiven() {
    String terms = world.proposal.terms().canonical().hex();
    isAccepted("/v1/admin/proposals", "{\"terms\":\"" + terms + "\"}");
    assertThat(servers.node.commands).containsExactly("submit to testnet g1");
  }

  @Test
  void retriesABlockedUpgrade() {
    isAccepted("/v1/admin/upgrades/retry", "");
    assertThat(servers.node.commands).containsExactly("retry");
  }

  @Test
  void withdraws() {
    String id = world.proposal.id().hex();
    isAccepted("/v1/admin/proposals/" + id + "/withdraw", "");
    assertThat(servers.node.commands).containsExactly("withdraw " + id);
  }

  @Test
  void transfersToAnAddressOrAKey() {
    var recipient = world.key(6).publicKey();
    String address = new Address(SmallWorld.NETWORK, recipient).toString();
    for (String to : new String[] {address, recipient.hex()}) {
      isAccepted("/v1/admin/transfers", transfer("delta", to, "\"7\""));
    }
    assertThat(servers.node.commands)
        .hasSize(2)
        .containsOnly("transfer 7 on delta to " + recipient + " from " + world.key(6).publicKey());
  }

  @Test
  void aTransferWithoutAHighestFeeAcceptsOnlyThePresentOne() {
    isAccepted("/v1/admin/transfers", transfer("alpha", world.key(6).publicKey().hex(), "7"));
    assertThat(((Payload.TransferPublic) servers.node.lastDraft.payload()).maxFee())
        .isEqualTo(world.pair.alpha().parameters().chain().transferFee());
  }

  @Test
  void transfersFromANamedKey() {
    var key = world.key(6).publicKey();
    isAccepted(
        "/v1/admin/transfers",
        transfer("alpha", key.hex(), "\"7\",\"from\":\"" + key.hex() + "\""));
    assertThat(servers.node.commands)
        .containsExactly("transfer 7 on alpha to " + key + " from " + key);
  }

  @Test
  void everyFieldOfATransferReachesTheSigner() {
    var key = world.key(6).publicKey();
    var chain = world.transfer.transaction().chain();
    var payload =
        new Payload.TransferPublic(
            key,
            7,
            Bytes.of(new byte[Payload.TransferPublic.MAX_MEMO_BYTES]),
            Receipt.nonceOf("a"),
            9,
            true,
            0);
    isAccepted(
        "/v1/admin/transfers",
        Json.write(
                RequestApi.TransferRequestJson.of(new Transaction(chain, key, 0, payload), false))
            .utf8());
    assertThat(servers.node.lastDraft)
        .isEqualTo(
            new Draft(Optional.of(chain.genesis()), Optional.of(key), Optional.of(0L), payload));
  }

  @ParameterizedTest
  @CsvSource({
    "idempotency_key, 17, malformed-body",
    "amount, 9, malformed-body",
    "idempotent, true, malformed-nonce",
    "idempotent, false, unsafe-to-repeat",
    "sequence, -1, malformed-sequence",
    "max_fee, -1, malformed-max-fee",
    "last_valid_height, 1.5, malformed-last-valid-height"
  })
  void signsNoTransferWithAFieldThatItCannotHonour(String field, String value, String code) {
    String rest = "7,\"%s\":%s".formatted(field, value);
    rejectsAMalformedRequest(
        "/v1/admin/transfers", bareTransfer("alpha", world.key(6).publicKey().hex(), rest), code);
  }

  @ParameterizedTest
  @CsvSource({"from", "sequence", "max_fee", "genesis_hash"})
  void refusesAnOrderThatLeavesAFieldToTheNode(String field) {
    var key = world.key(6).publicKey();
    var whole =
        RequestApi.TransferRequestJson.of(
            new Transaction(
                world.transfer.transaction().chain(), key, 0, new Payload.TransferPublic(key, 7)),
            false);
    String order = Json.write(whole).utf8().replaceFirst(",\\s*\"" + field + "\"[^,}]*", "");
    rejectsAMalformedRequest("/v1/admin/transfers", order, "unsafe-to-repeat");
  }

  @Test
  void acceptsAParameterFileAndNoOtherBytes() {
    assertThat(postParameters(Bytes.of(new byte[300_000]))).isEqualTo(400);
    assertThat(postParameters(Pairs.testnet(4).alpha().parameters().canonical())).isEqualTo(202);
    assertThat(servers.node.commands).containsExactly("pin");
  }

  private int postParameters(Bytes file) {
    return servers
        .send(
            servers
                .authorized("/v1/admin/parameters")
                .header("Content-Type", "application/octet-stream")
                .POST(HttpRequest.BodyPublishers.ofByteArray(file.toArray())))
        .statusCode();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "/v1/admin/votes | {} | malformed-proposal",
        "/v1/admin/votes | [] | malformed-body",
        "/v1/admin/votes | {\"proposal\":\"PROPOSAL\"} | malformed-ballot",
        "/v1/admin/votes | {\"proposal\":\"PROPOSAL\",\"ballot\":\"maybe\"} | malformed-ballot",
        "/v1/admin/proposals | {\"terms\":\"xy\"} | malformed-terms",
        "/v1/admin/proposals | {\"terms\":\"ff\"} | bad-layout",
        "/v1/admin/transfers | {\"chain\":\"gamma\"} | malformed-chain",
        "/v1/admin/transfers | {\"chain\":\"alpha\",\"to\":\"me\",\"amount\":\"1\"} | malformed-to",
        "/v1/admin/transfers | {\"chain\":\"alpha\",\"to\":\"me\",\"amount\":\"0\"} |"
            + " malformed-amount",
        "/v1/admin/transfers | {\"chain\":\"alpha\",\"to\":\"me\",\"amount\":1.5} |"
            + " malformed-amount"
      })
  void rejectsAMalformedRequest(String target, String json, String code) {
    HttpResponse<String> answer =
        servers.postAdmin(target, json.replace("PROPOSAL", world.proposal.id().hex()));
    problem(answer, 400, code);
    assertThat(servers.node.commands).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"yes-is-final, 409", "voting-over, 409", "not-a-member, 422", "not-ready, 503"})
  void forwardsTheNodesRejection(String code, int status) {
    servers.node.refusal =
        Optional.of(new CommandResult.Refused(code, "what is", "what should be"));
    HttpResponse<String> answer = servers.postAdmin("/v1/admin/votes", vote("yes"));
    JsonNode problem = problem(answer, status, code);

    assertThat(problem.path("actual").asString()).isEqualTo("what is");
    assertThat(problem.path("expected").asString()).isEqualTo("what should be");
  }

  @Test
  void returnsRecordsThatAVerifierCanParse() {
    HttpResponse<String> answer =
        servers.send(servers.authorized("/v1/admin/journal/streams/governor/records"));
    JsonNode records = LoopbackServers.json(answer).path("records");
    assertThat(records.size()).isEqualTo(2);
    assertThat(records)
        .allSatisfy(
            hex ->
                assertThat(JournalRecord.CODEC.decode(Bytes.ofHex(hex.asString())).toOptional())
                    .hasValueSatisfying(r -> assertThat(r.link()).isEqualTo(r.expectedLink())));
  }

  @Test
  void refusesATokenThatCouldBeGuessed() {
    assertThatThrownBy(() -> new AdminServer(servers.node, FakeNode.access("short")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("at least 32");
  }

  @Test
  void listensOnLoopbackAlone() {
    try (HttpServer server =
        new AdminServer(servers.node, FakeNode.access(LoopbackServers.TOKEN))
            .bind(HttpServer::listen, 0)) {
      assertThat(server.toString()).startsWith("127.0.0.1:");
    }
  }

  private static String vote(String ballot) {
    return "{\"proposal\":\"%s\",\"ballot\":\"%s\"}".formatted(world.proposal.id().hex(), ballot);
  }

  private static String transfer(String chain, String to, String amount) {
    return bareTransfer(
        chain, to, amount + ",\"idempotent\":true,\"nonce\":\"0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f\"");
  }

  private static String bareTransfer(String chain, String to, String amount) {
    return "{\"chain\":\"" + chain + "\",\"to\":\"" + to + "\",\"amount\":" + amount + "}";
  }

  private static void isAccepted(String target, String json) {
    assertThat(servers.postAdmin(target, json).statusCode()).isEqualTo(202);
  }
}
