package org.alphadelta.node.p2p.socket;

import akka.util.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.NodeTls;

/**
 * Runs the JDK's TLS engine over a non-blocking channel, one record at a time. It uses three fixed
 * buffers and rejects input that would make the engine grow its buffers or waste CPU. Not
 * thread-safe.
 */
public final class TlsChannel {
  /** A received record: its size on the wire and its application data, which may be empty. */
  public record Decrypted(int wireBytes, ByteString content) {}

  /** The peer has sent more TLS control data than any handshake needs. */
  public static final class Flooded extends SSLException {
    private static final long serialVersionUID = 1L;

    private Flooded(int bytes) {
      super(
          "received "
              + bytes
              + " bytes of TLS records without application data; the limit is "
              + MAX_CONTROL_BYTES);
    }
  }

  /**
   * The size in bytes that is allowed for one TLS key update or alert, including padding. TLS
   * records up to this size do not count towards {@link #MAX_CONTROL_BYTES}. Instead, {@link
   * TlsRecords} limits them by charging them to the peer's CPU budget.
   */
  private static final int SHORT_RECORD_BYTES = 64;

  /**
   * The maximum total size of TLS records without application data that a peer may send, not
   * counting records of up to {@link #SHORT_RECORD_BYTES}. A handshake with its session tickets
   * needs less than half of this limit. Without a limit, a peer could make the JDK store any number
   * of tickets, or derive keys for 3,000 key updates per record.
   */
  static final int MAX_CONTROL_BYTES = 6 * 1024;

  private final ByteChannel channel;
  private final SSLEngine engine;
  private final Executor tasks;
  private final Runnable tasksDone;

  /** The cryptography of the handshake, while another thread runs it and holds the engine. */
  private Optional<CompletableFuture<Void>> running = Optional.empty();

  /**
   * The encrypted bytes that were read from the socket and not yet decrypted. Between method calls,
   * the buffer is flipped for reading.
   */
  private final ByteBuffer in;

  private final ByteBuffer out;
  private final ByteBuffer content;
  private ByteBuffer unsent = ByteBuffer.allocate(0);
  private Optional<PublicKey> peerKey = Optional.empty();
  private boolean hungUp;
  private int controlBytes;

  /**
   * Starts the handshake.
   *
   * @param tasks runs its cryptography, which would delay the votes on this thread by milliseconds
   * @param tasksDone runs on any thread, and must cause a call of {@link #flush}
   */
  public TlsChannel(ByteChannel channel, SSLEngine engine, Executor tasks, Runnable tasksDone)
      throws SSLException {
    this.tasks = tasks;
    this.tasksDone = tasksDone;
    this.channel = channel;
    this.engine = engine;
    this.in = ByteBuffer.allocate(engine.getSession().getPacketBufferSize()).flip();
    this.out = ByteBuffer.allocate(engine.getSession().getPacketBufferSize()).flip();
    this.content = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
    engine.beginHandshake();
  }

  /** Returns the peer's authenticated key, or empty until the TLS handshake is complete. */
  public Optional<PublicKey> peerKey() {
    return peerKey;
  }

  /** Accepts bytes for {@link #flush}. May be called only while {@link #isFlushed} is true. */
  public void queueOutput(ByteString bytes) {
    unsent = bytes.asByteBuffer();
  }

  /** Returns whether the handshake waits for its tasks. */
  public boolean isRunningHandshakeTasks() {
    return running.isPresent();
  }

  /** Returns whether all output has been written to the socket. */
  public boolean isFlushed() {
    return !out.hasRemaining() && !unsent.hasRemaining();
  }

  /** Returns whether encrypted output is waiting for the socket to become writable. */
  public boolean hasUnwrittenCiphertext() {
    return out.hasRemaining();
  }

