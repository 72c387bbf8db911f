package org.alphadelta.node.chain.pair;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Map;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.chain.mempool.Mempool;
import org.alphadelta.node.chain.mempool.OpenRelays;
import org.alphadelta.node.p2p.Recipient;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.wire.Scope;

/** The actors that a {@link ChainPair} talks to . */
public record PairWiring(
    ActorRef<ChainPair.Notification> node,
    ActorRef<Peers.Command> peers,
    OpenRelays relays,
    ValidatorWiring validator) {
  /**
   * Makes the Alpha and Delta chains available to peers by registering them with {@link Peers}. If
   * this node has left the chains through an upgrade ({@code closed}), peers can only read blocks,
   * and no transactions are accepted.
   */
  void registerChains(GenesisPair pair, Map<ChainKind, OpenChain> chains, boolean closed) {
    chains.forEach(
        (kind, chain) -> {
          relays.registerMempool(pair.id().chain(kind), chain.mempool());
          if (closed) {
            relays.unregisterRelay(pair.id().chain(kind));
            chain.mempool().tell(new Mempool.Leave());
          } else {
            relays.registerRelay(pair.id().chain(kind), chain.peerSide().relay());
          }
        });
    peers.tell(
        new Peers.Serve(
            pair.id(),
            closed ? Scope.READ_ONLY : Scope.FULL,
            !closed,
            readAlphaCommittee(pair, chains),
            chains.values().stream().flatMap(c -> c.recipients().stream()).toList()));
  }

  /** Leaves only the block servers to peers and clients. */
  void serveBlocksOnly(GenesisPairId pair, Map<ChainKind, OpenChain> chains) {
    chains.forEach(
        (kind, chain) -> chain.mempool().tell(new Mempool.Retire(pair.chain(kind), relays)));
    peers.tell(
        new Peers.Rest(
            pair,
            chains.values().stream().<Recipient<?>>map(OpenChain::blockServerRecipient).toList()));
  }

  /** Returns Alpha's committee according to its store, for the moment until it reports its head. */
  private static Committee readAlphaCommittee(GenesisPair pair, Map<ChainKind, OpenChain> chains) {
    OpenChain alpha = chains.get(ChainKind.ALPHA);
    List<CommitteeChange> changes = alpha == null ? List.of() : alpha.store().changes();
    return changes.isEmpty() ? pair.committee() : changes.getLast().next();
  }
}
