package org.alphadelta.node.p2p;

import static org.alphadelta.node.p2p.LinkChoice.CONNECT;
import static org.alphadelta.node.p2p.LinkChoice.KEEP;
import static org.alphadelta.node.p2p.LinkChoice.REPLACE;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.node.p2p.LinkChoice.Path;
import org.alphadelta.node.p2p.socket.RoundTrip;
import org.alphadelta.node.p2p.socket.Silence;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a link counts as slow, and what may replace it. A tick stands for half a second. */
class LinkChoiceTest {
  private final PeerConnection link = member(1);
  private final RoundTrip trip = link.standing().roundTrip();
  private final Silence silence = link.standing().silence();
  private final Deque<Long> pings = new ArrayDeque<>();

  private static PeerConnection member(int validator) {
    return FakePeer.ofMember(
        TestInbox.<Peer.Command>create().getRef(), validator, ListeningNode.PAIR);
  }

  /** Runs the link. {@code answers} says, by a ping's nonce, whether its pong has come by now. */
  private void run(int ticks, LongPredicate answers) {
    for (int i = 0; i < ticks; i++) {
      trip.tick(silence).ifPresent(ping -> pings.add(ping.nonce()));
      while (!pings.isEmpty() && answers.test(pings.getFirst())) {
        trip.onPong(new PeerMessage.Pong(pings.remove()));
      }
    }
  }

  private void run(int ticks, int delayTicks) {
    run(ticks, nonce -> nonce + delayTicks <= trip.ageTicks());
  }

  /** Lets nothing arrive for a while, and then everything. */
  private void pause(int ticks) {
    for (int i = 0; i < ticks; i++) {
      run(1, nonce -> false);
      silence.tick();
    }
    silence.reset();
    run(1, 0);
  }

  private void becomeTunnel(Optional<ListenAddress> advertised) {
    link.standing().setRelayAndAddress(Optional.of(member(2)), advertised);
  }

  private List<LinkChoice> choices(boolean prompt) {
    return Stream.of(Path.values()).map(path -> LinkChoice.of(link, path, prompt)).toList();
  }

  @Test
  void aWorkingLinkStaysAlthoughAPingIsLost() {
    run(4, 1);
    pings.clear();
    run(RoundTrip.SLOW_TICKS, 1);
    assertThat(choices(true)).containsOnly(KEEP);
  }

  @Test
  void aSlowLinkYieldsOnlyToAPromptOneAndOnlyUntilItRecovers() {
    run(RoundTrip.SLOW_TICKS, 4);
    assertThat(trip.isSlow()).isFalse();
    run(1, 4);
    assertThat(choices(true)).containsOnly(REPLACE);
    assertThat(choices(false)).containsOnly(KEEP);
    run(10, 0);
    assertThat(trip.isSlow()).as("after a few prompt pongs").isTrue();
    run(12, 0);
    assertThat(choices(true)).containsOnly(KEEP);
  }

  @Test
  void aSlowLinkIsTimedUntilItRecoversAlthoughThePeerIsNoLongerAMember() {
    run(2 * RoundTrip.SLOW_TICKS, 4);
    link.standing().set(new PeerClassification.Rank(PeerClass.UNTRUSTED, List.of(), List.of()));
    assertThat(link.measuresRoundTrip()).isTrue();
    run(2 * RoundTrip.SLOW_TICKS, 0);
    assertThat(link.measuresRoundTrip()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 6, 8, 20})
  void aPathThatAnswersInBurstsIsSlow(int periodTicks) {
    run(RoundTrip.MINUTE_TICKS, nonce -> trip.ageTicks() % periodTicks == 0);
    assertThat(trip.isSlow()).isTrue();
  }

  @Test
  void aPeerThatAnswersEverySecondPingIsSlow() {
    for (int i = 0; i < RoundTrip.MINUTE_TICKS / 4; i++) {
      run(4, nonce -> false);
      trip.onPong(new PeerMessage.Pong(pings.removeLast()));
    }
    assertThat(trip.isSlow()).isTrue();
  }

