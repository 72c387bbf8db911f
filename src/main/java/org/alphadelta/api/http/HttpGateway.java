package org.alphadelta.api.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.alphadelta.api.http.ConnectionEviction.Activity;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;

/**
 * Turns HTTP requests into calls of a route table. Few are worked on at a time, so that clients
 * have their share of processor and heap and no more; the others wait in line.
 */
public final class HttpGateway {
  /** Browsers may not run, frame or sniff these answers. */
  static final Map<String, String> SECURITY_HEADERS =
      Map.of(
          "X-Content-Type-Options", "nosniff",
          "Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'",
          "Referrer-Policy", "no-referrer",
          "Cross-Origin-Resource-Policy", "same-origin");

  private static final int MOST_SERVED = 4;
  private static final int LINE_SECONDS = 10;

  /** Requests with a body that one address may have in line: more would only wait longer. */
  static final int MOST_SUBMITTED = 50;

  /** Clients from other hosts have one in so many parts of the time. */
  static final int READING_PART = 8;

  private static final int VITAL_PART = 16;
  private static final int WORKING_PART = 4;

  private final RouteTable routes;
  private final Gate gate;
  private final Semaphore served = new Semaphore(MOST_SERVED, true);

  /**
   * Requests with a body have a line before the common one, so that no reader waits behind many.
   */
  private final Semaphore submitting = new Semaphore(MOST_SERVED, true);

  private final Map<InetAddress, Integer> submitted = new ConcurrentHashMap<>();
  private final LargeAnswers large = new LargeAnswers(MonotonicClock.system());

  // Shares of their own, so that costly questions delay neither reading nor a look at the health.
  private final ClientTimeShare reading =
      new ClientTimeShare(READING_PART, MonotonicClock.system());
  private final ClientTimeShare vital = new ClientTimeShare(VITAL_PART, MonotonicClock.system());
  private final ClientTimeShare working =
      new ClientTimeShare(WORKING_PART, MonotonicClock.system());

  /** Admits a request, or refuses it before anything else in it is read. */
  @FunctionalInterface
  public interface Gate {
    Optional<Answer> refuse(Optional<String> authorization);
  }

  public HttpGateway(RouteTable routes, Gate gate) {
    this.routes = routes;
    this.gate = gate;
  }

  /** Waits until a request of this client, or a kilobyte of one, may be parsed. */
  void awaitReading(InetAddress client) throws InterruptedIOException {
    reading.take(client).close();
  }

  /**
   * The answer to a request.
   *
   * @throws IOException when the client has gone
   */
  Answer answer(RequestHead head, HttpConnection.Exchange exchange) throws IOException {
    Optional<Answer> refused = gate.refuse(head.header("authorization"));
    if (refused.isPresent()) {
      return refused.get();
    }
    exchange.trust();
    Call call =
        new Call(
            head.method(),
            head.segments(),
            Map.of(),
            head.query(),
            head.contentType(),
            Bytes.EMPTY,
            head.header("last-event-id"));
    String method = head.method().equals("HEAD") ? "GET" : head.method();
    try {
      return switch (routes.find(method, head.segments())) {
        case RouteTable.Found.NotFound() -> RouteTable.notFound(call);
        case RouteTable.Found.WrongMethod(String allowed) ->
            RouteTable.wrongMethod(head.method(), allowed);
        case RouteTable.Found.Route(Operation operation, Map<String, String> places) ->
            handle(operation, call.at(places), exchange).unless(head.header("if-none-match"));
      };
    } catch (ProblemException e) {
      return e.problem().answer();
    } catch (InterruptedException e) {
      throw new InterruptedIOException("the connection was closed");
    }
  }

  private Answer handle(Operation operation, Call call, HttpConnection.Exchange exchange)
      throws IOException, InterruptedException {
    Operation.Body body = operation.body();
    if (body.maxBytes() == 0) {
      return inTurn(operation, call, exchange);
    }
    if (!body.contentTypes().contains(call.contentType())) {
      String expected = String.join(" or ", body.contentTypes());
      throw Problem.of(
              Status.UNSUPPORTED_MEDIA_TYPE,
              "wrong-content-type",
              Call.brief(call.contentType()),
              expected)
          .exception();
    }
    Call whole = call.withBody(exchange.body(body.maxBytes()));
    InetAddress client = exchange.client();
    int waiting = submitted.merge(client, 1, Integer::sum);
    try {
      return waiting > MOST_SUBMITTED ? overloaded() : inTurn(operation, whole, exchange);
    } finally {
      submitted.computeIfPresent(client, (same, count) -> count == 1 ? null : count - 1);
    }
  }

  private static Answer overloaded() {
    return Problem.of(
            Status.TOO_MANY_REQUESTS,
            "overloaded",
            MOST_SUBMITTED + " requests of this address wait already")
        .answer()
        .with("Retry-After", "1");
  }

  private Answer inTurn(Operation operation, Call whole, HttpConnection.Exchange exchange)
      throws IOException, InterruptedException {
    exchange.now(operation.isVital() ? Activity.SERVED : Activity.IN_LINE);
    try (ClientTimeShare.Turn turn =
        (operation.isVital() ? vital : working).take(exchange.client())) {
      if (operation.isVital()) {
        return result(operation, whole);
      }
      return operation.body().maxBytes() > 0
          ? submit(operation, whole, exchange)
          : serve(operation, whole, exchange);
    }
  }

  private Answer submit(Operation operation, Call whole, HttpConnection.Exchange exchange)
      throws InterruptedException {
    if (!submitting.tryAcquire(LINE_SECONDS, TimeUnit.SECONDS)) {
      return busy();
    }
    try {
      return serve(operation, whole, exchange);
    } finally {
      submitting.release();
    }
  }

  private Answer serve(Operation operation, Call whole, HttpConnection.Exchange exchange)
      throws InterruptedException {
    if (!served.tryAcquire(LINE_SECONDS, TimeUnit.SECONDS)) {
      return busy();
    }
    try {
      exchange.now(Activity.SERVED);
      Answer answer = result(operation, whole);
      if (answer.body().length() <= LargeAnswers.BYTES) {
        return answer;
      }
      if (!large.begin(exchange)) {
        return busy();
      }
      exchange.whenSent(() -> large.sent(exchange));
      return answer;
    } finally {
      served.release();
    }
  }

  private Answer result(Operation operation, Call call) throws InterruptedException {
    try {
      return routes.answer(operation, call).toCompletableFuture().get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a route table turns failures into answers", e);
    }
  }

  private static Answer busy() {
    return Problem.of(Status.UNAVAILABLE, "busy", "the node answers others")
        .answer()
        .with("Retry-After", "1");
  }
}
