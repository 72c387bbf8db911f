package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.ExampleWallet;
import org.alphadelta.NodeJs;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.Role;
import org.alphadelta.harness.AdminOrders;
import org.alphadelta.node.api.GeneratedClient;
import org.alphadelta.node.api.SampleRequests;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.ApplicationJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeRequestJson;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Sends the {@link SampleRequests} to a node that has a transfer, a proposal and a vote in its
 * chain. Also runs the example wallet against that node.
 */
@NotInMainnetBuild
class RestExamplesIT {
  private static final SampleRequests EXAMPLES = SampleRequests.all();

  @TempDir private static Path directory;
  private static final List<String> mismatches = new ArrayList<>();
  private static Optional<SoleValidator> started = Optional.empty();
  private static Map<String, String> places = Map.of();

  /** Sends the POST requests. Their mismatches are collected and asserted in a test. */
  @BeforeAll
  static void bringEverythingIntoTheChain() throws IOException {
    SoleValidator validator = SoleValidator.onDemand(directory);
    started = Optional.of(validator);
    validator.indexAccounts();
    validator.start();
    validator.startDelta();
    String transaction = transfer(); // This comes first, while the node signs no transactions of
    // its own.
    String terms = hex(validator.draft("upgrade.terms", SoleValidator.FAR));
    for (String parameters : List.of("alpha.params", "delta.params")) {
      postAdmin(
          "/v1/admin/parameters",
          Map.of("parameters", hex(validator.genesis(1).resolve(parameters))));
    }
    postAdmin("/v1/admin/proposals", Map.of("terms", terms));
    String first = validator.newestProposal(0).path("proposal_id").asString();
    postAdmin("/v1/admin/proposals/{proposal}/withdraw", Map.of("proposal", first));
    validator.until(
        "/v1/proposals/" + first, p -> p.body().path("status").asString().equals("withdrawn"));
    postAdmin("/v1/admin/proposals", Map.of("terms", terms));
    String proposal = validator.newestProposal(1).path("proposal_id").asString();
    postAdmin("/v1/admin/votes", Map.of("proposal", proposal));
    postAdmin("/v1/admin/transfers", Map.of("address", validator.address()));
    validator.until(
        "/v1/proposals/" + proposal + "/votes",
        votes -> votes.body().path("votes").path(0).path("readiness").isObject());
    validator.until("/v1/upgrades/" + proposal, upgrade -> upgrade.status() == 200);
    postAdmin("/v1/admin/upgrades/retry", Map.of());
    postAdmin("/v1/admin/upgrades/follow", Map.of());
    places =
        Map.of(
            "proposal",
            proposal,
            "upgrade",
            proposal,
            "change",
            proposeNewcomer(),
            "transaction",
            transaction,
            "address",
            validator.address(),
            "voter",
            validator.address());
  }

  /** Proposes a validator that never confirms, and returns the id once a block has the change. */
  private static String proposeNewcomer() {
    SoleValidator validator = started.orElseThrow();
    Application application = Application.sign(validator.alpha(), Actors.pair(9), Optional.empty());
    ChangeRequestJson request =
        new ChangeRequestJson(
            "add",
            Optional.empty(),
            Optional.of(ApplicationJson.of(validator.alpha(), application)),
            Optional.of(Role.PUBLIC),
            Optional.empty(),
            Optional.empty());
    String id =
        validator
            .postAsAdmin(
                "/v1/admin/validators/changes",
                "application/json",
                BodyPublishers.ofString(Json.write(request).utf8()))
            .body()
            .path("change_id")
            .asString();
    validator.until("/v1/validators/changes/" + id, change -> change.status() == 200);
    return id;
  }

  private static void postAdmin(String target, Map<String, String> filled) {
    SoleValidator validator = started.orElseThrow();
    for (SampleRequests example : EXAMPLES.adminPort().at(target).each()) {
      mismatches.addAll(
          example.differences(validator.admin(), Optional.of(validator.token()), filled));
    }
  }

  /** Sends a transfer in each form, and returns the id of the last transfer. */
  private static String transfer() {
    SoleValidator validator = started.orElseThrow();
    String last = "";
    for (SampleRequests example : EXAMPLES.at("/network/transaction/broadcast").each()) {
      long next = validator.nextSequence();
      SignedTransaction transfer = validator.transfer(validator.alpha());
      mismatches.addAll(
          example.differences(
              URI.create(validator.node().rest()),
              Optional.empty(),
              Map.of("signed_transaction", transfer.canonical().hex())));
      validator.until(
          "/network/program/credits.alpha/mapping/account/" + validator.address(),
          account -> account.body().path("value").path("next_sequence").asLong() > next);
      last = transfer.id().hex();
    }
    return last;
  }

  @AfterAll
  static void stop() {
    started.ifPresent(SoleValidator::close);
  }

  @Test
  void acceptsEveryPostRequest() {
    assertThat(mismatches).isEmpty();
  }

