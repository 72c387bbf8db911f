package org.alphadelta.node.chain.pair;

import akka.actor.typed.ActorRef;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.protocol.governance.GovernanceSnapshot;

/**
 * The actors that decide for the validator, to which a {@link ChainPair} reports.
 *
 * @param governance a callback that runs inside the {@link ChainPair} actor after each Alpha block.
 *     It receives the chain's governance state, and an actor to which it can send transactions for
 *     this validator to sign.
 */
public record ValidatorWiring(
    Map<ChainKind, ActorRef<EvidenceKeeper.Command>> evidence,
    BiConsumer<GovernanceSnapshot, ActorRef<Submission>> governance,
    Optional<ActorRef<UpgradeProtocol.Command>> upgrade) {
  public ValidatorWiring {
    evidence = Map.copyOf(evidence);
  }
}
