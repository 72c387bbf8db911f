package org.alphadelta.node.p2p;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.wire.Admission;
import org.alphadelta.protocol.wire.Envelope;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.FrameRead;
import org.alphadelta.protocol.wire.FrameReader;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.Handshake;
import org.alphadelta.protocol.wire.HandshakeMessage;
import org.alphadelta.protocol.wire.HandshakeResult;
import org.alphadelta.protocol.wire.HandshakeStep;
import org.alphadelta.protocol.wire.Hello;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Phase;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.Side;
import org.alphadelta.protocol.wire.Wanted;
import org.alphadelta.protocol.wire.WireMessage;

/** A peer that the test controls byte by byte. It connects from a chosen loopback address. */
public final class Dialer implements AutoCloseable {
  private static final int PATIENCE_MILLIS = (int) ListeningNode.PATIENCE.toMillis();

  public final KeyPair nodeKey = KeyPair.generate(new SecureRandom());
  private final Socket plain = new Socket();
  private final SSLSocket socket;
  private final FrameReader reader = new FrameReader();
  private Phase phase = Phase.DIALING;
  private Optional<Handshake> handshake = Optional.empty();
  private Optional<HandshakeResult> result = Optional.empty();

  private Dialer(String from, int port) throws IOException {
    NodeTls tls = NodeTls.of(nodeKey); // before the handshake timeout starts
    plain.setTcpNoDelay(true);
    plain.setSoTimeout(PATIENCE_MILLIS);
    plain.bind(new InetSocketAddress(from, 0));
    plain.connect(new InetSocketAddress("127.0.0.1", port), PATIENCE_MILLIS);
    this.socket = tls.clientSocket(plain);
  }

  /** Returns a peer with only a TCP connection. */
  static Dialer connected(String from, int port) throws IOException {
    return new Dialer(from, port);
  }

  /** Returns a peer that has completed TLS and sent no message. */
  public static Dialer encrypted(String from, int port) throws IOException {
    Dialer dialer = new Dialer(from, port);
    dialer.socket.startHandshake();
    return dialer;
  }

  /** Returns a peer that has completed the handshake, optionally as a validator. */
  public static Dialer established(String from, int port, Optional<KeyPair> validator)
      throws IOException {
    return established(from, port, validator, new Wanted.Pair(ListeningNode.PAIR.id()));
  }

  public static Dialer established(
      String from, int port, Optional<KeyPair> validator, Wanted wanted) throws IOException {
    Dialer dialer = encrypted(from, port);
    Handshake handshake = dialer.handshake(wanted);
    HandshakeStep step = handshake.begin();
    while (step instanceof HandshakeStep.Continue next) {
      for (HandshakeMessage message :
          WireClient.messagesWithProofs(handshake, step, validator.stream().toList())) {
        dialer.send(message);
      }
      step = handshake.onMessage(next.state(), (HandshakeMessage) dialer.read());
    }
    if (!(step instanceof HandshakeStep.Established done)) {
      throw new IOException("no connection: " + step);
    }
    dialer.result = Optional.of(done.result());
    dialer.handshake = Optional.of(handshake);
    dialer.phase = done.result().scope().phase();
    return dialer;
  }

  /** Returns the proof of a further validator key for this connection. */
  public PeerMessage.KeyProof proof(KeyPair key) {
    return handshake.orElseThrow().proveValidatorKey(result.orElseThrow().peer(), key);
  }

  public boolean verifies(PeerMessage.KeyProof proof) {
    return handshake.orElseThrow().isValidProof(result.orElseThrow().peer(), proof);
  }

  /** Returns the validator keys that the node has proven in the handshake. */
  public List<PublicKey> keysOfNode() {
    return result.orElseThrow().validatorKeys();
  }

  /** Sends only a hello. */
  public void greet(Wanted wanted) throws IOException {
    for (HandshakeMessage message : handshake(wanted).begin().send()) {
      send(message);
    }
  }

  private Handshake handshake(Wanted wanted) throws IOException {
    byte[] nonce = new byte[Hello.NONCE_BYTES];
    new SecureRandom().nextBytes(nonce);
    return new Handshake(
        Side.DIALER,
        new Hello(
            Hello.OLDEST_PROTOCOL,
            Hello.NEWEST_PROTOCOL,
            wanted,
            Bytes.of(nonce),
            nodeKey.publicKey(),
            Optional.empty(),
            Optional.empty(),
            "test"),
        nodeKey,
        NodeTls.peerKey(socket.getSession()),
        Ed25519.verifier(),
        nobody -> new Admission.Decision.Granted(Scope.FULL));
  }

  public void send(WireMessage message) throws IOException {
    write(Frames.encode(message).toArray());
  }

  public void write(byte... bytes) throws IOException {
    OutputStream out = socket.getOutputStream();
    out.write(bytes);
    out.flush();
  }

  /** Waits without sending anything until the node closes the connection, or fails. */
  void awaitPlainEnd() throws IOException {
    try {
      plain.getInputStream().readAllBytes();
    } catch (SocketException reset) {
      // A reset also means that the node has closed the connection.
    }
  }

  /** Updates the TLS keys in both directions (RFC 8446, 4.6.3). */
  void updateKeys() throws IOException {
    socket.startHandshake();
  }

  /** Closes the TCP output without a TLS close notification. */
  void endOutput() throws IOException {
    plain.shutdownOutput();
  }

  /** Writes bytes directly to the TCP socket. */
  void writePlain(byte... bytes) throws IOException {
    plain.getOutputStream().write(bytes);
  }

  /**
   * Sends a frame header and {@code sent} bytes of content. It writes small pieces, so that its own
   * buffers do not distort the heap measurement.
   */
  void begin(FrameKind kind, int length, int sent) throws IOException {
    int tag = kind.number() << 3 | 2;
    ByteBuffer head = ByteBuffer.allocate(6).putInt(length);
    if (kind.number() < 16) {
      head.put((byte) tag);
    } else {
      head.put((byte) (tag & 0x7F | 0x80)).put((byte) (tag >>> 7));
    }
    write(Arrays.copyOf(head.array(), head.position()));
    byte[] piece = new byte[16 * 1024];
    for (int left = sent; left > 0; left -= piece.length) {
      write(left < piece.length ? Arrays.copyOf(piece, left) : piece);
    }
  }

  /** Returns the next message, or fails if the connection closes. */
  public WireMessage read() throws IOException {
    byte[] chunk = new byte[16 * 1024];
    while (true) {
      if (reader.next(phase) instanceof FrameRead.Whole whole) {
        return Envelope.decode(whole.kind(), whole.content()).orThrow();
      }
      int count = socket.getInputStream().read(chunk);
      if (count < 0) {
        throw new EOFException("the other side hung up");
      }
      reader.feed(Bytes.of(Arrays.copyOf(chunk, count)));
    }
  }

  /** Reads until a message of this type has come. */
  public <M extends WireMessage> M read(Class<M> type) throws IOException {
    while (true) {
      WireMessage message = read();
      if (type.isInstance(message)) {
        return type.cast(message);
      }
    }
  }

  /** Reads until the other side hangs up; fails when it does not. */
  void readToTheEnd() throws IOException {
    try {
      while (true) {
        read();
      }
    } catch (java.net.SocketTimeoutException e) {
      throw e;
    } catch (IOException hungUp) {
      // the expected outcome
    }
  }

  @Override
  public void close() throws IOException {
    plain.close();
  }
}
