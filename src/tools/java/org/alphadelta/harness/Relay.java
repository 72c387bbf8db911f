package org.alphadelta.harness;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * A TCP proxy that simulates a network partition. After {@link #holdAllTraffic}, the proxy forwards
 * nothing, not even the close of a connection. After {@link #heal}, the data that was held back
 * arrives, as when a lost network route returns. A proxy from {@link #between} also simulates
 * distance.
 */
public final class Relay implements AutoCloseable {
  private static final int CHUNK = 16 * 1024;
  private static final int BACKLOG = 50;

  private final ServerSocket listener;
  private final Optional<Distance> distance;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final AtomicInteger forwarded = new AtomicInteger();
  private Set<Socket> dropped = Set.of();
  private int target;
  private Predicate<InetAddress> cut = from -> false;

  private record Distance(Duration delay, Uplink dialer, Uplink listener) {}

  private Relay(ServerSocket listener, int target, Optional<Distance> distance) {
    this.distance = distance;
    this.listener = listener;
    this.target = target;
  }

  public static Relay to(int target) {
    return to(InetAddress.getLoopbackAddress().getHostAddress(), target);
  }

  /**
   * Starts a TCP proxy on the loopback address {@code host}. It forwards connections to the port
   * {@code target} at the same address.
   */
  public static Relay to(String host, int target) {
    return start(host, target, Optional.empty());
  }

  /**
   * Starts a TCP proxy on loopback that holds all data back for {@code delay} in each direction.
   * Each side sends through its own uplink.
   */
  static Relay between(Uplink dialer, Uplink listener, int target, Duration delay) {
    return start(
        InetAddress.getLoopbackAddress().getHostAddress(),
        target,
        Optional.of(new Distance(delay, dialer, listener)));
  }

  /** Starts a TCP proxy on loopback that only delays data, in each direction. */
  public static Relay delaying(int target, Duration delay) {
    return between(new Uplink(0), new Uplink(0), target, delay);
  }

  private static Relay start(String host, int target, Optional<Distance> distance) {
    try {
      Relay relay =
          new Relay(new ServerSocket(0, BACKLOG, InetAddress.getByName(host)), target, distance);
      startDaemon(relay::accept);
      return relay;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public int port() {
    return listener.getLocalPort();
  }

  /** Returns the number of connections that have reached the target so far. */
  public int forwardedCount() {
    return forwarded.get();
  }

  public synchronized void holdAllTraffic() {
    cut = from -> true;
  }

  /** Cuts the connections that come from one address. Earlier cuts stay. */
  public synchronized void holdTrafficFrom(String host) {
    cut = cut.or(from -> from.getHostAddress().equals(host));
  }

  /** Cuts the existing connections and accepts new ones, like a NAT that has lost its table. */
  public synchronized void stallExistingConnections() {
    dropped = Set.copyOf(open);
  }

  public synchronized void heal() {
    dropped = Set.of();
    cut = from -> false;
    notifyAll();
  }

  /** Forwards to another port from now on, and closes all existing connections. */
  public void redirect(int port) {
    synchronized (this) {
      target = port;
    }
    open.forEach(Relay::close);
  }

  private void accept() {
    try {
      while (true) {
        Socket near = listener.accept();
        startDaemon(() -> connect(near));
      }
    } catch (IOException closed) {
      // The relay was closed.
    }
  }

  private void connect(Socket near) {
    open.add(near);
    try {
      near.setTcpNoDelay(true);
      Socket far = new Socket(listener.getInetAddress(), awaitHealed(near));
      far.setTcpNoDelay(true);
      open.add(far);
      forwarded.incrementAndGet();
      startDaemon(() -> forward(near, far, near));
      forward(far, near, near);
    } catch (IOException refused) {
      closeAndForget(near);
    }
  }

  private void forward(Socket from, Socket to, Socket near) {
    try {
      if (distance.isEmpty()) {
        copy(from, to.getOutputStream(), near);
      } else {
        Distance link = distance.get();
        Uplink uplink = from.equals(near) ? link.dialer() : link.listener();
        try (OutputStream delayed = new DelayedStream(to.getOutputStream(), link.delay(), uplink)) {
          copy(from, delayed, near);
        }
      }
    } catch (IOException ended) {
      awaitHealed(near);
    }
    closeAndForget(from);
    closeAndForget(to);
  }

  private void copy(Socket from, OutputStream to, Socket near) throws IOException {
    byte[] chunk = new byte[CHUNK];
    while (true) {
      int count = from.getInputStream().read(chunk);
      awaitHealed(near);
      if (count < 0) {
        return;
      }
      to.write(chunk, 0, count);
    }
  }

  /**
   * Blocks while the proxy is simulating a partition for this connection. Returns the port to which
   * the proxy forwards.
   */
  private synchronized int awaitHealed(Socket near) {
    try {
      while (dropped.contains(near) || cut.test(near.getInetAddress())) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return target;
  }

  private void closeAndForget(Socket socket) {
    open.remove(socket);
    close(socket);
  }

  static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void startDaemon(Runnable work) {
    Thread.ofPlatform().daemon().name("relay").start(work);
  }

  @Override
  public void close() {
    close(listener);
    open.forEach(Relay::close);
    heal();
  }

  public String host() {
    return listener.getInetAddress().getHostAddress();
  }
}
