package org.alphadelta.node.p2p;

import akka.actor.typed.ActorSystem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.Channel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.alphadelta.node.p2p.socket.AcceptPause;
import org.alphadelta.protocol.wire.ListenAddress;

/** Accepts the TCP connections from other nodes. */
public final class PeerPort {
  private static final int BACKLOG = 100;

  /** An accepted inbound connection. */
  public record Accepted(SocketChannel channel, InetSocketAddress from) {}

  private final ServerSocketChannel port;
  private final Consumer<Accepted> taker;
  private final AcceptPause pause;
  private final Thread acceptor;

  /**
   * The accepted sockets. They are closed at shutdown, because those still queued for a handshake
   * have no actor that would close them.
   */
  private final List<SocketChannel> accepted = new ArrayList<>();

  private PeerPort(ServerSocketChannel port, Consumer<Accepted> taker, AcceptPause pause) {
    this.port = port;
    this.taker = taker;
    this.pause = pause;
    this.acceptor =
        Thread.ofPlatform().daemon().name("adn-peer-port").unstarted(this::runAcceptLoop);
  }

  /**
   * Listens until the actor system terminates, and sends accepted connections to {@code taker}.
   *
   * @throws IOException if the port is in use or the host is not a local address
   */
  public static void bind(ActorSystem<?> system, PeerSettings settings, Consumer<Accepted> taker)
      throws IOException {
    AcceptPause pause = new AcceptPause(AcceptPause.Descriptors::ofProcess);
    PeerPort port = open(settings.listen(), taker, pause);
    try {
      system.classicSystem().registerOnTermination(port::stopListening);
    } catch (RejectedExecutionException ended) {
      port.stopListening();
    }
  }

  /** Listens until {@link #stopListening} is called. {@code taker} runs on the accepting thread. */
  static PeerPort open(ListenAddress address, Consumer<Accepted> taker, AcceptPause pause)
      throws IOException {
    ServerSocketChannel channel = ServerSocketChannel.open();
    try {
      // Connections of the previous process may still be in TIME_WAIT.
      channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      channel.socket().bind(resolve(address), BACKLOG);
    } catch (IOException e) {
      closeQuietly(channel);
      throw e;
    }
    PeerPort port = new PeerPort(channel, taker, pause);
    port.acceptor.start();
    return port;
  }

  private static InetSocketAddress resolve(ListenAddress address) {
    return new InetSocketAddress(address.host(), address.port());
  }

  private void runAcceptLoop() {
    try {
      while (port.isOpen()) {
        if (pause.permitAcceptOrSleep()) {
          acceptNext();
        }
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    } finally {
      accepted.forEach(PeerPort::closeQuietly);
    }
  }

  private void acceptNext() throws InterruptedException {
    try {
      SocketChannel channel = port.accept();
      accepted.removeIf(earlier -> !earlier.isOpen());
      accepted.add(channel);
      taker.accept(new Accepted(channel, (InetSocketAddress) channel.getRemoteAddress()));
    } catch (IOException e) {
      if (port.isOpen()) {
        pause.backOffAfterFailure(e);
      }
    }
  }

  /**
   * Closes the listening port and waits until it is free, so that this process can bind the port
   * again when it restarts the node.
   */
  void stopListening() {
    // Do not interrupt the thread: the JDK would leak a connection that it accepts at that moment.
    closeQuietly(port);
    try {
      acceptor.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public static void closeQuietly(Channel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      // The operating system has released the descriptor anyway.
    }
  }
}
