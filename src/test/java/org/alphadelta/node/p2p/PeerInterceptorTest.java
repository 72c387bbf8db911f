package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An interceptor that takes every message, between a node's actors and one committee member. */
@Tag("slow")
class PeerInterceptorTest {
  private record Outgoing(PeerMessage message, Runnable written) {}

  private final BlockingQueue<PeerConnection> opened = new LinkedBlockingQueue<>();
  private final BlockingQueue<Departure> closed = new LinkedBlockingQueue<>();
  private final BlockingQueue<Outgoing> outgoing = new LinkedBlockingQueue<>();
  private final BlockingQueue<PeerConnection.Received> incoming = new LinkedBlockingQueue<>();

  private ListeningNode node;
  private Dialer member;
  private PeerConnection connection;

  private final class TakesAll implements PeerInterceptor {
    @Override
    public void onPeerConnected(PeerConnection connection) {
      opened.add(connection);
    }

    @Override
    public void onPeerDisconnected(PeerConnection connection, Departure why) {
      closed.add(why);
    }

    @Override
    public boolean interceptOutgoing(PeerConnection to, PeerMessage message, Runnable written) {
      return message instanceof PeerMessage.OfChain && outgoing.add(new Outgoing(message, written));
    }

    @Override
    public boolean interceptIncoming(PeerConnection.Received received) {
      return incoming.add(received);
    }
  }

  @BeforeEach
  void connect(@TempDir Path home) throws IOException, InterruptedException {
    node =
        new ListeningNode(
            home,
            ListeningNode.Patience.ENDLESS,
            List.of(new ListenAddress("127.0.0.1", 1)),
            new TakesAll());
    member = node.member(1);
    connection = next(opened);
  }

  @AfterEach
  void end() throws IOException {
    node.close();
  }

  @Test
  void dropsReplacesAndAddsMessagesInBothDirections() throws Exception {
    assertThat(connection.nodeKey()).isEqualTo(member.nodeKey.publicKey());
    assertThat(connection.pair()).contains(ListeningNode.PAIR.id());

    member.send(status(1));
    assertThat(next(incoming).message()).isEqualTo(status(1));
    PeerInterceptor.deliver(connection, status(2));
    assertThat(node.next(PeerConnection.Received.class).message()).isEqualTo(status(2));

    TestProbe<String> sender = node.kit.createTestProbe();
    connection.send(status(3), sender.getRef(), "written");
    Outgoing taken = next(outgoing);
    assertThat(taken.message()).isEqualTo(status(3));
    PeerInterceptor.transmit(connection, status(4), taken.written());
    assertThat(member.read(PeerMessage.ChainStatus.class)).isEqualTo(status(4));
    sender.expectMessage(ListeningNode.PATIENCE, "written");

    member.send(new PeerMessage.Goodbye(GoodbyeReason.MISBEHAVED, "byzantine"));
    assertThat(next(closed)).isEqualTo(new Departure(Optional.of(GoodbyeReason.MISBEHAVED), true));
  }

  @Test
  void readingPausesWhileTheInterceptorHoldsAWindowOfMessages() throws Exception {
    for (int i = 0; i <= ReadGate.WINDOW_MESSAGES; i++) {
      member.send(status(i));
    }
    member.send(new PeerMessage.Ping(7));
    List<PeerConnection.Received> held = new ArrayList<>();
    while (held.size() <= ReadGate.WINDOW_MESSAGES) {
      held.add(next(incoming));
    }

    PeerInterceptor.transmit(connection, new PeerMessage.Pong(1), () -> {});
    assertThat(member.read(PeerMessage.Pong.class).nonce()).as("the ping is unread").isEqualTo(1);
    held.getFirst().acknowledge();
    assertThat(member.read(PeerMessage.Pong.class).nonce()).isEqualTo(7);
  }

  private static PeerMessage status(long height) {
    return new PeerMessage.ChainStatus(ChainKind.ALPHA, height, Sha256.plain(Bytes.EMPTY), 1);
  }

  private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    return Optional.ofNullable(queue.poll(ListeningNode.PATIENCE.toSeconds(), TimeUnit.SECONDS))
        .orElseThrow();
  }
}
