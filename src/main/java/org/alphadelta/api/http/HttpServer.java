package org.alphadelta.api.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.alphadelta.api.http.ConnectionEviction.Activity;
import org.alphadelta.wire.ListenAddress;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.eclipse.jetty.util.thread.VirtualThreadPool;

/**
 * One HTTP port, served by Jetty on virtual threads. It stays open until it is closed, whatever
 * clients do and however few file descriptors are left.
 */
public final class HttpServer implements AutoCloseable {
  /** How long requests in progress may take to finish once the port closes. */
  static final Duration DRAIN = Duration.ofSeconds(3);

  private final Server jetty = newJetty();
  private final SlotConnector connector;
  private final ListenAddress address;

  private HttpServer(
      String host, int port, HttpGateway gateway, ConnectionEviction slots, Deadlines deadlines)
      throws IOException {
    connector = new SlotConnector(jetty, gateway, slots, deadlines);
    connector.setHost(host);
    connector.setPort(port);
    connector.open();
    address = ListenAddress.of(new InetSocketAddress(host, connector.getLocalPort()));
    jetty.addConnector(connector);
    jetty.setErrorHandler(HttpServer::handleError);
    jetty.setHandler(
        new Handler.Abstract() {
          @Override
          public boolean handle(Request request, Response response, Callback callback) {
            Exchange exchange = new Exchange(request, response);
            return run(exchange, () -> gateway.respond(exchange), callback);
          }
        });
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

  // Waits for preload(): two threads that initialize the same classes could deadlock.
  static synchronized HttpServer listen(
      String host, int port, HttpGateway gateway, ConnectionEviction slots, Deadlines deadlines) {
    try {
      return new HttpServer(host, port, gateway, slots, deadlines);
    } catch (IOException e) {
      throw new BindFailure(host, port, e);
    }
  }

  /** Starts accepting connections, and returns this server. */
  public synchronized HttpServer serve() {
    if (connector.isOpen()) { // a shutdown may have closed the port already
      LifeCycle.start(jetty);
    }
    return this;
  }

  /** Returns the bound TCP port. */
  public int port() {
    return address.port();
  }

  /** Returns the number of open connections that count towards the connection limit. */
  int connections() {
    return connector.slots().size();
  }

  /** Replaces Jetty's HTML error pages with problem details. */
  private static boolean handleError(Request request, Response response, Callback callback) {
    Exchange exchange = new Exchange(request, response);
    boolean isLate = exchange.connection().missedHeadDeadline();
    String reason = String.valueOf(request.getAttribute(ErrorHandler.ERROR_MESSAGE));
    return run(exchange, () -> exchange.reject(response.getStatus(), reason, isLate), callback);
  }

  private static boolean run(Exchange exchange, ClientConnection.Work work, Callback callback) {
    try {
      exchange.connection().handle(work);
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
