package org.alphadelta.actor.peer;

import akka.util.ByteString;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import org.alphadelta.core.PublicKey;
import org.alphadelta.crypto.NodeTls;
import org.alphadelta.wire.Side;

/**
 * The socket of a {@link Peer}, under TLS 1.3: bytes in as they are asked for, bytes out one piece
 * at a time. It never blocks, and only its actor calls it, which runs on a {@link SocketLoop}.
 */
final class PeerSocket {
  /** A TCP connection that is open, or will be. */
  record Connection(ConnectionOrigin origin, CompletableFuture<SocketChannel> channel) {
    SSLEngine engine(NodeTls tls) {
      return origin.side() == Side.DIALER ? tls.clientEngine() : tls.serverEngine();
    }
  }

  /** What {@link #advance} has led to. */
  sealed interface Event {}

  /** The key that the other side has proven in TLS; the first event. */
  record Identified(PublicKey key) implements Event {}

  /** No more bytes come before {@link #askForMore}. */
  record Received(ByteString bytes) implements Event {}

  /** The last piece is written; send the next. */
  record Writable() implements Event {}

  /** The other side has to pay for its records: call {@link #pauseOver} after that time. */
  record Paused(Duration pause) implements Event {}

  /** The other side has made TLS work for nothing; {@link Closed} follows. */
  record Flooded() implements Event {}

  record Closed(String reason) implements Event {}

  private record Open(TlsChannel tls, SelectionKey key) {}

  private final CompletableFuture<SocketChannel> channel;
  private final SSLEngine engine;
  private final TlsRecords records;
  private final Runnable due;
  private final AtomicBoolean told = new AtomicBoolean();
  private Optional<Open> open = Optional.empty();

  /** Decrypted ahead, so that the end of a connection shows while nobody asks for more. */
  private ByteString ahead = ByteString.emptyByteString();

  private boolean asked = true;
  private boolean readable;
  private boolean writing;
  private boolean identified;
  private boolean closed;

  /** {@code due} runs on any thread; {@link #advance} is to be called then. */
  PeerSocket(Connection connection, NodeTls tls, TlsRecords records, Runnable due) {
    this.channel = connection.channel();
    this.engine = connection.engine(tls);
    this.records = records;
    this.due = due;
    channel.whenComplete((connected, failure) -> wake());
  }

  /** Asks for a call of {@link #advance}, behind the messages that wait for the actor. */
  void wake() {
    if (told.compareAndSet(false, true)) {
      due.run();
    }
  }

  /** Whether it takes a piece now. */
  boolean isWritable() {
    return identified && !writing && !closed;
  }

  /** Takes a piece for the next {@link #advance}. */
  void write(ByteString piece) {
    open.orElseThrow().tls().write(piece);
    writing = true;
  }

  void askForMore() {
    asked = true;
    if (ahead.nonEmpty()) {
      wake();
    }
  }

  void pauseOver() {
    records.pauseOver();
    wake();
  }

  /** Writes one piece and reads one buffer, as far as the socket allows. */
  List<Event> advance() {
    told.set(false);
    List<Event> events = new ArrayList<>();
    if (closed || !channel.isDone()) {
      return events;
    }
    try {
      if (open.isEmpty()) {
        open = Optional.of(opened(channel.join()));
      }
      advance(open.get(), events);
    } catch (TlsChannel.Flooded e) {
      events.add(new Flooded());
      events.add(new Closed(e.toString()));
    } catch (IOException e) {
      events.add(new Closed(e.toString()));
    } catch (CompletionException e) {
      events.add(new Closed(String.valueOf(e.getCause())));
    }
    return events;
  }

  private Open opened(SocketChannel connected) throws IOException {
    connected.configureBlocking(false);
    connected.setOption(StandardSocketOptions.TCP_NODELAY, true);
    Runnable ready =
        () -> {
          readable = true;
          wake();
        };
    return new Open(new TlsChannel(connected, engine), SocketLoop.watch(connected, ready));
  }

  private void advance(Open socket, List<Event> events) throws IOException {
    TlsChannel tls = socket.tls();
    tls.flush();
    if (readable && tls.canFill()) {
      tls.fill();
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
        wake();
      }
    }
    if (drained && ahead.isEmpty() && tls.hasHungUp()) {
      events.add(new Closed("the other side hung up"));
    }
    int read = tls.canFill() ? SelectionKey.OP_READ : 0;
    socket.key().interestOps(read | (tls.awaitsSocket() ? SelectionKey.OP_WRITE : 0));
  }

  /** Decrypts what is here and paid for, unless content waits; whether no whole record is left. */
  private boolean decrypt(TlsChannel tls, List<Event> events) throws IOException {
    if (ahead.nonEmpty() || records.isPaused()) {
      return false;
    }
    for (var next = tls.next(); next.isPresent(); next = tls.next()) {
      ahead = ahead.concat(next.get().content());
      tls.flush();
      Duration pause = records.add(next.get().wireBytes());
      if (!pause.isZero()) {
        events.add(new Paused(pause));
        return false;
      }
    }
    return true;
  }

  /** Closes the connection, also one that is still being dialed; what is unwritten is lost. */
  void close() {
    if (!closed) {
      closed = true;
      open.ifPresent(socket -> socket.tls().sayClosed());
      channel.thenAccept(PeerPort::close);
    }
  }
}
