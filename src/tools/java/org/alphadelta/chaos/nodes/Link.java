package org.alphadelta.chaos.nodes;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.protocol.wire.Envelope;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.FrameRead;
import org.alphadelta.protocol.wire.FrameReader;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.Hello;
import org.alphadelta.protocol.wire.Phase;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.Wanted;
import org.alphadelta.protocol.wire.WireMessage;

/**
 * One direction of a relayed connection. One thread reads and decodes the sender's frames, and
 * another writes those that the listener passes on. The receiver gets the sender's original bytes.
 *
 * <p>A link stops reading while too much is under way, so a flood slows its sender down.
 */
public final class Link {
  /** The most frames that wait for the listener. A flood cannot delay other links by more. */
  private static final int MAX_UNHANDLED = 16;

  private static final int LARGEST_FRAME =
      Stream.of(FrameKind.values()).mapToInt(FrameKind::maxBytes).max().orElseThrow();

  /** Each frame counts with this much more than its length, for its decoded form. */
  private static final int FRAME_OVERHEAD = 1_024;

  private static final int MAX_HELD_BYTES = LARGEST_FRAME + 4 * 1024 * 1024;

  /** How long the receiver has to read the last frames of a sender that has hung up. */
  private static final Duration LINGER = Duration.ofSeconds(5);

  /** A TLS record of application data that fails its integrity check. */
  private static final byte[] DAMAGED_RECORD = Arrays.copyOf(new byte[] {23, 3, 3, 0, 32}, 5 + 32);

  /** A node's side of a relayed connection. */
  record End(String node, Socket plain, SSLSocket tls) {}

  /**
   * Bytes from the sender.
   *
   * @param message their meaning, or empty if they are not a valid frame
   */
  public record Frame(Bytes bytes, Optional<WireMessage> message) {
    private int weight() {
      return bytes.length() + FRAME_OVERHEAD;
    }
  }

  /** Decides what happens to frames. */
  public interface Listener {
    /** Returns the executor that makes the calls of {@link #onFrame}, one after the other. */
    Executor executor();

    /** Must call {@link Link#releaseBufferQuota} when it is done with the frame, now or later. */
    void onFrame(Link link, Frame frame);
  }

  private interface Write {
    void run() throws IOException;
  }

