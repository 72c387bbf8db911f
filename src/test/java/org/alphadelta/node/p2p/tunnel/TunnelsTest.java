package org.alphadelta.node.p2p.tunnel;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.node.p2p.HeapShare;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.TunnelMessage.Cause;
import org.alphadelta.protocol.wire.TunnelMessage.Routes;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelClose;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelCredit;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelData;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelOpen;
import org.junit.jupiter.api.Test;

/** Tests validator 1 as a relay and as an opener, among neighbors that lie. */
class TunnelsTest {

  private static final Bytes FULL = Bytes.of(new byte[TunnelData.MAX_BYTES]);
  private static final int FRAMES_PER_WINDOW =
      TunnelMessage.WINDOW_BYTES / TunnelData.windowCostBytes(FULL);

  private final FakeNeighbor byzantine = new FakeNeighbor(2);
  private final FakeNeighbor honest = new FakeNeighbor(3);
  private final FakeNeighbor target = new FakeNeighbor(4);
  private final List<FakeNeighbor> all = new ArrayList<>(List.of(byzantine, honest, target));
  private final Neighbors neighbors = new Neighbors(all, Set.of(v(1)));
  private long nowMillis;
  private final PeerMemory memory = new HeapShare(168L << 20, 40, 64).createBudget(() -> 0);
  private final Tunnels tunnels =
      new Tunnels(() -> nowMillis * 1_000_000, memory, (relay, channel) -> {});
  private final TunnelPlan plan = new TunnelPlan(tunnels);

  TunnelsTest() {
    tunnels.setNeighborsAndEndStaleTunnels(neighbors);
  }

  private void opens(FakeNeighbor from, long id, int validator) {
    tunnels.onMessage(from, new TunnelOpen(id, v(validator), false));
  }

  private void sends(FakeNeighbor from, long id, int frames) {
    for (int i = 0; i < frames; i++) {
      tunnels.onMessage(from, new TunnelData(id, FULL));
    }
  }

  private static List<Cause> causes(FakeNeighbor of) {
    return of.got(TunnelClose.class).stream().map(TunnelClose::cause).toList();
  }

  private List<TunnelPlan.Opened> advance(int validator) {
    nowMillis += 200;
    return plan.openDueTunnelsAndAnnounceRoutes(
        neighbors, Set.of(new TunnelPlan.Target(FakeNeighbor.PAIR, v(validator))), nowMillis);
  }

