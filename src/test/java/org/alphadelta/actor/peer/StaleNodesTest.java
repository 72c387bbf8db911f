package org.alphadelta.actor.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.Pairs;
import org.alphadelta.core.PublicKey;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.Actors;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.Scope;
import org.alphadelta.wire.Wanted;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class StaleNodesTest {
  private static final GenesisPair PAIR = Pairs.testnet(Actors.committee(4, 0), 1000);
  private static final PublicKey SELF = Actors.v(9);
  private static final long LATER = StaleNodes.GRACE_MILLIS;
  private static final ActorTestKit KIT = ActorTestKit.create();

  private final PeerConnection member = peer(1, PeerClass.MEMBER);
  private final PeerConnection stranger = peer(8, PeerClass.STRANGER);
  private final StaleNodes log = new StaleNodes(SELF);

  @AfterAll
  static void end() {
    KIT.shutdownTestKit();
  }

  private static PeerConnection peer(int key, PeerClass peerClass) {
    return new PeerConnection(
        KIT.<Peer.Command>createTestProbe().getRef(),
        Actors.v(key),
        Optional.of(Actors.v(key)),
        new Wanted.Pair(PAIR.id()),
        Scope.FULL,
        true,
        "peer-" + key,
        new PeerClassification(peerClass, Optional.empty()));
  }

  private List<String> look(long nowMillis) {
    return log.newWarnings(
        new UpgradeAnnouncements(Optional.of(120L), PAIR.committee(), List.of(member, stranger)),
        nowMillis);
  }

  @Test
  void logsAStaleMemberOnceAndNeverAnUntrustedPeer() {
    assertThat(look(0)).isEmpty();
    assertThat(look(LATER - 1)).isEmpty();
    assertThat(look(LATER))
        .containsExactly("peer-1 is stale: it does not know of the upgrade at height 120");
    assertThat(look(2 * LATER)).isEmpty();
  }

  @Test
  void aMemberThatLearnsOfTheUpgradeInTimeIsNotLogged() {
    assertThat(look(0)).isEmpty();
    member.standing().announces(Optional.of(120L));
    assertThat(look(LATER)).isEmpty();
    member.standing().announces(Optional.empty());
    assertThat(look(LATER + 1)).isEmpty();
  }
}
