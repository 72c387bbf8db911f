package org.alphadelta.actor.chain;

import java.time.InstantSource;
import java.util.Optional;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;

/** The node's shared resources together with the operator's chain settings. */
public record ChainEnvironment(NodeEnvironment node, ChainSettings settings) {
  /** Returns the wall clock, for block timestamps. */
  InstantSource clock() {
    return settings.clock();
  }

  /** Returns the monotonic clock, for intervals. */
  MonotonicClock monotonic() {
    return settings.monotonic();
  }

  /** Returns this node's validator key, or empty on an observer. */
  Optional<PublicKey> self() {
    return node.validator().map(Signer::publicKey);
  }
}
