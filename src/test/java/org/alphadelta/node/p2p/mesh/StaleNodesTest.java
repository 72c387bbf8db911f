package org.alphadelta.node.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerClassification;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.PeerClass;
import org.junit.jupiter.api.Test;

class StaleNodesTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);
  private static final PublicKey SELF = Actors.v(9);
  private static final long LATER = StaleNodes.GRACE_MILLIS;

  private final PeerConnection member = peer(1, PeerClass.MEMBER);
  private final PeerConnection outsider = peer(8, PeerClass.UNTRUSTED);
  private final StaleNodes log = new StaleNodes(SELF);

  private static PeerConnection peer(int key, PeerClass peerClass) {
    PeerConnection member = FakePeer.ofMember(TestInbox.<Peer.Command>create().getRef(), key, PAIR);
    return Records.with(
        member, "standing", new PeerClassification(peerClass, member.keys(), Optional.empty()));
  }

  private List<String> look(long nowMillis) {
    return log.takeNewWarnings(
        new UpgradeAnnouncements(Optional.of(120L), PAIR.committee(), List.of(member, outsider)),
        nowMillis);
  }

  @Test
  void logsAStaleMemberOnceAndNeverAnUntrustedPeer() {
    assertThat(look(0)).isEmpty();
    assertThat(look(LATER - 1)).isEmpty();
    assertThat(look(LATER))
        .containsExactly("member 1 is stale: it does not know of the upgrade at height 120");
    assertThat(look(2 * LATER)).isEmpty();
  }

  @Test
  void aMemberThatLearnsOfTheUpgradeInTimeIsNotLogged() {
    assertThat(look(0)).isEmpty();
    member.standing().setAnnouncedActivationHeight(Optional.of(120L));
    assertThat(look(LATER)).isEmpty();
    member.standing().setAnnouncedActivationHeight(Optional.empty());
    assertThat(look(LATER + 1)).isEmpty();
  }
}
