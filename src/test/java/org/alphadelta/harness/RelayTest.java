package org.alphadelta.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RelayTest {
  private static final int PATIENCE_MILLIS = 30_000;
  private static final int SILENCE_MILLIS = 100;

  private static ServerSocket server() throws IOException {
    ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    server.setSoTimeout(PATIENCE_MILLIS);
    return server;
  }

  private static Socket dial(Relay relay) throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), relay.port());
  }

  private static int read(Socket socket, int patienceMillis) throws IOException {
    socket.setSoTimeout(patienceMillis);
    return socket.getInputStream().read();
  }

  @Test
  void packetsOfOneUplinkWaitForEachOtherAndIdleTimeIsNotSavedUp() {
    Uplink megabit = new Uplink(1_000);
    assertThat(megabit.reserveDepartureNanos(1_000, 0)).isEqualTo(8_000_000);
    assertThat(megabit.reserveDepartureNanos(1_000, 1)).isEqualTo(16_000_000);
    assertThat(megabit.reserveDepartureNanos(1_000, 100_000_000)).isEqualTo(108_000_000);
  }

  @Test
  void deliversDataAndCloseAfterHealing() throws IOException {
    try (ServerSocket server = server();
        Relay relay = Relay.to(server.getLocalPort());
        Socket near = dial(relay);
        Socket far = server.accept()) {
      near.getOutputStream().write(1);
      assertThat(read(far, PATIENCE_MILLIS)).isEqualTo(1);
      relay.holdAllTraffic();
      near.getOutputStream().write(2);
      near.close();
      assertThatThrownBy(() -> read(far, SILENCE_MILLIS))
          .isInstanceOf(SocketTimeoutException.class);
      relay.heal();
      assertThat(read(far, PATIENCE_MILLIS)).isEqualTo(2);
      assertThat(read(far, PATIENCE_MILLIS)).isEqualTo(-1);
    }
  }

  @Test
  void delaysBothDirectionsAndDeliversDataBeforeTheClose() throws IOException {
    Duration delay = Duration.ofMillis(50);
    try (ServerSocket server = server();
        Relay relay = Relay.between(new Uplink(0), new Uplink(0), server.getLocalPort(), delay);
        Socket near = dial(relay);
        Socket far = server.accept()) {
      long begun = System.nanoTime();
      near.getOutputStream().write(1);
      far.getOutputStream().write(read(far, PATIENCE_MILLIS));
      far.close();
      assertThat(read(near, PATIENCE_MILLIS)).isEqualTo(1);
      assertThat(System.nanoTime() - begun).isGreaterThanOrEqualTo(2 * delay.toNanos());
      assertThat(read(near, PATIENCE_MILLIS)).isEqualTo(-1);
    }
  }

  @Test
  void redirectClosesConnectionsAndUsesTheNewTarget() throws IOException {
    try (ServerSocket before = server();
        ServerSocket after = server();
        Relay relay = Relay.to(before.getLocalPort());
        Socket first = dial(relay);
        Socket there = before.accept()) {
      relay.redirect(after.getLocalPort());
      assertThat(read(first, PATIENCE_MILLIS)).isEqualTo(-1);
      assertThat(read(there, PATIENCE_MILLIS)).isEqualTo(-1);
      try (Socket second = dial(relay);
          Socket reached = after.accept()) {
        second.getOutputStream().write(3);
        assertThat(read(reached, PATIENCE_MILLIS)).isEqualTo(3);
      }
    }
  }

  @Test
  void aSecondCutKeepsTheFirst() throws IOException {
    try (ServerSocket server = server();
        Relay relay = Relay.to(server.getLocalPort());
        Socket near = dial(relay);
        Socket far = server.accept()) {
      relay.holdTrafficFrom(near.getLocalAddress().getHostAddress());
      relay.holdTrafficFrom("127.0.0.9");
      near.getOutputStream().write(1);
      assertThatThrownBy(() -> read(far, SILENCE_MILLIS))
          .isInstanceOf(SocketTimeoutException.class);
    }
  }
}
