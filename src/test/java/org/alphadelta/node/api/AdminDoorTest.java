package org.alphadelta.node.api;

import static org.alphadelta.node.api.LoopbackServers.json;
import static org.alphadelta.node.api.LoopbackServers.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.alphadelta.core.chain.Address;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.runtime.CommandResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The admin port's scopes, audit and connections, over real sockets. */
@Timeout(60)
class AdminDoorTest {
  @RegisterExtension private static final LoopbackServers servers = new LoopbackServers();
  private static final FakeNode node = servers.node;
  private static final String OWNER = LoopbackServers.TOKEN;
  private static final Address PAYEE =
      new Address(SmallWorld.NETWORK, node.world.key(6).publicKey());
  private static final String PAYMENT =
      "{\"chain\":\"alpha\",\"to\":\""
          + PAYEE
          + "\",\"amount\":\"7\",\"idempotent\":true,\"nonce\":\"0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f\"}";

  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void closeSockets() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  /** A new route that changes something needs govern, unless it is listed here. */
  private static String scopeOf(HttpOperation route) {
    return switch (route.contract().id()) {
      case "listTokens", "createToken", "revokeToken" -> "owner";
      case "transfer" -> "pay";
      case "setLogLevel", "announceBackup", "retryUpgrade", "getProcess" -> "operate";
      default -> route.method() == HttpOperation.Method.GET ? "read" : "govern";
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"read", "pay", "operate", "govern"})
  void aTokenReachesOnlyItsRoutesAndEachChangeIsJournaled(String scope) {
    String token = create(scope, ",\"scopes\":[\"" + scope + "\"]");
    int refused = 0;
    for (HttpOperation route : ApiSchemas.ADMIN.operations) {
      node.forget();
      String path = route.template().replaceAll("[{}]", "").replace("/v1/admin", "");
      boolean isGet = route.method() == HttpOperation.Method.GET;
      boolean isAllowed = List.of("read", scope).contains(scopeOf(route));

      int status = servers.send(isGet ? as(token, path) : posting(token, path, "{}")).statusCode();

      assertThat(status == 403).as("%s: %s", path, status).isEqualTo(!isAllowed);
      assertThat(node.audited).as(path).hasSize(isAllowed && isGet ? 0 : 2);
      refused += isAllowed ? 0 : 1;
    }
    assertThat(json(servers.send(as(OWNER, "/tokens"))).path("tokens"))
        .filteredOn(one -> one.path("name").asString().equals(scope))
        .extracting(one -> one.path("out_of_scope").asInt())
        .containsExactly(refused);
  }

  @Test
  void forbiddenRequestsAreJournaledOrCountedAlthoughTheirTokenIsRevoked() {
    String token = create("payroll", ",\"scopes\":[\"pay\"]");
    node.forget();
    for (int i = 0; i < 137; i++) {
      problem(post(token, "/validators/departure", "{}"), 403, "out-of-scope");
    }
    assertThat(node.audited).hasSize(2 * 100);
    assertThat(lastOutcome().outcome()).isEqualTo("out-of-scope");

    post(token, "/transfers", PAYMENT);
    assertThat(lastOutcome().skipped()).isEqualTo(37);
    assertThat(node.commands).hasSize(1);

    post(OWNER, "/tokens/payroll/revoke", "");
    assertThat(lastOutcome().detail()).isEqualTo("name payroll, out_of_scope 137");
  }

  @Test
  void aTokenThatFloodsTheJournalShutsOutOnlyThatOperationOfItsOwn() {
    String thief = create("thief", "");
    String honest = create("honest", "");
    for (int i = 0; i < 100; i++) {
      assertThat(post(thief, "/backups", "").statusCode()).isEqualTo(202);
    }
    node.forget();

    problem(post(thief, "/backups", ""), 429, "overloaded");
    assertThat(node.audited).isEmpty();
    assertThat(post(thief, "/upgrades/retry", "").statusCode()).isEqualTo(202);
    assertThat(post(honest, "/backups", "").statusCode()).isEqualTo(202);
  }

