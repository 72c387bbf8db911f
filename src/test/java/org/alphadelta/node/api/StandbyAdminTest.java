package org.alphadelta.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.AdminOrders;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.HttpGateway;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.HttpServer;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.cluster.machine.AdminRequest;
import org.alphadelta.node.cluster.machine.HolderPort;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The admin port of a cluster's standby, and the holder behind it. */
class StandbyAdminTest {
  private final FakeNode standby = new FakeNode();
  private final FakeNode holder = new FakeNode();
  private final AdminServer holders =
      new AdminServer(holder, Optional.empty(), FakeNode.access("other".repeat(8)));

  private void onStandby(HolderPort route, Consumer<NodeHttpClient> requests) {
    try (HttpServer server =
        new AdminServer(standby, Optional.of(route), FakeNode.access(LoopbackServers.TOKEN))
            .bind(HttpServer::listen, 0)) {
      NodeHttpClient client = NodeHttpClient.forAdminPort(server.port(), LoopbackServers.TOKEN);
      requests.accept(client);
      client.shutdown();
    }
  }

  @Test
  void forwardsEveryRouteThatIsNotAboutTheMachine() {
    HolderPort.AdminResponse marked =
        new HolderPort.AdminResponse(200, Answer.JSON, Bytes.utf8("{\"forwarded\":1}"));
    onStandby(
        (request, deadline) -> marked,
        client -> {
          for (HttpOperation route : ApiSchemas.ADMIN.operations) {
            String path = route.template().replaceAll("\\{\\w+}", "ab".repeat(32));
            if (!path.matches(
                "/v1/admin/(status|peers|journal/.*|log/levels|tokens.*|home|process|backups|openapi.json)")) {
              String type = route.body().contentTypes().stream().findFirst().orElse(Answer.JSON);
              JsonNode answer =
                  route.method() == HttpOperation.Method.GET
                      ? client.get(path)
                      : client.post(path, type, wellFormedBody(route));
              assertThat(answer.has("forwarded")).as(path).isTrue();
            }
          }
          assertThat(client.get("/v1/admin/status").has("forwarded")).isFalse();
        });
  }

  private Bytes wellFormedBody(HttpOperation route) {
    return switch (route.contract().id()) {
      case "castVote" -> Json.write(Map.of("proposal", "ab".repeat(32), "ballot", "no"));
      case "submitProposal" ->
          Json.write(Map.of("terms", holder.world.proposal.terms().canonical()));
      case "transfer" -> Json.write(AdminOrders.next("delta", "ab".repeat(32), 7));
      case "followUpgrade" -> new Samples(1).of(UpgradeCertificate.class).canonical();
      case "proposeValidatorChange" -> Json.write(Map.of("kind", "remove"));
      case "voteOnValidatorChange" -> Json.write(Map.of("ballot", "no"));
      default -> Bytes.utf8("{}");
    };
  }

  @Test
  void theHolderBeginsNothingAfterTheStandbysDeadline() {
    onStandby(
        (request, deadline) -> {
          assertThat(deadline.remaining()).isLessThanOrEqualTo(HttpGateway.TIME_TO_BEGIN);
          return holders.handleForwarded(request, deadline.atMost(Duration.ZERO));
        },
        client ->
            assertThatThrownBy(() -> client.post("/v1/admin/upgrades/retry", Map.of()))
                .hasMessageContaining("deadline-passed"));

    assertThat(holder.commands).isEmpty();
    assertThat(holder.auditedAsHolder).hasSize(2).isEqualTo(standby.audited);
  }

  @Test
  void aRevocationEndsARequestThatWaitsForAHolder() {
    AtomicReference<NodeHttpClient> owner = new AtomicReference<>();
    onStandby(
        (request, deadline) -> {
          owner.get().post("/v1/admin/tokens/bob/revoke", Map.of());
          return holders.handleForwarded(request, deadline);
        },
        client -> {
          owner.set(client);
          String token =
              client.post("/v1/admin/tokens", Map.of("name", "bob")).get("token").asText();
          NodeHttpClient bob =
              NodeHttpClient.forAdminPort(URI.create(client.toString()).getPort(), token);
          assertThatThrownBy(() -> bob.post("/v1/admin/upgrades/retry", Map.of()))
              .hasMessageContaining("deadline-passed");
          bob.shutdown();
        });

    assertThat(holder.commands).isEmpty();
  }

