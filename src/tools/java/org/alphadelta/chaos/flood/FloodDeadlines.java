package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.wire.FrameKind;

/**
 * Attacks that a node must end by closing the connection. Each one records whether the node did.
 * The limits are several times the node's own, so that a busy machine does not exceed them.
 */
final class FloodDeadlines {
  private static final int CLAIMED_BYTES = 1 << 30;
  private static final int PIECE = 64 * 1024;

  /** Far more than the buffers of two sockets hold. */
  private static final int MAX_PIECES = 1_024;

  private static final long DRIP_MILLIS = 50;

  /** Two minutes of drips. A node waits 30 s for a whole frame. */
  private static final int MAX_DRIPS = 2_400;

  /** A node waits 10 s for a handshake. */
  private static final int HANDSHAKE_MILLIS = 60_000;

  private FloodDeadlines() {}

  /**
   * Returns an attack that announces a frame of 1 GiB, of each kind in turn, and starts to send it.
   */
  static FloodAttack oversizedFrames() {
    AtomicInteger cursor = new AtomicInteger();
    FrameKind[] kinds = FrameKind.values();
    byte[] piece = new byte[PIECE];
    return session -> {
      FrameKind kind = kinds[Math.floorMod(cursor.getAndIncrement(), kinds.length)];
      try (WireClient connection = session.handshake()) {
        connection.write(FloodConnections.encodeFrameHeader(kind, CLAIMED_BYTES));
        session.addHandledByVictim(1);
        runAndRecordWhetherClosed(
            session,
            "a frame that claims 1 GiB",
            () -> {
              for (int i = 0; i < MAX_PIECES; i++) {
                connection.write(piece);
                session.throttle(PIECE);
              }
            });
      }
    };
  }

  /** Returns an attack that begins a frame of a permitted size, and sends it a byte at a time. */
  static FloodAttack endlessFrames() {
    return session -> {
      try (WireClient connection = session.handshake()) {
        connection.write(
            FloodConnections.encodeFrameHeader(
                FrameKind.TRANSACTIONS, FrameKind.TRANSACTIONS.maxBytes()));
        session.addHandledByVictim(1);
        runAndRecordWhetherClosed(
            session,
            "a frame that never ends",
            () -> {
              for (int i = 0; i < MAX_DRIPS; i++) {
                connection.write(new byte[1]);
                session.pause(DRIP_MILLIS);
              }
            });
      }
    };
  }

  /** Returns an attack that sends half of a TLS ClientHello and waits. */
  static FloodAttack unfinishedHandshakes(KeyPair key) {
    byte[] hello = FloodConnections.clientHello(key);
    return session -> {
      try (Socket socket = session.connect(session.victim().p2p())) {
        socket.setSoTimeout(HANDSHAKE_MILLIS);
        socket.getOutputStream().write(hello, 0, hello.length / 2);
        session.addHandledByVictim(1);
        runAndRecordWhetherClosed(session, "a handshake that never ends", () -> awaitClose(socket));
      }
    };
  }

  private static void awaitClose(Socket socket) throws IOException {
    try {
      socket.getInputStream().skipNBytes(PIECE);
    } catch (SocketTimeoutException stillOpen) {
      // The caller takes a normal return as a connection that is still open.
    }
  }

  /** The rest of an attack. It throws if the connection closes, and returns if it stays open. */
  private interface Abuse {
    void run() throws IOException, InterruptedException;
  }

  private static void runAndRecordWhetherClosed(AttackSession session, String what, Abuse abuse)
      throws IOException, InterruptedException {
    try {
      abuse.run();
    } catch (IOException closed) {
      session.recordDefenceOutcome(true, "closed a connection with " + what);
      throw closed;
    }
    session.recordDefenceOutcome(false, "kept a connection with " + what + " open");
  }
}
