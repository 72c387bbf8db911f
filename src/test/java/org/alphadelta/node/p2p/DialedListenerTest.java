package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.HandshakeMessage;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.RefusalCode;
import org.alphadelta.protocol.wire.Samples;
import org.alphadelta.protocol.wire.Scope;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests TLS attacks by a listener on the node that dials it. The node's timeouts are too long to
 * help.
 */
@Tag("slow")
class DialedListenerTest {
  /** The beginning of a hello that never ends, a byte behind each ticket. */
  private static final byte[] HELLO = Bytes.ofHex("000000c8" + "0a" + "00".repeat(95)).toArray();

  @TempDir private Path home;

  @Test
  void ticketsWithoutEndCloseTheConnectionAndTheirSenderIsNotDialedAgain() throws IOException {
    try (ServerSocket hostile = listening("127.0.1.1");
        ServerSocket other = listening("127.0.2.1");
        ListeningNode node =
            new ListeningNode(
                home,
                ListeningNode.Patience.ENDLESS,
                Stream.of(hostile, other).map(DialedListenerTest::address).toList())) {
      node.peers.tell(
          new Peers.Serve(
              ListeningNode.PAIR.id(), Scope.FULL, true, ListeningNode.MEMBERS, List.of()));
      try (SSLSocket dialer = NodeTls.of(Actors.pair(9)).serverSocket(hostile.accept())) {
        dialer.setSoTimeout((int) ListeningNode.PATIENCE.toMillis());
        dialer.startHandshake();
        sendTicketsUntilItHangsUp(dialer);
      }

      // Both addresses have the same backoff, so both are dialed again unless one is banned.
      for (int i = 0; i < 4; i++) {
        other.accept().close();
      }
      hostile.setSoTimeout(1);
      assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(hostile::accept);
    }
  }

  /** On a slow link, the end of a long refusal arrives together with the end of the connection. */
  @Test
  void aLongRefusalCountsAlthoughItsSenderHangsUpAtOnce() throws Exception {
    Samples samples = new Samples(1);
    CommitteeChange change =
        Records.with(samples.of(CommitteeChange.class), "next", Actors.committee(9, 0));
    List<UpgradeCertificate> certificates =
        List.of(
            Records.with(
                samples.of(UpgradeCertificate.class), "changes", Collections.nCopies(200, change)));
    Bytes refusal =
        Frames.encode(
            new HandshakeMessage.Refusal(
                RefusalCode.WRONG_GENESIS, "old", "new", Optional.empty(), certificates));
    assertThat(FrameKind.REFUSAL.isCostlyToDecode(refusal.length())).isTrue();
    CompletableFuture<List<UpgradeCertificate>> learned = new CompletableFuture<>();
    try (ServerSocket upgraded = listening("127.0.1.1");
        ListeningNode node =
            new ListeningNode(home, ListeningNode.Patience.ENDLESS, List.of(address(upgraded)))) {
      node.peers.tell(
          new Peers.ServeGenesis(
              Recipient.of(Destination.GENESIS_STORE, node.chain.getRef(), event -> event),
              learned::complete));
      node.serve(node.chain.getRef(), true);
      try (SSLSocket dialer = NodeTls.of(Actors.pair(9)).serverSocket(upgraded.accept())) {
        dialer.setSoTimeout((int) ListeningNode.PATIENCE.toMillis());
        assertThat(dialer.getInputStream().read()).isNotNegative(); // of the hello
        dialer.getOutputStream().write(refusal.toArray());
        dialer.shutdownOutput();
        dialer.getInputStream().readAllBytes();
      }

      assertThat(learned).succeedsWithin(ListeningNode.PATIENCE).isEqualTo(certificates);
    }
  }

  /** The JDK sends a new ticket with the next bytes after its session has changed. */
  private static void sendTicketsUntilItHangsUp(SSLSocket dialer) {
    try {
      for (byte next : HELLO) {
        dialer.getSession().putValue("changed", next);
        dialer.getOutputStream().write(next);
      }
      dialer.getInputStream().readAllBytes();
    } catch (IOException ended) {
      assertThat(ended).isNotInstanceOf(SocketTimeoutException.class);
    }
  }

  private static ServerSocket listening(String host) throws IOException {
    ServerSocket socket = new ServerSocket(0, 8, InetAddress.getByName(host));
    socket.setSoTimeout((int) ListeningNode.PATIENCE.toMillis());
    return socket;
  }

  private static ListenAddress address(ServerSocket socket) {
    return new ListenAddress(socket.getInetAddress().getHostAddress(), socket.getLocalPort());
  }
}
