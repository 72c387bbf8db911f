package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.Signer;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.wire.Envelope;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.FrameRead;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Wanted;
import org.alphadelta.protocol.wire.WireMessage;

/**
 * One attacker's connections to the node under attack, with the attacker's address and keys.
 *
 * <p>The session counts the messages that the node has provably handled. Three things count as
 * proof: a response, a pong for a ping that followed the messages, or the node closing the
 * connection.
 */
final class AttackSession {
  /**
   * Rate limit per connection, so that the attackers leave CPU time for the nodes on this machine.
   */
  private static final long MAX_BYTES_PER_SECOND = 4 << 20;

  private static final int CONNECT_MILLIS = 5_000;

  private final Victim victim;
  private final Wanted wanted;
  private final Attacker attacker;
  private final CountDownLatch over;
  private final FloodBurst.Score score;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

  /** An attacker's source address and the keys that it presents in the handshake. */
  record Attacker(InetAddress from, KeyPair nodeKey, Optional<Signer> validator) {}

  AttackSession(
      Victim victim,
      Wanted wanted,
      Attacker attacker,
      CountDownLatch over,
      FloodBurst.Score score) {
    this.victim = victim;
    this.wanted = wanted;
    this.attacker = attacker;
    this.over = over;
    this.score = score;
  }

  Victim victim() {
    return victim;
  }

  boolean isActive() {
    return over.getCount() > 0;
  }

  /**
   * Waits for the given time. If the attack is stopped first, closes all connections and returns
   * early.
   */
  void pause(long millis) throws InterruptedException {
    boolean ended = over.await(millis, TimeUnit.MILLISECONDS);
    if (ended) {
      disconnect();
    }
  }

  /**
   * Waits after {@code bytes} bytes have been sent, so that the attacker stays within {@link
   * #MAX_BYTES_PER_SECOND}.
   */
  void throttle(long bytes) throws InterruptedException {
    pause(bytes * 1000 / MAX_BYTES_PER_SECOND);
  }

  /** Records that the attacked node has handled {@code count} more messages or connections. */
  void addHandledByVictim(long count) {
    score.handled().addAndGet(count);
  }

  /** Records whether the attacked node has defended itself, unless the flood has ended. */
  void recordDefenceOutcome(boolean held, String detail) {
    if (isActive()) {
      score.defences().add(new FloodBurst.Defence(victim.name(), held, detail));
    }
  }

  /** Creates a socket that is bound to an attacker's address. {@link #disconnect} closes it. */
  private Socket createSocket(InetAddress from) throws IOException {
    sockets.removeIf(Socket::isClosed);
    Socket socket = new Socket();
    sockets.add(socket);
    if (!isActive()) {
      disconnect();
      throw new IOException("the burst has ended");
    }
    if (victim.isLocal()) {
      socket.bind(new InetSocketAddress(from, 0));
    }
    return socket;
  }

  /** Opens a plain TCP connection to a port of the attacked node. */
  Socket connect(InetSocketAddress port) throws IOException {
    Socket socket = createSocket(attacker.from());
    socket.setTcpNoDelay(true);
    socket.connect(port, CONNECT_MILLIS);
    return socket;
  }

  /** Connects to the attacked node's peer port and completes the handshake. */
  WireClient handshake() throws IOException {
    return WireClient.dial(
        createSocket(attacker.from()),
        victim.p2p(),
        wanted,
        attacker.nodeKey(),
        attacker.validator());
  }

  /** Like {@link #handshake}, but as a node that the victim has never met. */
  WireClient handshakeWithNewKey() throws IOException {
    return WireClient.dial(
        createSocket(attacker.from()),
        victim.p2p(),
        wanted,
        KeyPair.generate(new SecureRandom()),
        attacker.validator());
  }

  /** Like {@link #handshake}, but from another address and without a validator key. */
  WireClient handshakeAsUntrusted(InetAddress from, KeyPair nodeKey, Wanted asked)
      throws IOException {
    return WireClient.dial(createSocket(from), victim.p2p(), asked, nodeKey, Optional.empty());
  }

  /**
   * Starts a thread that reads frames from the attacked node and responds to its pings. The thread
   * waits {@code pauseMillis} after each frame.
   *
   * <p>The thread also counts the messages that the node has handled. A frame of the {@code
   * awaited} kind counts as one message. A pong counts as a whole batch, because the attacker
   * follows each batch with a ping whose nonce is the batch size.
   */
  Thread startReader(WireClient connection, FrameKind awaited, long pauseMillis) {
    return Thread.ofPlatform()
        .daemon()
        .name("flood-reader")
        .start(() -> readUntilClosed(connection, awaited, pauseMillis));
  }

  private void readUntilClosed(WireClient connection, FrameKind awaited, long pauseMillis) {
    try {
      while (true) {
        onFrame(connection, awaited, connection.readFrame());
        pause(pauseMillis);
      }
    } catch (IOException disconnected) {
      connection.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  void onFrame(WireClient connection, FrameKind awaited, FrameRead.Whole frame) throws IOException {
    if (frame.kind() == awaited && awaited != FrameKind.PONG) {
      addHandledByVictim(1);
    }
    if (frame.kind() != FrameKind.PING && frame.kind() != FrameKind.PONG) {
      return;
    }
    if (Envelope.decode(frame.kind(), frame.content()) instanceof Decoded.Ok<WireMessage> ok) {
      if (ok.value() instanceof PeerMessage.Ping ping) {
        connection.send(new PeerMessage.Pong(ping.nonce()));
      } else if (ok.value() instanceof PeerMessage.Pong pong) {
        addHandledByVictim(pong.nonce());
      }
    }
  }

  /** Closes all connections. Threads that are reading or writing get an exception. */
  void disconnect() {
    for (Socket socket : sockets) {
      try {
        socket.close();
      } catch (IOException e) {
        throw new java.io.UncheckedIOException(e);
      }
      sockets.remove(socket);
    }
  }
}