  @Test
  void thePublicPortMatchesItsSchemas() {
    SoleValidator validator = started.orElseThrow();
    assertThat(
            EXAMPLES
                .publicPort()
                .readOnly()
                .differences(URI.create(validator.node().rest()), Optional.empty(), places))
        .isEmpty();
  }

  @Test
  void theAdminPortMatchesItsSchemas() {
    SoleValidator validator = started.orElseThrow();
    assertThat(
            EXAMPLES
                .adminPort()
                .readOnly()
                .differences(validator.admin(), Optional.of(validator.token()), places))
        .isEmpty();
  }

  @Tag("full")
  @EnabledIfEnvironmentVariable(
      named = "TEST_CLIENTS",
      matches = "built",
      disabledReason = "'.ci/campaign once breadth:clients' runs it")
  @ParameterizedTest
  @ValueSource(strings = {"okhttp-gson", "native", "go", "python"})
  void aGeneratedClientReadsEveryAnswerAndSendsTransfers(String name) throws IOException {
    SoleValidator validator = started.orElseThrow();
    try (var client =
            new GeneratedClient(name, URI.create(validator.node().rest()), Optional.empty());
        var admin = new GeneratedClient(name, validator.admin(), Optional.of(validator.token()))) {
      client.readEveryRoute(EXAMPLES.publicPort(), places);
      admin.readEveryRoute(EXAMPLES.adminPort(), places);
      client.readEverySchema();
      admin.readEverySchema();

      Map<String, Object> order = AdminOrders.next("alpha", validator.address(), 17);
      order.put("memo", "c3bc");
      String id = admin.post("/v1/admin/transfers", "TransferRequest", order).path("id").asString();
      validator.included(id);
      JsonNode paid = client.get("/network/alpha/transaction/" + id).at("/transaction/payload");
      assertThat(paid.path("amount").asString()).isEqualTo("17");
      assertThat(paid.path("memo").asString()).isEqualTo("c3bc");

      SignedTransaction signed = validator.transfer(validator.alpha());
      client.post(
          "/network/transaction/broadcast",
          "BroadcastRequest",
          Map.of("transaction", signed.canonical()));
      validator.included(signed.id().hex());
      long head = Long.parseLong(height("alpha"));
      for (long height = 1; height <= head; height++) {
        client.get("/network/alpha/block/" + height);
      }
      assertThat(client.differences()).isEmpty();
      assertThat(admin.differences()).isEmpty();
    }
  }

  /** Sends on Delta, where the node itself never uses a sequence number of the validator's key. */
  @Test
  void theExampleWalletReceivesProvesSpendsAndFollows() throws IOException {
    SoleValidator validator = started.orElseThrow();
    ExampleWallet.install(directory.resolve("wallet"));
    String own = directory.resolve("wallet.key").toString();
    String address = wallet("delta", "new-key", own);
    assertThat(wallet("alpha", "balance", address)).startsWith("0 credits, next sequence 0\n");
    assertThat(wallet("alpha", "follow", "1", height("alpha")))
        .contains(validator.address() + " -> ");

    Path keys = validator.home().resolve("keys");
    String passphrase = "--passphrase-file=" + keys.resolve("passphrase");
    wallet(
        "delta",
        "transfer",
        keys.resolve("validator.key").toString(),
        address,
        "50000",
        passphrase);
    String[] once = {
      "transfer",
      own,
      validator.address(),
      "7",
      "--memo=thanks",
      "--idempotency-key=a",
      "--last-valid-height=999"
    };
    assertThat(wallet("delta", once))
        .as("a repeat finds the same block")
        .endsWith(wallet("delta", once));
    once[5] += "\r";
    assertThat(runWallet("delta", once).output()).contains("U+000D");
    assertThat(validator.get("/network/delta/transactions").body().findValuesAsString("nonce"))
        .hasSize(2);

    JsonNode account =
        validator.get("/network/program/credits.delta/mapping/account/" + address).body();
    assertThat(wallet("delta", "balance", address))
        .startsWith(account.at("/value/balance").asString() + " credits, next sequence 1\n");
    assertThat(wallet("delta", "follow", "1", height("delta")))
        .containsSubsequence(address + " 50000\n", address + " -> " + validator.address() + " 7");
  }

  private static String height(String chain) {
    return started
        .orElseThrow()
        .get("/network/" + chain + "/height/latest")
        .body()
        .path("height")
        .asString();
  }

  private static String wallet(String chain, String... words) {
    NodeJs.Result result = runWallet(chain, words);
    assertThat(result.exit()).as("%s: %s", List.of(words), result.output()).isZero();
    return result.output();
  }

  private static NodeJs.Result runWallet(String chain, String... words) {
    List<String> command =
        new ArrayList<>(List.of(directory.resolve("wallet/wallet.mjs").toString()));
    command.addAll(List.of(words));
    command.add("--chain=" + chain);
    command.add("--pins=" + started.orElseThrow().genesis(0).resolve("pins.json"));
    command.add("--node=" + started.orElseThrow().node().rest());
    return NodeJs.run(command);
  }

  private static String hex(Path file) throws IOException {
    return HexFormat.of().formatHex(Files.readAllBytes(file));
  }
}
