package org.alphadelta.node.p2p.budget;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.junit.jupiter.api.Test;

class HandshakesTest {
  private final Handshakes<String, String> handshakes = new Handshakes<>(0);
  private long now;

  private static AddressRange range(int address) {
    return host(address, 1);
  }

  private static AddressRange host(int network, int host) {
    return new AddressRange(
        Bytes.of((byte) 10, (byte) (network >> 8), (byte) network, (byte) host));
  }

  private Optional<String> offer(int address, String name) {
    return handshakes.enqueueOrEvict(range(address), name);
  }

  /** Advances time until this many untrusted handshakes have started. */
  private List<String> begun(int count) {
    List<String> begun = new ArrayList<>();
    while (begun.size() < count) {
      now += Handshakes.PACE_MILLIS;
      begun.add(handshakes.dequeueIfAllowed(now).orElseThrow());
    }
    return begun;
  }

  @Test
  void servesAddressesRoundRobin() {
    for (int i = 0; i < 4; i++) {
      assertThat(offer(1, "greedy " + i)).isEmpty();
    }
    assertThat(offer(2, "honest")).isEmpty();
    assertThat(begun(3)).containsExactly("greedy 0", "honest", "greedy 1");
  }

  @Test
  void oneAddressHasFewConnectionsThatWait() {
    for (int i = 0; i < Handshakes.MAX_WAITING_PER_RANGE; i++) {
      assertThat(offer(1, "" + i)).isEmpty();
    }
    assertThat(offer(1, "one more")).contains("one more");
    assertThat(offer(2, "honest")).isEmpty();
  }

  @Test
  void fullQueueEvictsFromTheAddressWithTheMostConnections() {
    for (int i = 0; i < Handshakes.MAX_WAITING; i++) {
      assertThat(offer(i / 2, "" + i)).isEmpty();
    }
    assertThat(offer(10_000, "honest")).isPresent().isNotEqualTo(Optional.of("honest"));
  }

  @Test
  void manyAddressesOfOneNetworkDelayAnotherNetworkByOneTurn() {
    for (int i = 0; i < Handshakes.MAX_WAITING; i++) {
      assertThat(handshakes.enqueueOrEvict(host(1, i), "greedy " + i)).isEmpty();
    }
    assertThat(offer(2, "honest")).contains("greedy 255");
    assertThat(begun(3)).containsExactly("greedy 0", "honest", "greedy 1");
  }

  @Test
  void handshakeFloodStaysWithinTheUntrustedBudget() {
    int begun = 0;
    int quiet = 60_000; // idle time earns no credit
    for (now = quiet; now < quiet + 1_000; now++) {
      offer((int) now, "" + now);
      if (handshakes.dequeueIfAllowed(now).isPresent()) {
        begun++;
      }
    }
    assertThat(begun).isBetween(13, 18);
  }

  @Test
  void abortsSilentHandshakesOnlyWhenOthersWait() {
    handshakes.onHandshakeStarted("known", true, now);
    for (int i = 0; i < Handshakes.MAX_PER_KIND; i++) {
      offer(i, "silent " + i);
      handshakes.onHandshakeStarted(begun(1).getFirst(), false, now);
    }
    long later = now + Handshakes.GRACE_MILLIS + 1;
    assertThat(handshakes.findOverdue(later)).isEmpty();
    offer(1_000, "honest");
    assertThat(handshakes.dequeueIfAllowed(later)).isEmpty();
    assertThat(handshakes.findOverdue(later)).hasSize(Handshakes.MAX_PER_KIND);
    handshakes.onHandshakeEnded("silent 0");
    assertThat(handshakes.dequeueIfAllowed(later)).contains("honest");
  }

  @Test
  void knownHostsDoNotWaitForUntrustedHosts() {
    for (int i = 0; i < Handshakes.MAX_PER_KIND; i++) {
      handshakes.onHandshakeStarted("stranger " + i, false, now);
    }
    assertThat(handshakes.tryAdmitKnownHost(range(1), now)).isTrue();
    for (int i = 0; i < Handshakes.MAX_PER_KIND; i++) {
      handshakes.onHandshakeStarted("known " + i, true, now);
    }
    assertThat(handshakes.tryAdmitKnownHost(range(1), now)).isFalse();
  }

  @Test
  void floodFromAKnownHostIsRateLimitedAndDelaysNoOtherHost() {
    for (int i = 0; i < Handshakes.BURST_OF_KNOWN; i++) {
      assertThat(handshakes.tryAdmitKnownHost(range(1), now)).isTrue();
    }

    assertThat(handshakes.tryAdmitKnownHost(range(1), now)).isFalse();
    assertThat(handshakes.tryAdmitKnownHost(range(2), now)).isTrue();
    assertThat(handshakes.tryAdmitKnownHost(range(1), now + Handshakes.PACE_MILLIS)).isTrue();
  }
}
