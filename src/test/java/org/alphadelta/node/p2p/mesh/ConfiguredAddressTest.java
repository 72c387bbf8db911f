package org.alphadelta.node.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.harness.WireClient;
import org.alphadelta.node.p2p.ListeningNode;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.Wanted;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ConfiguredAddressTest {
  @Test
  void onlyTheNodeThatAnsweredLastIsAConfiguredPeer(@TempDir Path home) throws IOException {
    InetAddress here = InetAddress.getLoopbackAddress();
    Wanted genesis = new Wanted.Unknown(NetworkId.TESTNET, 0);
    try (ServerSocket port = new ServerSocket(0, 1, here);
        ListeningNode node =
            new ListeningNode(
                home,
                ListeningNode.Patience.USUAL,
                List.of(new ListenAddress("127.0.0.1", port.getLocalPort())));
        WireClient inbound =
            WireClient.dial(
                new Socket(),
                new InetSocketAddress(here, node.port),
                genesis,
                Actors.pair(20),
                Optional.empty())) {
      node.serve(node.chain.getRef(), true);
      for (KeyPair key : List.of(Actors.pair(20), Actors.pair(21))) {
        try (WireClient dialed = WireClient.accept(port.accept(), genesis, key, NodeTls.of(key))) {
          await()
              .atMost(ListeningNode.PATIENCE)
              .untilAsserted(
                  () ->
                      assertThat(node.connections())
                          .hasSize(2)
                          .allMatch(
                              peer ->
                                  (peer.peerClass() == PeerClass.PINNED)
                                      == peer.nodeKey().equals(key.publicKey())));
        }
      }
    }
  }
}
