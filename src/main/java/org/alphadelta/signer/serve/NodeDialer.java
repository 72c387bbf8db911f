package org.alphadelta.signer.serve;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.net.ssl.SSLSocket;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.signer.SignerConnection;

/** Keeps the signer connected to one node, whose key is pinned. */
public final class NodeDialer implements AutoCloseable {
  /**
   * The pause before the next attempt. It is short, because the validator misses blocks meanwhile.
   */
  private static final Duration REDIAL = Duration.ofMillis(50);

  /** The pause after a node has answered, but one side has not accepted the other. */
  private static final Duration REDIAL_AFTER_REJECTION = Duration.ofSeconds(1);

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  /** A node's key, and the address on which it listens for its signer. */
  public record Node(PublicKey key, ListenAddress address) {}

  private final Node node;
  private final KeyPair linkKey;
  private final NodeTls tls;
  private final SigningService service;
  private final Consumer<Exception> onFailure;
  private final Thread thread;
  private volatile boolean isClosed;
  private volatile boolean wasAccepted;
  private volatile Socket socket = new Socket();

  /** The last problem that was logged, so that each outage takes one line. */
  private String problem = "";

  /**
   * Prepares a dialer.
   *
   * @param onFailure receives a failure of the disk, after which the signer must stop
   */
  public NodeDialer(
      Node node, KeyPair linkKey, SigningService service, Consumer<Exception> onFailure) {
    this.node = node;
    this.linkKey = linkKey;
    this.tls = NodeTls.of(linkKey);
    this.service = service;
    this.onFailure = onFailure;
    this.thread = Thread.ofPlatform().daemon().name("signer-dial").unstarted(this::runDialLoop);
  }

  public void start() {
    thread.start();
  }

  private void runDialLoop() {
    try {
      while (!isClosed) {
        wasAccepted = false;
        String reason = connectAndServe();
        if (!isClosed && (wasAccepted || !reason.equals(problem))) {
          LogCode.SIGNER_NODE_AWAY.log(
              "no connection to the node at {}: {}", node.address(), reason);
        }
        problem = reason;
        LockSupport.parkNanos(
            (socket.isConnected() && !wasAccepted ? REDIAL_AFTER_REJECTION : REDIAL).toNanos());
      }
    } catch (InterruptedException | RuntimeException failure) {
      onFailure.accept(failure);
    }
  }

  /** Connects and serves, and returns why that has ended. */
  private String connectAndServe() throws InterruptedException {
    try (Socket plain = new Socket()) {
      socket = plain;
      if (isClosed) {
        return "the signer is stopping";
      }
      plain.connect(
          new InetSocketAddress(node.address().host(), node.address().port()),
          (int) CONNECT_TIMEOUT.toMillis());
      SSLSocket secure = tls.clientSocket(plain);
      SignerConnection connection = new SignerConnection(secure, plain);
      secure.startHandshake();
      PublicKey found = NodeTls.peerKey(secure.getSession());
      if (!found.equals(node.key())) {
        return lenientFormat(
            "found the node key %s, expected %s as in --node", found.hex(), node.key().hex());
      }
      IOException reason = new NodeSession(connection, service, onFailure, this::onAccepted).run();
      return wasAccepted
          ? describe(reason)
          : "it does not accept this signer. See its log, and check that its adn.signer.link-key is "
              + linkKey.publicKey().hex();
    } catch (IOException failed) {
      return describe(failed);
    }
  }

  private void onAccepted() {
    wasAccepted = true;
    LogCode.SIGNER_NODE_CONNECTED.log("serving the node at {}", node.address());
  }

  private static String describe(IOException failure) {
    return failure instanceof EOFException
        ? "the node has closed it"
        : String.valueOf(failure.getMessage());
  }

  /** Ends the connection, and waits until its last request has been handled. */
  @Override
  public void close() throws IOException {
    isClosed = true;
    socket.close();
    LockSupport.unpark(thread);
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
