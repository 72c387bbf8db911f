package org.alphadelta.chaos.nodes.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.behavior.FakeHost;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class GuestTest {
  private final FakeHost host = FakeHost.with("does = mute");
  private Guest guest;

  @BeforeEach
  void create(@TempDir Path home) {
    Behaviors behaviors = Behaviors.consensusAttacks();
    String text = "byzantine.v4 = [{ does = mute-votes, heights = \"2-3\" }]";
    guest =
        new Guest(
            host,
            ScenarioReader.read("test", text, new Catalog(behaviors.entries())),
            behaviors,
            new RecordingSigner(host.signer(), new Watermarks(new HomeLayout(home))));
  }

  @Test
  void countsHeightsFromTheOneAfterItsFirstVote() {
    for (long height = 500; height <= 504; height++) {
      guest.onOutgoing(prevote(PairName.SOURCE, height));
    }
    assertThat(host.wire)
        .extracting(sent -> sent.position().orElseThrow().height())
        .containsExactly(500L, 501L, 504L);
  }

  @Test
  void isHonestOnTheChainsOfAnUpgrade() {
    guest.onOutgoing(prevote(PairName.SOURCE, 500));
    guest.onOutgoing(prevote(PairName.SOURCE, 502));
    guest.onOutgoing(prevote(PairName.TARGET, 1));
    assertThat(host.wire.getLast()).isEqualTo(prevote(PairName.TARGET, 1));
  }

  @Test
  void keepsGossipedAddressesFromTheNode() {
    PeerMessage addresses = new GenesisMessage.Endpoints(List.of());
    guest.onIncoming(new Transmission("v1", "v4", PairName.SOURCE, addresses));
    assertThat(host.delivered).isEmpty();
  }

  private static Transmission prevote(PairName pair, long height) {
    return new Transmission(
        "v4",
        "v1",
        pair,
        FakeHost.frame(
            FakeHost.signerOf("v4").vote(VoteType.PREVOTE, height, 0, Optional.empty())));
  }
}