  @Test
  void aPaymentsRecordSaysWhomAndHowMuchBeforeItActs() {
    List<String> durable = new CopyOnWriteArrayList<>();
    node.auditing =
        events -> {
          durable.add(node.commands.size() + " paid: " + events.getFirst().detail());
          return CompletableFuture.completedFuture(true);
        };

    post(OWNER, "/transfers", PAYMENT.replace("}", ",\"memo\":\"abcdef\"}"));

    assertThat(durable).first().isEqualTo("0 paid: chain alpha, amount 7, to " + PAYEE);
  }

  @Test
  void aRepeatedPaymentIsNotMadeWhileTheJournalFails() {
    node.refusal = Optional.of(new CommandResult.Refused("insufficient-balance", "0", "7"));
    for (int i = 0; i < 3; i++) {
      problem(post(OWNER, "/transfers", PAYMENT), 409, "insufficient-balance");
    }
    node.forget();
    node.auditing = events -> CompletableFuture.completedFuture(false);

    problem(post(OWNER, "/transfers", PAYMENT), 503, "journal-unavailable");

    assertThat(node.commands).isEmpty();
  }

  @Test
  void noNumberOfRefusedPaymentsOrRevocationsHoldsUpTheNext() {
    String token = create("leaked", "");
    node.refusal = Optional.of(new CommandResult.Refused("nonce-used", "paid", "a new key"));
    for (int i = 1; i <= 110; i++) {
      problem(post(token, "/transfers", PAYMENT.replace("\"7\"", "" + i)), 409, "nonce-used");
      problem(post(OWNER, "/tokens/gone" + i + "/revoke", ""), 404, "unknown-token");
    }

    assertThat(node.audited).hasSize(2 + 4 * 110);
    assertThat(post(OWNER, "/tokens/leaked/revoke", "").statusCode()).isEqualTo(202);
    problem(post(token, "/transfers", PAYMENT), 401, "no-token");
  }

  @ParameterizedTest
  @CsvSource({
    "/transfers, 1, malformed-body",
    "/transfers, 5000, body-too-large",
    "/transfers?secret, 1, unknown-query"
  })
  void aMalformedRequestIsJournaledWithoutArguments(String path, int words, String code) {
    post(OWNER, path, "secret".repeat(words));

    assertThat(node.audited).hasSize(2);
    assertThat(lastOutcome().outcome()).isEqualTo(code);
    assertThat(node.audited.toString()).doesNotContain("secret");
  }

  @Test
  void aTokenThatIsRevokedWhileItsRequestsWaitForTheJournalPaysNothing() throws IOException {
    String token = create("busy", "");
    CompletableFuture<Boolean> disk = new CompletableFuture<>();
    node.forget();
    node.auditing =
        events ->
            events.getFirst().caller().equals("busy")
                ? disk
                : CompletableFuture.completedFuture(false);
    for (int i = 0; i < 16; i++) {
      send(connect(), token, "POST", "/transfers", PAYMENT);
    }
    await().until(() -> node.audited.size() == 16);
    problem(post(token, "/transfers", PAYMENT), 503, "busy");

    assertThat(post(OWNER, "/tokens/busy/revoke", "").statusCode()).isEqualTo(202);
    disk.complete(true);

    for (Socket socket : sockets) {
      assertThat(readStatus(socket)).isEqualTo(401);
    }
    assertThat(node.commands).isEmpty();
  }

  /** The second payment waits in the socket, as all requests do while the process is frozen. */
  @Test
  void aPaymentWhoseCallerHasHungUpBeforeItIsReadIsNeverBegun() throws IOException {
    CompletableFuture<Boolean> disk = new CompletableFuture<>();
    node.auditing = events -> disk;
    Socket socket = connect();
    send(socket, OWNER, "POST", "/transfers", PAYMENT);
    await().until(() -> node.audited.size() == 1);
    send(socket, OWNER, "POST", "/transfers", PAYMENT);
    socket.shutdownOutput();

    disk.complete(true);

    assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .containsSubsequence("HTTP/1.1 202", "HTTP/1.1 503");
    assertThat(lastOutcome().outcome()).isEqualTo("deadline-passed");
    assertThat(node.commands).hasSize(1);
  }

