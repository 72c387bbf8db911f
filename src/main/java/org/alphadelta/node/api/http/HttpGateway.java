package org.alphadelta.node.api.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.api.http.ConnectionEviction.Activity;
import org.alphadelta.node.config.RestKeys;
import org.alphadelta.node.metrics.HttpMetrics;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.node.runtime.RequestDeadline;

/**
 * Passes HTTP requests to a route table. Only a few requests are processed at a time and the rest
 * are queued, which bounds the CPU and heap that clients can use. Health checks bypass the queue.
 * So do the holders of admin tokens, whom {@link CallerConnections} limits one by one.
 */
public final class HttpGateway {
  /** Headers that forbid browsers to execute, frame or MIME-sniff a response. */
  static final Map<String, String> SECURITY_HEADERS =
      Map.of(
          "X-Content-Type-Options", "nosniff",
          "Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'",
          "Referrer-Policy", "no-referrer",
          "Cross-Origin-Resource-Policy", "same-origin");

  static final Problem BUSY =
      Problem.of(
          Status.UNAVAILABLE,
          "busy",
          "The node is busy with other requests. Try again in a second.");

  /** A whole 503 response, for a connection that is closed to make room. */
  static final Bytes BUSY_RESPONSE = encodeRawResponse(BUSY.toAnswer());

  /** An admin request is begun within this time of its arrival, or never. */
  public static final Duration TIME_TO_BEGIN = Duration.ofSeconds(10);

  /** Reading requests gets this many times less time than working on them. */
  private static final int READING_PART = 2;

  /** Health checks get this many times less time than other requests. */
  private static final int VITAL_PART = 4;

  private final RouteTable routes;
  private final Gate gate;
  private final ClientPolicy policy;
  private final Optional<HttpMetrics> metrics;
  private final RequestSlots requests;
  private final WaitingRequests waits;
  private final CallerConnections callers = new CallerConnections();
  private final AtomicBoolean hasReportedProxy = new AtomicBoolean();
  private final LargeAnswers large = new LargeAnswers(MonotonicClock.system());

  // Separate shares keep expensive queries from delaying request parsing and health checks.
  private final ClientTimeShare reading;
  private final ClientTimeShare vital;
  private final Turns turns;

  /** Checks one header of a request. Returns the error response, or empty to admit the request. */
  @FunctionalInterface
  public interface Gate {
    Optional<Answer> findRefusal(Optional<String> value);

    /** Returns whom the header identifies, on a port that has admin tokens. */
    default Optional<Call.Caller> findCaller(Optional<String> value) {
      return Optional.empty();
    }

    /** Returns the name of the header. */
    default String headerName() {
      return "Authorization";
    }
  }

  /** Creates a gateway with the standard policy and without metrics. */
  public HttpGateway(RouteTable routes, Gate gate) {
    this(routes, gate, ClientPolicy.STANDARD, Optional.empty(), ProcessorDemand.alwaysBusy());
  }

  public HttpGateway(
      RouteTable routes,
      Gate gate,
      ClientPolicy policy,
      Optional<HttpMetrics> metrics,
      ProcessorDemand demand) {
    this.metrics = metrics;
    this.routes = routes;
    this.gate = gate;
    this.policy = policy;
    this.waits = new WaitingRequests(policy);
    this.requests = new RequestSlots(policy);
    double share = policy.timePercent() / 100.0;
    MonotonicClock clock = MonotonicClock.system();
    this.turns =
        new Turns(
            ClientTimeShare.ofProcessor(share, demand, clock), clock, Turns.QUERY_SLOT_TIMEOUT);
    this.reading = ClientTimeShare.ofProcessor(share / READING_PART, demand, clock);
    this.vital =
        ClientTimeShare.ofProcessor(share / VITAL_PART, ProcessorDemand.alwaysBusy(), clock);
  }

  ClientPolicy policy() {
    return policy;
  }

  /**
   * Responds to a request that has not come over a connection, so that no limit for clients
   * applies.
   *
   * @param headers returns the value of a request header by its name
   */
  public Answer serveWithoutRateLimits(Call call, Function<String, Optional<String>> headers) {
    Optional<Answer> refused = gate.findRefusal(headers.apply(gate.headerName()));
    if (refused.isPresent()) {
      return refused.get();
    }
    if (!(routes.find(call.method(), call.segments()) instanceof RouteTable.Found.Route route)) {
      return RouteTable.notFound(call);
    }

    Call identified =
        gate.findCaller(headers.apply(gate.headerName()))
            .map(caller -> call.withCaller(caller, RequestDeadline.after(TIME_TO_BEGIN)))
            .orElse(call);
    Answer answer =
        routes.runHandler(route.operation(), identified.withPathParams(route.parameters()));
    return WaitingRequests.awaitOutcomeWithoutConnection(
        answer, headers.apply(WaitingRequests.PREFER));
  }

