package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.WireClient;
import org.alphadelta.wire.Envelope;
import org.alphadelta.wire.FrameKind;
import org.alphadelta.wire.FrameRead;
import org.alphadelta.wire.PeerMessage;
import org.alphadelta.wire.WireMessage;

/**
 * One attacker at one victim: its address, its keys and its open sockets. It counts what the victim
 * has handled, as the victim itself shows: an answer, a pong to a ping sent behind, or a refusal.
 */
final class AttackSession {
  /** Pace of one connection, so that attackers leave the processors to the network. */
  private static final long MOST_BYTES_PER_SECOND = 4 << 20;

  private static final int CONNECT_MILLIS = 5_000;

  private final LiveMember victim;
  private final GenesisPairId pair;
  private final InetAddress from;
  private final KeyPair nodeKey;
  private final Optional<Signer> validator;
  private final CountDownLatch over;
  private final AtomicLong handled;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

  /** The address from which an attacker dials, and the keys that it proves. */
  record Attacker(InetAddress from, KeyPair nodeKey, Optional<Signer> validator) {}

  AttackSession(
      LiveMember victim,
      GenesisPairId pair,
      Attacker attacker,
      CountDownLatch over,
      AtomicLong handled) {
    this.victim = victim;
    this.pair = pair;
    this.from = attacker.from();
    this.nodeKey = attacker.nodeKey();
    this.validator = attacker.validator();
    this.over = over;
    this.handled = handled;
  }

  LiveMember victim() {
    return victim;
  }

  boolean goesOn() {
    return over.getCount() > 0;
  }

  /** Returns after this time, or when the burst ends. */
  void pause(long millis) throws InterruptedException {
    boolean ended = over.await(millis, TimeUnit.MILLISECONDS);
    if (ended) {
      hangUp();
    }
  }

  /** Waits as long as the stated pace asks after so many bytes. */
  void pace(long bytes) throws InterruptedException {
    pause(bytes * 1000 / MOST_BYTES_PER_SECOND);
  }

  /** The victim has handled so many messages, bytes or connections. */
  void handled(long count) {
    handled.addAndGet(count);
  }

  /** A new socket, bound to this attacker's address; it is closed with the visit. */
  private Socket socket() throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    if (!goesOn()) {
      hangUp();
      throw new IOException("the burst is over");
    }
    socket.bind(new InetSocketAddress(from, 0));
    return socket;
  }

  /** A TCP connection to a port of the victim. */
  Socket connect(int port) throws IOException {
    Socket socket = socket();
    socket.setTcpNoDelay(true);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_MILLIS);
    return socket;
  }

  /** A connection to the victim after the whole handshake. */
  WireClient shake() throws IOException {
    return WireClient.dial(socket(), victim.p2pPort(), pair, nodeKey, validator);
  }

  /**
   * Reads what the victim sends, with a pause after each frame, and answers its pings. Frames of
   * the awaited kind count as one handled message, pongs as the number in them.
   */
  Thread listen(WireClient line, FrameKind awaited, long pauseMillis) {
    Thread reader =
        new Thread(
            () -> {
              try {
                while (true) {
                  heard(line, awaited, line.frame());
                  pause(pauseMillis);
                }
              } catch (IOException hungUp) {
                line.close();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            },
            "flood-reader");
    reader.setDaemon(true);
    reader.start();
    return reader;
  }

  private void heard(WireClient line, FrameKind awaited, FrameRead.Whole frame) throws IOException {
    if (frame.kind() == awaited && awaited != FrameKind.PONG) {
      handled(1);
    }
    if (frame.kind() != FrameKind.PING && frame.kind() != FrameKind.PONG) {
      return;
    }
    if (Envelope.decode(frame.kind(), frame.content()) instanceof Decoded.Ok<WireMessage> ok) {
      if (ok.value() instanceof PeerMessage.Ping ping) {
        line.send(new PeerMessage.Pong(ping.nonce()));
      } else if (ok.value() instanceof PeerMessage.Pong pong) {
        handled(pong.nonce());
      }
    }
  }

  /** Closes all connections; whoever reads or writes on one fails. */
  void hangUp() {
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
