package org.alphadelta.node.api.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.api.http.ConnectionEviction.Activity;
import org.alphadelta.node.api.http.ConnectionEviction.Slot;
import org.eclipse.jetty.io.CyclicTimeout;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.util.BufferUtil;
import org.jspecify.annotations.Nullable;

/**
 * A client's socket as Jetty sees it. It adds two limits that Jetty lacks: a deadline for the
 * request head, and a fair share of the bytes that are read.
 *
 * <pre>
 * IDLE     -> HEAD      the first byte of a request arrives
 * IDLE     -> HANDLING  a pipelined request was already buffered
 * HEAD     -> HANDLING  the head is complete or malformed
 * HEAD     -> LATE      the deadline for the head passes
 * LATE     -> HANDLING  the 408 response is sent
 * HANDLING -> IDLE      the response was sent
 * HANDLING -> CLOSING   the last response of the connection was sent
 * </pre>
 *
 * <p>A timeout in IDLE, LATE or CLOSING closes the socket. With TLS, so does a timeout in HEAD,
 * which includes the handshake. {@link Exchange} enforces the deadlines during HANDLING.
 */
final class ClientConnection extends SocketChannelEndPoint {
  /**
   * Each time this many bytes have been read from a client, they count as one request against the
   * client's rate limit.
   */
  static final int BYTES_PER_CHARGE = 1024;

  /**
   * How long the socket stays open after the connection's last response was sent. Closing it at
   * once could make the client miss that response.
   */
  private static final Duration LINGER = Duration.ofSeconds(1);

  /** A TLS handshake counts as this many bytes, because it takes milliseconds to compute. */
  private static final int HANDSHAKE_BYTES = 16 * BYTES_PER_CHARGE;

  /** The most that is read and dropped before an evicted connection is closed. */
  private static final int DRAINED_BYTES = 16 * 1024;

  private static final MonotonicClock CLOCK = MonotonicClock.system();

  private enum Phase {
    IDLE,
    HEAD,
    LATE,
    HANDLING,
    CLOSING
  }

  /** A task that serves this connection and may block. */
  interface Work {
    void run() throws IOException;
  }

  private final InetAddress peer;
  private final boolean isFromProxy;
  private final SlotConnector connector;
  private final HttpGateway gateway;
  private final Deadlines deadlines;
  private final CyclicTimeout timeout;
  private final Object lock = new Object();
  private volatile Phase phase = Phase.IDLE;
  private volatile Slot slot;

  /** The client of the request in progress. Between requests it is the peer itself. */
  private volatile Client client;

  private volatile boolean isDismissed;
  private volatile boolean isIdentified;
  private boolean isEvicted;
  private boolean isResponding;
  private @Nullable Thread worker;
  private int unchargedBytes;

  ClientConnection(
      SocketChannel channel, ManagedSelector selector, SelectionKey key, SlotConnector connector) {
    super(channel, selector, key, connector.getScheduler());
    this.peer = channel.socket().getInetAddress();
    this.connector = connector;
    this.gateway = connector.gateway;
    this.isFromProxy = gateway.policy().proxies().contains(peer);
    this.client = gateway.policy().proxies().resolveClient(peer);
    this.unchargedBytes = connector.hasTls ? HANDSHAKE_BYTES : 0;
    this.deadlines = connector.deadlines;
    this.slot = new Slot(client.range(), false, Activity.AWAITING_CLIENT, CLOCK.nanos());
    this.timeout =
        new CyclicTimeout(connector.getScheduler()) {
          @Override
          public void onTimeoutExpired() {
            onDeadline();
          }
        };
  }

  Client client() {
    return client;
  }

  /** Returns the client of a request with these forwarding headers. */
  Client resolveClient(Optional<String> forwardedFor, Optional<String> forwarded) {
    if (!isFromProxy && (forwardedFor.isPresent() || forwarded.isPresent())) {
      gateway.logUntrustedProxyOnce(peer);
    }
    return gateway.policy().proxies().resolveClient(peer, forwardedFor, forwarded);
  }

  boolean isFromProxy() {
    return isFromProxy;
  }

  boolean isPortClosing() {
    return connector.isShutdown();
  }

  boolean isDismissed() {
    return isDismissed;
  }

  /**
   * Asks the request in progress to make room for another. A queued request gets status 503, and an
   * event stream ends. Any other request finishes within its deadlines.
   */
  void cancelQueuedOrStreamingRequest() {
    synchronized (lock) {
      isDismissed = true;
      if (slot.activity() == Activity.QUEUED && worker != null) {
        worker.interrupt();
      }
    }
  }

  /** Records that a response is being written, so that no other may be. */
  void markResponseStarted() {
    synchronized (lock) {
      isResponding = true;
    }
  }

  Deadlines deadlines() {
    return deadlines;
  }

  Slot slot() {
    return slot;
  }

  /**
   * Records that the client is authorized. When the server must close a connection to make room for
   * a new client, it picks authorized connections last.
   */
  void markTrusted() {
    slot = slot.asTrusted();
  }

  /** Records that an admin token has been shown. Returns false if the connection is evicted. */
  boolean tryMarkAsAdmin() {
    synchronized (lock) {
      isIdentified = true;
      return !isEvicted;
    }
  }

  /** Returns whether {@link CallerConnections} limits this connection, in place of the port. */
  boolean hasShownAdminToken() {
    return isIdentified;
  }

