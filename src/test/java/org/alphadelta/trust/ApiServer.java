package org.alphadelta.trust;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.alphadelta.core.Bytes;

/** Serves one {@link ApiView} at a time on loopback. */
final class ApiServer implements AutoCloseable {
  /** A client polls a chain that is behind for seconds of real time. The server ends that wait. */
  private static final int MAX_REPEATS = 3;

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final Multiset<String> requests = HashMultiset.create();
  private Optional<ApiView> view = Optional.empty();

  ApiServer() throws IOException {
    server.createContext("/", this::answer);
    server.start();
  }

  /** Replaces the view, and returns the server's URL. */
  synchronized String serve(ApiView next) {
    view = Optional.of(next);
    requests.clear();
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private synchronized void answer(HttpExchange exchange) throws IOException {
    String request = exchange.getRequestURI().toString();
    Optional<Bytes> body =
        requests.add(request, 1) < MAX_REPEATS
            ? view.flatMap(one -> one.answer(request))
            : Optional.empty();
    try (exchange) {
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(body.isPresent() ? 200 : 404, 0);
      exchange.getResponseBody().write(body.orElse(Bytes.EMPTY).toArray());
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