  /** Logs the first sender of forwarding headers that may be the operator's own proxy. */
  void logUntrustedProxyOnce(InetAddress peer) {
    if ((peer.isLoopbackAddress() || peer.isSiteLocalAddress())
        && !hasReportedProxy.getAndSet(true)) {
      LogCode.HTTP_UNTRUSTED_PROXY.log(
          "{} relays HTTP requests but is not a trusted proxy, so all its clients share the limits of one."
              + " If it is your proxy, add it to {}.",
          peer.getHostAddress(),
          RestKeys.TRUSTED_PROXIES.key());
    }
  }

  /**
   * Blocks until the rate limit allows one more request, or one more kilobyte, to be read from this
   * client.
   */
  void awaitReadAllowance(Client client) throws InterruptedIOException {
    reading.acquire(client);
    reading.releaseAndCharge(client, 0);
  }

  /**
   * Sends the response to a request. For an event stream, this blocks until the client leaves.
   *
   * @throws IOException if the client has disconnected or was too slow
   */
  void respond(Exchange exchange) throws IOException {
    try {
      Optional<EventStream.Sequel> sequel = sendFirstResponse(exchange);
      if (sequel.isPresent() && !exchange.isHead()) {
        new EventStream(this, exchange).streamEvents(sequel.get());
      }
    } finally {
      requests.release(exchange.connection());
    }
  }

  private Optional<EventStream.Sequel> sendFirstResponse(Exchange exchange) throws IOException {
    try {
      Answer answer = waits.awaitOutcomeIfRequested(runRouteWithMetrics(exchange), exchange);
      // An EventSource that reconnects would take an error status as final.
      boolean isReconnecting =
          exchange.header("Last-Event-ID").isPresent()
              && exchange.header("Accept").filter(EventStream.MEDIA_TYPE::equals).isPresent();
      exchange.send(
          isReconnecting && answer.status().isTemporary() ? EventStream.reconnectLater() : answer);
      return answer.sequel();
    } finally {
      large.release(exchange);
    }
  }

  /**
   * Sends the client one batch of server-sent events: those after the position {@code at}, if there
   * are any. Returns the position at which the next batch starts.
   */
  EventStream.Sequel sendEvents(Exchange exchange, EventStream.Sequel at) throws IOException {
    try {
      Answer part = authorizeAndRunRoute(exchange, Optional.of(at.lastEventId()));
      EventStream.Sequel next = part.sequel().orElse(at);
      if (!next.lastEventId().equals(at.lastEventId())) {
        exchange.write(part.body(), false);
      }
      return next;
    } finally {
      large.release(exchange);
    }
  }

  private Answer runRouteWithMetrics(Exchange exchange) throws IOException {
    long start = MonotonicClock.system().nanos();
    Answer answer = authorizeAndRunRoute(exchange, exchange.header("Last-Event-ID"));
    long nanos = MonotonicClock.system().nanos() - start;
    metrics.ifPresent(http -> http.recordResponse(exchange.route(), answer.status().code(), nanos));
    return answer;
  }

  private Answer authorizeAndRunRoute(Exchange exchange, Optional<String> lastEventId)
      throws IOException {
    Optional<Answer> refused = gate.findRefusal(exchange.header(gate.headerName()));
    if (refused.isPresent()) {
      return refused.get();
    }
    Optional<Call.Caller> caller = gate.findCaller(exchange.header(gate.headerName()));
    if (caller.isPresent() && !callers.tryAdmit(exchange.connection(), caller.get())) {
      return tooManyConnections(caller.get());
    }
    exchange.connection().markTrusted();
    if (exchange.isAllowedPreflight()) {
      return Answer.of(Status.NO_CONTENT, "", Bytes.EMPTY);
    }
    try {
      Call call = exchange.parseCall(lastEventId);
      String method = exchange.isHead() ? "GET" : call.method();
      return switch (routes.find(method, call.segments())) {
        case RouteTable.Found.NotFound() -> RouteTable.notFound(call);
        case RouteTable.Found.WrongMethod(String allowed) ->
            RouteTable.wrongMethod(call.method(), allowed);
        case RouteTable.Found.Route(HttpOperation operation, Map<String, String> parameters) ->
            (caller.isPresent()
                    ? serveAdminRequest(
                        caller.get(), operation, call.withPathParams(parameters), exchange)
                    : servePublicRequest(operation, call.withPathParams(parameters), exchange))
                .orNotModified(exchange.header("If-None-Match"));
      };
    } catch (ProblemException e) {
      return e.problem().toAnswer();
    } catch (InterruptedIOException e) {
      if (exchange.connection().isDismissed() && exchange.connection().isOpen()) {
        return BUSY.toAnswer();
      }
      throw new InterruptedIOException("the connection was closed");
    }
  }

