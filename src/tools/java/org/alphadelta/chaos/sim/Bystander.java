package org.alphadelta.chaos.sim;

import java.util.Optional;
import org.alphadelta.consensus.engine.Engine;

/** A placeholder for a node that does not run this chain. It ignores all messages. */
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
