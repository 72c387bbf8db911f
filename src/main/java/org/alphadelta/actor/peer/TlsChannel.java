package org.alphadelta.actor.peer;

import akka.util.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.alphadelta.core.PublicKey;
import org.alphadelta.crypto.NodeTls;

/**
 * The JDK's TLS over a channel that never blocks, one record at a time. It has three buffers of one
 * record each, and keeps from the engine what would make that grow or work for nothing. One thread
 * at a time.
 */
final class TlsChannel {
  /** A record that came in: its bytes on the wire, and its content, which may be empty. */
  record Decrypted(int wireBytes, ByteString content) {}

  /** The other side has sent more messages of TLS itself than any handshake has. */
  static final class Flooded extends SSLException {
    private static final long serialVersionUID = 1L;

    private Flooded(int bytes) {
      super(
          "found "
              + bytes
              + " bytes of TLS without content, expected at most "
              + MOST_OF_TLS_BYTES);
    }
  }

  /** A record with an update of keys or an alert, padded; {@link TlsRecords} has its price. */
  private static final int SHORT_RECORD_BYTES = 64;

  /**
   * Longer records without content, together: a handshake and its tickets take less than half. The
   * JDK keeps every ticket, and derives keys for each of three thousand updates in one record.
   */
  static final int MOST_OF_TLS_BYTES = 6 * 1024;

  private final SocketChannel channel;
  private final SSLEngine engine;

  /** Between two calls each buffer is ready to be read from. */
  private final ByteBuffer in;

  private final ByteBuffer out;
  private final ByteBuffer content;
  private ByteBuffer unsent = ByteBuffer.allocate(0);
  private Optional<PublicKey> peerKey = Optional.empty();
  private boolean hungUp;
  private int ofTlsBytes;

  TlsChannel(SocketChannel channel, SSLEngine engine) throws SSLException {
    this.channel = channel;
    this.engine = engine;
    this.in = ByteBuffer.allocate(engine.getSession().getPacketBufferSize()).flip();
    this.out = ByteBuffer.allocate(engine.getSession().getPacketBufferSize()).flip();
    this.content = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
    engine.beginHandshake();
  }

  /** The key that the other side has proven; empty until the handshake of TLS is over. */
  Optional<PublicKey> peerKey() {
    return peerKey;
  }

  /** Takes bytes for {@link #flush}; only while {@link #isFlushed}. */
  void write(ByteString bytes) {
    unsent = ByteBuffer.wrap(bytes.toArrayUnsafe());
  }

  /** Whether the socket has taken everything. */
  boolean isFlushed() {
    return !out.hasRemaining() && !unsent.hasRemaining();
  }

  /** Whether the socket has refused bytes. */
  boolean awaitsSocket() {
    return out.hasRemaining();
  }

  /** Writes as much as the socket takes: what TLS has to say, and after its handshake content. */
  void flush() throws IOException {
    while (!out.hasRemaining() || (channel.write(out) > 0 && !out.hasRemaining())) {
      boolean due =
          engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP
              || (peerKey.isPresent() && unsent.hasRemaining());
      if (!due || !encrypt()) {
        return;
      }
    }
  }

  private boolean encrypt() throws SSLException {
    SSLEngineResult result;
    try {
      result = engine.wrap(unsent, out.clear());
    } catch (RuntimeException e) {
      throw new SSLException(e);
    } finally {
      out.flip();
    }
    follow(result);
    return result.bytesProduced() > 0;
  }

  /** Whether {@link #fill} has room and the other side may still send. */
  boolean canFill() {
    return !hungUp && in.remaining() < in.capacity();
  }

  /** Reads what the socket has, as far as there is room. */
  void fill() throws IOException {
    try {
      hungUp |= channel.read(in.compact()) < 0;
    } finally {
      in.flip();
    }
  }

  /** Whether the other side will send no more than is here. */
  boolean hasHungUp() {
    return hungUp;
  }

  /** The next record; empty while it is not whole, or TLS has something to send first. */
  Optional<Decrypted> next() throws SSLException {
    // The engine would go on, and queue an answer to each update of keys for a peer that reads
    // none.
    boolean owes = awaitsSocket() && engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP;
    if (!in.hasRemaining() || engine.isInboundDone() || owes) {
      return Optional.empty();
    }
    SSLEngineResult result = decrypt();
    if (result.bytesProduced() == 0 && result.bytesConsumed() > SHORT_RECORD_BYTES) {
      ofTlsBytes += result.bytesConsumed();
      if (ofTlsBytes > MOST_OF_TLS_BYTES) {
        throw new Flooded(ofTlsBytes);
      }
    }
    follow(result);
    hungUp |= result.getStatus() == Status.CLOSED;
    if (result.getStatus() == Status.BUFFER_UNDERFLOW && in.remaining() == in.capacity()) {
      throw tooLong();
    }
    return result.bytesConsumed() == 0
        ? Optional.empty()
        : Optional.of(
            new Decrypted(result.bytesConsumed(), ByteString.fromByteBuffer(content.flip())));
  }

  /** Some JDKs pass on unchanged what the parser of a certificate throws. */
  private SSLEngineResult decrypt() throws SSLException {
    try {
      return engine.unwrap(in, content.clear());
    } catch (RuntimeException e) {
      throw new SSLException(e);
    }
  }

  private void follow(SSLEngineResult result) throws SSLException {
    if (result.getStatus() == Status.BUFFER_OVERFLOW) {
      throw tooLong(); // the JDK would grow its buffers for a sender that breaks RFC 8446, 5.2
    }
    if (result.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
      for (Runnable task; (task = engine.getDelegatedTask()) != null; ) {
        task.run();
      }
    } else if (result.getHandshakeStatus() == HandshakeStatus.FINISHED && peerKey.isEmpty()) {
      peerKey = Optional.of(NodeTls.peerKey(engine.getSession()));
    }
  }

  private SSLException tooLong() {
    return new SSLException("a record of more than " + in.capacity() + " bytes");
  }

  /** Tells the other side that this is the end, or why, if the socket takes that at once. */
  void sayClosed() {
    try {
      unsent = ByteBuffer.allocate(0);
      engine.closeOutbound();
      flush();
    } catch (IOException e) {
      // It learns of the end from its socket.
    }
  }
}
