package org.alphadelta.harness;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.protocol.wire.Admission;
import org.alphadelta.protocol.wire.Envelope;
import org.alphadelta.protocol.wire.FrameRead;
import org.alphadelta.protocol.wire.FrameReader;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.Handshake;
import org.alphadelta.protocol.wire.HandshakeMessage;
import org.alphadelta.protocol.wire.HandshakeResult;
import org.alphadelta.protocol.wire.HandshakeState;
import org.alphadelta.protocol.wire.HandshakeStep;
import org.alphadelta.protocol.wire.Hello;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Phase;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.Side;
import org.alphadelta.protocol.wire.Wanted;
import org.alphadelta.protocol.wire.WireMessage;

/**
 * A peer connection to a node over a blocking socket. One thread may read, and any thread may
 * write.
 */
public final class WireClient implements AutoCloseable {
  private static final int CONNECT_MILLIS = 5_000;
  private static final int HANDSHAKE_MILLIS = 20_000;
  private static final int CHUNK = 16 * 1024;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Socket plain;
  private final SSLSocket socket;
  private final OutputStream out;
  private final FrameReader reader = new FrameReader();
  private final byte[] chunk = new byte[CHUNK];
  private Phase phase;
  private Optional<HandshakeResult> result = Optional.empty();

  private WireClient(Socket plain, SSLSocket socket, Phase phase) throws IOException {
    this.phase = phase;
    this.plain = plain;
    this.socket = socket;
    this.out = socket.getOutputStream();
  }

  /**
   * Connects to a node's peer port on this machine and performs the handshake. If a validator key
   * is given, the client authenticates as that validator.
   *
   * @throws IOException if the port is closed or the node rejects the handshake
   */
  public static WireClient dial(
      int port, GenesisPairId pair, KeyPair nodeKey, Optional<Signer> validator)
      throws IOException {
    InetSocketAddress to = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    return dial(new Socket(), to, new Wanted.Pair(pair), nodeKey, validator);
  }

  /** Connects the given socket to a peer port on any machine and performs the handshake. */
  public static WireClient dial(
      Socket plain,
      InetSocketAddress to,
      Wanted wanted,
      KeyPair nodeKey,
      Optional<Signer> validator)
      throws IOException {
    try {
      plain.setTcpNoDelay(true);
      plain.connect(to, CONNECT_MILLIS);
      plain.setSoTimeout(HANDSHAKE_MILLIS);
      SSLSocket socket = NodeTls.of(nodeKey).clientSocket(plain);
      socket.startHandshake();
      WireClient client = new WireClient(plain, socket, Phase.DIALING);
      client.performHandshake(Side.DIALER, wanted, nodeKey, validator);
      plain.setSoTimeout(0);
      return client;
    } catch (IOException | RuntimeException e) {
      plain.close();
      throw e;
    }
  }

  /**
   * Accepts a connection from a node and performs the listener's side of the handshake. A node that
   * already has a genesis gets full access, and any other node may only fetch the genesis.
   *
   * @throws IOException if the node rejects the handshake or disconnects
   */
  public static WireClient accept(Socket plain, Wanted network, KeyPair nodeKey, NodeTls tls)
      throws IOException {
    return accept(plain, network, nodeKey, tls, Optional.empty());
  }

  /** Accepts a connection, as a validator if a key is given. */
  public static WireClient accept(
      Socket plain, Wanted network, KeyPair nodeKey, NodeTls tls, Optional<Signer> validator)
      throws IOException {
    try {
      plain.setTcpNoDelay(true);
      plain.setSoTimeout(HANDSHAKE_MILLIS);
      SSLSocket socket = tls.serverSocket(plain);
      socket.startHandshake();
      WireClient client = new WireClient(plain, socket, Phase.ACCEPTING);
      client.performHandshake(Side.LISTENER, network, nodeKey, validator);
      plain.setSoTimeout(0);
      return client;
    } catch (IOException | RuntimeException e) {
      plain.close();
      throw e;
    }
  }

