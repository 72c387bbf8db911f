package org.alphadelta.node.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the HTTP port's limits against slow, greedy and malformed clients, over real sockets. */
@Tag("slow")
class HttpServerTest {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final Duration SHORT = Duration.ofMillis(400);
  private static final Deadlines DEADLINES =
      new Deadlines(Duration.ofSeconds(30), SHORT, SHORT, SHORT, 16 << 20);
  private static final String POST =
      "POST /body HTTP/1.1\r\nHost: x\r\nContent-Type: text/plain\r\n";
  private static final String TOKEN = "secret";
  private static final int LARGE = 8 << 20;
  private static final Answer LARGE_ANSWER = done("x".repeat(LARGE));

  private final CompletableFuture<Answer> never = new CompletableFuture<>();
  private final AtomicInteger costly = new AtomicInteger();
  private final List<Socket> clients = new ArrayList<>();
  private final HttpGateway gateway =
      new HttpGateway(
          new RouteTable(
              List.of(
                  HttpOperation.get("/livez", "", call -> done("alive")).asHealthCheck(),
                  HttpOperation.get("/small", "", call -> done("small")),
                  HttpOperation.get("/echo/{a}/{b}", "", call -> done(call.segments().toString())),
                  HttpOperation.get("/costly", "", call -> workLong()),
                  HttpOperation.get("/large", "", call -> LARGE_ANSWER),
                  HttpOperation.get("/never", "", call -> RouteTable.await(never.copy())),
                  HttpOperation.post(
                      "/never",
                      "",
                      new HttpOperation.Body(List.of("text/plain"), 100),
                      call -> RouteTable.await(never.copy())),
                  HttpOperation.post(
                      "/body",
                      "",
                      new HttpOperation.Body(List.of("text/plain"), 100),
                      call -> done(call.body().utf8())))),
          authorization -> authorization.filter(a -> !a.equals(TOKEN)).map(a -> Answer.ok(a)));
  private final HttpServer server =
      HttpServer.listen("127.0.0.1", 0, gateway, new ConnectionEviction(40, 30), DEADLINES).serve();