  private TunnelPlan.Opened nextTunnel(int validator) {
    return Stream.generate(() -> advance(validator))
        .limit(500)
        .flatMap(List::stream)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void avoidsTheRelayOfALostTunnelThatTheOtherEndHadOpened() {
    byzantine.offering(4);
    honest.offering(4);
    target.relay = Optional.of(byzantine);
    advance(4);
    all.remove(target);

    assertThat(List.of(nextTunnel(4), nextTunnel(4))).allMatch(next -> next.relay().equals(honest));
  }

  @Test
  void sendsNothingWhileEveryMemberHasADirectLink() {
    for (int i = 0; i < 100; i++) {
      assertThat(advance(4)).isEmpty();
    }
    assertThat(all).allMatch(peer -> peer.sent.isEmpty());
  }

  @Test
  void anUntrustedPeerGetsNoTunnelLearnsNoRouteAndIsNoRelay() {
    byzantine.memberKeys = List.of();
    byzantine.routes = new Routes(List.of(v(5)), List.of(v(4)), List.of(v(5)), List.of());
    opens(byzantine, 1, 4);
    for (int i = 0; i < 100; i++) {
      assertThat(advance(5)).isEmpty();
    }
    assertThat(byzantine.sent).containsExactly(new TunnelClose(1, Cause.UNTRUSTED));
  }

  @Test
  void aFloodOfDataThrottlesTheTunnelAndNotTheLinkOfItsRelay() {
    opens(honest, 1, 4);
    long onward = target.got(TunnelOpen.class).getFirst().id();
    int inFlight = 0;
    int frames = 0;
    while (inFlight + TunnelData.windowCostBytes(FULL) <= TunnelMessage.WINDOW_BYTES
        && ++frames < 1_000) {
      sends(honest, 1, 1);
      target.readsAll();
      tunnels.onMessage(target, new TunnelCredit(onward, TunnelData.windowCostBytes(FULL)));
      inFlight = frames * TunnelData.windowCostBytes(FULL);
      inFlight -= honest.got(TunnelCredit.class).stream().mapToInt(TunnelCredit::bytes).sum();
    }
    assertThat(frames).isBetween(100, 200);
    assertThat(causes(honest)).isEmpty();
    assertThat(honest.chargedNanos).isZero();

    honest.sent.clear();
    nowMillis += 200;
    tunnels.setNeighborsAndEndStaleTunnels(neighbors);
    assertThat(honest.sent).containsExactly(new TunnelCredit(1, inFlight));
  }

  @Test
  void aFloodThroughAnHonestRelayDoesNotThrottleItsOtherTunnels() {
    for (long id = 1; id <= 17; id += 2) {
      opens(honest, id, 4);
    }
    Bytes tiny = Bytes.of(new byte[1]);
    for (long id = 3; id <= 17; id += 2) {
      for (int i = 0; i < TunnelMessage.WINDOW_BYTES / TunnelData.windowCostBytes(tiny); i++) {
        tunnels.onMessage(honest, new TunnelData(id, tiny));
        target.readsAll();
      }
    }
    honest.sent.clear();

    sends(honest, 1, 2);
    target.readsAll();
    nowMillis += 200;
    tunnels.setNeighborsAndEndStaleTunnels(neighbors);

    assertThat(tunnels.isOverCpuBudget(honest)).isTrue();
    assertThat(honest.sent)
        .contains(new TunnelCredit(1, 2 * TunnelData.windowCostBytes(FULL)))
        .doesNotHaveAnyElementsOfTypes(TunnelClose.class);
    assertThat(honest.got(TunnelCredit.class)).noneMatch(credit -> credit.id() == 17);
  }

  @Test
  void dataOfNoTunnelIsChargedToTheLink() {
    sends(byzantine, 1, 1);
    assertThat(byzantine.chargedNanos).isGreaterThan(FULL.length() * 100L);
  }

  @Test
  void theTunnelsOfARemovedMemberEnd() {
    opens(byzantine, 1, 4);
    byzantine.memberKeys = List.of();
    tunnels.setNeighborsAndEndStaleTunnels(neighbors);
    assertThat(causes(target)).containsExactly(Cause.UNTRUSTED);
  }

  @Test
  void onlyAPrivatePeerIsRelayedToAFurtherRelay() {
    target.offering(5);
    honest.isPrivatePeer = true;
    opens(byzantine, 1, 5);
    opens(honest, 1, 5);
    assertThat(causes(byzantine)).containsExactly(Cause.NO_ROUTE);
    assertThat(target.got(TunnelOpen.class)).hasSize(1);
  }

  @Test
  void aNeighborCannotTakeTheIdOfAnotherTunnel() {
    opens(byzantine, 2, 4);
    opens(byzantine, 1, 4);
    opens(byzantine, 1, 3);
    assertThat(causes(byzantine)).containsExactly(Cause.VIOLATION, Cause.VIOLATION);
  }

  @Test
  void aSentrySharesTheQuotaOfItsValidatorAndOthersKeepTheirs() {
    FakeNeighbor sentry = new FakeNeighbor(9);
    sentry.memberKeys = List.of();
    sentry.sentryOf = byzantine.memberKeys;
    for (int i = 0; i < TunnelQuota.RELAYED.open(); i++) {
      opens(byzantine, 2L * i + 1, 4);
    }
    nowMillis += 3_600_000;
    opens(sentry, 1, 4);
    opens(honest, 1, 4);
    assertThat(causes(sentry)).containsExactly(Cause.OVER_QUOTA);
    assertThat(causes(honest)).isEmpty();
  }

  @Test
  void aMachineIsReachedByItsNameWhichEarnsNoSecondQuota() {
    for (int i = 0; i < TunnelQuota.RELAYED.open(); i++) {
      opens(byzantine, 2L * i + 1, 4);
    }
    FakeNeighbor second = new FakeNeighbor(4);
    second.nodeKey = v(9);
    all.add(second);

    tunnels.onMessage(byzantine, new TunnelOpen(101, TunnelMessage.machineName(v(4), v(4)), false));
    tunnels.onMessage(byzantine, new TunnelOpen(103, TunnelMessage.machineName(v(4), v(9)), false));

    assertThat(byzantine.sent).containsExactly(new TunnelClose(101, Cause.OVER_QUOTA));
    assertThat(second.got(TunnelOpen.class)).map(TunnelOpen::target).containsExactly(v(4));
  }

  @Test
  void offersNoRouteToOrForASibling() {
    FakeNeighbor sibling = new FakeNeighbor(1);
    all.add(sibling);
    sibling.routes = new Routes(List.of(), List.of(v(4)), List.of(), List.of());
    honest.routes = new Routes(List.of(), sibling.names().toList(), List.of(), List.of());
    advance(4);
    assertThat(all).allMatch(peer -> peer.sent.isEmpty());
  }

  @Test
  void closingTunnelsDoesNotLiftThePace() {
    for (int i = 0; i <= TunnelQuota.RELAYED.open(); i++) {
      opens(byzantine, 1, 4);
      tunnels.onMessage(byzantine, new TunnelClose(1, Cause.ENDED));
    }
    assertThat(causes(byzantine)).containsExactly(Cause.OVER_QUOTA);
  }

  @Test
  void dataBeyondTheWindowEndsTheTunnel() {
    opens(byzantine, 1, 4);
    sends(byzantine, 1, FRAMES_PER_WINDOW);
    assertThat(causes(byzantine)).isEmpty();
    sends(byzantine, 1, FRAMES_PER_WINDOW);
    assertThat(causes(byzantine)).containsExactly(Cause.VIOLATION);
  }

  @Test
  void creditForUnsentDataEndsTheTunnel() {
    opens(byzantine, 1, 4);
    tunnels.onMessage(byzantine, new TunnelCredit(1, Integer.MAX_VALUE));
    assertThat(causes(byzantine)).containsExactly(Cause.VIOLATION);
  }

  @Test
  void aVoteDoesNotWaitForTheWholeBacklogOfAnotherTunnel() {
    Bytes vote = Bytes.utf8("vote");
    opens(byzantine, 1, 4);
    opens(honest, 1, 4);
    sends(byzantine, 1, FRAMES_PER_WINDOW);
    tunnels.onMessage(honest, new TunnelData(1, vote));
    target.readsAll();
    assertThat(target.got(TunnelData.class).subList(0, 4))
        .extracting(TunnelData::content)
        .contains(vote);
  }

  @Test
  void aFullRelayDropsTheTunnelsOfTheHeaviestOpener() {
    opens(honest, 1, 1);
    sends(honest, 1, FRAMES_PER_WINDOW);
    for (int i = 0; i < 64; i++) {
      nowMillis += 100;
      opens(byzantine, 2L * i + 1, 1);
      sends(byzantine, 2L * i + 1, FRAMES_PER_WINDOW);
    }
    assertThat(causes(byzantine)).containsOnly(Cause.BACKLOG);
    assertThat(causes(honest)).isEmpty();
  }

  @Test
  void aRelayThatOffersAShortRouteAndStallsIsLeftWhateverItsNodeKey() {
    byzantine.offering(5);
    honest.routes = new Routes(List.of(), List.of(), List.of(), List.of(v(5)));
    List<Neighbor> tried = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      byzantine.nodeKey = v(10 + i);
      tried.add(nextTunnel(5).relay());
    }
    assertThat(tried).startsWith(byzantine, byzantine).contains(honest);
    assertThat(causes(byzantine)).contains(Cause.ENDED);
  }

