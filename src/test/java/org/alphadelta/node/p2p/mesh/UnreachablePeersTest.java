package org.alphadelta.node.p2p.mesh;

import static org.alphadelta.node.p2p.mesh.UnreachablePeers.PATIENCE_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.protocol.wire.ForeignChain;
import org.alphadelta.protocol.wire.ListenAddress;
import org.junit.jupiter.api.Test;

class UnreachablePeersTest {
  private static final ListenAddress PEER = new ListenAddress("peer.example", 4130);

  private final List<String> log = new ArrayList<>();
  private boolean connected;
  private final UnreachablePeers peers =
      new UnreachablePeers(Set.of(PEER), address -> connected, (code, line) -> log.add(line));

  private void failsForLong(ListenAddress address) {
    for (int i = 0; i < 5; i++) {
      peers.onDialFailed(address, "the reason", i * PATIENCE_MILLIS);
      peers.reportReconnected();
    }
  }

  @Test
  void namesEachOutageOnceAndItsEndOnce() {
    for (int outages = 1; outages <= 2; outages++) {
      connected = false;
      failsForLong(PEER);
      assertThat(log).hasSize(2 * outages - 1).last().asString().contains("the reason");
      connected = true;
      peers.reportReconnected();
      peers.reportReconnected();
      assertThat(log).hasSize(2 * outages).allMatch(line -> line.contains(PEER.toString()));
    }
  }

  @Test
  void remembersTheOtherNetworkOfAConfiguredPeerUntilItIsReached() {
    ForeignChain devnet = new ForeignChain("devnet", false);
    ListenAddress gossiped = new ListenAddress("stranger.example", 4130);
    for (ListenAddress address : List.of(PEER, gossiped)) {
      peers.onDialFailed(address, "refused", 0);
      peers.recordForeignChain(address, Optional.of(devnet));
    }
    assertThat(peers.listForeignChains()).containsExactly(devnet);
    connected = true;
    peers.reportReconnected();
    assertThat(peers.listForeignChains()).isEmpty();
  }

  @Test
  void isSilentAboutAShortOutage() {
    peers.onDialFailed(PEER, "the reason", 0);
    peers.onDialFailed(PEER, "the reason", PATIENCE_MILLIS - 1);
    connected = true;
    peers.reportReconnected();
    assertThat(log).isEmpty();
  }

  @Test
  void isSilentAboutGossipedConnectedAndOwnAddresses() {
    failsForLong(new ListenAddress("gossiped.example", 4130));
    connected = true;
    failsForLong(PEER);
    connected = false;
    assertThat(peers.tryRecordOwnAddress(PEER)).isTrue();
    assertThat(peers.tryRecordOwnAddress(PEER)).isFalse();
    failsForLong(PEER);
    assertThat(log).isEmpty();
  }
}
