package org.alphadelta.chaos.sim;

import java.util.Optional;
import org.alphadelta.consensus.engine.Engine;

/** The part of a simulated node that runs one chain, as seen by the simulated network. */
interface SimPeer {
  void deliver(int from, Packet packet);

  /**
   * Called when a connection to {@code peer} is established. Both nodes then announce their chain
   * heights.
   */
  void linked(int peer);

  /** Returns whether the node is running this chain and accepts messages. */
  boolean runs();

  /** Returns the engine's height, round and step, or empty before its first height. */
  Optional<Engine.View> view();
}
