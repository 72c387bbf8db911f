package org.alphadelta.chaos.sim;

import java.util.Optional;
import org.alphadelta.consensus.engine.Engine;

/** One node's instance of one chain on the simulated network. */
interface SimPeer {
  void deliver(int from, Packet packet);

  /** Called when a connection to {@code peer} is established. Both sides then send their status. */
  void linked(int peer);

  /** Returns whether the node is running this chain and accepts messages. */
  boolean runs();

  /** Returns the engine's height, round and step, or empty before its first height. */
  Optional<Engine.View> view();
}
