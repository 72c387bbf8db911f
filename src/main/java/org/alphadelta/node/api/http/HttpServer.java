package org.alphadelta.node.api.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.alphadelta.node.api.http.ConnectionEviction.Activity;
import org.alphadelta.protocol.wire.ListenAddress;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.CrossOriginHandler;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.eclipse.jetty.util.thread.VirtualThreadPool;

/**
 * One HTTP port, served by Jetty. It stays open until it is closed, whatever clients do and however
 * few file descriptors are left.
 */
public final class HttpServer implements HttpPort {
  /** How long requests in progress may take to finish once the port closes. */
  static final Duration DRAIN = Duration.ofSeconds(3);

  private static final Duration PREFLIGHT_MAX_AGE = Duration.ofMinutes(10);

  private final Server jetty;
  private final SlotConnector connector;
  private final ListenAddress address;

  private HttpServer(String host, int port, SlotConnector connector) throws IOException {
    this.connector = connector;
    this.jetty = connector.getServer();
    HttpGateway gateway = connector.gateway;
    connector.setHost(host);
    connector.setPort(port);
    connector.open();
    address = ListenAddress.of(new InetSocketAddress(host, connector.getLocalPort()));
    jetty.addConnector(connector);
    jetty.setErrorHandler(HttpServer::handleError);
    Handler routes =
        new Handler.Abstract() {
          @Override
          public boolean handle(Request request, Response response, Callback callback) {
            Exchange exchange = new Exchange(request, response);
            return runExchange(exchange, () -> gateway.respond(exchange), callback);
          }
        };
    List<String> origins = gateway.policy().origins();
    jetty.setHandler(origins.isEmpty() ? routes : withCors(origins, routes));
  }

  /** Adds the CORS headers for these origins. Cookies and other credentials are not allowed. */
  private static Handler withCors(List<String> origins, Handler routes) {
    CrossOriginHandler cors = new CrossOriginHandler();
    cors.setAllowedOriginPatterns(
        origins.stream()
            .map(origin -> origin.equals("*") ? origin : Pattern.quote(origin))
            .collect(Collectors.toSet()));
    cors.setAllowedHeaders(
        Set.of(
            "Content-Type",
            "Last-Event-ID",
            "If-None-Match",
            "Cache-Control",
            WaitingRequests.PREFER));
    cors.setExposedHeaders(Set.of("ETag", "Retry-After", WaitingRequests.APPLIED));
    cors.setPreflightMaxAge(PREFLIGHT_MAX_AGE);
    // Jetty's own responses would bypass the deadlines and the rate limit.
    cors.setDeliverPreflightRequests(true);
    cors.setDeliverNonAllowedOriginWebSocketUpgradeRequests(true);
    cors.setHandler(routes);
    return cors;
  }

  /**
   * Creates the Jetty server. Its thread pool needs no limit, because the connection limit bounds
   * the number of threads.
   */
  private static Server newJetty() {
    return new Server(
        new VirtualThreadPool(0), new ScheduledExecutorScheduler("http-deadlines", true), null);
  }

  /** Loads Jetty's classes without opening a port. Call it on a spare thread during start-up. */
  public static synchronized void preload() {
    Server unused = newJetty();
    LifeCycle.start(unused);
    LifeCycle.stop(unused);
  }

  /**
   * Binds the port. Clients wait in the backlog until {@link #serve} is called.
   *
   * @param port the TCP port, or 0 for any free port
   * @throws BindFailure if the port is in use or the host is not an address of this machine
   */
  public static HttpServer listen(
      String host, int port, HttpGateway gateway, ConnectionEviction slots) {
    return listen(host, port, gateway, slots, Deadlines.STANDARD);
  }

  /** Binds a port that serves only HTTPS if {@code tls} is present. */
  public static HttpServer listen(
      String host,
      int port,
      HttpGateway gateway,
      ConnectionEviction slots,
      Optional<SSLContext> tls) {
    return listen(
        host, port, jetty -> new SlotConnector(jetty, gateway, slots, Deadlines.STANDARD, tls));
  }

  static HttpServer listen(
      String host, int port, HttpGateway gateway, ConnectionEviction slots, Deadlines deadlines) {
    return listen(
        host, port, jetty -> new SlotConnector(jetty, gateway, slots, deadlines, Optional.empty()));
  }

  // Waits for preload(): two threads that initialize the same classes could deadlock.
  static synchronized HttpServer listen(
      String host, int port, Function<Server, SlotConnector> connector) {
    try {
      return new HttpServer(host, port, connector.apply(newJetty()));
    } catch (IOException e) {
      throw new BindFailure(host, port, e);
    }
  }

  /** Starts accepting connections, and returns this server. */
  @Override
  public synchronized HttpServer serve() {
    if (connector.isOpen()) { // a shutdown may have closed the port already
      LifeCycle.start(jetty);
    }
    return this;
  }

  /** Returns the bound TCP port. */
  @Override
  public int port() {
    return address.port();
  }

  /** Returns the number of open connections that count towards the connection limit. */
  int countConnections() {
    return connector.slots().size();
  }

  /** Returns the number of open connections with this activity. */
  long count(Activity activity) {
    return connector.slots().values().stream().filter(slot -> slot.activity() == activity).count();
  }

  /** Replaces Jetty's HTML error pages with problem details. */
  private static boolean handleError(Request request, Response response, Callback callback) {
    Exchange exchange = new Exchange(request, response);
    boolean isLate = exchange.connection().missedHeadDeadline();
    String reason = String.valueOf(request.getAttribute(ErrorHandler.ERROR_MESSAGE));
    return runExchange(
        exchange, () -> exchange.reject(response.getStatus(), reason, isLate), callback);
  }

  private static boolean runExchange(
      Exchange exchange, ClientConnection.Work work, Callback callback) {
    try {
      exchange.connection().handle(exchange.client(), work);
      callback.succeeded();
    } catch (IOException e) {
      exchange.connection().abort();
      callback.failed(new Request.Handler.AbortException(e));
    }
    return true;
  }

  /** Stops accepting, waits up to three seconds for requests in progress, and frees the port. */
  @Override
  public synchronized void close() {
    var drained = connector.shutdown();
    connector
        .slots()
        .forEach(
            (connection, slot) -> {
              if (slot.activity() == Activity.AWAITING_CLIENT) {
                connection.abort();
              }
            });
    try {
      drained.get(DRAIN.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      // Stopping Jetty closes the remaining connections.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    LifeCycle.stop(jetty);
  }

  @Override
  public String toString() {
    return address.toString();
  }
}
