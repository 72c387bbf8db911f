package org.alphadelta.bench.floor;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import javax.net.ssl.SSLSocket;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;

/**
 * The connections from one validator to all other validators in the baseline benchmark ({@link
 * Floor}). They use TLS 1.3, as real nodes do, and run over loopback.
 */
final class FloorLinks {
  private static final int BUFFER = 64 * 1024;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration PAUSE = Duration.ofMillis(50);

  private final List<DataOutputStream> out = new ArrayList<>();

  private FloorLinks() {}

  /**
   * Listens on the port of validator {@code self} and connects to all other validators. Received
   * messages are added to {@code inbox}.
   */
  static FloorLinks connect(
      int self, List<Integer> ports, KeyPair key, BlockingQueue<FloorMessage> inbox)
      throws IOException, InterruptedException {
    NodeTls tls = NodeTls.of(key);
    var server = new ServerSocket(ports.get(self), ports.size(), InetAddress.getLoopbackAddress());
    Thread.ofPlatform().daemon().start(() -> accept(server, ports.size() - 1, tls, inbox));
    FloorLinks links = new FloorLinks();
    for (int port : ports) {
      if (port != ports.get(self)) {
        SSLSocket socket = tls.clientSocket(dial(port));
        socket.startHandshake();
        links.out.add(
            new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER)));
      }
    }
    return links;
  }

  private static Socket dial(int port) throws IOException, InterruptedException {
    MonotonicClock clock = MonotonicClock.system();
    long end = clock.nanos() + TIMEOUT.toNanos();
    while (true) {
      try {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        return socket;
      } catch (ConnectException notYet) {
        if (clock.nanos() - end > 0) {
          throw notYet;
        }
        Thread.sleep(PAUSE);
      }
    }
  }

  private static void accept(
      ServerSocket server, int count, NodeTls tls, BlockingQueue<FloorMessage> inbox) {
    try (server) {
      for (int i = 0; i < count; i++) {
        Socket plain = server.accept();
        plain.setTcpNoDelay(true);
        Thread.ofPlatform().daemon().start(() -> read(plain, tls, inbox));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void read(Socket plain, NodeTls tls, BlockingQueue<FloorMessage> inbox) {
    try (SSLSocket socket = tls.serverSocket(plain)) {
      var in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER));
      while (true) {
        inbox.add(FloorMessage.read(in));
      }
    } catch (IOException disconnected) {
      // The other process has exited, so the benchmark is over.
    }
  }

  void broadcast(FloorMessage message) {
    try {
      for (DataOutputStream one : out) {
        message.write(one);
        one.flush();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
