package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.Wanted;
import org.junit.jupiter.api.Test;

class DialingTest {
  private static final Dialing.Attempt ATTEMPT =
      new Dialing.Attempt(new ListenAddress("peer", 1), new Wanted.Unknown(NetworkId.TESTNET, 0));

  private final ActorRef<Peer.Command> peer = TestInbox.<Peer.Command>create().getRef();
  private final Dialing dialing = new Dialing();

  private void fails(long nowMillis) {
    dialing.onDialStarted(ATTEMPT, peer);
    dialing.onConnectionEnded(peer);
    dialing.recordFailure(ATTEMPT, nowMillis);
  }

  @Test
  void oneAttemptIsUnderWayAtATime() {
    assertThat(dialing.isDue(ATTEMPT, 0)).isTrue();
    dialing.onDialStarted(ATTEMPT, peer);
    assertThat(dialing.isDue(ATTEMPT, 0)).isFalse();
    dialing.onConnectionEnded(peer);
    assertThat(dialing.isDue(ATTEMPT, 0)).isTrue();
  }

  @Test
  void backoffDoublesUpToItsMaximum() {
    long now = 0;
    for (long pause : new long[] {250, 500, 1000, 2000, 4000, 5000, 5000}) {
      fails(now);
      assertThat(dialing.isDue(ATTEMPT, now + pause - 1)).as("%d", pause).isFalse();
      now += pause;
      assertThat(dialing.isDue(ATTEMPT, now)).as("%d", pause).isTrue();
    }
  }

  @Test
  void successfulHandshakeResetsTheBackoff() {
    fails(0);
    fails(0);
    dialing.onDialStarted(ATTEMPT, peer);
    assertThat(dialing.onEstablished(peer)).contains(ATTEMPT);
    dialing.onConnectionEnded(peer);
    assertThat(dialing.isDue(ATTEMPT, 0)).isTrue();
    assertThat(dialing.onEstablished(peer)).isEmpty();
  }

  @Test
  void thePauseGrowsWhileAPeerRefusesAfterEachHandshake() {
    long now = 0;
    List<Boolean> announced = new ArrayList<>();
    for (long pause : new long[] {250, 500, 1000, 2000, 4000, 5000}) {
      dialing.onDialStarted(ATTEMPT, peer);
      dialing.onEstablished(peer);
      announced.add(dialing.recordSlotRefusal(peer, now).isPresent());
      dialing.onConnectionEnded(peer);
      dialing.recordFailure(ATTEMPT, now);
      assertThat(dialing.isDue(ATTEMPT, now + pause - 1)).as("%d", pause).isFalse();
      now += pause;
      assertThat(dialing.isDue(ATTEMPT, now)).as("%d", pause).isTrue();
    }
    assertThat(announced).containsExactly(false, false, true, false, false, false);
    assertThat(dialing.countPeersWithoutFreeSlot(now)).isOne();
    assertThat(dialing.countPeersWithoutFreeSlot(now + Dialing.REFUSALS_MILLIS)).isZero();
  }

  @Test
  void theEndOfAReplacedConnectionDoesNotEndTheNewAttempt() {
    dialing.onDialStarted(ATTEMPT, peer);
    dialing.onConnectionEnded(peer);
    dialing.onDialStarted(ATTEMPT, TestInbox.<Peer.Command>create("newer").getRef());
    dialing.onConnectionEnded(peer);
    assertThat(dialing.isDue(ATTEMPT, 0)).isFalse();
  }

  @Test
  void anOwnAddressIsTriedAgainLater() {
    InetSocketAddress own = new InetSocketAddress("127.0.0.1", 1);
    dialing.recordOwnAddress(own, 0);
    assertThat(dialing.ownAddresses(Dialing.OWN_MILLIS - 1)).containsExactly(own);
    assertThat(dialing.ownAddresses(Dialing.OWN_MILLIS)).isEmpty();
  }

  /** Peers choose the addresses, so the memory for them must be bounded. */
  @Test
  void theOldestFailureIsForgottenWhenTooManyAreRemembered() {
    fails(0);
    for (int i = 1; i < Dialing.MAX_BACKOFFS; i++) {
      dialing.recordFailure(attempt(i), 0);
    }
    assertThat(dialing.isDue(ATTEMPT, 0)).isFalse();
    dialing.recordFailure(attempt(Dialing.MAX_BACKOFFS), 0);
    assertThat(dialing.isDue(ATTEMPT, 0)).isTrue();
    assertThat(dialing.isDue(attempt(Dialing.MAX_BACKOFFS), 0)).isFalse();
  }

  private static Dialing.Attempt attempt(int number) {
    return new Dialing.Attempt(
        new ListenAddress("host-" + number, 1), new Wanted.Unknown(NetworkId.TESTNET, 0));
  }
}
