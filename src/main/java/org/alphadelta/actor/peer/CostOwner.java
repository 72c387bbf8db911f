package org.alphadelta.actor.peer;

import akka.actor.typed.ActorRef;
import org.alphadelta.wire.PeerClass;

/**
 * Whose account a connection uses: that of a stranger's addresses, of the node key of a pinned
 * peer, of a member's validator. {@code peer} is the connection itself.
 */
record CostOwner(PeerClass peerClass, CostAccount account, ActorRef<Peer.Command> peer) {}
