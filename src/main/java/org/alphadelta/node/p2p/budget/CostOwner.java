package org.alphadelta.node.p2p.budget;

import org.alphadelta.core.PublicKey;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.protocol.wire.PeerClass;

/**
 * Identifies the budget to which CPU time and memory are charged.
 *
 * @param account the IP range of an untrusted peer, the node key of a configured peer, or the key
 *     of a validator
 */
public record CostOwner(PeerClass peerClass, CostAccount account) {
  /** Returns the one owner of all connections, sentries and tunnels of a validator. */
  public static CostOwner validator(PublicKey key) {
    return new CostOwner(PeerClass.MEMBER, CostAccount.single(key));
  }
}
