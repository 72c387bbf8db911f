package org.alphadelta.node.api.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.api.http.ConnectionEviction.Activity;
import org.alphadelta.node.runtime.RequestDeadline;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Fields;

/** One Jetty request and its response, read and written by blocking calls with deadlines. */
final class Exchange {
  /**
   * The server reads and discards an unneeded request body up to this many bytes. If the body is
   * longer, the server closes the connection.
   */
  private static final long MAX_DISCARDED_BYTES = 4 << 20;

  /**
   * The maximum number of bytes per write. A large response is written in slices, because the JDK
   * copies each write to native memory.
   */
  private static final int SLICE_BYTES = 64 * 1024;

  private static final String FORWARDED_FOR = "X-Forwarded-For";
  private static final String FILE_ORIGIN = "null";
  private static final String FORWARDED = "Forwarded";

  private static final MonotonicClock CLOCK = MonotonicClock.system();

  private enum BodyState {
    UNREAD,
    PARTLY_READ,
    READ,
    FAILED
  }

  private final Request request;
  private final Response response;
  private final EndPoint plaintext;
  private final ClientConnection connection;
  private final MonotonicClock age = RequestDeadline.startStopwatch(CLOCK);
  private BodyState body = BodyState.UNREAD;
  private Optional<String> route = Optional.empty();

  Exchange(Request request, Response response) {
    this.request = request;
    this.response = response;
    this.plaintext = request.getConnectionMetaData().getConnection().getEndPoint();
    this.connection =
        (ClientConnection) (plaintext instanceof EndPoint.Wrapper tls ? tls.unwrap() : plaintext);
  }

  /** Returns the deadline that is {@code time} after the arrival of the request's head. */
  RequestDeadline deadline(Duration time) {
    return new RequestDeadline(age, time.toMillis());
  }

  Client client() {
    return connection.resolveClient(header(FORWARDED_FOR), header(FORWARDED));
  }

  /** Returns whether a proxy seems to have relayed the request. nginx uses HTTP/1.0 by default. */
  boolean seemsRelayed() {
    return connection.isFromProxy()
        || header(FORWARDED_FOR).or(() -> header(FORWARDED)).isPresent()
        || request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_1_0;
  }

  /** Returns whether this is a CORS preflight that Jetty's handler has allowed. */
  boolean isAllowedPreflight() {
    return response.getHeaders().contains(HttpHeader.ACCESS_CONTROL_ALLOW_METHODS);
  }

  /** Returns whether the client has disconnected or has sent more data. It does not block. */
  boolean detectInputOrDisconnect() throws IOException {
    return plaintext.fill(BufferUtil.allocate(1)) != 0;
  }

  /**
   * Returns whether the client has stopped waiting for the response: it has closed its side of the
   * connection, or has gone on to another request. If so, the connection ends after the response.
   * The request body cannot be read after this call.
   */
  boolean detectAbandonment() throws IOException {
    discardBody();
    boolean isAbandoned = detectInputOrDisconnect();
    if (isAbandoned) {
      body = BodyState.FAILED;
    }
    return isAbandoned;
  }

  ClientConnection connection() {
    return connection;
  }

  /** Returns the template of the route that the request has matched, if any. */
  Optional<String> route() {
    return route;
  }

  void onRouteMatched(HttpOperation operation) {
    route = Optional.of(operation.template());
    if (operation.isOpenToFiles()) {
      HttpFields.Mutable headers = response.getHeaders();
      headers.ensureField(new HttpField(HttpHeader.VARY, "Origin"));
      if (header("Origin").equals(Optional.of(FILE_ORIGIN))) {
        headers.put(HttpHeader.ACCESS_CONTROL_ALLOW_ORIGIN, FILE_ORIGIN);
      }
    }
  }

  boolean isHead() {
    return HttpMethod.HEAD.is(request.getMethod());
  }

  /**
   * Returns the value of a request header. The values of a repeated header are joined by commas.
   */
  Optional<String> header(String name) {
    return request.getHeaders().getValuesList(name).stream().reduce((a, b) -> a + ", " + b);
  }

