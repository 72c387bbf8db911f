package org.alphadelta.node.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.node.p2p.Dialer;
import org.alphadelta.node.p2p.ListeningNode;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.HandshakeMessage;
import org.alphadelta.protocol.wire.Hello;
import org.alphadelta.protocol.wire.PeerMessage.UpgradeScheduled;
import org.alphadelta.protocol.wire.Wanted;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node of a chain with four members, over TLS on loopback, and peers that know of its upgrade or
 * do not.
 */
@Tag("slow")
class UpgradeAnnouncementsTest {
  private static final String HERE = "127.0.0.1";
  private static final long ACTIVATION = 120;

  @TempDir private Path home;
  private ListeningNode node;

  @BeforeEach
  void begin() {
    node = new ListeningNode(home, ListeningNode.Patience.USUAL);
    node.peers.tell(new Peers.Run(ListeningNode.PAIR.id()));
  }

  @AfterEach
  void end() throws IOException {
    node.close();
  }

  private Peers.Connections connections() {
    TestProbe<Peers.Connections> answer = node.kit.createTestProbe();
    node.peers.tell(new Peers.Connected(answer.getRef()));
    return answer.receiveMessage(ListeningNode.PATIENCE);
  }

  private UpgradeAnnouncements upgrade() {
    return connections().upgrade().orElseThrow();
  }

  private long stale() {
    Peers.Connections now = connections();
    return now.all().stream().filter(now.upgrade().orElseThrow()::isUnawareOfUpgrade).count();
  }

  private static void await(java.util.concurrent.Callable<Boolean> condition) {
    Awaitility.await().atMost(ListeningNode.PATIENCE).until(condition);
  }

  @Test
  void announcesAnUpgradeAndMarksUnawarePeersAsStale() throws IOException {
    try (Dialer knowing = node.member(1);
        Dialer behind = node.member(2)) {
      await(() -> connections().all().size() == 2);
      assertThat(stale()).as("before anything is certain").isZero();
      node.peers.tell(new Peers.Schedule(ListeningNode.PAIR.id(), ACTIVATION));
      assertThat(knowing.read(UpgradeScheduled.class).activation()).isEqualTo(ACTIVATION);
      assertThat(behind.read(UpgradeScheduled.class).activation()).isEqualTo(ACTIVATION);
      assertThat(stale()).isEqualTo(2);
      knowing.send(new UpgradeScheduled(ACTIVATION));
      await(() -> stale() == 1);
      assertThat(upgrade().isThisNodeUnawareOfUpgrade()).as("the node itself").isFalse();
    }
    try (Dialer late = Dialer.encrypted(HERE, node.port)) {
      late.greet(new Wanted.Pair(ListeningNode.PAIR.id()));
      HandshakeMessage answer = late.read(HandshakeMessage.class);
      assertThat(((Hello) answer).activation()).contains(ACTIVATION);
    }
  }

  /** One of four members may lie; two of them are more than a third of the weight. */
  @Test
  void aNodeThatDoesNotKnowAnUpgradeIsStaleOnceMoreThanAThirdOfTheWeightAnnouncesIt()
      throws IOException {
    try (Dialer byzantine = node.member(1);
        Dialer again = node.member(1);
        Dialer outsider = Dialer.established(HERE, node.port, Optional.of(Actors.pair(9)));
        Dialer honest = node.member(2)) {
      for (Dialer one : java.util.List.of(byzantine, again, outsider)) {
        one.send(new UpgradeScheduled(ACTIVATION));
      }
      await(() -> announcing() == 3);
      assertThat(upgrade().activationHeight()).isEmpty();
      honest.send(new UpgradeScheduled(ACTIVATION));
      await(() -> upgrade().isThisNodeUnawareOfUpgrade());
      assertThat(upgrade().activationHeight()).contains(ACTIVATION);
      assertThat(stale()).as("peers that announce it").isZero();
    }
  }

  private long announcing() {
    return connections().all().stream()
        .filter(peer -> peer.standing().announcedActivationHeight().isPresent())
        .count();
  }
}
