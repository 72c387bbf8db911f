package org.alphadelta.node.chain.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.List;
import java.util.function.IntFunction;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;

class ConsensusPeersTest {
  @Test
  void allPeersThatRequestABlockShareOneFrame() {
    GenesisPair pair = Pairs.testnet(Actors.committee(4, 0), 1000);
    var peers = new ConsensusPeers(ChainKind.ALPHA);
    IntFunction<Object> answer =
        member -> {
          TestInbox<Peer.Command> inbox = TestInbox.create();
          peers.send(
              List.of(FakePeer.ofMember(inbox.getRef(), member, pair)),
              new ConsensusMessage.ValueResponse(1, pair.id().alpha(), Bytes.utf8("block")));
          return ((Peer.Send) inbox.receiveMessage()).frame().bytes();
        };
    assertThat(answer.apply(2)).isSameAs(answer.apply(3));
  }
}