  /** Writes as much as the socket accepts. Application data is written only after the handshake. */
  public void flush() throws IOException {
    running = running.filter(task -> !task.isDone());
    while (!out.hasRemaining() || (channel.write(out) > 0 && !out.hasRemaining())) {
      if (isRunningHandshakeTasks()) {
        return;
      }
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
    if (!unsent.hasRemaining()) {
      unsent = ByteBuffer.allocate(0); // it may be a view of a whole block
    }
    onEngineResult(result);
    return result.bytesProduced() > 0;
  }

  /** Returns whether the input buffer has free space and the peer may still send. */
  public boolean canFill() {
    return !hungUp && in.remaining() < in.capacity();
  }

  /** Reads available bytes from the socket into the input buffer. */
  public void fillInputBuffer() throws IOException {
    try {
      hungUp |= channel.read(in.compact()) < 0;
    } finally {
      in.flip();
    }
  }

  /** Returns whether the peer has closed its side of the connection. */
  public boolean isClosedByPeer() {
    return hungUp;
  }

  /**
   * Decrypts the next TLS record. Returns empty if the record has not fully arrived, or if the TLS
   * engine must first send a message of its own.
   */
  public Optional<Decrypted> decryptNextRecord() throws SSLException {
    if (isRunningHandshakeTasks()) {
      return Optional.empty();
    }
    // Otherwise the engine would queue a reply to every key update from a peer that never reads.
    boolean owes =
        hasUnwrittenCiphertext() && engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP;
    if (!in.hasRemaining() || engine.isInboundDone() || owes) {
      return Optional.empty();
    }
    SSLEngineResult result = decrypt();
    if (result.bytesProduced() == 0 && result.bytesConsumed() > SHORT_RECORD_BYTES) {
      controlBytes += result.bytesConsumed();
      if (controlBytes > MAX_CONTROL_BYTES) {
        throw new Flooded(controlBytes);
      }
    }
    onEngineResult(result);
    hungUp |= result.getStatus() == Status.CLOSED;
    if (result.getStatus() == Status.BUFFER_UNDERFLOW && in.remaining() == in.capacity()) {
      throw recordTooLongError();
    }
    return result.bytesConsumed() == 0
        ? Optional.empty()
        : Optional.of(
            new Decrypted(result.bytesConsumed(), ByteString.fromByteBuffer(content.flip())));
  }

  /**
   * Decrypts a record. Some JDKs let runtime exceptions of the certificate parser escape, so they
   * are wrapped.
   */
  private SSLEngineResult decrypt() throws SSLException {
    try {
      return engine.unwrap(in, content.clear());
    } catch (RuntimeException e) {
      throw new SSLException(e);
    }
  }

  private void onEngineResult(SSLEngineResult result) throws SSLException {
    if (result.getStatus() == Status.BUFFER_OVERFLOW) {
      throw recordTooLongError(); // the record violates RFC 8446, 5.2; do not grow the buffers
    }
    if (result.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
      running = Optional.of(CompletableFuture.runAsync(this::runTasks, tasks));
      running.get().whenComplete((done, failure) -> tasksDone.run());
    } else if (result.getHandshakeStatus() == HandshakeStatus.FINISHED && peerKey.isEmpty()) {
      peerKey = Optional.of(NodeTls.peerKey(engine.getSession()));
    }
  }

  /** The engine reports a failure of these tasks at its next use. */
  private void runTasks() {
    for (Runnable task; (task = engine.getDelegatedTask()) != null; ) {
      task.run();
    }
  }

  private SSLException recordTooLongError() {
    return new SSLException("a TLS record is longer than " + in.capacity() + " bytes");
  }

  /** Sends the TLS close notification or error alert, if that is possible without blocking. */
  public void sendCloseAlert() {
    if (running.filter(task -> task.cancel(false)).isPresent()) {
      return;
    }
    try {
      unsent = ByteBuffer.allocate(0);
      engine.closeOutbound();
      flush();
    } catch (IOException e) {
      // The peer will notice the closed socket instead.
    }
  }
}
