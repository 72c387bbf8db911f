package org.alphadelta.harness.simulator;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.node.api.http.HttpGateway;
import org.jspecify.annotations.Nullable;

/**
 * The ports and connections of the simulated machine. Bytes arrive in order, as soon as their
 * reader wakes up. Only the connections of a {@linkplain #registerPeerPortDelay peer port} can have
 * a delay.
 */
final class Loopback {
  /** How many unread bytes block a writer. */
  private static final int WINDOW_BYTES = 256 * 1024;

  private static final int FIRST_EPHEMERAL_PORT = 32_768;

  private final Map<SocketAddress, Port> ports = new HashMap<>();
  private final Map<Integer, Wire> wires = new HashMap<>();
  private int ephemeralPorts;

  /** The way between two peers. Its {@code carrier} delivers the bytes, also of a dead sender. */
  private record Wire(long delayNanos, SimulatedProcess carrier) {}

  /** See {@link Simulation#registerPeerPortDelay}. */
  void registerPeerPortDelay(int port, long delayNanos) {
    wires.put(port, new Wire(delayNanos, SimulatedProcess.current()));
  }

  /** Gives an address with port 0 a free port. */
  SocketAddress assignPortIfZero(SocketAddress address) {
    SocketAddress free = address;
    while (address instanceof InetSocketAddress ip
        && ip.getPort() == 0
        && (free.equals(address) || find(free).isPresent())) {
      free =
          new InetSocketAddress(
              ip.getAddress(), FIRST_EPHEMERAL_PORT + ephemeralPorts++ % FIRST_EPHEMERAL_PORT);
    }
    return free;
  }

  Optional<Port> find(SocketAddress address) {
    return Optional.ofNullable(ports.get(address))
        .or(
            () ->
                Optional.ofNullable(
                    address instanceof InetSocketAddress ip
                        ? ports.get(new InetSocketAddress("0.0.0.0", ip.getPort()))
                        : null));
  }

  Port listen(SocketAddress address) throws BindException {
    if (find(address).isPresent()) {
      throw new BindException("Address already in use");
    }
    Port port = new Port(assignPortIfZero(address));
    ports.put(port.address, port);
    port.process.open.put(port, Path.of(""));
    return port;
  }

  End connect(InetAddress from, SocketAddress to) throws ConnectException {
    Port port = find(to).orElseThrow(() -> new ConnectException("Connection refused"));
    End near = new End(assignPortIfZero(new InetSocketAddress(from, 0)), to, WINDOW_BYTES);
    near.setOwner(SimulatedProcess.current());
    near.peer.setOwner(port.process);
    if (to instanceof InetSocketAddress ip && wires.get(ip.getPort()) instanceof Wire wire) {
      near.attachWire(wire);
    }
    port.backlog.add(near.peer);
    port.changes.wakeAll();
    return near;
  }

  /** Returns one end of a connection whose writer never blocks. */
  static End pipe() {
    return new End(new InetSocketAddress(0), new InetSocketAddress(0), Integer.MAX_VALUE);
  }

  /** A listening port. */
  final class Port implements AutoCloseable {
    final SocketAddress address;
    final SimulatedProcess process = SimulatedProcess.current();
    final WaitList changes = new WaitList();

    /** Present once an HTTP port serves. Its requests are calls, not bytes. */
    Optional<HttpGateway> gateway = Optional.empty();

    int requestsInProgress;

    private final Deque<End> backlog = new ArrayDeque<>();

    private Port(SocketAddress address) {
      this.address = address;
    }

    boolean isClosed() {
      return ports.get(address) != this;
    }

    End accept() throws SocketException {
      changes.awaitUninterruptibly(WaitList.FOREVER, () -> isClosed() || !backlog.isEmpty());
      if (isClosed()) {
        throw new SocketException("Socket closed");
      }
      return backlog.remove();
    }

    @Override
    public void close() {
      ports.remove(address, this);
      process.open.remove(this);
      backlog.forEach(End::close);
      changes.wakeAll();
    }
  }

  /** One end of a connection. As a stream, it writes to the other end. */
  static final class End extends OutputStream {
    final SocketAddress address;

    /** Those who wait for this end to become readable or writable. */
    final WaitList changes = new WaitList();

    /** Called when this end may have become readable or writable. A selector replaces it. */
    Runnable onChange = changes::wakeAll;

    long timeoutNanos = WaitList.FOREVER;
    private final End peer;
    private final Deque<ByteBuffer> unread = new ArrayDeque<>();
    private Optional<SimulatedProcess> owner = Optional.empty();
    private int roomBytes;
    private boolean isClosed;
    private boolean hasStoppedWriting;
    private @Nullable Wire wire;

