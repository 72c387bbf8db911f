package org.alphadelta.actor.peer;

import akka.actor.typed.ActorRef;
import org.alphadelta.wire.PeerClass;

/**
 * Identifies the payer for a connection's resource use.
 *
 * @param account the IP range of an untrusted peer, the node key of a pinned peer, or the validator
 *     key of a member
 * @param peer the connection's actor
 */
record CostOwner(PeerClass peerClass, CostAccount account, ActorRef<Peer.Command> peer) {}
