package org.alphadelta.chaos.sim;

import java.util.Optional;
import org.alphadelta.consensus.engine.Engine;

/**
 * A placeholder for a simulated node that does not take part in a chain. It ignores all messages.
 */
record Bystander() implements SimPeer {
  @Override
  public void deliver(int from, Packet packet) {}

  @Override
  public void linked(int peer) {}

  @Override
  public boolean runs() {
    return false;
  }

  @Override
  public Optional<Engine.View> view() {
    return Optional.empty();
  }
}
