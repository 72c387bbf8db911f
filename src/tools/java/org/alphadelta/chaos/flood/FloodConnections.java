package org.alphadelta.chaos.flood;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.crypto.NodeTls;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.WireClient;
import org.alphadelta.wire.FrameKind;
import org.alphadelta.wire.PeerMessage;

/** Attacks on places, handshakes and time-outs: little is sent, much is held. */
final class FloodConnections {
  private static final int PIECE = 64 * 1024;
  private static final int ANSWER_MILLIS = 10_000;
  private static final long DRIP_MILLIS = 50;
  private static final int PIPELINED = 100;
  private static final List<String> ROUTES =
      List.of(
          "/readyz",
          "/metrics",
          "/network/genesis",
          "/network/alpha/block/latest",
          "/v1/journal/streams/genesis/events",
          "/none");

  private FloodConnections() {}

  /**
   * All of a frame but its last byte, which never comes; the kinds take turns. Handled: frames that
   * the victim holds, or refused.
   */
  static FloodAttack unfinishedFrames(FrameKind... kinds) {
    AtomicInteger turn = new AtomicInteger();
    return visit -> {
      FrameKind kind = kinds[Math.floorMod(turn.getAndIncrement(), kinds.length)];
      try (WireClient line = visit.shake()) {
        Thread reader = visit.listen(line, FrameKind.PONG, 0);
        line.write(head(kind));
        byte[] piece = new byte[PIECE];
        try {
          for (int left = kind.cap() - 3; left > 0 && visit.goesOn(); left -= PIECE) {
            line.write(left < PIECE ? new byte[left] : piece);
          }
          visit.handled(1);
          while (visit.goesOn() && reader.isAlive()) {
            visit.pause(DRIP_MILLIS);
          }
        } catch (IOException refused) {
          visit.handled(visit.goesOn() ? 1 : 0);
          throw refused;
        }
      }
    };
  }

  /** The longest length that the kind allows, and its tag. */
  private static byte[] head(FrameKind kind) {
    int tag = kind.number() << 3 | 2;
    ByteBuffer head = ByteBuffer.allocate(6).putInt(kind.cap());
    return tag < 0x80
        ? Arrays.copyOf(head.put((byte) tag).array(), 5)
        : head.put((byte) (tag | 0x80)).put((byte) (tag >> 7)).array();
  }

  /** Holds a place, and is never silent. Handled: connections with a place. */
  static FloodAttack idlePlaces() {
    return visit -> {
      try (WireClient line = visit.shake()) {
        visit.handled(1);
        while (visit.goesOn()) {
          line.next(); // answers pings, and fails once the victim has hung up
        }
      }
    };
  }

  /** Connects, greets, leaves, and comes again. Handled: handshakes. */
  static FloodAttack reconnecting() {
    return visit -> {
      try (WireClient line = visit.shake()) {
        line.send(new PeerMessage.Ping(1));
        visit.handled(1);
      }
    };
  }

  /**
   * The same first message of TLS again and again: the victim makes a key and a signature, the
   * attacker nothing. Handled: answers.
   */
  static FloodAttack handshakes(KeyPair key) {
    byte[] hello = clientHello(key);
    return visit -> {
      try (Socket socket = visit.connect(visit.victim().p2pPort())) {
        socket.setSoTimeout(ANSWER_MILLIS);
        socket.getOutputStream().write(hello);
        if (socket.getInputStream().read() >= 0) {
          visit.handled(1);
        }
      }
    };
  }

  private static byte[] clientHello(KeyPair key) {
    SSLEngine engine = NodeTls.of(key).clientEngine();
    ByteBuffer out = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    try {
      engine.wrap(ByteBuffer.allocate(0), out);
    } catch (SSLException e) {
      throw new IllegalStateException("a client can always greet", e);
    }
    byte[] hello = new byte[out.flip().remaining()];
    out.get(hello);
    return hello;
  }

  /** A frame of which a byte comes now and then. Handled: bytes, while the connection lives. */
  static FloodAttack byteAtATime() {
    return singleBytes(1);
  }

  /** The same, several times as fast as all strangers together may. Handled: frames. */
  static FloodAttack tinyRecords() {
    return singleBytes(50);
  }

  private static FloodAttack singleBytes(int betweenPauses) {
    byte[] frame = FloodBatch.of(List.of(new PeerMessage.Ping(1))).next();
    return visit -> {
      try (WireClient line = visit.shake()) {
        visit.listen(line, FrameKind.PONG, 0);
        for (int i = 0; visit.goesOn(); i++) {
          line.write(new byte[] {frame[i % frame.length]});
          if (i % betweenPauses == 0) {
            visit.pause(DRIP_MILLIS);
          }
        }
      }
    };
  }

  /**
   * Asks once, to show that it has a place, then writes a head that never ends. Handled: first
   * answers.
   */
  static FloodAttack slowRequests(ToIntFunction<LiveMember> port) {
    return visit -> {
      try (Socket socket = visit.connect(port.applyAsInt(visit.victim()))) {
        socket.setSoTimeout(ANSWER_MILLIS);
        OutputStream out = socket.getOutputStream();
        InputStream in = socket.getInputStream();
        out.write(ascii("GET /livez HTTP/1.1\r\nHost: node\r\n\r\n"));
        if (in.read() < 0) {
          throw new IOException("no place");
        }
        visit.handled(1);
        out.write(ascii("GET /livez HTTP/1.1\r\nHost: node\r\nX-Slow: "));
        while (visit.goesOn()) {
          out.write('x');
          visit.pause(DRIP_MILLIS);
        }
      }
    };
  }

  /** Many requests at once, of one route after the other. Handled: answers. */
  static FloodAttack requests() {
    AtomicInteger turn = new AtomicInteger();
    return visit -> {
      String get = "GET " + ROUTES.get(Math.floorMod(turn.getAndIncrement(), ROUTES.size()));
      try (Socket socket = visit.connect(visit.victim().restPort())) {
        String kept = get + " HTTP/1.1\r\nHost: node\r\n\r\n";
        socket.getOutputStream().write(ascii(kept.repeat(PIPELINED) + get + " HTTP/1.0\r\n\r\n"));
        BufferedReader in =
            new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
          visit.handled(line.startsWith("Content-Length:") ? 1 : 0);
        }
      }
    };
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
