package org.alphadelta.node.p2p;

import akka.util.ByteString;
import com.google.common.base.Throwables;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.node.p2p.budget.CostOwner;
import org.alphadelta.node.p2p.socket.SocketLoop;
import org.alphadelta.node.p2p.socket.TlsChannel;
import org.alphadelta.node.p2p.socket.TlsRecords;
import org.alphadelta.node.p2p.tunnel.TunnelChannel;
import org.alphadelta.protocol.wire.Side;

/**
 * The non-blocking TLS 1.3 socket of a {@link Peer} actor. It delivers incoming bytes only when
 * asked, and allows one pending write at a time. Only the owning actor may call it, and that actor
 * must run on a {@link SocketLoop}.
 */
public final class PeerSocket {
  /**
   * A tunnel, or a TCP connection that is open or still being dialed. {@code tlsTasks} runs the
   * cryptography of its handshake.
   */
  public record Connection(
      ConnectionOrigin origin,
      CompletableFuture<? extends ByteChannel> channel,
      Executor tlsTasks) {
    SSLEngine createTlsEngine(NodeTls tls) {
      return origin.side() == Side.DIALER ? tls.clientEngine() : tls.serverEngine();
    }
  }

  /** An event that {@link #performIo} reports. */
  sealed interface Event {}

  /** The peer has authenticated with this key in TLS. This precedes all data events. */
  record Identified(PublicKey key) implements Event {}

  /** Decrypted bytes. No more are delivered until {@link #requestMoreBytes} is called. */
  record Received(ByteString bytes) implements Event {}

  /** The bytes of the previous write have been sent, and the socket can take more. */
  record Writable() implements Event {}

  /**
   * Decrypting the peer's TLS records has used up the peer's CPU budget, so reading is paused. The
   * actor must call {@link #onPauseOver} after {@code pause}.
   */
  record Paused(Duration pause) implements Event {}

  /** The peer has sent too many TLS records without application data. {@link Closed} follows. */
  record Flooded() implements Event {}

  record Closed(String reason) implements Event {}

  /** Chooses the operations for which the channel wakes this socket. */
  private interface Interest {
    void set(boolean reading, boolean writing);
  }

  private record Open(TlsChannel tls, Interest interest) {}

  private final CompletableFuture<? extends ByteChannel> channel;
  private final SSLEngine engine;
  private final Executor tlsTasks;
  private final TlsRecords records;
  private final Runnable due;
  private final AtomicBoolean wakePending = new AtomicBoolean();
  private Optional<Open> open = Optional.empty();

  /**
   * Decrypted bytes that have not been delivered to the actor yet. The socket reads a little ahead
   * of the actor, so that it notices a disconnect even while the actor asks for no more bytes.
   */
  private ByteString ahead = ByteString.emptyByteString();

  private boolean asked = true;
  private volatile boolean readable;
  private boolean writing;
  private boolean identified;
  private boolean closed;

  /**
   * Creates the socket. Whenever the socket has work to do, it calls {@code due}, on any thread.
   * That callback must cause the owning actor to call {@link #performIo}.
   */
  PeerSocket(Connection connection, NodeTls tls, TlsRecords records, Runnable due) {
    this.channel = connection.channel();
    this.engine = connection.createTlsEngine(tls);
    this.tlsTasks = connection.tlsTasks();
    this.records = records;
    this.due = due;
    channel.whenComplete((connected, failure) -> scheduleIo());
  }

  /**
   * Schedules a call of {@link #performIo} after the messages that are already in the actor's
   * mailbox.
   */
  void scheduleIo() {
    if (wakePending.compareAndSet(false, true)) {
      due.run();
    }
  }

  /**
   * Returns the peer's IP address and port, unless this is a tunnel. Call it only after {@link
   * Identified}.
   */
  Optional<SocketAddress> remoteAddress() {
    return channel.join() instanceof SocketChannel tcp
        ? Optional.ofNullable(tcp.socket().getRemoteSocketAddress())
        : Optional.empty();
  }

  /** If this is a tunnel, charges its buffered data to the peer instead of the relay. */
  void chargeTunnelTo(CostOwner peer) {
    if (channel.join() instanceof TunnelChannel tunnel) {
      tunnel.setCostOwner(peer);
    }
  }

  /** Returns whether {@link #write} may be called now. */
  boolean isWritable() {
    return identified && !writing && !closed;
  }