  private Answer servePublicRequest(HttpOperation operation, Call call, Exchange exchange)
      throws IOException {
    exchange.onRouteMatched(operation);
    if (!operation.isVital() && !requests.tryAcquire(exchange.connection())) {
      return tooManyRequests(policy.requestsPerClient());
    }
    Call whole =
        operation.body().maxBytes() == 0 ? call : readBody(operation.body(), call, exchange);
    ClientConnection connection = exchange.connection();
    return operation.isVital()
        ? serveHealthCheck(operation, whole, connection)
        : turns.runRateLimited(
            connection.client(),
            connection::setActivity,
            turn -> runHandler(operation, whole.withTurn(turn), exchange));
  }

  private Answer runHandler(HttpOperation operation, Call call, Exchange exchange) {
    if (operation.method() == HttpOperation.Method.POST) {
      // From now on an eviction must not send a 503, which says that nothing was done.
      exchange.connection().markResponseStarted();
    }
    return reserveLargeResponseOrRefuse(routes.runHandler(operation, call), exchange);
  }

  private Answer serveHealthCheck(HttpOperation operation, Call call, ClientConnection connection)
      throws InterruptedIOException {
    connection.setActivity(Activity.SERVED);
    vital.acquire(connection.client());
    long start = MonotonicClock.system().nanos();
    try {
      return routes.runHandler(operation, call);
    } finally {
      vital.releaseAndCharge(connection.client(), MonotonicClock.system().nanos() - start);
    }
  }

  private Answer serveAdminRequest(
      Call.Caller caller, HttpOperation operation, Call head, Exchange exchange)
      throws IOException {
    exchange.onRouteMatched(operation);
    Call call = head.withCaller(caller, exchange.deadline(TIME_TO_BEGIN));
    try {
      if (operation.body().maxBytes() > 0) {
        call = readBody(operation.body(), call, exchange);
      }
    } catch (ProblemException malformed) {
      return operation.handler().onMalformed(call, malformed.problem());
    }
    // The process cannot see how long a request has waited in the socket, as it does during a
    // freeze. If its caller has given up meanwhile, it may have ordered the same thing elsewhere.
    if (operation.method() == HttpOperation.Method.POST && exchange.detectAbandonment()) {
      call = call.withCaller(caller, exchange.deadline(Duration.ZERO));
    }
    exchange.connection().setActivity(Activity.SERVED);
    Answer answer = routes.runHandler(operation, call);
    return caller.isOwner() ? answer : reserveLargeResponseOrRefuse(answer, exchange);
  }

  private static Call readBody(HttpOperation.Body body, Call call, Exchange exchange)
      throws IOException {
    if (!body.contentTypes().contains(call.contentType())) {
      String expected = String.join(" or ", body.contentTypes());
      throw Problem.of(
              Status.UNSUPPORTED_MEDIA_TYPE,
              "wrong-content-type",
              Call.truncate(call.contentType()),
              expected)
          .toException();
    }
    return call.withBody(exchange.readBody(body.maxBytes()));
  }

  private static Answer tooManyConnections(Call.Caller caller) {
    return Problem.of(
            Status.UNAVAILABLE,
            "busy",
            "This token has "
                + CallerConnections.limit(caller)
                + " requests in progress, so nothing was done. Send fewer at a time.")
        .toAnswer()
        .withHeader("Connection", "close");
  }

  private static Answer tooManyRequests(int pending) {
    return Problem.of(
            Status.TOO_MANY_REQUESTS,
            "overloaded",
            pending + " requests from this address are already pending. Try again in a second.")
        .toAnswer();
  }

  private Answer reserveLargeResponseOrRefuse(Answer answer, Exchange exchange) {
    return answer.body().length() <= LargeAnswers.BYTES || large.tryAcquire(exchange)
        ? answer
        : BUSY.toAnswer();
  }

  private static Bytes encodeRawResponse(Answer answer) {
    StringBuilder text =
        new StringBuilder("HTTP/1.1 " + answer.status().code() + " " + answer.status().title());
    text.append("\r\nConnection: close\r\nContent-Type: ").append(answer.contentType());
    text.append("\r\nContent-Length: ").append(answer.body().length());
    answer.allHeaders().forEach((name, value) -> text.append("\r\n" + name + ": " + value));
    return Bytes.utf8(text + "\r\n\r\n" + answer.body().utf8());
  }
}