  @Test
  void theOnlyRelayGetsMoreTimeAfterEachFewFailures() {
    honest.offering(5);
    assertThat(Stream.generate(() -> nextTunnel(5).patience().toSeconds()).limit(5))
        .containsExactly(1L, 1L, 2L, 2L, 4L);
  }

  @Test
  void aTunnelMayEndOnlyAtItsTarget() {
    byzantine.offering(5);
    TunnelPlan.Opened tunnel = nextTunnel(5);
    assertThat(tunnel.hasReachedWrongNode(honest.nodeKey, List.of())).isTrue();
    assertThat(tunnel.hasReachedWrongNode(v(16), List.of(v(6)))).isTrue();
    assertThat(tunnel.hasReachedWrongNode(v(15), List.of(v(5)))).isFalse();
  }

  @Test
  void opensATunnelBesideASlowLinkWhichMayEndAtNoOtherSlowNode() {
    byzantine.offering(4);
    target.seeksOtherPath = true;
    honest.seeksOtherPath = true;
    TunnelPlan.Opened tunnel = nextTunnel(4);
    assertThat(tunnel.hasReachedWrongNode(target.nodeKey, List.of())).isFalse();
    assertThat(tunnel.hasReachedWrongNode(honest.nodeKey, List.of())).isTrue();
  }