  /**
   * Converts Jetty's request into a {@link Call}, without reading the body yet.
   *
   * @throws ProblemException if the method, transfer encoding or URL is not acceptable
   */
  Call parseCall(Optional<String> lastEventId) {
    if (HttpMethod.fromString(request.getMethod()) == null) {
      throw malformedError(Status.NOT_IMPLEMENTED, "The HTTP method is unknown. Use GET or POST.");
    }
    boolean isHttp11 = request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_1_1;
    if (header("Transfer-Encoding")
        .filter(e -> !isHttp11 || !e.equalsIgnoreCase("chunked"))
        .isPresent()) {
      body = BodyState.FAILED;
      throw malformedError(
          Status.NOT_IMPLEMENTED, "The only supported Transfer-Encoding is chunked, in HTTP/1.1.");
    }
    String contentType =
        header("Content-Type")
            .map(type -> type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT))
            .orElse("none");
    return new Call(
        request.getMethod(),
        parsePath(),
        Map.of(),
        parseQuery(),
        contentType,
        Bytes.EMPTY,
        lastEventId,
        connection().client().source());
  }

  private List<String> parsePath() {
    try {
      return Stream.of(request.getHttpURI().getPath().split("/", -1))
          .skip(1)
          .map(segment -> URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8))
          .toList();
    } catch (IllegalArgumentException e) {
      throw malformedError(Status.BAD_REQUEST, "The path has an invalid percent-encoding.");
    }
  }

  private Map<String, String> parseQuery() {
    Map<String, String> query = new TreeMap<>();
    for (Fields.Field field : Request.extractQueryParameters(request)) {
      if (field.hasMultipleValues()) {
        throw malformedError(
            Status.BAD_REQUEST, "A query parameter is repeated. Give each only once.");
      }
      query.put(field.getName(), field.getValue());
    }
    return query;
  }

  /**
   * Reads the whole request body.
   *
   * @throws ProblemException if the body is malformed, late or longer than {@code maxBytes}
   */
  Bytes readBody(int maxBytes) throws IOException {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    if (request.getLength() <= maxBytes) {
      copyBody(content, maxBytes);
    }
    if (body != BodyState.READ) {
      throw Problem.bodyTooLarge(maxBytes).toException();
    }
    return Bytes.of(content.toByteArray());
  }

  /** Copies the body to {@code target} until it ends or exceeds {@code maxBytes}. */
  private void copyBody(OutputStream target, long maxBytes) throws IOException {
    long deadline = CLOCK.nanos() + connection.deadlines().body().toNanos();
    long left = maxBytes;
    body = BodyState.PARTLY_READ;
    while (body == BodyState.PARTLY_READ && left >= 0) {
      Content.Chunk chunk = awaitChunk(deadline);
      left -= chunk.remaining();
      BufferUtil.writeTo(chunk.getByteBuffer(), target);
      if (chunk.isLast() && left >= 0) {
        body = BodyState.READ;
      }
      chunk.release();
    }
  }

  private Content.Chunk awaitChunk(long deadline) throws IOException {
    while (deadline - CLOCK.nanos() > 0) {
      Content.Chunk chunk = request.read();
      if (Content.Chunk.isFailure(chunk)) {
        body = BodyState.FAILED;
        throw malformedError(
            Status.BAD_REQUEST, "The request body is incomplete or badly chunked.");
      }
      if (chunk != null) {
        return chunk;
      }
      Semaphore readable = new Semaphore(0);
      request.demand(readable::release);
      try {
        if (!readable.tryAcquire(deadline - CLOCK.nanos(), TimeUnit.NANOSECONDS)) {
          break;
        }
      } catch (InterruptedException e) {
        throw new InterruptedIOException("the connection was closed");
      }
    }
    body = BodyState.FAILED;
    throw timeoutProblem("body-too-slow", "body", connection.deadlines().body()).toException();
  }

  /**
   * Reads and discards the rest of the request body. A client that is still sending might otherwise
   * miss the response.
   */
  private void discardBody() throws IOException {
    if (body == BodyState.PARTLY_READ || (body == BodyState.UNREAD && header("Expect").isEmpty())) {
      try {
        copyBody(OutputStream.nullOutputStream(), MAX_DISCARDED_BYTES);
      } catch (ProblemException e) {
        // The response is sent anyway, and the connection ends after it.
      }
    }
  }

  /** Responds to a request that Jetty rejected with {@code status}, and ends the connection. */
  void reject(int status, String reason, boolean isLate) throws IOException {
    body = BodyState.FAILED;
    Problem problem;
    if (isLate) {
      problem = timeoutProblem("malformed-request", "headers", connection.deadlines().head());
    } else if (status == Status.UNEXPECTED.code()) {
      problem =
          Problem.of(Status.UNEXPECTED, "unexpected", "The node failed to handle the request.");
    } else {
      String detail = "The request is not valid HTTP/1.1: " + Call.truncate(reason);
      problem = malformedError(Status.BAD_REQUEST, detail).problem();
    }
    send(problem.toAnswer());
  }

  /**
   * Sends a response. If the response starts a stream of server-sent events, the caller sends later
   * events with {@link #write}.
   */
  void send(Answer answer) throws IOException {
    connection.setActivity(Activity.AWAITING_CLIENT);
    discardBody();
    boolean isStream = answer.sequel().isPresent();
    response.setStatus(answer.status().code());
    HttpFields.Mutable headers = response.getHeaders();
    if (isStream || body != BodyState.READ) {
      headers.put(HttpFields.CONNECTION_CLOSE);
    }
    boolean hasBody =
        answer.status() != Status.NOT_MODIFIED && answer.status() != Status.NO_CONTENT;
    if (hasBody) {
      headers.put(HttpHeader.CONTENT_TYPE, answer.contentType());
    }
    if (hasBody && !isStream) {
      headers.put(HttpHeader.CONTENT_LENGTH, answer.body().length());
    }
    HttpGateway.SECURITY_HEADERS.forEach(headers::put);
    answer.allHeaders().forEach(headers::put);
    // Without the last flag, Jetty adds no Content-Length of its own to a stream or a 304.
    write(answer.body(), hasBody && !isStream);
  }

  /** Writes content, and resets the connection if the client does not read it in time. */
  void write(Bytes content, boolean isLast) throws IOException {
    connection.setActivity(Activity.AWAITING_CLIENT);
    connection.markResponseStarted();
    long deadline = CLOCK.nanos() + connection.deadlines().writeTimeout(content.length()).toNanos();
    byte[] bytes = content.toArray();
    int from = 0;
    try {
      do {
        ByteBuffer slice = ByteBuffer.wrap(bytes, from, Math.min(SLICE_BYTES, bytes.length - from));
        from += slice.remaining();
        Callback.Completable written = new Callback.Completable();
        response.write(isLast && from == bytes.length, slice, written);
        written.get(deadline - CLOCK.nanos(), TimeUnit.NANOSECONDS);
      } while (from < bytes.length);
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      throw new IOException("the client did not read the response", e);
    }
  }

  private static Problem timeoutProblem(String code, String part, Duration limit) {
    String detail = "The request " + part + " did not arrive within " + limit.toMillis() + " ms.";
    return Problem.of(Status.REQUEST_TIMEOUT, code, detail);
  }

  private static ProblemException malformedError(Status status, String detail) {
    return Problem.of(status, "malformed-request", detail).toException();
  }
}
