package org.alphadelta.signer.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocket;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.core.log.LogCode;
import org.jspecify.annotations.Nullable;

/**
 * The port that the remote signer dials. Only a connection that proves the pinned link key is
 * passed on, so an outsider cannot disturb an open connection.
 *
 * <p>Nor can outsiders fill the port. A new connection is always accepted. It displaces the oldest
 * handshake of the address that has the most, sparing the address that the signer last came from.
 */
final class SignerPort implements AutoCloseable {
  /** The most handshakes in progress. */
  static final int MAX_HANDSHAKES = 128;

  /** The signer's last address may have this many handshakes before it is treated like others. */
  private static final int SPARED_HANDSHAKES = 4;

  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration ACCEPT_PAUSE = Duration.ofMillis(50);

  /** Receives the signer's connections. It must close them, and must not block for long. */
  interface Listener {
    /** Closing {@code plain} ends the connection at once, whereas TLS may wait to say goodbye. */
    void onConnected(SSLSocket secure, Socket plain) throws IOException;
  }

  private final ServerSocket server = new ServerSocket();
  private final NodeTls tls;
  private final PublicKey linkKey;
  private final Listener listener;

  /** Oldest first. Guarded by {@code this}. */
  private final List<Socket> handshakes = new ArrayList<>();

  private volatile @Nullable InetAddress lastSigner;

  SignerPort(NodeTls tls, PublicKey linkKey, Listener listener) throws IOException {
    this.tls = tls;
    this.linkKey = linkKey;
    this.listener = listener;
  }

  void open(InetSocketAddress address) throws IOException {
    server.setReuseAddress(true);
    server.bind(address, MAX_HANDSHAKES);
    Thread.ofPlatform().daemon().name("signer-port").start(this::runAcceptLoop);
  }

  int port() {
    return server.getLocalPort();
  }

  private void runAcceptLoop() {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        addHandshakeEvictingIfFull(socket);
        Thread.ofVirtual().name("signer-handshake").start(() -> authenticate(socket));
      } catch (IOException closedOrOutOfDescriptors) {
        LockSupport.parkNanos(ACCEPT_PAUSE.toNanos());
      }
    }
  }

  private synchronized void addHandshakeEvictingIfFull(Socket socket) {
    if (handshakes.size() == MAX_HANDSHAKES) {
      Map<InetAddress, Long> counts =
          handshakes.stream()
              .collect(Collectors.groupingBy(Socket::getInetAddress, Collectors.counting()));
      counts.computeIfPresent(lastSigner, (address, count) -> count - SPARED_HANDSHAKES);
      Socket oldest =
          handshakes.stream()
              .max(Comparator.comparing(one -> counts.getOrDefault(one.getInetAddress(), 0L)))
              .orElseThrow();
      handshakes.remove(oldest);
      closeQuietly(oldest);
    }
    handshakes.add(socket);
  }

  private synchronized void removeHandshake(Socket socket) {
    handshakes.remove(socket);
  }

  private void authenticate(Socket socket) {
    try {
      socket.setSoTimeout((int) HANDSHAKE_TIMEOUT.toMillis());
      socket.setTcpNoDelay(true);
      SSLSocket secure = tls.serverSocket(socket);
      secure.startHandshake();
      PublicKey found = NodeTls.peerKey(secure.getSession());
      if (found.equals(linkKey) && !server.isClosed()) {
        removeHandshake(socket);
        lastSigner = socket.getInetAddress();
        listener.onConnected(secure, socket);
        return;
      }
      LogCode.SIGNER_REJECTED.log(
          "{} has the link key {}, but adn.signer.link-key is {}",
          socket.getInetAddress().getHostAddress(),
          found.hex(),
          linkKey.hex());
    } catch (IOException failed) {
      // Scanners and floods end here. A real signer logs its own reason.
    } finally {
      removeHandshake(socket);
    }
    closeQuietly(socket);
  }

  static void closeQuietly(AutoCloseable socket) {
    try {
      socket.close();
    } catch (Exception alreadyBroken) {
      // Nothing is left to release.
    }
  }

  @Override
  public synchronized void close() {
    closeQuietly(server);
    handshakes.forEach(SignerPort::closeQuietly);
  }
}
