package org.alphadelta.node.api.http;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.api.http.ConnectionEviction.Slot;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;

/**
 * Accepts every new connection, and closes an existing one when the connection limit is reached.
 * Jetty's own connection limit stops accepting instead, which would let one client lock out all
 * others.
 */
final class SlotConnector extends ServerConnector {
  private static final int BACKLOG = 512;
  private static final int MAX_TLS_SESSIONS = 1024;

  /** The delay before the next accept after the system refused a file descriptor. */
  private static final Duration BACKOFF = Duration.ofMillis(100);

  /**
   * When the process runs out of file descriptors, the server may close the connection of a client
   * that has been silent for this long.
   */
  private static final Duration GRACE = Duration.ofSeconds(1);

  final HttpGateway gateway;
  private final ConnectionEviction eviction;
  final Deadlines deadlines;
  final boolean hasTls;
  private final MonotonicClock clock = MonotonicClock.system();
  private final Semaphore admitted = new Semaphore(0);

  /**
   * A file descriptor held in reserve. When the process runs out of descriptors, the server closes
   * this channel so that it can accept a client.
   */
  private @Nullable SocketChannel spare;

  SlotConnector(
      Server jetty,
      HttpGateway gateway,
      ConnectionEviction slots,
      Deadlines deadlines,
      Optional<SSLContext> tls) {
    super(jetty, 1, 1, protocols(tls));
    this.hasTls = tls.isPresent();
    this.gateway = gateway;
    this.eviction = slots.cappedByDescriptors(maxDescriptors());
    this.deadlines = deadlines;
    setAcceptQueueSize(BACKLOG);
    setShutdownIdleTimeout(HttpServer.DRAIN.toMillis());
  }

  private static ConnectionFactory[] protocols(Optional<SSLContext> tls) {
    StrictHttp http = new StrictHttp();
    if (tls.isEmpty()) {
      return new ConnectionFactory[] {http};
    }
    SslContextFactory.Server contexts = new SslContextFactory.Server();
    contexts.setSslContext(tls.get());
    contexts.setRenegotiationAllowed(false);
    contexts.setSslSessionCacheSize(MAX_TLS_SESSIONS);
    SslConnectionFactory ssl = new SslConnectionFactory(contexts, http.getProtocol());
    // Jetty would refuse a Host that the certificate does not list, as health checks send it.
    ssl.setEnsureSecureRequestCustomizer(false);
    return new ConnectionFactory[] {ssl, http};
  }

  private static long maxDescriptors() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? unix.getMaxFileDescriptorCount()
        : Long.MAX_VALUE;
  }

  /** Returns a snapshot of the open connections. */
  Map<ClientConnection, Slot> slots() {
    Map<ClientConnection, Slot> slots = new HashMap<>();
    for (EndPoint endPoint : getConnectedEndPoints()) {
      if (endPoint instanceof ClientConnection connection && connection.isOpen()) {
        slots.put(connection, connection.slot());
      }
    }
    return slots;
  }

  /**
   * Accepts one connection and waits until it is counted against the connection limit. Jetty opens
   * connections on other threads, so a flood could otherwise use up file descriptors faster than
   * eviction frees them.
   */
  @Override
  public void accept(int acceptorId) throws IOException {
    admitted.drainPermits();
    super.accept(acceptorId);
    reserveSpareDescriptor();
    try {
      boolean unused = admitted.tryAcquire(BACKOFF.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  protected void doStart() throws Exception {
    reserveSpareDescriptor();
    super.doStart();
  }

  @Override
  protected void doStop() throws Exception {
    super.doStop();
    releaseSpareDescriptor();
  }

  private synchronized void reserveSpareDescriptor() {
    try {
      if (spare == null && isOpen()) {
        spare = SocketChannel.open();
      }
    } catch (IOException e) {
      // No descriptor is free. The next accepted connection tries again.
    }
  }

  private synchronized boolean releaseSpareDescriptor() {
    boolean wasReserved = spare != null;
    IO.close(spare);
    spare = null;
    return wasReserved;
  }

  @Override
  protected SocketChannelEndPoint newEndPoint(
      SocketChannel channel, ManagedSelector selector, SelectionKey key) {
    return new ClientConnection(channel, selector, key, this);
  }

  @Override
  protected synchronized void onEndPointOpened(EndPoint endPoint) {
    ClientConnection opened = (ClientConnection) endPoint;
    ConnectionEviction limits = opened.isFromProxy() ? eviction.forProxy() : eviction;
    Map<ClientConnection, Slot> anonymous = slots();
    anonymous.keySet().removeIf(ClientConnection::hasShownAdminToken);
    limits.findVictim(anonymous, opened.slot().from()).ifPresent(ClientConnection::tryEvict);
    super.onEndPointOpened(opened);
    admitted.release();
    if (isShutdown()) {
      opened.abort();
    }
  }

  /**
   * Handles a failed accept, which usually means that the process has run out of file descriptors.
   * It frees one by closing the descriptor that is held in reserve, or else the connection of a
   * client that has gone silent. A new client therefore waits only about a second.
   */
  @Override
  protected boolean handleAcceptFailure(Throwable failure) {
    if (!isOpen()) {
      return false;
    }
    if (releaseSpareDescriptor()) {
      return true;
    }
    ConnectionEviction.findIdleSince(slots(), clock.nanos() - GRACE.toNanos())
        .ifPresent(ClientConnection::abort);

    LogCode.HTTP_ACCEPT_FAILED.log(
        "HTTP port {} cannot accept connections: {}. Check the open file limit (ulimit -n).",
        getLocalPort(),
        failure.getMessage());
    try {
      Thread.sleep(BACKOFF);
      return true;
    } catch (InterruptedException e) {
      return false;
    }
  }
}
