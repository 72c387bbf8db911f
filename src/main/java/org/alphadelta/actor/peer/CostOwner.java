package org.alphadelta.actor.peer;

import akka.actor.typed.ActorRef;
import org.alphadelta.actor.peer.budget.CostAccount;
import org.alphadelta.wire.PeerClass;

/**
 * Identifies the budget to which a connection's CPU and memory use is charged.
 *
 * @param account the IP range of an untrusted peer, the node key of a configured peer, or the
 *     validator key of a committee member
 * @param peer the connection's actor
 */
record CostOwner(PeerClass peerClass, CostAccount account, ActorRef<Peer.Command> peer) {}
