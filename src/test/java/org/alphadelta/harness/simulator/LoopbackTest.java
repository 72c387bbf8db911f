package org.alphadelta.harness.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Simulated
@Tag("slow")
class LoopbackTest {
  private static final int PEER_PORT = 4130;
  private static final int OTHER_PORT = 4131;
  private static final long DELAY_MILLIS = 40;

  /** A thread's wake-up takes at most this long, which is half of the delay. */
  private static final long WAKE_MILLIS = 20;

  private static Loopback.End connect(int port) throws IOException {
    Simulation.registerPeerPortDelay(PEER_PORT, Duration.ofMillis(DELAY_MILLIS));
    Loopback network = Simulation.current().network;
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    network.listen(address);
    return network.connect(address.getAddress(), address);
  }

  private static long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(Simulation.current().nanos());
  }

  private static void assertDelaysSince(long millis, int delays) {
    assertThat(nowMillis() - millis)
        .isBetween(delays * DELAY_MILLIS, delays * DELAY_MILLIS + WAKE_MILLIS);
  }

  @Test
  void bytesBetweenPeersTakeTheDelayInEachDirectionAndAreCounted() throws IOException {
    long start = nowMillis();
    Loopback.End dialer = connect(PEER_PORT);
    dialer.write(new byte[] {1, 2});
    dialer.write(3);
    assertThat(dialer.peer().input().readNBytes(3)).containsExactly(1, 2, 3);
    assertDelaysSince(start, 3); // TCP's handshake takes two

    long answered = nowMillis();
    dialer.peer().write(new byte[] {4, 5});
    assertThat(dialer.input().read()).isEqualTo(4);
    assertDelaysSince(answered, 1);

    assertThat(SimulatedProcess.current().peerBytesSent()).isEqualTo(5);
    assertThat(SimulatedProcess.current().peerBytesReceived()).isEqualTo(4);
  }

  @Test
  void aCloseDoesNotOvertakeTheLastBytes() throws IOException {
    Loopback.End dialer = connect(PEER_PORT);
    dialer.write(1);
    dialer.close();

    dialer.peer().write(2);
    assertThat(dialer.peer().input().readAllBytes()).containsExactly(1);
    assertThatIOException().isThrownBy(() -> dialer.peer().write(3));
  }

  @Test
  void otherConnectionsAreNeitherDelayedNorCounted() throws IOException {
    Loopback.End dialer = connect(OTHER_PORT);
    dialer.write(1);

    assertThat(dialer.peer().isReadable()).isTrue();
    assertThat(SimulatedProcess.current().peerBytesSent()).isZero();
  }

  @Test
  void anInterruptDoesNotRestartATimeout() {
    Thread waiter = Thread.currentThread();
    long delayNanos = TimeUnit.MILLISECONDS.toNanos(DELAY_MILLIS);
    long start = nowMillis();
    Simulation.current().scheduleAfter(delayNanos, SimulatedProcess.current(), waiter::interrupt);

    assertThat(new WaitList().awaitUninterruptibly(2 * delayNanos, () -> false)).isFalse();
    assertThat(Thread.interrupted()).isTrue();
    assertDelaysSince(start, 2);
  }

  @Test
  void aSimulatedThreadThatComputesIsChargedOnlyItsCpuTime() {
    StepTimeout timeout =
        new StepTimeout(Simulation.current().carrier, () -> 0, Duration.ofDays(1));
    for (int i = 0; i < StepTimeout.POLLS; i++) {
      timeout.chargeInterval();
    }
    assertThat(timeout.hasExpired()).isFalse();
  }
}