  @Test
  void aTokensConnectionsDisplaceOnlyItsOwn() throws IOException {
    String token = create("monitor", ",\"read_only\":true");
    Socket owners = connect();
    assertThat(ask(owners, OWNER)).isEqualTo(200);
    Socket newcomer = connect();

    for (int i = 0; i < 70; i++) {
      assertThat(ask(connect(), token)).isEqualTo(200);
    }

    assertThat(ask(owners, OWNER)).isEqualTo(200);
    assertThat(ask(newcomer, OWNER)).isEqualTo(200);
    assertThat(readStatus(sockets.get(2))).as("the token's oldest").isEqualTo(503);
  }

  @Tag("full")
  @Test
  void connectionsWithoutATokenDisplaceOnlyEachOther() throws IOException {
    Socket owners = connect();
    assertThat(ask(owners, OWNER)).isEqualTo(200);
    for (int i = 0; i < 1_100; i++) {
      connect();
    }

    assertThat(readStatus(sockets.get(1))).isEqualTo(503);
    assertThat(ask(owners, OWNER)).isEqualTo(200);
    assertThat(ask(connect(), OWNER)).isEqualTo(200);
  }

  @Test
  void aTimeoutLeavesTheOutcomeUnknown() {
    node.failure = Optional.of(new TimeoutException());

    problem(
        post(OWNER, "/transfers", PAYMENT.replace("}", ",\"max_fee\":1}")), 504, "outcome-unknown");

    assertThat(lastOutcome().outcome()).isEqualTo(AdminEvent.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"scopes\":[\"owner\"]",
        "\"scopes\":[]",
        "\"scopes\":[null]",
        "\"scopes\":[\"pay\"],\"read_only\":true",
        "\"expires\":\"soon\"",
        "\"expires\":\"2001-01-01T00:00:00Z\""
      })
  void createsNoTokenWithImpossibleTerms(String terms) {
    assertThat(post(OWNER, "/tokens", "{\"name\":\"x\"," + terms + "}").statusCode())
        .isEqualTo(400);
  }

  private static AdminEvent.AdminOutcome lastOutcome() {
    return (AdminEvent.AdminOutcome) node.audited.getLast();
  }

  private static String create(String name, String terms) {
    return json(post(OWNER, "/tokens", "{\"name\":\"" + name + "\"" + terms + "}"))
        .get("token")
        .asString();
  }

  private static HttpRequest.Builder as(String token, String path) {
    return servers.authorized("/v1/admin" + path).setHeader("Authorization", "Bearer " + token);
  }

  private static HttpRequest.Builder posting(String token, String path, String body) {
    return as(token, path)
        .header("Content-Type", "application/json")
        .POST(BodyPublishers.ofString(body));
  }

  private static HttpResponse<String> post(String token, String path, String body) {
    return servers.send(posting(token, path, body));
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), servers.admin.getPort());
    socket.setSoTimeout(20_000);
    sockets.add(socket);
    return socket;
  }

  private static int ask(Socket socket, String token) throws IOException {
    send(socket, token, "HEAD", "/home", "");
    return readStatus(socket);
  }

  private static void send(Socket socket, String token, String method, String path, String body)
      throws IOException {
    String request =
        "%s /v1/admin%s HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(method, path, token, body.length(), body);
    socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
  }

  /** Reads the head of a response. */
  private static int readStatus(Socket socket) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      assertThat(next).as("the connection is open").isNotNegative();
      head.append((char) next);
    }
    return Integer.parseInt(head.substring(9, 12));
  }
}
