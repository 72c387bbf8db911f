package org.alphadelta.node.p2p;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Opens one TCP connection to a peer. It resolves the peer's name and tries the name's IP addresses
 * with a short delay between them, and the first to connect wins (RFC 8305, section 5).
 */
public final class Dial {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final long NEXT_ADDRESS_MILLIS = 250;

  /** The maximum number of IP addresses in one dial. A gossiped name may have any number. */
  static final int MAX_ADDRESSES = 8;

  private final Selector selector;
  private final List<SocketChannel> pending = new ArrayList<>();
  private IOException failure = new ConnectException("it is this node's own address");

  private Dial(Selector selector) {
    this.selector = selector;
  }

  /**
   * Connects on a separate thread, because the DNS lookup blocks.
   *
   * @param tries the number of earlier dials of this address
   * @param own the socket addresses that lead to this node
   */
  public static CompletableFuture<SocketChannel> start(
      ListenAddress address, int tries, Set<SocketAddress> own) {
    CompletableFuture<SocketChannel> connected = new CompletableFuture<>();
    Runnable dialing =
        () -> {
          try {
            connected.complete(connect(orderAddresses(resolve(address), tries, own)));
          } catch (IOException e) {
            connected.completeExceptionally(e);
          }
        };
    Thread.ofPlatform().daemon().name("adn-dial").start(dialing);
    return connected;
  }

  private static List<SocketAddress> resolve(ListenAddress address) throws UnknownHostException {
    try {
      return List.of(InetAddress.getAllByName(address.host())).stream()
          .<SocketAddress>map(ip -> new InetSocketAddress(ip, address.port()))
          .toList();
    } catch (UnknownHostException e) {
      throw new UnknownHostException("its name does not resolve");
    }
  }

  /**
   * Returns the addresses to try, in order. Each dial begins one address later than the previous
   * dial, because an address may accept connections without leading to the peer.
   */
  static List<SocketAddress> orderAddresses(
      List<SocketAddress> all, int tries, Set<SocketAddress> own) {
    List<SocketAddress> others = new ArrayList<>(all);
    others.removeAll(own);
    Collections.rotate(others, -tries);
    return others.stream().limit(MAX_ADDRESSES).toList();
  }

  /** Returns the first connection that one of the addresses accepts, in non-blocking mode. */
  static SocketChannel connect(List<SocketAddress> addresses) throws IOException {
    try (Selector selector = Selector.open()) {
      Dial dial = new Dial(selector);
      try {
        return dial.awaitFirstConnection(new ArrayDeque<>(addresses));
      } finally {
        dial.pending.forEach(PeerPort::closeQuietly);
      }
    }
  }

  private SocketChannel awaitFirstConnection(Deque<SocketAddress> untried) throws IOException {
    MonotonicClock clock = MonotonicClock.system();
    long deadline = clock.millis() + TIMEOUT.toMillis();
    while (!untried.isEmpty() || !pending.isEmpty()) {
      long left = deadline - clock.millis();
      if (left <= 0) {
        throw new SocketTimeoutException("no response within " + TIMEOUT.toSeconds() + " s");
      }
      if (!untried.isEmpty()) {
        startConnecting(untried.remove());
      }
      if (!pending.isEmpty() && pending.stream().noneMatch(SocketChannel::isConnected)) {
        selector.select(key -> {}, untried.isEmpty() ? left : NEXT_ADDRESS_MILLIS);
      }
      Optional<SocketChannel> won = pending.stream().filter(this::tryFinishConnect).findFirst();
      if (won.isPresent()) {
        pending.remove(won.get());
        return won.get();
      }
      pending.removeIf(channel -> !channel.isOpen());
    }
    throw failure;
  }

  private void startConnecting(SocketAddress address) throws IOException {
    SocketChannel channel = SocketChannel.open();
    try {
      channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
      channel.connect(address);
      pending.add(channel);
    } catch (IOException e) {
      failure = e;
      PeerPort.closeQuietly(channel);
    } catch (UnsupportedAddressTypeException e) {
      failure = new ConnectException("this machine has no IPv6");
      PeerPort.closeQuietly(channel);
    }
  }

  /** Returns whether the channel is connected. A channel that has failed closes itself. */
  private boolean tryFinishConnect(SocketChannel channel) {
    try {
      return channel.finishConnect();
    } catch (IOException e) {
      failure = e;
      return false;
    }
  }
}
