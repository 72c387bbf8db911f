package org.alphadelta.node.api.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.Bytes;
import org.alphadelta.node.api.http.ConnectionEviction.Activity;
import org.alphadelta.node.config.AddressBlock;
import org.alphadelta.node.config.RestKeys.ClientHeader;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests limits per client, refusals and CORS over sockets. The test itself plays the proxy. */
@Tag("slow")
class ClientPolicyTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final String PROXY = "127.0.0.1";
  private static final String ORIGIN = "https://wallet.example";
  private static final int CONNECTIONS = 12;
  private static final int REQUESTS = 6;
  private static final int PER_CLIENT = 3;
  private static final Answer DONE = Answer.of(Status.OK, "text/plain", Bytes.utf8("done"));
  private static final Answer STREAM =
      Answer.of(Status.OK, EventStream.MEDIA_TYPE, Bytes.EMPTY)
          .withSequel(new EventStream.Sequel("1", () -> false));

  private final CompletableFuture<Answer> held = new CompletableFuture<>();
  private final List<Socket> sockets = new ArrayList<>();
  private final RouteTable routes =
      new RouteTable(
          List.of(
              HttpOperation.get("/livez", "", call -> DONE).asHealthCheck(),
              HttpOperation.get("/quick", "", call -> DONE),
              HttpOperation.get("/held", "", call -> RouteTable.await(held.copy())),
              HttpOperation.post(
                  "/submit",
                  "",
                  HttpOperation.Body.NONE,
                  call -> call.turn().submit(1, held::copy)),
              HttpOperation.get("/stream", "", call -> STREAM)));
  private final ClientPolicy policy =
      new ClientPolicy(
          new TrustedProxies(List.of(AddressBlock.parse(PROXY).orElseThrow()), ClientHeader.EITHER),
          REQUESTS,
          PER_CLIENT,
          100,
          List.of(ORIGIN));
  private HttpServer server = serve(policy);

  private HttpServer serve(ClientPolicy clients) {
    HttpGateway gateway =
        new HttpGateway(
            routes,
            authorization -> Optional.empty(),
            clients,
            Optional.empty(),
            ProcessorDemand.alwaysBusy());
    return HttpServer.listen(PROXY, 0, gateway, new ConnectionEviction(CONNECTIONS, REQUESTS))
        .serve();
  }

  @AfterEach
  void close() throws IOException {
    held.complete(DONE);
    for (Socket socket : sockets) {
      socket.close();
    }
    server.close();
  }

  @Test
  void aClientAtItsLimitGets429WhileOthersBehindTheSameProxyAreServed() throws IOException {
    for (int i = 0; i < PER_CLIENT; i++) {
      stream(PROXY, "X-Forwarded-For: 6.6.6." + i + ", 1.1.1.1");
    }

    assertThat(all(send(PROXY, "GET /quick", "Forwarded: for=1.1.1.1", "Origin: " + ORIGIN)))
        .startsWith("HTTP/1.1 429 ")
        .contains("Retry-After: 1", "overloaded", "Access-Control-Allow-Origin: " + ORIGIN);
    assertThat(all(send(PROXY, "GET /livez", "X-Forwarded-For: 1.1.1.1"))).endsWith("done");
    assertThat(all(send(PROXY, "GET /quick", "X-Forwarded-For: 2.2.2.2"))).endsWith("done");
    assertThat(
            all(
                send(
                    PROXY,
                    "GET /stream",
                    "X-Forwarded-For: 1.1.1.1",
                    "Last-Event-ID: 1",
                    "Accept: text/event-stream")))
        .as("an EventSource that reconnects is asked to come back")
        .startsWith("HTTP/1.1 200 ")
        .endsWith("retry: 1000\n");
  }

  @Test
  void headersOfAnUntrustedSenderDoNotRaiseItsLimit() throws IOException {
    for (int i = 0; i < PER_CLIENT; i++) {
      stream("127.0.0.2", "X-Forwarded-For: 6.6.6." + i);
    }

    assertThat(all(send("127.0.0.2", "GET /quick", "X-Forwarded-For: 2.2.2.2")))
        .startsWith("HTTP/1.1 429 ");
  }

  @Test
  void aFullPortEndsAStreamOfTheBusiestClientWithoutAReset() throws Exception {
    List<Socket> busiest = new ArrayList<>();
    for (int i = 0; i < PER_CLIENT; i++) {
      stream(PROXY, "X-Forwarded-For: 2.2.2." + i);
      busiest.add(stream(PROXY, "X-Forwarded-For: 1.1.1.1"));
    }

    assertThat(all(send(PROXY, "GET /quick", "X-Forwarded-For: 3.3.3.3"))).endsWith("done");
    try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<String>> reads =
          busiest.stream().<Callable<String>>map(socket -> () -> all(socket)).toList();
      assertThat(readers.invokeAny(reads, PATIENCE.toSeconds(), TimeUnit.SECONDS))
          .doesNotContain("retry");
    }
  }

  @Test
  void aFullPortRespondsWith503ToAQueuedRequest() throws IOException {
    server.close();
    server = serve(new ClientPolicy(TrustedProxies.NONE, 5, 5, 100, List.of()));
    for (int i = 0; i < 4; i++) {
      send(PROXY, "GET /held");
    }
    waiting().until(() -> held.getNumberOfDependents() == 4);
    Socket queued = send(PROXY, "GET /held");
    waiting().until(() -> server.count(Activity.QUEUED) == 1);

    Socket newcomer = send("127.0.0.2", "GET /quick");

    assertThat(all(queued)).startsWith("HTTP/1.1 503 ").contains("Retry-After: 1", "busy");
    held.complete(DONE);
    assertThat(all(newcomer)).endsWith("done");
  }

  @Test
  void anEvictedConnectionGets503InsteadOfAReset() throws IOException {
    Socket oldest = connect("127.0.0.2");
    waiting().until(() -> server.countConnections() == 1);
    for (int i = 0; i < REQUESTS; i++) {
      connect("127.0.0.2");
    }

    assertThat(all(oldest)).startsWith("HTTP/1.1 503 ").contains("Retry-After: 1", "busy");
  }

  @Test
  void anEvictedSubmissionIsNotToldThatNothingWasDone() throws IOException {
    server.close();
    HttpGateway gateway = new HttpGateway(routes, authorization -> Optional.empty());
    server = HttpServer.listen(PROXY, 0, gateway, new ConnectionEviction(CONNECTIONS, 1)).serve();
    Socket submitted = send("127.0.0.2", "POST /submit", "Content-Length: 0");
    waiting().until(() -> held.getNumberOfDependents() == 1);

    connect("127.0.0.2");

    assertThatThrownBy(() -> all(submitted)).isInstanceOf(SocketException.class);
  }

  @Test
  void aTrustedProxyMayUseAllConnections() throws IOException {
    for (int i = 0; i < CONNECTIONS; i++) {
      connect(PROXY);
    }

    waiting().until(() -> server.countConnections() == CONNECTIONS);
  }

  @Test
  void aStoppingNodeAsksRelayedStreamsToWaitForItsRestart() throws IOException {
    Socket relayed = stream(PROXY, "X-Forwarded-For: 1.1.1.1");
    Socket direct = stream("127.0.0.2", "Accept: */*");

    server.close();

    assertThat(all(relayed)).endsWith("retry: 10000\n\n");
    assertThat(all(direct)).doesNotContain("retry");
  }

  @Test
  void allowsOnlyTheConfiguredOrigins() throws IOException {
    String method = "Access-Control-Request-Method: POST";
    assertThat(all(send(PROXY, "OPTIONS /quick", "Origin: " + ORIGIN, method)))
        .startsWith("HTTP/1.1 204 ")
        .contains(
            "Access-Control-Allow-Origin: " + ORIGIN,
            "POST",
            "Content-Type",
            "Last-Event-ID",
            "Prefer")
        .doesNotContain("Access-Control-Allow-Credentials");
    assertThat(all(send(PROXY, "GET /quick", "Origin: " + ORIGIN)))
        .contains(
            "Access-Control-Allow-Origin: " + ORIGIN,
            "Vary: Origin",
            "Retry-After",
            "Preference-Applied");
    for (String other :
        List.of("https://wallet-example", ORIGIN + ".evil", "http://wallet.example", "null")) {
      assertThat(all(send(PROXY, "OPTIONS /quick", "Origin: " + other, method)))
          .doesNotContain("Access-Control");
      assertThat(all(send(PROXY, "GET /quick", "Origin: " + other)))
          .doesNotContain("Access-Control");
    }
  }

  private Socket connect(String from) throws IOException {
    Socket socket =
        new Socket(InetAddress.getByName(PROXY), server.port(), InetAddress.getByName(from), 0);
    socket.setSoTimeout((int) PATIENCE.toMillis());
    sockets.add(socket);
    return socket;
  }

  private Socket send(String from, String request, String... headers) throws IOException {
    StringBuilder text =
        new StringBuilder(request + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n");
    for (String header : headers) {
      text.append(header).append("\r\n");
    }
    Socket socket = connect(from);
    socket.getOutputStream().write((text + "\r\n").getBytes(US_ASCII));
    return socket;
  }

  /** Opens an event stream, and returns once the server waits for new events. */
  private Socket stream(String from, String header) throws IOException {
    long before = server.count(Activity.STREAMING);
    Socket socket = send(from, "GET /stream", header);
    StringBuilder text = new StringBuilder();
    while (!text.toString().endsWith("retry: 1000\n\n")) {
      int next = socket.getInputStream().read();
      assertThat(next).as(text.toString()).isNotNegative();
      text.append((char) next);
    }
    waiting().until(() -> server.count(Activity.STREAMING) > before);
    return socket;
  }

  private static ConditionFactory waiting() {
    return await().atMost(PATIENCE).pollInterval(Duration.ofMillis(5));
  }

  private static String all(Socket socket) throws IOException {
    try (socket) {
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
  }
}