  @Test
  void passesPathQueryAndBodyAndKeepsAParameterFile() {
    String id = "ab".repeat(32);
    onStandby(
        holders::handleForwarded,
        client -> {
          client.post("/v1/admin/parameters", "application/octet-stream", Bytes.utf8("file"));
          assertThat(holder.commands).hasSize(1).isEqualTo(standby.commands);
          client.post("/v1/admin/proposals/" + id + "/withdraw", Map.of());
          assertThat(client.post("/v1/admin/validators/application?name=zoe", Map.of()).toString())
              .contains("zoe");
          assertThatThrownBy(() -> client.post("/v1/admin/votes", Map.of()))
              .hasMessageContaining("malformed-");
        });
    assertThat(holder.commands).endsWith("withdraw " + id);
    assertThat(standby.commands).hasSize(1);
    assertThat(holder.auditedAsHolder).hasSize(6).isEqualTo(standby.audited.subList(0, 6));
    assertThat(holder.audited).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"NO_HOLDER, no-holder, 5", "OUTCOME_UNKNOWN, outcome-unknown, 4"})
  void aCommandSaysWhetherItMayHaveTakenEffect(HolderPort.Unanswered why, String code, int exit) {
    onStandby(
        (request, deadline) -> why,
        client ->
            assertThatThrownBy(() -> client.post("/v1/admin/upgrades/retry", Map.of()))
                .hasMessageContaining(code)
                .isInstanceOfSatisfying(
                    OperatorError.class, error -> assertThat(error.exitCode()).isEqualTo(exit)));
  }

  @ParameterizedTest
  @CsvSource({"GET, peers, 0, 404", "POST, votes, 5000, 413"})
  void theHolderServesOnlyTheValidatorsRoutesWithinTheirLimits(
      String method, String route, int bytes, int status) {
    AdminRequest request =
        new AdminRequest(
            method,
            List.of("v1", "admin", route),
            List.of(),
            Answer.JSON,
            Bytes.of(new byte[bytes]),
            "alice",
            "m2");
    assertThat(holders.handleForwarded(request, RequestDeadline.NEVER).status()).isEqualTo(status);
  }

  @Test
  void theLargestBodyCanBeForwarded() {
    assertThat(ApiSchemas.ADMIN.operations)
        .allMatch(route -> route.body().maxBytes() + 65_536 < AdminRequest.MAX_BYTES);
  }

  @Test
  void theOutcomeIsUnknownIfTheHoldersActorsDoNotAnswer() {
    Answer silent =
        Problem.of(Status.UNAVAILABLE, "node-silent", "silence", "an answer").toAnswer();
    onStandby(
        (request, deadline) ->
            new HolderPort.AdminResponse(503, silent.contentType(), silent.body()),
        client -> assertThat(exitCodeOfAVote(client)).isEqualTo(4));
  }

  @Test
  void theOutcomeIsUnknownIfTheStandbyDiesAfterReceivingTheRequest() throws IOException {
    NodeHttpClient client;
    try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      client = NodeHttpClient.forAdminPort(port.getLocalPort(), LoopbackServers.TOKEN);
      var exitCode = CompletableFuture.supplyAsync(() -> exitCodeOfAVote(client));
      try (Socket accepted = port.accept()) {
        assertThat(accepted.getInputStream().read()).isPositive();
      }
      assertThat(exitCode.join()).isEqualTo(4);
    }
    assertThat(exitCodeOfAVote(client)).as("never sent").isEqualTo(5);
    client.shutdown();
  }

  private static int exitCodeOfAVote(NodeHttpClient client) {
    return assertThrows(
            OperatorError.class,
            () ->
                client.post("/v1/admin/votes", Map.of("proposal", "ab".repeat(32), "ballot", "no")))
        .exitCode();
  }

  @Test
  void poolsTheTransferThatTheHolderHasSigned() {
    SignedTransaction signed = holder.world.transfer;
    holder.fates = List.of(new TransactionFate.Pending(signed.id(), signed, 1));
    String to = signed.transaction().sender().hex();
    onStandby(
        holders::handleForwarded,
        client -> client.post("/v1/admin/transfers", AdminOrders.next("delta", to, 7)));

    assertThat(standby.commands).containsExactly("broadcast " + signed.id());
  }
}