  @Test
  void aSlowTunnelStaysOpenWhileAnotherRelayIsTried() {
    all.remove(target);
    byzantine.offering(4);
    TunnelPlan.Opened slow = nextTunnel(4);
    target.relay = Optional.of(byzantine);
    all.add(target);
    advance(4);
    honest.offering(4);
    target.seeksOtherPath = true;
    assertThat(nextTunnel(4).relay()).isEqualTo(honest);
    assertThat(slow.channel().isOpen()).isTrue();
  }

  @Test
  void noSlowLinkYieldsToATunnelThroughAnother() {
    target.seeksOtherPath = true;
    honest.routes = new Routes(List.of(), List.of(v(4)), List.of(v(4)), List.of());
    byzantine.offering(4).seeksOtherPath = true;
    assertThat(tunnelsOfTheNextSeconds(10)).isEmpty();
  }

  private List<TunnelPlan.Opened> tunnelsOfTheNextSeconds(int seconds) {
    return Stream.generate(() -> advance(4)).limit(5L * seconds).flatMap(List::stream).toList();
  }

  @Test
  void aThirdPartyMayCutAWorkingUnclaimedLinkOnceAMinute() {
    target.isUnclaimed = true;
    byzantine.offering(4);
    assertThat(tunnelsOfTheNextSeconds(170))
        .hasSize(3)
        .noneMatch(tunnel -> tunnel.hasReachedWrongNode(target.nodeKey, List.of()));
  }

  @Test
  void noUnclaimedLinkYieldsToATunnelThroughAnother() {
    target.isUnclaimed = true;
    honest.isUnclaimed = true;
    honest.offering(4);
    byzantine.routes = new Routes(List.of(), List.of(v(4)), List.of(), List.of(v(4)));
    assertThat(tunnelsOfTheNextSeconds(10)).isEmpty();
    assertThat(byzantine.got(Routes.class).getLast().near()).isEmpty();
    assertThat(byzantine.got(Routes.class).getLast().far()).containsExactly(v(4));
  }

  @Test
  void aMemberThatComesAndGoesCausesOneAnnouncementASecondAndTheLastOneIsTrue() {
    honest.routes = new Routes(List.of(), List.of(v(2)), List.of(), List.of());
    while (nowMillis < 20_000) {
      if (!all.remove(byzantine)) {
        all.add(byzantine);
      }
      advance(4);
    }
    assertThat(honest.got(Routes.class)).hasSizeBetween(20, 30);
    while (nowMillis <= 21_000) {
      advance(4);
    }
    assertThat(honest.got(Routes.class).getLast().near()).containsExactly(v(2));
  }
}
