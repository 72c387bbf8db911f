package org.alphadelta.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.wire.ListenAddress;
import org.alphadelta.wire.Wanted;
import org.junit.jupiter.api.Test;

class DialingTest {
  private static final Dialing.Attempt ATTEMPT =
      new Dialing.Attempt(new ListenAddress("peer", 1), new Wanted.Unknown(NetworkId.TESTNET, 0));

  private final ActorRef<Peer.Command> peer = TestInbox.<Peer.Command>create().getRef();
  private final Dialing dialing = new Dialing();

  private void fails(long nowMillis) {
    dialing.started(ATTEMPT, peer);
    dialing.ended(peer);
    dialing.failed(ATTEMPT, nowMillis);
  }

  @Test
  void oneAttemptIsUnderWayAtATime() {
    assertThat(dialing.isDue(ATTEMPT, 0)).isTrue();
    dialing.started(ATTEMPT, peer);
    assertThat(dialing.isDue(ATTEMPT, 0)).isFalse();
    dialing.ended(peer);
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
    dialing.started(ATTEMPT, peer);
    assertThat(dialing.established(peer)).contains(ATTEMPT);
    dialing.ended(peer);
    assertThat(dialing.isDue(ATTEMPT, 0)).isTrue();
    assertThat(dialing.established(peer)).isEmpty();
  }

  @Test
  void thePauseGrowsWhileAPeerRefusesAfterEachHandshake() {
    long now = 0;
    List<Boolean> announced = new ArrayList<>();
    for (long pause : new long[] {250, 500, 1000, 2000, 4000, 5000}) {
      dialing.started(ATTEMPT, peer);
      dialing.established(peer);
      announced.add(dialing.refused(peer, now).isPresent());
      dialing.ended(peer);
      dialing.failed(ATTEMPT, now);
      assertThat(dialing.isDue(ATTEMPT, now + pause - 1)).as("%d", pause).isFalse();
      now += pause;
      assertThat(dialing.isDue(ATTEMPT, now)).as("%d", pause).isTrue();
    }
    assertThat(announced).containsExactly(false, false, true, false, false, false);
    assertThat(dialing.countFull(now)).isOne();
    assertThat(dialing.countFull(now + Dialing.REFUSALS_MILLIS)).isZero();
  }

  @Test
  void theEndOfAReplacedConnectionDoesNotEndTheNewAttempt() {
    dialing.started(ATTEMPT, peer);
    dialing.ended(peer);
    dialing.started(ATTEMPT, TestInbox.<Peer.Command>create("newer").getRef());
    dialing.ended(peer);
    assertThat(dialing.isDue(ATTEMPT, 0)).isFalse();
  }

  @Test
  void anOwnAddressIsTriedAgainLater() {
    InetSocketAddress own = new InetSocketAddress("127.0.0.1", 1);
    dialing.reachedItself(own, 0);
    assertThat(dialing.own(Dialing.OWN_MILLIS - 1)).containsExactly(own);
    assertThat(dialing.own(Dialing.OWN_MILLIS)).isEmpty();
  }

  /** Peers choose the addresses, so the memory for them must be bounded. */
  @Test
  void theOldestFailureIsForgottenWhenTooManyAreRemembered() {
    fails(0);
    for (int i = 1; i < Dialing.MAX_BACKOFFS; i++) {
      dialing.failed(attempt(i), 0);
    }
    assertThat(dialing.isDue(ATTEMPT, 0)).isFalse();
    dialing.failed(attempt(Dialing.MAX_BACKOFFS), 0);
    assertThat(dialing.isDue(ATTEMPT, 0)).isTrue();
    assertThat(dialing.isDue(attempt(Dialing.MAX_BACKOFFS), 0)).isFalse();
  }

  private static Dialing.Attempt attempt(int number) {
    return new Dialing.Attempt(
        new ListenAddress("host-" + number, 1), new Wanted.Unknown(NetworkId.TESTNET, 0));
  }
}
