package org.alphadelta.harness.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import javax.net.ssl.SSLSession;
import org.alphadelta.app.NodeWiring;
import org.alphadelta.core.Bytes;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.BindFailure;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.EventStream;
import org.alphadelta.node.api.http.HttpGateway;
import org.alphadelta.node.api.http.HttpPort;
import org.alphadelta.node.api.http.HttpServer;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.protocol.ledger.pool.Source;
import org.jspecify.annotations.Nullable;

/**
 * HTTP without Jetty. A request becomes a call of the real routes, on a thread of the serving
 * process. TLS and the limits for clients are left out.
 */
public final class HttpCalls {

  /** Like the real server, a closing port waits for its requests, before the stores close. */
  private static final Duration DRAIN = Duration.ofMillis(100);

  private static final Duration STREAM_POLL = Duration.ofMillis(250);

  private HttpCalls() {}

  @Replaces(NodeWiring.class)
  public static NodeWiring standard() {
    NodeWiring real = NodeWiring.standard();
    return new NodeWiring(
        real.disk(),
        real.verifier(),
        real.clock(),
        real.peers(),
        (host, port, gateway, slots, tls) -> {
          try {
            return new Server(
                Simulation.current().network.listen(new InetSocketAddress(host, port)), gateway);
          } catch (IOException e) {
            throw new BindFailure(host, port, e);
          }
        });
  }

  @Replaces(HttpServer.class)
  public static void preload() {}

  private record Server(Loopback.Port listening, HttpGateway gateway) implements HttpPort {
    @Override
    public HttpPort serve() {
      listening.gateway = Optional.of(gateway);
      listening.changes.wakeAll();
      return this;
    }

    @Override
    public int port() {
      return ((InetSocketAddress) listening.address).getPort();
    }

    @Override
    public void close() {
      listening.close();
      listening.changes.awaitUninterruptibly(
          DRAIN.toNanos(), () -> listening.requestsInProgress == 0);
    }
  }

  /** A real client would start a thread. None is needed, because every call on it is replaced. */
  @Replaces(HttpClient.Builder.class)
  public static @Nullable HttpClient build(HttpClient.Builder self) {
    return null;
  }

  @Replaces(HttpClient.class)
  public static void shutdownNow(@Nullable HttpClient self) {}

  @Replaces(HttpClient.class)
  public static @Nullable HttpClient newHttpClient() {
    return null;
  }

  @Replaces(HttpClient.class)
  public static void close(@Nullable HttpClient self) {}

  @Replaces(HttpClient.class)
  public static <T> HttpResponse<T> send(
      @Nullable HttpClient self, HttpRequest request, HttpResponse.BodyHandler<T> handler)
      throws IOException, InterruptedException {
    Loopback.Port port =
        Simulation.current()
            .network
            .find(new InetSocketAddress(request.uri().getHost(), request.uri().getPort()))
            .orElseThrow(ConnectException::new);
    Loopback.End body = Loopback.pipe();
    body.setOwner(port.process);
    CompletableFuture<Answer> head = new CompletableFuture<>();
    port.process.runOnNewThread(() -> serve(port, request, head, body));
    if (!body.peer()
        .changes
        .await(
            request.timeout().map(Duration::toNanos).orElse(WaitList.FOREVER),
            body.peer()::isReadable)) {
      throw new HttpTimeoutException("request timed out");
    }
    if (!head.isDone()) {
      throw new IOException("Connection reset");
    }
    HttpResponse.BodySubscriber<T> reader = handler.apply(new Response<>(request, head.join(), ""));
    return new Response<>(request, head.join(), read(body.peer().input(), reader));
  }

  /** Returns a stream as it is, because it may never end. Any other kind of body is read whole. */
  @SuppressWarnings("unchecked")
  private static <T> T read(InputStream body, HttpResponse.BodySubscriber<T> reader)
      throws IOException {
    if (reader instanceof InputStream) {
      return (T) body;
    }
    reader.onNext(List.of(ByteBuffer.wrap(body.readAllBytes())));
    reader.onComplete();
    return reader.getBody().toCompletableFuture().join();
  }

