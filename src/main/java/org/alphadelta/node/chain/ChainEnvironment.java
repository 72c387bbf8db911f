package org.alphadelta.node.chain;

import java.time.InstantSource;
import java.util.Optional;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.ledger.ChainHead;

/** The node's shared resources together with the operator's chain settings. */
public record ChainEnvironment(NodeEnvironment node, ChainSettings settings) {
  /** Returns the wall clock, for block timestamps. */
  public InstantSource clock() {
    return settings.clock();
  }

  /** Returns the monotonic clock, for intervals. */
  public MonotonicClock monotonicClock() {
    return settings.monotonic();
  }

  /** Returns whether this node holds a validator key, which may be an earlier or a later one. */
  public boolean holdsKey(PublicKey key) {
    return node.keys().filter(keys -> keys.holds(key)).isPresent();
  }

  /** Returns this node's key in a committee, if it has one there. */
  public Optional<PublicKey> findOwnKeyIn(Committee committee) {
    return node.keys().flatMap(keys -> keys.findSignerIn(committee)).map(Signer::publicKey);
  }

  /**
   * Returns whether consensus may run at the next height. It may at a checkpoint's own height,
   * because a Byzantine validator can show that header and withhold its block.
   */
  public boolean isVotingAllowedByTrust(ChainHead head) {
    return node.trust().isOpenFrom(head.chain(), head.nextHeight() + 1);
  }

  /**
   * Returns whether a chain is disputed or below a checkpoint, so that its committee may have left.
   */
  public boolean isDisputedOrBelowCheckpoint(ChainHead head) {
    return !node.trust().isOpenFrom(head.chain(), head.nextHeight());
  }
}
