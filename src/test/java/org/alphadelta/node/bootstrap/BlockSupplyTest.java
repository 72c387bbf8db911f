package org.alphadelta.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import com.google.common.base.Splitter;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.wire.PeerClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A claim is a peer (configured, untrusted, or a member's number) and its first height. */
class BlockSupplyTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);

  @ParameterizedTest
  @CsvSource({
    "c9, true, true",
    "c9 c0, true, true",
    "c9 c1, false, false",
    "c9 u1 11, true, false",
    "c9 11 21, false, false",
    "u9 19 19 59, false, false",
    "19 29, true, true"
  })
  void onlyAConfiguredPeerOrAThirdOfTheCommitteeIsBelieved(
      String claims, boolean pruned, boolean gone) {
    BlockSupply supply = new BlockSupply();
    for (String claim : Splitter.on(' ').split(claims)) {
      supply.recordClaim(peer(claim.charAt(0)), claim.charAt(1) - '0', PAIR.committee());
    }
    assertThat(supply.isPruned()).isEqualTo(pruned);
    assertThat(supply.isPrunedEverywhere()).isEqualTo(gone);
    assertThat(supply.lacksBlockAfter(7)).isEqualTo(pruned);
    assertThat(supply.lacksBlockAfter(8)).isFalse();
  }

  private static PeerConnection peer(char kind) {
    ActorRef<Peer.Command> actor = TestInbox.<Peer.Command>create().getRef();
    return Character.isDigit(kind)
        ? FakePeer.ofMember(actor, kind - '0', PAIR)
        : FakePeer.connection(actor, "peer", kind == 'c' ? PeerClass.PINNED : PeerClass.UNTRUSTED);
  }
}