  private void performHandshake(
      Side side, Wanted wanted, KeyPair nodeKey, Optional<Signer> validator) throws IOException {
    PublicKey there = NodeTls.peerKey(socket.getSession());
    byte[] nonce = new byte[Hello.NONCE_BYTES];
    RANDOM.nextBytes(nonce);
    Hello hello =
        new Hello(
            Hello.OLDEST_PROTOCOL,
            Hello.NEWEST_PROTOCOL,
            wanted,
            Bytes.of(nonce),
            nodeKey.publicKey(),
            Optional.empty(),
            Optional.empty(),
            "adn chaos");
    Handshake handshake =
        new Handshake(
            side,
            hello,
            nodeKey,
            there,
            Ed25519.verifier(),
            dialer ->
                new Admission.Decision.Granted(
                    dialer.wanted().pairId().isPresent() ? Scope.FULL : Scope.BOOTSTRAP));
    HandshakeStep step = handshake.begin();
    while (true) {
      for (HandshakeMessage message :
          messagesWithProofs(handshake, step, validator.stream().toList())) {
        write(Frames.encode(message).toArray());
      }
      switch (step) {
        case HandshakeStep.Established done -> {
          phase = done.result().scope().phase();
          result = Optional.of(done.result());
          return;
        }
        case HandshakeStep.Failed failed ->
            throw new IOException("the handshake failed: " + failed.rejection().sentence());
        case HandshakeStep.Continue next ->
            step = handshake.onMessage(next.state(), readHandshakeMessage(next.state()));
      }
    }
  }

  /** Returns the messages that a handshake step sends, with these validator keys in its proof. */
  public static List<HandshakeMessage> messagesWithProofs(
      Handshake handshake, HandshakeStep step, List<? extends Signer> keys) {
    if (!(step instanceof HandshakeStep.Continue(HandshakeState state, var send))) {
      return step.send();
    }
    return send.stream()
        .map(
            message ->
                message instanceof HandshakeMessage.Proof proof
                    ? new HandshakeMessage.Proof(
                        proof.node(),
                        keys.stream()
                            .map(
                                key ->
                                    handshake.proveValidatorKey(
                                        state.peerHello().orElseThrow(), key))
                            .toList(),
                        false)
                    : message)
        .toList();
  }

  /** Returns what the other side has proven about itself. */
  public HandshakeResult handshakeResult() {
    return result.orElseThrow();
  }

  private HandshakeMessage readHandshakeMessage(HandshakeState state) throws IOException {
    if (read() instanceof HandshakeMessage message) {
      return message;
    }
    throw new IOException(
        "unexpected message during the handshake; expected " + state.expectedKind());
  }

  /** Returns the peer's next message. A ping is answered before it is returned. */
  public PeerMessage next() throws IOException {
    while (true) {
      if (read() instanceof PeerMessage message) {
        if (message instanceof PeerMessage.Ping ping) {
          send(new PeerMessage.Pong(ping.nonce()));
        }
        return message;
      }
    }
  }

  private WireMessage read() throws IOException {
    FrameRead.Whole frame = readFrame();
    return switch (Envelope.decode(frame.kind(), frame.content())) {
      case Decoded.Ok<WireMessage> ok -> ok.value();
      case Decoded.Malformed<WireMessage> bad -> throw new IOException(bad.rejection().sentence());
    };
  }

  /** Returns the next frame without decoding it. */
  public FrameRead.Whole readFrame() throws IOException {
    while (true) {
      switch (reader.next(phase)) {
        case FrameRead.Whole whole -> {
          return whole;
        }
        case FrameRead.Broken broken -> throw new IOException(broken.rejection().sentence());
        case FrameRead.NeedsMore more -> fillBuffer();
      }
    }
  }

  private void fillBuffer() throws IOException {
    int count = socket.getInputStream().read(chunk);
    if (count < 0) {
      throw new EOFException("the peer closed the connection");
    }
    reader.feed(Bytes.of(Arrays.copyOf(chunk, count)));
  }

  public void send(PeerMessage message) throws IOException {
    write(Frames.encode(message).toArray());
  }

  /** Writes raw bytes, which need not be valid. Blocks while the peer does not read. */
  public synchronized void write(byte[] bytes) throws IOException {
    out.write(bytes);
    out.flush();
  }

  /** Closes the connection; a blocked reader or writer fails. */
  @Override
  public void close() {
    try {
      plain.close();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
