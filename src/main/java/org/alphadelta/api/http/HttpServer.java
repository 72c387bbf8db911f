package org.alphadelta.api.http;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.actor.RateLimitedLog;
import org.alphadelta.actor.peer.AddressRange;
import org.alphadelta.api.http.ConnectionEviction.Activity;
import org.alphadelta.api.http.ConnectionEviction.Place;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.wire.ListenAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listening HTTP port: accepts connections, gives each a place and a virtual thread. It stays
 * open until it is closed, whatever clients do and however few file descriptors are left.
 */
public final class HttpServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);
  private static final int BACKLOG = 128;

  /** Requests under way have this long to end once the port closes. */
  private static final Duration DRAIN = Duration.ofSeconds(3);

  /** How long nothing is accepted after the system refused a descriptor. */
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** A client that was silent for so long gives up its descriptor when there are no others. */
  private static final Duration FAIR_TIME = Duration.ofSeconds(1);

  private final ServerSocket socket;
  private final HttpGateway gateway;
  private final ConnectionEviction places;
  private final HttpConnection.Deadlines deadlines;
  private final MonotonicClock clock = MonotonicClock.system();
  private final Map<HttpConnection, Thread> connections = new ConcurrentHashMap<>();
  private final Thread acceptor;
  private final RateLimitedLog refusedBySystem = new RateLimitedLog(clock);

  private HttpServer(
      ServerSocket socket,
      HttpGateway gateway,
      ConnectionEviction places,
      HttpConnection.Deadlines deadlines) {
    this.deadlines = deadlines;
    this.socket = socket;
    this.gateway = gateway;
    this.places = places.among(descriptors());
    this.acceptor =
        Thread.ofPlatform().daemon().name("http-" + socket.getLocalPort()).unstarted(this::accept);
  }

  /**
   * Listens; port 0 takes a free one.
   *
   * @throws BindFailure when the port is in use or the host is not local
   */
  public static HttpServer bind(
      String host, int port, HttpGateway gateway, ConnectionEviction places) {
    return bind(host, port, gateway, places, HttpConnection.Deadlines.STANDARD);
  }

  static HttpServer bind(
      String host,
      int port,
      HttpGateway gateway,
      ConnectionEviction places,
      HttpConnection.Deadlines deadlines) {
    return listen(host, port, gateway, places, deadlines).serve();
  }

  /** Has the port, and lets clients wait until {@link #serve}. */
  public static HttpServer listen(
      String host,
      int port,
      HttpGateway gateway,
      ConnectionEviction places,
      HttpConnection.Deadlines deadlines) {
    try {
      ServerSocket socket = new ServerSocket();
      try {
        socket.setReuseAddress(true); // connections of the previous process may still linger
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
          throw new UnknownHostException("an unknown host");
        }
        socket.bind(address, BACKLOG);
      } catch (IOException e) {
        socket.close();
        throw e;
      }
      HttpServer server = new HttpServer(socket, gateway, places, deadlines);
      prepareVirtualThreads();
      return server;
    } catch (IOException e) {
      throw new BindFailure(host, port, e);
    }
  }

  /** Begins to answer. */
  public HttpServer serve() {
    acceptor.start();
    return this;
  }

  /**
   * Waits for a socket in a virtual thread once. The JDK opens the descriptors for that at the
   * first use, and when there are none left at that moment, it never tries again.
   */
  private static void prepareVirtualThreads() throws IOException {
    Thread first =
        Thread.startVirtualThread(
            () -> {
              try (ServerSocket any = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                any.setSoTimeout(1);
                any.accept().close();
              } catch (IOException e) {
                // Nobody connects within a millisecond.
              }
            });
    try {
      first.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while a port was opened");
    }
  }

  /** The port in use. */
  public int port() {
    return socket.getLocalPort();
  }

  /** How many files and sockets this process may have open. */
  private static long descriptors() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? unix.getMaxFileDescriptorCount()
        : Long.MAX_VALUE;
  }

  /** Connections that hold a place. */
  int connections() {
    return connections.size();
  }

  private void accept() {
    while (!socket.isClosed()) {
      try {
        enter(socket.accept());
      } catch (IOException e) {
        if (!socket.isClosed()) {
          pause(e);
        }
      }
    }
  }

  private void enter(Socket client) {
    AddressRange from = AddressRange.of(client.getInetAddress());
    places.leaver(taken(), from).ifPresent(this::dismiss);
    HttpConnection connection =
        new HttpConnection(
            client,
            gateway,
            deadlines,
            clock,
            new Place(from, false, Activity.CLIENTS_TURN, clock.nanos()));
    Thread thread =
        Thread.ofVirtual()
            .name("http-client")
            .unstarted(
                () -> {
                  try {
                    connection.run();
                  } finally {
                    connections.remove(connection);
                  }
                });
    connections.put(connection, thread);
    thread.start();
  }

  private Map<HttpConnection, Place> taken() {
    Map<HttpConnection, Place> taken = new HashMap<>();
    connections.keySet().forEach(connection -> taken.put(connection, connection.place()));
    return taken;
  }

  /** Frees the place at once; the interrupt wakes a thread that waits for something else. */
  private void dismiss(HttpConnection connection) {
    Thread thread = connections.remove(connection);
    connection.abort();
    if (thread != null) {
      thread.interrupt();
    }
  }

  /**
   * The system gives no descriptor for now. A connection whose client keeps the server waiting
   * gives up its own, so that a newcomer waits in the backlog for a second or so.
   */
  private void pause(IOException failure) {
    long longAgo = clock.nanos() - FAIR_TIME.toNanos();
    ConnectionEviction.waitingSince(taken(), longAgo).ifPresent(this::dismiss);
    if (refusedBySystem.isDue()) {
      LOG.warn(
          "port {} accepts no connection for now: {} (said once a minute)",
          socket.getLocalPort(),
          failure.getMessage());
    }
    try {
      Thread.sleep(PAUSE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Accepts nothing more, and ends when the requests under way are answered or too slow. */
  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      LOG.warn("port {} did not close: {}", socket.getLocalPort(), e.getMessage());
    }
    long deadline = clock.nanos() + DRAIN.toNanos();
    try {
      if (acceptor.isAlive()) {
        acceptor.join(DRAIN); // it has the port until it returns
      }
      for (Map.Entry<HttpConnection, Thread> entry : connections.entrySet()) {
        if (entry.getKey().place().activity() != Activity.CLIENTS_TURN) {
          entry.getValue().join(Duration.ofNanos(Math.max(1, deadline - clock.nanos())));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    connections.keySet().forEach(this::dismiss);
  }

  @Override
  public String toString() {
    return ListenAddress.of((InetSocketAddress) socket.getLocalSocketAddress()).toString();
  }
}
