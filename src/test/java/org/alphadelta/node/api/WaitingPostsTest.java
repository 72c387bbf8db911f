package org.alphadelta.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.api.http.ClientPolicy;
import org.alphadelta.node.api.http.HttpServer;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.routes.BatchBody;
import org.alphadelta.node.chain.mempool.TransactionWatch;
import org.alphadelta.node.chain.mempool.TransactionWatch.Exit;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Posts with {@code Prefer: wait} over sockets. The test plays the mempool. */
@Tag("slow")
class WaitingPostsTest {
  /** Shorter than the longest wait, so that no test passes by reaching the deadline. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final String LONG = "wait=3600";
  private static final String APPLIED = "Preference-Applied";
  private static final String ACCEPTED = "HTTP/1.1 202 ";
  private static final int REQUESTS = 12;
  private static final int PER_CLIENT = 6;
  private static final Exit UNKNOWN = new Exit(Optional.empty(), Optional.empty());

  private final FakeNode node = new FakeNode();
  private final SplitView view = new SplitView(ChainKind.ALPHA, false);
  private final SignedTransaction transfer =
      TestChains.sign(view.head(), Actors.pair(4), TestChains.pay(Actors.v(1), 1));
  private final List<Socket> sockets = new ArrayList<>();
  private final HttpServer server =
      new RestServer(
              node,
              NodeEvents.codecs(),
              List.of(),
              new RestSettings(
                  new ClientPolicy(
                      ClientPolicy.STANDARD.proxies(), REQUESTS, PER_CLIENT, 100, List.of()),
                  Optional.empty(),
                  false))
          .bind("127.0.0.1", 0);

  @AfterEach
  void close() throws IOException {
    node.watches.forEach(TransactionWatch::endWait);
    for (Socket socket : sockets) {
      socket.close();
    }
    server.close();
  }

  @ParameterizedTest
  @CsvSource({"-1, true, false", "0, true, true", "1, false, true"})
  void givesOnlyAHeightThatCanBeReadAndSaysWhetherItCounts(
      long aboveView, boolean hasHeight, boolean isMarked) throws IOException {
    node.ledger = Optional.of(view);
    Socket client = startWaiting(2);
    long height = view.height() + aboveView;
    node.watches
        .getFirst()
        .recordExit(transfer.id(), new Exit(Optional.of(height), Optional.empty()));
    String response = read(client);
    assertThat(response).startsWith(ACCEPTED).contains(APPLIED + ": wait=30\r\n");
    assertThat(json(response).path("height").asLong()).isEqualTo(hasHeight ? height : 0);
    assertThat(json(response).has("after_split")).isEqualTo(isMarked);
    assertThat(node.watches).isEmpty();
  }

  @Test
  void aBatchReportsADropOnlyIfNoBlockHasTheTransaction() throws IOException {
    node.ledger = Optional.of(view);
    Socket client =
        post(2, "batch", LONG, BatchBody.encode(List.of(transfer, view.lateTransfer(), transfer)));
    until(() -> node.watches.size() == 1);
    TransactionWatch watch = node.watches.getFirst();
    watch
        .ids()
        .forEach(
            id ->
                watch.recordExit(id, new Exit(Optional.empty(), Optional.of(DropReasons.EXPIRED))));
    JsonNode results = json(read(client)).path("results");
    assertThat(results)
        .map(one -> one.at("/dropped/reason").asString())
        .containsExactly("expired", "", "expired");
    assertThat(results)
        .map(one -> one.path("height").asLong())
        .containsExactly(0L, view.height(), 0L);
  }

  @Test
  void anIncompleteIndexDoesNotTurnAnAcceptanceIntoAnError() throws IOException {
    node.ledger = Optional.of(new SplitView(ChainKind.ALPHA, false, true));
    Socket client = startWaiting(2);
    node.watches.getFirst().recordExit(transfer.id(), UNKNOWN);
    assertStillPending(client);
  }

  @Test
  void respondsAtTheDeadline() throws IOException {
    assertStillPending(post(2, "respond-async, WAIT = \"1\"; x"));
    assertThat(node.watches).isEmpty();
  }

  @Test
  void ignoresAPreferenceThatItDoesNotUnderstand() throws IOException {
    for (String prefer :
        List.of("wait", "wait=0", "wait=-1", "wait=1.5", "await=9", "wait=" + "9".repeat(40))) {
      assertThat(read(post(2, prefer))).startsWith(ACCEPTED).doesNotContain(APPLIED);
    }
  }

  @Test
  void aClientAtItsLimitIsAnsweredAtOnceUntilOneOfItsRequestsHangsUp() throws IOException {
    for (int i = 0; i < PER_CLIENT / 2; i++) {
      startWaiting(2);
    }
    assertThat(read(post(2, LONG))).startsWith(ACCEPTED).doesNotContain(APPLIED);
    sockets.getFirst().shutdownOutput();
    assertStillPending(sockets.getFirst());
    startWaiting(2);
  }

  @Test
  void aResetConnectionLeavesNoWatch() throws IOException {
    Socket client = startWaiting(2);
    client.setSoLinger(true, 0);
    client.close();
    until(node.watches::isEmpty);
  }

  @Test
  void atTheTotalLimitOnlyAClientWithMoreWaitsGivesWay() throws IOException {
    Socket oldest = startWaiting(2);
    for (int i = 1; i < REQUESTS / 2; i++) {
      startWaiting(1 + i);
    }
    post(20, LONG);
    assertStillPending(oldest);
    assertThat(read(post(21, LONG))).startsWith(ACCEPTED).doesNotContain(APPLIED);
    assertThat(node.watches).hasSize(REQUESTS / 2);
  }

  @Test
  void aClosingPortAnswersItsWaitingRequests() throws IOException {
    Socket client = startWaiting(2);
    server.close();
    assertStillPending(client);
  }

  private void assertStillPending(Socket client) throws IOException {
    assertThat(read(client))
        .startsWith(ACCEPTED)
        .contains(APPLIED, transfer.id().hex())
        .doesNotContain("height", "dropped");
  }

  private Socket startWaiting(int host) throws IOException {
    int before = node.watches.size();
    Socket socket = post(host, LONG);
    until(() -> node.watches.size() > before);
    return socket;
  }

  private Socket post(int host, String prefer) throws IOException {
    return post(host, "broadcast", prefer, transfer.canonical());
  }

  private Socket post(int host, String route, String prefer, Bytes body) throws IOException {
    Socket socket =
        new Socket("127.0.0.1", server.port(), InetAddress.getByName("127.0.0." + host), 0);
    sockets.add(socket);
    socket.setSoTimeout((int) PATIENCE.toMillis());
    String head =
        String.join(
            "\r\n",
            "POST /network/transaction/" + route + " HTTP/1.1",
            "Host: x",
            "Connection: close",
            "Prefer: " + prefer,
            "Content-Type: application/octet-stream",
            "Content-Length: " + body.length(),
            "\r\n");
    socket.getOutputStream().write(Bytes.join(List.of(Bytes.utf8(head), body)).toArray());
    return socket;
  }

  private static String read(Socket socket) throws IOException {
    try (socket) {
      return Bytes.of(socket.getInputStream().readAllBytes()).utf8();
    }
  }

  private static JsonNode json(String response) {
    return Json.parse(response.substring(response.indexOf("\r\n\r\n")));
  }

  private static void until(BooleanSupplier condition) {
    await().atMost(PATIENCE).pollInterval(Duration.ofMillis(5)).until(condition::getAsBoolean);
  }
}