  private Answer workLong() {
    Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(200));
    return done("costly " + costly.incrementAndGet());
  }

  private static Answer done(String text) {
    return Answer.of(Status.OK, "text/plain", Bytes.utf8(text));
  }

  @AfterEach
  void close() throws IOException {
    never.complete(done("late"));
    for (Socket client : clients) {
      client.close();
    }
    server.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /small HTTP/1.1\r\nHost: x\r\nX: ",
        "GET /small",
        POST + "Content-Length: 100\r\n\r\n",
        POST + "Transfer-Encoding: chunked\r\n\r\n50\r\n"
      })
  void tricklingBytesDoesNotExtendADeadline(String beginning) throws IOException {
    Socket client = client("127.0.0.1", beginning);

    // Writing fails once the server has closed the connection.
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(50))
        .until(() -> !canWrite(client) || server.countConnections() == 0);
    await().atMost(PATIENCE).until(() -> server.countConnections() == 0);
  }

  @Test
  void respondsWith408ToALateHeadOrBody() throws IOException {
    Socket head = client("127.0.0.1", "GET /small HTTP/1.1\r\n");
    Socket body = client("127.0.0.1", POST + "Content-Length: 9\r\n\r\n12");

    assertThat(all(head)).startsWith("HTTP/1.1 408 ").contains("malformed-request");
    assertThat(all(body)).startsWith("HTTP/1.1 408 ").contains("body-too-slow");
  }

  @Test
  void aSlowReaderLosesItsConnection() throws IOException {
    Socket client = client("127.0.0.1", "GET /large HTTP/1.1\r\nHost: x\r\n\r\n");

    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(50))
        .until(() -> client.getInputStream().read() >= 0 && server.countConnections() == 0);
  }

  @Test
  void slowReadersCannotMonopolizeLargeResponses() throws IOException {
    long begin = System.nanoTime();
    int refused = 0;
    for (int i = 0; i < 12; i++) {
      Socket client = client("127.0.0.1", "GET /large HTTP/1.1\r\nHost: x\r\n\r\n");
      String status = new String(client.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
      refused += status.endsWith("503") ? 1 : 0;
    }
    // The first four responses keep their slots for now, and the others get a 503.
    assertThat(refused).isPositive();
    await()
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> get("127.0.0.1", "/large").length() > LARGE);
    assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(PATIENCE);
  }

  /** A new request every two seconds would otherwise keep all slots for ever. */
  @Test
  void aSubnetThatHoldsAllLargeResponsesGivesWayAtOnce() throws IOException {
    for (int i = 1; i <= 4; i++) {
      Socket client = client("127.0.1." + i, "GET /large HTTP/1.1\r\nHost: x\r\n\r\n");
      assertThat(client.getInputStream().readNBytes(12)).asString().endsWith("200");
    }

    Socket other = client("127.0.2.1", "GET /large HTTP/1.1\r\nHost: x\r\n\r\n");

    assertThat(other.getInputStream().readNBytes(12)).asString().endsWith("200");
  }

  @Test
  void oneAddressCannotShutOutOthersNorItself() throws IOException {
    for (int i = 0; i < 100; i++) {
      client("127.0.0.1", i % 2 == 0 ? "" : "GET /small HT");
    }
    assertThat(get("127.0.0.2", "/small")).endsWith("small");
    assertThat(get("127.0.0.1", "/small")).endsWith("small");
    assertThat(server.countConnections()).isLessThanOrEqualTo(31);
  }

  @Test
  void manyAddressesCannotShutOutAnother() throws IOException {
    for (int i = 0; i < 100; i++) {
      client("127.0.1." + (1 + i % 50), "");
    }
    assertThat(get("127.0.0.1", "/small")).endsWith("small");
    assertThat(server.countConnections()).isLessThanOrEqualTo(40);
  }

  @Test
  void livezRespondsWhileAllOtherRequestsAreStalled() throws IOException {
    for (int i = 0; i < 60; i++) {
      client(
          i % 3 == 0 ? "127.0.0.1" : "127.0.1." + i % 3, "GET /never HTTP/1.1\r\nHost: x\r\n\r\n");
    }
    await().atMost(PATIENCE).until(() -> server.countConnections() >= 30);

    assertThat(get("127.0.0.1", "/livez")).endsWith("alive");
    assertThat(get("127.0.1.1", "/livez")).endsWith("alive");
  }

  @Test
  void anAuthorizedClientKeepsItsConnection() throws IOException {
    String request = "GET /small HTTP/1.1\r\nHost: x\r\nAuthorization: " + TOKEN + "\r\n\r\n";
    Socket known = client("127.0.0.1", request);
    assertThat(answer(known)).endsWith("small");
    for (int i = 0; i < 100; i++) {
      client("127.0.0.1", "GET /small HTTP/1.1\r\nHost: x\r\nAuthorization: wrong\r\n\r\n");
    }

    known.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    assertThat(answer(known)).endsWith("small");
  }

  @Test
  void answersOneRequestAfterAnotherOnAConnection() throws IOException {
    Socket client =
        client(
            "127.0.0.1",
            "HEAD /small HTTP/1.1\r\nHost: x\r\n\r\n"
                + "POST /body HTTP/1.1\r\nHost: x\r\nContent-Type: text/plain\r\n"
                + "Transfer-Encoding: chunked\r\n\r\n"
                + "3;a=b\r\nabc\r\n2\r\nde\r\n0\r\nTrailer: x\r\n\r\n"
                + "GET /small HTTP/1.0\r\n\r\n");

    assertThat(all(client))
        .containsSubsequence("200 OK", "Content-Length: 5", "200 OK", "abcde", "200 OK", "small");
  }

  @Test
  void asksForTheBodyOfAClientThatExpects100Continue() throws IOException {
    Socket client =
        client(
            "127.0.0.1",
            POST + "Connection: close\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\n");
    assertThat(client.getInputStream().readNBytes(12))
        .asString(StandardCharsets.US_ASCII)
        .isEqualTo("HTTP/1.1 100");

    client.getOutputStream().write('z');
    assertThat(all(client)).contains("HTTP/1.1 200").endsWith("z");
  }

  @Test
  void splitsThePathBeforeDecodingIt() throws IOException {
    assertThat(get("127.0.0.1", "/echo/a%2Fb%20c/d+e;f")).endsWith("[echo, a/b c, d+e;f]");
    assertThat(get("127.0.0.1", "http://x/small")).endsWith("small");
  }

  static Stream<String> malformedRequests() {
    String get = "GET /small HTTP/1.1\r\nHost: x\r\n";
    Stream<String> targets =
        Stream.of("x", "/#a", "/%", "/%-1", "/small?a=1&a=2", "/small?a=%")
            .map(target -> "GET " + target + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
    Stream<String> heads =
        Stream.of(
            "GET /\r\n\r\n",
            "GET / HTTP/2.0\r\nHost: x\r\n\r\n",
            "GET / HTTP/1.1\r\n\r\n",
            "GET / HTTP/1.1\r\nHost : x\r\n\r\n",
            "GET / HTTP/1.1\nHost: x\n\n",
            "POST /body HTTP/1.0\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
            get + "Host: y\r\n\r\n",
            get + " folded\r\n\r\n",
            get + "A: \0\r\n\r\n",
            get + "A: b\rc\r\n\r\n",
            get + "A: " + "x".repeat(16 * 1024) + "\r\n\r\n",
            get + "A: x\r\n".repeat(60) + "\r\n");
    Stream<String> lengths =
        Stream.of(
                "Content-Length: 1, 1",
                "Content-Length: 1\r\nContent-Length: 1",
                "Content-Length: +1",
                "Content-Length: ",
                "Content-Length: 0x1",
                "Content-Length: 1\r\nTransfer-Encoding: chunked",
                "Transfer-Encoding: gzip, chunked",
                "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked")
            .map(fields -> POST + fields + "\r\n\r\n");
    Stream<String> chunks =
        Stream.of("x\r\n", "-1\r\n", "1\r\nab\r\n", "10000000000000000\r\n", "1\na\r\n")
            .map(body -> POST + "Transfer-Encoding: chunked\r\n\r\n" + body);
    return Stream.of(targets, heads, lengths, chunks).flatMap(requests -> requests);
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("malformedRequests")
  void rejectsAMalformedOrAmbiguousRequestWithProblemDetails(String request) throws IOException {
    assertThat(all(client("127.0.0.1", request)))
        .as(Call.truncate(request))
        .containsPattern("^HTTP/1.1 (400|501) ")
        .contains("application/problem+json", "malformed-request", "nosniff")
        .doesNotContain("Jetty");
  }

  /** An interrupt would close the file that the handler reads, and that looks like damage. */
  @Test
  void anEvictionDoesNotInterruptAHandler() throws IOException {
    CompletableFuture<Void> began = new CompletableFuture<>();
    CompletableFuture<Boolean> wasInterrupted = new CompletableFuture<>();
    HttpOperation reading =
        HttpOperation.get(
            "/reading",
            "",
            call -> {
              began.complete(null);
              Answer answer = never.join();
              wasInterrupted.complete(Thread.currentThread().isInterrupted());
              return answer;
            });
    HttpGateway alone =
        new HttpGateway(new RouteTable(List.of(reading)), authorization -> Optional.empty());
    try (HttpServer narrow =
        HttpServer.listen("127.0.0.1", 0, alone, new ConnectionEviction(1, 1), DEADLINES).serve()) {
      Socket evicted = client(narrow, "127.0.0.1", "GET /reading HTTP/1.1\r\nHost: x\r\n\r\n");
      assertThat(began).succeedsWithin(PATIENCE);

      client(narrow, "127.0.0.1", "");
      await().atMost(PATIENCE).until(() -> !canWrite(evicted));
      never.complete(done("late"));

      assertThat(wasInterrupted).succeedsWithin(PATIENCE).isEqualTo(false);
    }
  }

  @Test
  void closingFinishesARequestInProgress() throws IOException {
    Socket idle = client("127.0.0.1", "");
    Socket busy = client("127.0.0.1", "GET /never HTTP/1.1\r\nHost: x\r\n\r\n");
    await().atMost(PATIENCE).until(() -> never.getNumberOfDependents() > 0);

    CompletableFuture<Void> closed =
        CompletableFuture.runAsync(server::close, Thread::startVirtualThread);
    await().atMost(PATIENCE).until(() -> !canWrite(idle));
    never.complete(done("late"));

    assertThat(all(busy)).endsWith("late");
    assertThat(closed).succeedsWithin(PATIENCE);
  }

  /** Asserts only a lower bound on the time, so a slow machine cannot fail it. */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"2500, 0", "1, 1500000"})
  void readsFromARemoteClientAreRateLimited(int requests, int bytes) throws IOException {
    String request =
        "HEAD /none HTTP/1.1\r\nHost: x\r\nContent-Length: "
            + bytes
            + "\r\n\r\n"
            + "x".repeat(bytes);
    Duration endless = Duration.ofMinutes(5);
    var deadlines = new Deadlines(endless, endless, endless, endless, 1);
    try (HttpServer patient =
        HttpServer.listen("127.0.0.1", 0, gateway, new ConnectionEviction(8, 8), deadlines)
            .serve()) {
      long begin = System.nanoTime();

      all(client(patient, "127.0.1.1", request.repeat(requests) + "GET /none HTTP/1.0\r\n\r\n"));

      long turns = requests + bytes / ClientConnection.BYTES_PER_CHARGE;
      assertThat(System.nanoTime() - begin)
          .isGreaterThan(
              turns
                      * ClientTimeShare.MIN_NANOS
                      * 8 // by default, reading gets an eighth of the time
                  - 2 * ClientTimeShare.BURST_NANOS);
    }
  }

  @Tag("slow")
  @Test
  void otherHostsAreAnsweredOneAtATime() throws IOException {
    long begin = System.nanoTime();
    client("127.0.1.1", "GET /never HTTP/1.1\r\nHost: x\r\n\r\n");
    await().atMost(PATIENCE).until(() -> never.getNumberOfDependents() > 0);

    assertThat(get("127.0.2.1", "/small")).endsWith("small");
    assertThat(System.nanoTime() - begin).isGreaterThan(ClientTimeShare.LONGEST_NANOS);
  }

  /** Counts requests and not seconds, so a slow machine cannot fail it. */
  @Tag("slow")
  @Test
  void aClientWithCostlyRequestsDoesNotTakeThePort() throws IOException {
    client("127.0.1.1", "HEAD /costly HTTP/1.1\r\nHost: x\r\n\r\n".repeat(100));
    await().atMost(PATIENCE).until(() -> costly.get() >= 2);
    int before = costly.get();

    for (int i = 0; i < 30; i++) {
      assertThat(get("127.0.1.2", "/small")).endsWith("small");
    }

    assertThat(costly.get() - before).isLessThan(10);
  }

  @Test
  void fewRequestsAreWorkedOnAtATime() throws IOException {
    for (int i = 0; i < 8; i++) {
      client("127.0.0.1", "GET /never HTTP/1.1\r\nHost: x\r\n\r\n");
    }

    await().atMost(PATIENCE).during(SHORT).until(() -> never.getNumberOfDependents() == 4);
  }

  private Socket client(String from, String text) throws IOException {
    return client(server, from, text);
  }

  private Socket client(HttpServer to, String from, String text) throws IOException {
    Socket socket = new Socket();
    socket.bind(new java.net.InetSocketAddress(from, 0));
    socket.connect(new java.net.InetSocketAddress(InetAddress.getLoopbackAddress(), to.port()));
    socket.setSoTimeout((int) PATIENCE.toMillis());
    clients.add(socket);
    socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  private String get(String from, String path) throws IOException {
    return all(client(from, "GET " + path + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"));
  }

  private static boolean canWrite(Socket client) {
    try {
      client.getOutputStream().write('1');
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static String all(Socket client) throws IOException {
    return new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
  }

  /** Reads one response to /small from a connection that stays open. */
  private static String answer(Socket client) throws IOException {
    StringBuilder text = new StringBuilder();
    while (!text.toString().endsWith("small")) {
      int next = client.getInputStream().read();
      if (next < 0) {
        return Optional.of(text.toString()).filter(t -> !t.isEmpty()).orElse("closed");
      }
      text.append((char) next);
    }
    return text.toString();
  }
}
