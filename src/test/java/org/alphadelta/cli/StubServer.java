package org.alphadelta.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.node.api.json.Json;

/** An HTTP server that returns the responses that a test has set, and records the requests. */
public final class StubServer implements AutoCloseable {
  static {
    // Otherwise each response waits 40 ms for the acknowledgement of its headers.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  private final HttpServer server;
  private final Map<String, Reply> replies = new ConcurrentHashMap<>();
  private final Map<String, Runnable> actions = new ConcurrentHashMap<>();
  private final List<String> asked = java.util.Collections.synchronizedList(new ArrayList<>());

  private volatile Reply otherwise =
      new Reply(
          404,
          Json.write(Responses.problem(404, "unknown-path", "no such path", Optional.empty()))
              .utf8());

  private record Reply(int status, String body) {}

  public StubServer() throws IOException {
    this(0);
  }

  public StubServer(int port) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  public int port() {
    return server.getAddress().getPort();
  }

  public String url() {
    return "http://127.0.0.1:" + port();
  }

  /**
   * Sets the response to a request, given as method and path, such as {@code GET /v1/proposals}.
   */
  public StubServer on(String request, int status, String body) {
    replies.put(request, new Reply(status, body));
    return this;
  }

  /** Responds to a request with status 200 and the given record as JSON. */
  public StubServer on(String request, Record body) {
    return on(request, 200, Json.write(body).utf8());
  }

  /** Runs an action once, just after the response to a request has been chosen. */
  public void after(String request, Runnable action) {
    actions.put(request, action);
  }

  /** Sets the response to all other requests. */
  public StubServer otherwise(int status, String body) {
    otherwise = new Reply(status, body);
    return this;
  }

  /** Returns the requests as "METHOD path token body", in order of arrival. */
  public List<String> asked() {
    return List.copyOf(asked);
  }

  private void answer(HttpExchange exchange) throws IOException {
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    String token = exchange.getRequestHeaders().getFirst("Authorization");
    byte[] sent = exchange.getRequestBody().readAllBytes();
    asked.add(
        request
            + " "
            + (token == null ? "-" : token)
            + " "
            + new String(sent, StandardCharsets.UTF_8));
    Reply reply = replies.getOrDefault(request, otherwise);
    Optional.ofNullable(actions.remove(request)).ifPresent(Runnable::run);
    byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(reply.status(), body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
