package org.alphadelta.chaos.attack;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.chaos.behavior.Adversary;
import org.alphadelta.chaos.behavior.FakeHost;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.TunnelMessage.Routes;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelCredit;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelData;
import org.junit.jupiter.api.Test;

/** Checks the lies. {@code TunnelsTest} and {@code IndirectPeersTest} check the refusals. */
class BadRelayTest {
  private static final TunnelData DATA = new TunnelData(1, Bytes.of(new byte[] {2}));

  private static FakeHost relays(String how) {
    FakeHost host =
        new FakeHost(
            "v4",
            "network { relays = false, sentries.v1 = [s1] }, operations = [{ does = wait }], byzantine.v4 = [{ does = bad-relay, how = "
                + how
                + " }]",
            Attacks.behaviors());
    host.schedule.onOperationStarted(1);
    host.waits(Adversary.TICK_MILLIS);
    assertThat(host.takeSent(Routes.class))
        .hasSize(3)
        .allMatch(routes -> routes.near().contains(Actors.v(1)));
    host.says("v2", DATA);
    return host;
  }

  @Test
  void offersEveryRouteAndDisturbsTheData() {
    assertThat(relays("swallow").wire).isEmpty();
    assertThat(relays("corrupt").takeSent(TunnelData.class))
        .containsExactly(new TunnelData(1, Bytes.of(new byte[] {3})));
    assertThat(relays("overcredit").takeSent(TunnelCredit.class)).hasSize(1);
    FakeHost slow = relays("delay");
    assertThat(slow.wire).isEmpty();
    slow.waits(2_000);
    assertThat(slow.takeSent(TunnelData.class)).containsExactly(DATA);
  }
}