  /** Queues bytes, which the next call of {@link #performIo} writes to the socket. */
  void write(ByteString piece) {
    open.orElseThrow().tls().queueOutput(piece);
    writing = true;
  }

  void requestMoreBytes() {
    asked = true;
    if (ahead.nonEmpty()) {
      scheduleIo();
    }
  }

  void onPauseOver() {
    records.onPauseOver();
    scheduleIo();
  }

  /** Writes the queued bytes and reads one buffer, as far as that is possible without blocking. */
  List<Event> performIo() {
    wakePending.set(false);
    List<Event> events = new ArrayList<>();
    if (closed || !channel.isDone()) {
      return events;
    }
    try {
      if (open.isEmpty()) {
        open = Optional.of(startTls(channel.join()));
      }
      performIo(open.get(), events);
    } catch (TlsChannel.Flooded e) {
      events.add(new Flooded());
      events.add(new Closed(e.toString()));
    } catch (IOException e) {
      events.add(new Closed(e.toString()));
    } catch (CompletionException e) {
      events.add(new Closed(String.valueOf(Throwables.getRootCause(e).getMessage())));
    }
    return events;
  }

  private Open startTls(ByteChannel connected) throws IOException {
    Runnable ready =
        () -> {
          readable = true;
          scheduleIo();
        };
    TlsChannel tls = new TlsChannel(connected, engine, tlsTasks, this::scheduleIo);
    if (connected instanceof TunnelChannel tunnel) {
      return new Open(tls, (reads, writes) -> tunnel.notifyWhenReady(reads, writes, ready));
    }
    SocketChannel tcp = (SocketChannel) connected;
    tcp.configureBlocking(false);
    tcp.setOption(StandardSocketOptions.TCP_NODELAY, true);
    SelectionKey key = SocketLoop.registerChannel(tcp, ready);
    return new Open(
        tls,
        (reads, writes) ->
            key.interestOps(
                (reads ? SelectionKey.OP_READ : 0) | (writes ? SelectionKey.OP_WRITE : 0)));
  }

  private void performIo(Open socket, List<Event> events) throws IOException {
    TlsChannel tls = socket.tls();
    tls.flush();
    if (readable && tls.canFill()) {
      tls.fillInputBuffer();
    }
    readable = false;
    boolean drained = decrypt(tls, events);
    if (!identified && tls.peerKey().isPresent()) {
      identified = true;
      events.add(new Identified(tls.peerKey().get()));
    }
    if (writing && tls.isFlushed()) {
      writing = false;
      events.add(new Writable());
    }
    if (asked && ahead.nonEmpty()) {
      events.add(new Received(ahead));
      ahead = ByteString.emptyByteString();
      asked = false;
      if (!drained) {
        scheduleIo();
      }
    }
    if (drained && ahead.isEmpty() && tls.isClosedByPeer()) {
      events.add(new Closed("closed by the peer"));
    }
    socket.interest().set(tls.canFill(), tls.hasUnwrittenCiphertext());
  }

  /**
   * Decrypts the buffered TLS records. Does nothing while the peer is throttled or earlier data has
   * not been delivered. Returns true if all complete records have been decrypted.
   */
  private boolean decrypt(TlsChannel tls, List<Event> events) throws IOException {
    if (ahead.nonEmpty() || records.isPaused()) {
      return false;
    }
    for (var next = tls.decryptNextRecord(); next.isPresent(); next = tls.decryptNextRecord()) {
      ahead = ahead.concat(next.get().content());
      tls.flush();
      Duration pause = records.chargeRecord(next.get().wireBytes());
      if (!pause.isZero()) {
        events.add(new Paused(pause));
        return false;
      }
    }
    return !tls.isRunningHandshakeTasks();
  }

  /**
   * Writes the queued bytes before a {@link #close}, as far as that is possible without blocking.
   */
  void flush() {
    try {
      open.orElseThrow().tls().flush();
    } catch (IOException e) {
      // The peer has gone already.
    }
  }

  /** Closes the connection, even if it is still being dialed. Unwritten data is lost. */
  void close() {
    if (!closed) {
      closed = true;
      open.ifPresent(socket -> socket.tls().sendCloseAlert());
      open = Optional.empty();
      ahead = ByteString.emptyByteString();
      channel.thenAccept(PeerPort::closeQuietly);
    }
  }
}