  void setActivity(Activity activity) {
    synchronized (lock) {
      slot = slot.withActivity(activity, CLOCK.nanos());
      if (activity == Activity.QUEUED && (isDismissed || !isOpen())) {
        Thread.currentThread().interrupt();
      } else if (activity == Activity.SERVED || (isDismissed && isOpen())) {
        Thread.interrupted(); // the request has left the queue
      }
    }
  }

  boolean missedHeadDeadline() {
    return phase == Phase.LATE;
  }

  @Override
  public void onOpen() {
    super.onOpen();
    enterPhase(Phase.IDLE);
  }

  /** Handles a request whose head has been read, then starts the wait for the next request. */
  void handle(Client sender, Work request) throws IOException {
    enterPhase(Phase.HANDLING);
    setCurrentClient(sender);
    throttleReading();
    runInterruptibly(
        () -> {
          gateway.awaitReadAllowance(client);
          request.run();
        });
    setActivity(Activity.AWAITING_CLIENT);
    if (isFromProxy) {
      setCurrentClient(Client.remote(peer));
    }
    enterPhase(isOutputShutdown() ? Phase.CLOSING : Phase.IDLE);
  }

  private void setCurrentClient(Client next) {
    client = next;
    slot = slot.withClient(next);
  }

  private void throttleReading() throws IOException {
    for (; unchargedBytes >= BYTES_PER_CHARGE; unchargedBytes -= BYTES_PER_CHARGE) {
      runInterruptibly(() -> gateway.awaitReadAllowance(client));
    }
  }

  /**
   * Reads from the socket, first waiting if the client has exceeded its rate limit. Blocking is
   * cheap on a virtual thread.
   */
  @Override
  public int fill(ByteBuffer buffer) throws IOException {
    // The client behind a proxy pays for a request's head once that head has named the client.
    if (!isFromProxy || phase == Phase.HANDLING) {
      throttleReading();
    }
    if (missedHeadDeadline()) {
      // Jetty cannot be asked to respond to an incomplete head. NUL is illegal anywhere in a head,
      // so this makes the parser fail and call our error handler, which sends the 408.
      BufferUtil.append(buffer, (byte) 0);
      return 1;
    }
    int read = super.fill(buffer);
    if (read > 0) {
      // A tiny read costs a system call too. The charge for a request covers its first read.
      unchargedBytes += phase == Phase.IDLE ? read : Math.max(read, BYTES_PER_CHARGE / 2);
      if (phase == Phase.IDLE) {
        enterPhase(Phase.HEAD);
      }
    }
    return read;
  }

  /**
   * Closes the connection at once, and first sends status 503 where that is possible without
   * waiting: no response has begun, and the connection is not encrypted.
   *
   * @return false for an admin request in progress, which is left alone, because status 503 says
   *     that nothing was done
   */
  boolean tryEvict() {
    synchronized (lock) {
      if (isIdentified && phase != Phase.IDLE && phase != Phase.CLOSING) {
        return false;
      }
      isEvicted = true;
    }
    if (trySendBusy()) {
      close();
    } else {
      abort();
    }
    return true;
  }

  private boolean trySendBusy() {
    synchronized (lock) {
      if (isResponding || connector.hasTls) {
        return false;
      }
      try {
        getChannel().write(ByteBuffer.wrap(HttpGateway.BUSY_RESPONSE.toArray()));
        getChannel().shutdownOutput();
        // Closing a socket with unread bytes would reset it.
        getChannel().read(ByteBuffer.allocate(DRAINED_BYTES));
        return true;
      } catch (IOException e) {
        return false;
      }
    }
  }

  /** Resets the connection and drops any data that has not been sent. */
  void abort() {
    try {
      getChannel().setOption(StandardSocketOptions.SO_LINGER, 0);
    } catch (IOException e) {
      // The socket is already closed.
    }
    close();
  }

  @Override
  public void onClose(@Nullable Throwable cause) {
    synchronized (lock) {
      timeout.destroy();
      // A handler reads files, and an interrupt would close their channels.
      if (worker != null
          && !worker.equals(Thread.currentThread())
          && slot.activity() != Activity.SERVED) {
        worker.interrupt();
      }
    }
    // This comes last, because a waiting worker may hold the lock of Jetty's TLS layer.
    super.onClose(cause);
  }

  private void enterPhase(Phase next) {
    synchronized (lock) {
      phase = next;
      isResponding &= next != Phase.IDLE;
      isDismissed = false;
      switch (next) {
        case IDLE -> expireAfter(deadlines.idle());
        case HEAD -> expireAfter(deadlines.head());
        case LATE, CLOSING -> expireAfter(LINGER);
        case HANDLING -> timeout.cancel();
      }
    }
  }

  private void expireAfter(Duration time) {
    if (isOpen()) {
      timeout.schedule(time.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private void onDeadline() {
    synchronized (lock) {
      if (phase == Phase.HEAD && !connector.hasTls) {
        enterPhase(Phase.LATE);
        Thread.startVirtualThread(getFillInterest()::fillable);
      } else if (phase != Phase.HANDLING) {
        Thread.startVirtualThread(this::close);
      }
    }
  }

  /**
   * Runs {@code work}, and interrupts it if the connection closes meanwhile. The request of a
   * closed connection therefore does not keep waiting in a queue.
   */
  private void runInterruptibly(Work work) throws IOException {
    Thread outer;
    synchronized (lock) {
      if (!isOpen()) {
        throw new EOFException("the connection was closed");
      }
      outer = worker;
      worker = Thread.currentThread();
    }
    try {
      work.run();
    } finally {
      synchronized (lock) {
        worker = outer;
      }
      if (outer == null) {
        Thread.interrupted(); // the thread returns to Jetty
      }
    }
  }
}
