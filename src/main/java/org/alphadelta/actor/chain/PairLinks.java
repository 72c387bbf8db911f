package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.actor.peer.Peers;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.GovernanceSnapshot;

/**
 * The actors that a {@link ChainPair} talks to.
 *
 * @param governance is called on the pair's thread after each Alpha block, with the governance
 *     state and the address for transactions that this validator must sign
 */
public record PairLinks(
    ActorRef<ChainPair.Notification> node,
    ActorRef<Peers.Command> peers,
    OpenRelays relays,
    Map<ChainKind, ActorRef<EvidenceKeeper.Command>> evidence,
    BiConsumer<GovernanceSnapshot, ActorRef<Submission>> governance,
    Optional<ActorRef<UpgradeProtocol.Command>> upgrade) {
  public PairLinks {
    evidence = Map.copyOf(evidence);
  }
}
