package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests a dial of a name with several addresses. */
class DialTest {
  private static final SocketAddress REFUSING = address(1);

  private static SocketAddress address(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  private static ServerSocket listening() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  @Test
  void passesOverAddressesThatRefuseOrDoNotRespond() throws IOException {
    List<SocketChannel> backlog = new ArrayList<>();
    try (ServerSocket full = listening();
        ServerSocket peer = listening()) {
      for (int i = 0; i < 2; i++) { // Linux ignores further connections while the backlog is full
        backlog.add(SocketChannel.open());
        backlog.getLast().configureBlocking(false);
        backlog.getLast().connect(full.getLocalSocketAddress());
      }
      try (SocketChannel channel =
          Dial.connect(
              List.of(REFUSING, full.getLocalSocketAddress(), peer.getLocalSocketAddress()))) {
        assertThat(channel.getRemoteAddress()).isEqualTo(peer.getLocalSocketAddress());
      }
    } finally {
      backlog.forEach(PeerPort::closeQuietly);
    }
  }

  @Test
  void failsWhenEveryAddressRefuses() {
    assertThatExceptionOfType(ConnectException.class)
        .isThrownBy(() -> Dial.connect(List.of(REFUSING, REFUSING)));
  }

  @Test
  void eachDialBeginsAtTheNextAddressAndSkipsThisNode() {
    List<SocketAddress> all = IntStream.rangeClosed(1, 20).mapToObj(DialTest::address).toList();
    assertThat(Dial.orderAddresses(all, 0, Set.of()))
        .hasSize(Dial.MAX_ADDRESSES)
        .startsWith(address(1));
    assertThat(Dial.orderAddresses(all, 19, Set.of())).startsWith(address(20), address(1));
    assertThat(Dial.orderAddresses(all, 0, Set.of(address(1)))).startsWith(address(2));
    assertThat(Dial.orderAddresses(List.of(address(1)), 3, Set.of(address(1)))).isEmpty();
  }
}