  private static void serve(
      Loopback.Port port, HttpRequest request, CompletableFuture<Answer> head, OutputStream body) {
    try (body) {
      port.changes.await(WaitList.FOREVER, () -> port.isClosed() || port.gateway.isPresent());

      Answer first = answer(port, request, request.headers().firstValue("Last-Event-ID"));
      head.complete(first);
      body.write(first.body().toArray());
      for (Optional<EventStream.Sequel> at = first.sequel(); at.isPresent() && !port.isClosed(); ) {
        body.write(": keep-alive\n\n".getBytes(UTF_8));
        TimeCalls.sleep(STREAM_POLL);
        if (at.get().hasNews().getAsBoolean()) {
          Answer next = answer(port, request, Optional.of(at.get().lastEventId()));
          if (next.sequel().isPresent()) {
            body.write(next.body().toArray());
            at = next.sequel();
          }
        }
      }
    } catch (IOException | InterruptedException closed) {
      // The client has left, or sees the end of the stream.
    }
  }

  private static Answer answer(
      Loopback.Port port, HttpRequest request, Optional<String> lastEventId)
      throws ConnectException {
    HttpGateway gateway =
        port.gateway.filter(any -> !port.isClosed()).orElseThrow(ConnectException::new);
    port.requestsInProgress++;
    try {
      return gateway.serveWithoutRateLimits(
          toCall(request, lastEventId), request.headers()::firstValue);
    } finally {
      port.requestsInProgress--;
      port.changes.wakeAll();
    }
  }

  private static Call toCall(HttpRequest request, Optional<String> lastEventId) {
    Map<String, String> query = new TreeMap<>();
    for (String field :
        Splitter.on('&')
            .omitEmptyStrings()
            .split(Strings.nullToEmpty(request.uri().getRawQuery()))) {
      String[] sides = field.split("=", 2);
      query.put(sides[0], sides.length == 1 ? "" : URLDecoder.decode(sides[1], UTF_8));
    }
    return new Call(
        request.method(),
        Splitter.on('/').splitToList(request.uri().getPath().substring(1)),
        Map.of(),
        query,
        request.headers().firstValue("Content-Type").orElse("none"),
        request.bodyPublisher().map(HttpCalls::readRequestBody).orElse(Bytes.EMPTY),
        lastEventId,
        // As behind a proxy, so that a script can act as a remote client.
        request
            .headers()
            .firstValue("X-Forwarded-For")
            .flatMap(AddressRange::ofLiteral)
            .map(range -> Source.ofRemoteClients(range.subnet().hex()))
            .orElse(Source.LOCAL));
  }

  private static Bytes readRequestBody(HttpRequest.BodyPublisher body) {
    ByteBuffer all = ByteBuffer.allocate((int) body.contentLength());
    body.subscribe(
        new Flow.Subscriber<ByteBuffer>() {
          @Override
          public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
          }

          @Override
          public void onNext(ByteBuffer part) {
            all.put(part);
          }

          @Override
          public void onError(Throwable failure) {
            throw new IllegalStateException(failure);
          }

          @Override
          public void onComplete() {}
        });
    return Bytes.of(all.array());
  }

  private record Response<T>(HttpRequest request, Answer answer, T body)
      implements HttpResponse<T>, HttpResponse.ResponseInfo {
    @Override
    public int statusCode() {
      return answer.status().code();
    }

    @Override
    public HttpHeaders headers() {
      return HttpHeaders.of(
          Map.of("Content-Type", List.of(answer.contentType())), (name, value) -> true);
    }

    @Override
    public Optional<HttpResponse<T>> previousResponse() {
      return Optional.empty();
    }

    @Override
    public Optional<SSLSession> sslSession() {
      return Optional.empty();
    }

    @Override
    public URI uri() {
      return request.uri();
    }

    @Override
    public HttpClient.Version version() {
      return HttpClient.Version.HTTP_1_1;
    }
  }
}
