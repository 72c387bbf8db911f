package org.alphadelta.node.chain.blocksync;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.util.function.Consumer;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.ledger.StoredChain;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainHead;

/** The ledger and the block fetcher of one chain, without consensus. */
public record SyncedChain(Genesis genesis, ChainHead head, BlockStore store, AlphaView alpha) {

  /**
   * Returns their parent, which takes the events of peers. {@code stop} receives the reason for a
   * safety stop.
   */
  public Behavior<Object> create(ChainEnvironment environment, Consumer<String> stop) {
    return Behaviors.setup(
        context -> {
          ActorRef<Object> self = context.getSelf();
          var ledger =
              context.spawn(
                  ChainLedger.create(
                      environment, new StoredChain(genesis, head, store, alpha), self.narrow()),
                  "ledger");
          var fetcher =
              context.spawn(
                  BlockFetcher.create(environment, head, ledger, self.narrow()), "fetcher");
          fetcher.tell(new BlockFetcher.EndAtSplit(false));
          return Behaviors.receiveMessage(
              message -> {
                switch (message) {
                  case PeerConnection.Event event -> fetcher.tell(new BlockFetcher.Event(event));
                  case ChainLedger.Advanced advanced ->
                      fetcher.tell(new BlockFetcher.Advanced(advanced.view().head()));
                  case ChainLedger.Contradicted contradicted -> stop.accept(contradicted.reason());
                  default -> {}
                }
                return Behaviors.same();
              });
        });
  }
}