  @Test
  void aLinkThatIsBusyForMinutesIsNotSlowUntilItsDelayOutlastsTheTraffic() {
    for (int i = 0; i < 5 * RoundTrip.MINUTE_TICKS; i++) {
      trip.recordTraffic(10_000);
      run(1, 20);
      assertThat(trip.isSlow()).isFalse();
    }
    run(40, 20);
    assertThat(trip.isSlow()).isTrue();
  }

  @Test
  void oneLongPauseOfThePeerDoesNotMakeALinkSlow() {
    pause(RoundTrip.MINUTE_TICKS);
    assertThat(trip.isSlow()).isFalse();
  }

  @Test
  void noTrafficExcusesRepeatedSilence() {
    for (int i = 0; i < 8; i++) {
      trip.recordTraffic(1 << 20);
      pause(8);
    }
    assertThat(trip.isSlow()).isTrue();
  }

  @Test
  void aReplacementGetsAMinute() {
    link.standing().setLinkChoice(false, true);
    run(RoundTrip.MINUTE_TICKS - 1, 10);
    assertThat(choices(true)).containsOnly(KEEP);
    run(1, 10);
    assertThat(choices(true)).containsOnly(REPLACE);
  }

  @Test
  void anUnclaimedAddressReplacesOnlyADeadOrSlowTunnel() {
    becomeTunnel(Optional.of(new ListenAddress("node", 1)));
    run(10 * RoundTrip.MINUTE_TICKS, 0);
    assertThat(choices(true)).containsExactly(CONNECT, KEEP, KEEP);
    assertThat(choices(false)).containsOnly(KEEP);
    run(2 * RoundTrip.SLOW_TICKS, 4);
    assertThat(choices(true)).containsOnly(REPLACE);
    IntStream.range(0, Silence.SUSPECT_TICKS).forEach(any -> silence.tick());
    assertThat(choices(false)).containsOnly(CONNECT);
  }

  @Test
  void anUnclaimedLinkYieldsToAClaimedOneAndToATunnel() {
    link.standing().setLinkChoice(true, false);
    assertThat(choices(true)).containsExactly(REPLACE, KEEP, REPLACE);
    link.standing().setLinkChoice(true, true);
    assertThat(choices(true)).as("if it has just replaced a slow path").containsOnly(KEEP);
    run(2 * RoundTrip.SLOW_TICKS, 4);
    assertThat(choices(true)).as("unless it is slow too").containsOnly(REPLACE);
  }

  @Test
  void aClaimedAddressTakesThePlaceOfATunnelToANodeThatAdvertisesNone() {
    becomeTunnel(Optional.empty());
    assertThat(choices(true)).containsExactly(CONNECT, KEEP, KEEP);
  }

  @Test
  void aListenerKeepsALinkThatCameDuringTheHandshakeUnlessItIsSlow() {
    becomeTunnel(Optional.empty());
    assertThat(LinkChoice.shouldListenerAccept(link, false)).isTrue();
    assertThat(LinkChoice.shouldListenerAccept(link, true)).isFalse();
    run(2 * RoundTrip.SLOW_TICKS, 4);
    assertThat(LinkChoice.shouldListenerAccept(link, true)).isTrue();
  }

  @Test
  void onlyTheMatchingPongEndsARoundTripAndTrafficDoublesTheLimit() {
    run(4, 100);
    assertThat(trip.isOverdue(3)).isFalse();
    run(1, 100);
    trip.onPong(new PeerMessage.Pong(0));
    trip.onPong(new PeerMessage.Pong(Long.MAX_VALUE));
    assertThat(trip.isOverdue(3)).isTrue();
    trip.recordTraffic(1 << 20);
    assertThat(trip.isOverdue(3)).isFalse();
    run(3, 100);
    assertThat(trip.isOverdue(3)).isTrue();
    trip.onPong(new PeerMessage.Pong(pings.remove()));
    assertThat(trip.isOverdue(3)).isFalse();
  }
}