    /** The end of TCP's handshake, before which this end sends nothing. */
    private long establishedNanos;

    // What this end has learnt of the other one, which takes as long as its bytes do.
    private boolean hasPeerStoppedWriting;
    private boolean hasPeerClosed;

    private End(SocketAddress address, SocketAddress remote, int windowBytes) {
      this.address = address;
      this.roomBytes = windowBytes;
      this.peer = new End(remote, this);
    }

    private End(SocketAddress address, End peer) {
      this.address = address;
      this.roomBytes = peer.roomBytes;
      this.peer = peer;
    }

    End peer() {
      return peer;
    }

    void setOwner(SimulatedProcess process) {
      owner = Optional.of(process);
      process.open.put(this, Path.of(""));
    }

    private void attachWire(Wire between) {
      wire = between;
      peer.wire = between;
      establishedNanos = between.carrier().simulation.nanos() + 2 * between.delayNanos();
      peer.establishedNanos = establishedNanos + between.delayNanos();
    }

    /** Lets something arrive at the other end, after all that was sent before. */
    private void runAfterWireDelay(Runnable arrival) {
      if (wire == null || wire.delayNanos() == 0) {
        arrival.run();
        return;
      }
      Simulation simulation = wire.carrier().simulation;
      long heldNanos = Math.max(0, establishedNanos - simulation.nanos());
      simulation.scheduleAfter(heldNanos + wire.delayNanos(), wire.carrier(), arrival);
    }

    boolean isReadable() {
      return !unread.isEmpty() || hasPeerStoppedWriting || isClosed;
    }

    boolean isWritable() {
      return peer.roomBytes > 0 || hasPeerClosed || hasStoppedWriting;
    }

    /** Returns the number of bytes read, or -1 at the end of the stream. */
    int readNow(ByteBuffer into) throws SocketException {
      if (isClosed) {
        throw new SocketException("Socket closed");
      }
      if (unread.isEmpty()) {
        return hasPeerStoppedWriting ? -1 : 0;
      }
      if (roomBytes == 0) {
        peer.onChange.run();
      }
      int count = 0;
      while (into.hasRemaining() && !unread.isEmpty()) {
        count += move(unread.getFirst(), into);
        if (!unread.getFirst().hasRemaining()) {
          unread.remove();
        }
      }
      roomBytes += count;
      if (wire != null) {
        owner.orElseThrow().peerBytesReceived += count;
      }
      return count;
    }

    int writeNow(ByteBuffer from) throws SocketException {
      if (hasStoppedWriting || hasPeerClosed) {
        throw new SocketException("Broken pipe");
      }
      ByteBuffer packet = ByteBuffer.allocate(Math.min(from.remaining(), peer.roomBytes));
      if (move(from, packet) > 0) {
        peer.roomBytes -= packet.capacity();
        if (wire != null) {
          owner.orElseThrow().peerBytesSent += packet.capacity();
        }
        runAfterWireDelay(
            () -> {
              peer.unread.add(packet.flip());
              peer.onChange.run();
            });
      }
      return packet.capacity();
    }

    private static int move(ByteBuffer from, ByteBuffer to) {
      int count = Math.min(from.remaining(), to.remaining());
      to.put(from.slice(from.position(), count));
      from.position(from.position() + count);
      return count;
    }

    InputStream input() {
      return new InputStream() {
        @Override
        public int read() throws IOException {
          byte[] one = new byte[1];
          return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
          if (length > 0 && !changes.awaitUninterruptibly(timeoutNanos, End.this::isReadable)) {
            throw new SocketTimeoutException("Read timed out");
          }
          return readNow(ByteBuffer.wrap(bytes, offset, length));
        }

        @Override
        public void close() {
          End.this.close();
        }
      };
    }

    @Override
    public void write(int oneByte) throws IOException {
      write(new byte[] {(byte) oneByte});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length);
      while (rest.hasRemaining()) {
        changes.awaitUninterruptibly(WaitList.FOREVER, this::isWritable);
        writeNow(rest);
      }
    }

    void stopWriting() {
      hasStoppedWriting = true;
      boolean closes = isClosed;
      runAfterWireDelay(
          () -> {
            peer.hasPeerStoppedWriting = true;
            peer.hasPeerClosed = closes;
            peer.onChange.run();
          });
    }

    @Override
    public void close() {
      isClosed = true;
      stopWriting();
      onChange.run();
      owner.ifPresent(process -> process.open.remove(this));
    }
  }
}
