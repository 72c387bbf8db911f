package org.alphadelta.operator.client;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.crypto.PemTls;
import org.alphadelta.journal.JournalDamage;
import org.alphadelta.node.api.json.AccessApi;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RequestApi.AcceptedJson;
import org.alphadelta.node.api.json.RequestApi.ProblemJson;
import org.alphadelta.node.api.routes.LeftBehind;
import org.alphadelta.node.runtime.CommandResult;
import tools.jackson.databind.JsonNode;

/**
 * An HTTP client for the public port or the admin port of one node.
 *
 * <p>A failed request throws an {@link OperatorError}. The exit code is 3 if the node refuses the
 * request, 5 if the node is unreachable or not ready, and 1 if the node has an internal error. It
 * is 4 if an admin request may have been executed, but its answer is missing. The error has the
 * {@linkplain OperatorError#hasCode code} of the node's answer, or else the network's failure as
 * its cause.
 */
public final class NodeHttpClient {
  /** The largest accepted response, in bytes. A genesis with 200 validators is far smaller. */
  private static final int MAX_RESPONSE_BYTES = 64 * 1024 * 1024;

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);

  /** A node sends a comment after five seconds without an event. */
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(30);

  private static final String EVENT_STREAM = "text/event-stream";

  /** The variable that names a PEM file with more certificate authorities, as for OpenSSL. */
  private static final String AUTHORITIES = "SSL_CERT_FILE";

  private static final String REFUSED = "refused by the node: ";

  private record Response(int status, Bytes body) {}

  private final URI base;
  private final Optional<String> token;
  private final HttpClient client;
  private final Runnable guard;

  private NodeHttpClient(NodeHttpClient unguarded, Runnable guard) {
    this.base = unguarded.base;
    this.token = unguarded.token;
    this.client = unguarded.client;
    this.guard = guard;
  }

  private NodeHttpClient(URI base, Optional<String> token, Optional<SSLContext> tls) {
    this.base = base;
    this.token = token;
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT)
            .followRedirects(HttpClient.Redirect.NEVER);
    tls.ifPresent(builder::sslContext);
    if ("http".equals(base.getScheme())) {
      // The default context would never be used, and loading its authorities takes 0.15 CPU s.
      builder.sslContext(new NoTls()).sslParameters(new SSLParameters());
    }
    this.client = builder.build();
    this.guard = () -> {};
  }

  /**
   * Returns a client for a node's public port, given a URL such as {@code http://127.0.0.1:4180}.
   */
  public static NodeHttpClient at(URI url) {
    boolean usable =
        url.getHost() != null
            && ("http".equals(url.getScheme()) || "https".equals(url.getScheme()));
    if (!usable) {
      throw OperatorError.usage(
          "--node: '" + url + "' is not an HTTP URL. Use a URL such as http://127.0.0.1:4180.");
    }
    Optional<SSLContext> tls =
        Optional.ofNullable(System.getenv(AUTHORITIES))
            .filter(file -> !file.isEmpty() && "https".equals(url.getScheme()))
            .map(file -> PemTls.clientTrusting(new PemTls.Source(AUTHORITIES, Path.of(file))));
    return new NodeHttpClient(url, Optional.empty(), tls);
  }

  /**
   * Returns a client for a public port, which accepts only the certificate with this SHA-256 hash.
   */
  public static NodeHttpClient withPinnedCertificate(URI url, Optional<Hash> certificate) {
    return certificate.isEmpty()
        ? at(url)
        : new NodeHttpClient(url, Optional.empty(), certificate.map(PemTls::clientPinnedTo));
  }

  /** Returns a client for a node's admin port on loopback. */
  public static NodeHttpClient forAdminPort(int port, String token) {
    return new NodeHttpClient(
        URI.create("http://127.0.0.1:" + port), Optional.of(token), Optional.empty());
  }

  /** Returns the port of the node's URL, or -1 if it names none. */
  public int port() {
    return base.getPort();
  }

  /** Returns this client with a check before each request. If the check throws, nothing is sent. */
  public NodeHttpClient guardedBy(Runnable check) {
    return new NodeHttpClient(this, check);
  }

  /**
   * Sends a GET request and returns the response body. {@code path} must be absolute and
   * URL-encoded.
   */
  public JsonNode get(String path) {
    return parseJson(sendExpectingSuccess(newRequest(path).GET().build()));
  }

  /** Sends a GET request like {@link #get}, but returns empty for status 404. */
  public Optional<JsonNode> getIfFound(String path) {
    Response response = send(newRequest(path).GET().build());
    return response.status() == 404
        ? Optional.empty()
        : Optional.of(parseJson(requireSuccess(response)));
  }

  /** Like {@link #getIfFound(String)}, for a response that is not JSON. */
  public Optional<Bytes> getBytesIfFound(String path) {
    Response response = send(newRequest(path).setHeader("Accept", "*/*").GET().build());
    return response.status() == 404
        ? Optional.empty()
        : Optional.of(requireSuccess(response).body());
  }

  /**
   * Sends a GET request and reads the response. Fails with exit code 3 if it is not a {@code type}.
   */
  public <T> T get(String path, Class<T> type) {
    return decodeJson(get(path), type);
  }

  /** Like {@link #get(String, Class)}, for a caller that will not wait long. */
  public <T> T get(String path, Class<T> type, Duration timeout) {
    return decodeJson(
        parseJson(sendExpectingSuccess(newRequest(path).timeout(timeout).GET().build())), type);
  }

  /** Like {@link #get(String, Class)}, but returns empty for status 404. */
  public <T> Optional<T> getIfFound(String path, Class<T> type) {
    return getIfFound(path).map(json -> decodeJson(json, type));
  }

  /**
   * Posts a request to the node and returns the id of the transaction or proposal that it accepted.
   */
  public Hash postAndReturnId(String path, Object request) {
    return decodeJson(post(path, request), AcceptedJson.class).id();
  }

  /** Posts without a body, for a caller that will not wait long. */
  public void postEmpty(String path, Duration timeout) {
    sendExpectingSuccess(newRequest(path).timeout(timeout).POST(BodyPublishers.noBody()).build());
  }

  public JsonNode post(String path, Object body) {
    return post(path, "application/json", Json.write(body));
  }

  /** Posts a body and reads the response. Fails with exit code 3 if it is not a {@code type}. */
  public <T> T post(String path, String contentType, Bytes body, Class<T> type) {
    return decodeJson(post(path, contentType, body), type);
  }

  public JsonNode post(String path, String contentType, Bytes body) {
    return parseJson(sendExpectingSuccess(buildPost(path, contentType, body).build()));
  }

  /**
   * Posts a body, and asks the node to hold its response until the outcome is known, for at most so
   * many seconds. A node may decline.
   */
  public void postWithLongPoll(String path, String contentType, Bytes body, long seconds) {
    sendExpectingSuccess(
        buildPost(path, contentType, body).header("Prefer", "wait=" + seconds).build());
  }

  private HttpRequest.Builder buildPost(String path, String contentType, Bytes body) {
    return newRequest(path)
        .header("Content-Type", contentType)
        .POST(BodyPublishers.ofByteArray(body.toArray()));
  }

  /**
   * Opens a stream of server-sent events, which continues after {@code lastId} unless that is "".
   */
  public EventReader openEventStream(String path, String lastId) {
    HttpRequest.Builder request = newRequest(path).setHeader("Accept", EVENT_STREAM);
    if (!lastId.isEmpty()) {
      request.header("Last-Event-ID", lastId);
    }
    HttpRequest get = request.GET().build();
    HttpResponse<InputStream> response = sendStreaming(get);
    if (response.statusCode() == 200
        && response.headers().firstValue("Content-Type").orElse("").startsWith(EVENT_STREAM)) {
      return new EventReader(response.body(), LONGEST_SILENCE);
    }
    requireSuccess(readResponse(get, response));
    throw unreachableError(
        "the response is not an event stream. Check that this is the HTTP port of an adn node.");
  }

  /**
   * Ends this client's connections and its thread. A command that makes many clients calls this.
   */
  public void shutdown() {
    client.shutdownNow();
  }

  private HttpRequest.Builder newRequest(String path) {
    URI target;
    try {
      // A proxy may serve the node below a path of its own.
      target = base.resolve(base.getRawPath().replaceFirst("/+$", "") + path);
    } catch (IllegalArgumentException e) {
      // Part of the path came from an earlier response of this node.
      throw unreachableError("the node sent a name that is not valid in a URL: '" + path + "'.");
    }
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(target)
            .timeout(RESPONSE_TIMEOUT)
            .header("Accept", "application/json, application/problem+json");
    token.ifPresent(t -> builder.header("Authorization", "Bearer " + t));
    return builder;
  }

  private Response sendExpectingSuccess(HttpRequest request) {
    return requireSuccess(send(request));
  }

  private Response send(HttpRequest request) {
    Response response = readResponse(request, sendStreaming(request));
    if (isAdminPost(request)
        && response.status() == 503
        && readProblem(response).code().equals("node-silent")) {
      throw outcomeUnknownError();
    }
    return response;
  }

  private Response readResponse(HttpRequest request, HttpResponse<InputStream> response) {
    try (TimedBody body = new TimedBody(response.body(), RESPONSE_TIMEOUT)) {
      byte[] content = body.readAll(MAX_RESPONSE_BYTES);
      if (content.length > MAX_RESPONSE_BYTES) {
        throw unreachableError(
            "the response is larger than the limit of " + MAX_RESPONSE_BYTES + " bytes.");
      }
      return new Response(response.statusCode(), Bytes.of(content));
    } catch (IOException e) {
      throw noResponseError(request, e);
    }
  }

  private HttpResponse<InputStream> sendStreaming(HttpRequest request) {
    guard.run();
    try {
      return client.send(request, BodyHandlers.ofInputStream());
    } catch (IOException e) {
      throw noResponseError(request, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unreachableError("the request was interrupted.");
    }
  }

  private Response requireSuccess(Response response) {
    int status = response.status();
    if (status >= 200 && status < 300) {
      return response;
    }
    if (status == 401 && token.filter(own -> own.startsWith(AccessApi.TOKEN_PREFIX)).isPresent()) {
      throw OperatorError.no(
          REFUSED
              + "no-token: The token is revoked, has expired, or is not of this machine. Get another with 'adn token create'.");
    }
    if (status == 401 || (status == 403 && token.isEmpty())) {
      throw unreachableError(
          token.isPresent()
              ? "the server rejected the admin token. Check that it is the one in run/admin.json, and that no other process uses this port."
              : "the server wants a token. Give the node's public port (adn.rest.port), not its admin port.");
    }
    Rejection problem = readProblem(response);
    throw toError(status, problem).withCode(problem.code());
  }

  private OperatorError toError(int status, Rejection problem) {
    String detail = problem.sentence();
    // Unlike other 503s, these are the node's verdict that it has done nothing.
    if (List.of(CommandResult.NOT_READY, LeftBehind.CODE).contains(problem.code())) {
      return OperatorError.no(REFUSED + detail);
    }
    return switch (status) {
      case 502, 503, 504 ->
          token.isPresent() && status == 504
              ? OperatorError.cannotTell(detail)
              : new OperatorError(ExitCode.UNREACHABLE, "node not ready: " + detail);
      case 500 ->
          problem.code().equals(JournalDamage.CODE)
              ? OperatorError.no(detail)
              : new OperatorError(ExitCode.FAILURE, "internal error in the node: " + detail);
      default -> OperatorError.no(REFUSED + detail);
    };
  }

  /** Returns whether a request failed because the node runs but cannot answer it yet. */
  public static boolean isNotReady(OperatorError failure) {
    return failure.exitCode() == ExitCode.UNREACHABLE && failure.code().isPresent();
  }

  /** Returns whether a lookup failed because a part of the node's index is missing. */
  public static boolean isIndexUnavailable(OperatorError failure) {
    return failure.hasCode("index-building") || failure.hasCode("index-damaged");
  }

  /** Reads an RFC 9457 problem document. A proxy in front of the node may send none. */
  private static Rejection readProblem(Response response) {
    try {
      ProblemJson problem = Json.read(response.body().utf8(), ProblemJson.class);
      String hint = problem.hint().map(text -> " (" + text + ")").orElse("");
      return Rejection.of(problem.code(), problem.detail().replace('\n', ' ') + hint);
    } catch (Json.MalformedException e) {
      return Rejection.of(
          response.status() == 429 ? "overloaded" : "http-error", "status " + response.status());
    }
  }

  private JsonNode parseJson(Response response) {
    try {
      return Json.parse(response.body().utf8());
    } catch (Json.MalformedException e) {
      throw unreachableError(
          "the response is not JSON. Check that this is the HTTP port of an adn node.");
    }
  }

  /** Converts a response of this node. Fails with exit code 3 if it is not a {@code type}. */
  <T> T decodeJson(JsonNode json, Class<T> type) {
    try {
      return Json.read(json, type);
    } catch (Json.MalformedException e) {
      throw OperatorError.no(
          base
              + " sent an unexpected response: "
              + e.getMessage()
              + ". Check that it is an adn node of this version.");
    }
  }

  /** Returns whether a request makes the node act, so that repeating it may act twice. */
  private boolean isAdminPost(HttpRequest request) {
    return token.isPresent() && request.method().equals("POST");
  }

  private OperatorError noResponseError(HttpRequest request, IOException failure) {
    boolean isUnsent =
        failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException;
    OperatorError error =
        isAdminPost(request) && !isUnsent
            ? outcomeUnknownError()
            : unreachableError(describeWithAdvice(failure));
    error.initCause(failure);
    return error;
  }

  private static OperatorError outcomeUnknownError() {
    return OperatorError.cannotTell(
        "outcome-unknown: The node has not answered, but the request may have been carried out. Check the chain before you repeat it.");
  }

  private OperatorError unreachableError(String reason) {
    return new OperatorError(ExitCode.UNREACHABLE, "node unreachable at " + base + ": " + reason);
  }

  private static String describeWithAdvice(IOException failure) {
    List<Throwable> causes = Throwables.getCausalChain(failure);
    if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
      return "its certificate is not accepted ("
          + causes.getLast().getMessage()
          + "). Use a host name that the certificate lists. For a private authority, set "
          + AUTHORITIES
          + " to its PEM file.";
    }
    return describeFailure(failure)
        + (failure instanceof ConnectException || failure instanceof HttpTimeoutException
            ? ". Check the address, and that the node is running."
            : ". Check the address, and whether it needs http:// or https://.");
  }

  private static String describeFailure(IOException failure) {
    return switch (failure) {
      case HttpTimeoutException timeout -> "the request timed out";
      case ConnectException refused -> "the connection failed";
      default ->
          failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    };
  }

  @Override
  public String toString() {
    return base.toString();
  }

  private static final class NoTls extends SSLContext {
    private NoTls() {
      super(null, null, "none");
    }
  }
}
