package org.alphadelta.actor.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.actor.FakePeer;
import org.alphadelta.actor.peer.LinkChoice.Path;
import org.alphadelta.actor.peer.socket.RoundTrip;
import org.alphadelta.wire.PeerMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a link counts as slow, and what may replace it. A tick stands for half a second. */
class LinkChoiceTest {
  private final PeerConnection link = member(1);
  private final RoundTrip trip = link.standing().roundTrip();
  private final Deque<Long> pings = new ArrayDeque<>();

  private static PeerConnection member(int validator) {
    return FakePeer.ofMember(
        TestInbox.<Peer.Command>create().getRef(), validator, ListeningNode.PAIR);
  }

  private void run(int ticks, int delayTicks) {
    for (int i = 0; i < ticks; i++) {
      trip.tick(false).ifPresent(ping -> pings.add(ping.nonce()));
      while (!pings.isEmpty() && pings.getFirst() + delayTicks <= trip.ageTicks()) {
        trip.received(new PeerMessage.Pong(pings.remove()));
      }
    }
  }

  private List<LinkChoice> choices(boolean prompt) {
    return Stream.of(Path.values()).map(path -> LinkChoice.of(link, path, prompt)).toList();
  }

  @Test
  void aWorkingLinkStaysAlthoughAPingIsLost() {
    run(4, 1);
    pings.clear();
    run(RoundTrip.SLOW_TICKS, 1);
    assertThat(choices(true)).containsOnly(LinkChoice.KEEP);
  }

  @Test
  void aSlowLinkYieldsOnlyToAPromptOneAndOnlyUntilItRecovers() {
    run(RoundTrip.SLOW_TICKS, 2);
    assertThat(choices(true)).containsOnly(LinkChoice.REPLACE);
    assertThat(choices(false)).containsOnly(LinkChoice.KEEP);
    run(4, 0);
    assertThat(choices(true)).containsOnly(LinkChoice.KEEP);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBusyLinkAndAReplacementGetAMinute(boolean busy) {
    trip.carried(busy ? 2 << 20 : 0);
    link.standing().chosen(false, !busy);
    for (int i = 0; i < RoundTrip.MINUTE_TICKS; i++) {
      assertThat(link.seeksOtherPath()).isFalse();
      run(1, 10);
    }
    assertThat(link.seeksOtherPath()).isTrue();
  }

  @Test
  void aPauseOfThePeerDoesNotMakeALinkSlow() {
    for (int i = 0; i < RoundTrip.MINUTE_TICKS; i++) {
      trip.tick(true).ifPresent(ping -> pings.add(ping.nonce()));
    }
    assertThat(trip.isSlow()).isFalse();
  }

  @Test
  void anUnclaimedAddressReplacesOnlyATunnelThatIsAMinuteOld() {
    link.standing().arrived(Optional.of(member(2)), Optional.empty());
    assertThat(choices(true)).containsExactly(LinkChoice.CONNECT, LinkChoice.KEEP, LinkChoice.KEEP);
    run(RoundTrip.MINUTE_TICKS, 0);
    assertThat(choices(true))
        .containsExactly(LinkChoice.CONNECT, LinkChoice.CONNECT, LinkChoice.KEEP);
    assertThat(choices(false)).containsOnly(LinkChoice.KEEP);
  }

  @Test
  void onlyTheMatchingPongEndsARoundTrip() {
    run(6, 100);
    assertThat(trip.isOverdue(3)).isFalse();
    run(1, 100);
    trip.received(new PeerMessage.Pong(0));
    trip.received(new PeerMessage.Pong(Long.MAX_VALUE));
    assertThat(trip.isOverdue(3)).isTrue();
    trip.received(new PeerMessage.Pong(pings.remove()));
    assertThat(trip.isOverdue(3)).isFalse();
  }
}
