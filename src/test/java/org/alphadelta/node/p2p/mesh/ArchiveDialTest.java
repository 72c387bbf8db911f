package org.alphadelta.node.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.p2p.ListeningNode;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.Scope;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that is late, and whose only peer has gone on to mainnet, over TLS on loopback. */
@Tag("slow")
class ArchiveDialTest {

  @TempDir private Path home;

  private static GenesisPairId pair(NetworkId network, int generation) {
    GenesisPairId some = ListeningNode.PAIR.id();
    return new GenesisPairId(network, generation, some.alpha(), some.delta());
  }

  @Test
  void dialsTheArchiveOfAHostThatMovedToMainnet() throws IOException {
    InetAddress host = InetAddress.getLoopbackAddress();
    try (ServerSocket archive = new ServerSocket(AddressBook.ARCHIVE_PORT, 1, host);
        ListeningNode mainnet =
            new ListeningNode(home.resolve("mainnet"), ListeningNode.Patience.USUAL);
        ListeningNode late =
            new ListeningNode(
                home.resolve("late"),
                ListeningNode.Patience.USUAL,
                List.of(new ListenAddress("127.0.0.1", mainnet.port)))) {
      mainnet.peers.tell(new Peers.Run(pair(NetworkId.MAINNET, 0)));
      late.peers.tell(
          new Peers.Serve(
              pair(NetworkId.TESTNET, 7), Scope.FULL, true, ListeningNode.MEMBERS, List.of()));

      archive.setSoTimeout((int) ListeningNode.PATIENCE.toMillis());
      try (Socket dialed = archive.accept()) {
        assertThat(dialed.getInputStream().read()).as("the type of a TLS handshake").isEqualTo(22);
      }
    }
  }
}