  private final End from;
  private final End to;
  private final Listener listener;
  private final CompletableFuture<Wanted> wanted;
  private final Semaphore unhandled = new Semaphore(MAX_UNHANDLED);
  private final Semaphore unreleased = new Semaphore(MAX_HELD_BYTES);
  private final AtomicLong unwritten = new AtomicLong();
  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());

  /** The tapped tunnels on this link, by their id. Only the listener's thread uses them. */
  private final Map<Long, TunnelEnd> tunnels = new TreeMap<>();

  private Link back = this;
  private boolean isFromDialer;
  private volatile boolean open = true;

  private Link(End from, End to, Listener listener, CompletableFuture<Wanted> wanted) {
    this.from = from;
    this.to = to;
    this.listener = listener;
    this.wanted = wanted;
  }

  /** Relays both directions, and returns when one side has hung up. The caller closes both. */
  static void relayUntilClosed(End dialer, End dialed, Listener listener)
      throws InterruptedException {
    CompletableFuture<Wanted> wanted = new CompletableFuture<>();
    List<Link> both =
        List.of(
            new Link(dialer, dialed, listener, wanted), new Link(dialed, dialer, listener, wanted));
    both.getFirst().isFromDialer = true;
    both.getFirst().back = both.getLast();
    both.getLast().back = both.getFirst();
    CountDownLatch ended = new CountDownLatch(1);
    List<Thread> readers =
        both.stream().map(link -> Thread.startVirtualThread(() -> link.run(ended))).toList();
    ended.await();
    both.forEach(link -> link.open = false);
    readers.forEach(Thread::interrupt);
  }

  public String from() {
    return from.node();
  }

  public boolean isFromDialer() {
    return isFromDialer;
  }

  public String to() {
    return to.node();
  }

  /** Returns the chains that the dialer has asked for, or empty if it still seeks its genesis. */
  public Optional<GenesisPairId> pair() {
    return wanted.isDone() ? wanted.join().pairId() : Optional.empty();
  }

  /** Returns whether a frame that is written now can still arrive. */
  public boolean isOpen() {
    return open;
  }

  /** Cuts a tunnel in two, and gives {@code relay} the sender's and the receiver's side. */
  void tapTunnel(long id, BiConsumer<Socket, Socket> relay) {
    relay.accept(openTunnelEnd(id), back.openTunnelEnd(id));
  }

  private Socket openTunnelEnd(long id) {
    TunnelEnd end =
        new TunnelEnd(id, message -> listener.executor().execute(() -> sendBack(message)));
    Optional.ofNullable(tunnels.put(id, end)).ifPresent(TunnelEnd::close);
    return end.socket();
  }

  private void sendBack(TunnelMessage message) {
    if (message instanceof TunnelMessage.TunnelClose close) {
      tunnels.remove(close.id());
    }
    back.transmit(new Frame(Frames.encode(message), Optional.empty()));
  }

  public void write(Frame frame) {
    frame
        .message()
        .flatMap(Link::tunnelOf)
        .map(tunnels::get)
        .ifPresentOrElse(
            end -> end.receive((TunnelMessage) frame.message().orElseThrow()),
            () -> transmit(frame));
  }

  private static Optional<Long> tunnelOf(WireMessage message) {
    return switch (message) {
      case TunnelMessage.TunnelData data -> Optional.of(data.id());
      case TunnelMessage.TunnelCredit credit -> Optional.of(credit.id());
      case TunnelMessage.TunnelClose close -> Optional.of(close.id());
      default -> Optional.empty();
    };
  }

  private void transmit(Frame frame) {
    unwritten.addAndGet(frame.weight());
    enqueue(
        () -> {
          try {
            to.tls().getOutputStream().write(frame.bytes().toArray());
          } finally {
            unwritten.addAndGet(-frame.weight());
          }
        });
  }

  /** Damages the stream below TLS, so that the receiver closes the connection. */
  public void injectDamagedTlsRecord() {
    enqueue(() -> to.plain().getOutputStream().write(DAMAGED_RECORD));
    open = false;
  }

  /** Reports that the listener holds this frame no longer. */
  public void releaseBufferQuota(Frame frame) {
    unreleased.release(frame.weight());
  }

  private void enqueue(Write write) {
    if (open) {
      writer.execute(
          () -> {
            try {
              write.run();
            } catch (IOException receiverIsGone) {
              open = false;
            }
          });
    }
  }

  private void run(CountDownLatch ended) {
    try {
      readFrames();
      // On the listener's thread, so that the frames that it has not seen yet are written first.
      listener.executor().execute(this::closeWriterAndTunnels);
      boolean unused = writer.awaitTermination(LINGER.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException otherSideHasHungUp) {
      listener.executor().execute(this::closeWriterAndTunnels);
    } finally {
      ended.countDown();
    }
  }

  private void closeWriterAndTunnels() {
    open = false;
    writer.shutdown();
    tunnels.values().forEach(TunnelEnd::close);
  }

  private void readFrames() throws InterruptedException {
    try {
      InputStream in = new BufferedInputStream(from.tls().getInputStream());
      byte[] prefix = in.readNBytes(Frames.LENGTH_BYTES);
      while (declaredLength(prefix) >= 2 && declaredLength(prefix) <= LARGEST_FRAME) {
        byte[] frame = Arrays.copyOf(prefix, prefix.length + declaredLength(prefix));
        if (in.readNBytes(frame, prefix.length, declaredLength(prefix)) < declaredLength(prefix)) {
          return;
        }
        passToListener(new Frame(Bytes.of(frame), decode(Bytes.of(frame))));
        prefix = in.readNBytes(Frames.LENGTH_BYTES);
      }
      // No frame has this length, so the rest of the stream has no structure.
      for (byte[] raw = prefix; raw.length > 0; raw = in.readNBytes(Math.max(1, in.available()))) {
        passToListener(new Frame(Bytes.of(raw), Optional.empty()));
      }
    } catch (IOException senderIsGone) {
      // A reset ends the stream like a close.
    }
  }

  private static int declaredLength(byte[] prefix) {
    return prefix.length < Frames.LENGTH_BYTES ? -1 : ByteBuffer.wrap(prefix).getInt();
  }

  private Optional<WireMessage> decode(Bytes frame) {
    for (Phase phase : List.of(Phase.FULL, Phase.DIALING)) {
      FrameReader reader = new FrameReader();
      reader.feed(frame);
      if (reader.next(phase) instanceof FrameRead.Whole(FrameKind kind, Bytes content)
          && Envelope.decode(kind, content)
              instanceof Decoded.Ok<WireMessage>(WireMessage message)) {
        if (message instanceof Hello hello) {
          wanted.complete(hello.wanted());
        }
        return Optional.of(message);
      }
    }
    return Optional.empty();
  }

  private void passToListener(Frame frame) throws InterruptedException {
    while (unwritten.get() > MAX_HELD_BYTES) {
      Thread.sleep(10);
    }
    unreleased.acquire(frame.weight());
    unhandled.acquire();
    listener
        .executor()
        .execute(
            () -> {
              unhandled.release();
              listener.onFrame(this, frame);
            });
  }
}
