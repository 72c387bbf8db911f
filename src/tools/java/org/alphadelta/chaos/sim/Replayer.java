package org.alphadelta.chaos.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.alphadelta.consensus.engine.Engine;

/**
 * Mounts a cross-chain replay attack. A Byzantine node resends the messages that it received on one
 * chain to its peers on other chains, either at once or much later. Every signature covers the
 * chain's identity, so honest nodes must reject all replayed messages.
 */
final class Replayer implements SimPeer {
  private static final int REMEMBERED = 200;
  private static final int EVERY = 4;

  private final SimWorld from;
  private final int index;
  private final SimPeer byzantine;
  private final List<SimWorld> others;
  private final Random random;
  private final List<Packet> memory = new ArrayList<>();

  /**
   * Wraps a Byzantine node.
   *
   * @param others the chains on which the messages that it receives are replayed
   */
  Replayer(SimWorld from, int index, SimPeer byzantine, List<SimWorld> others) {
    this.from = from;
    this.index = index;
    this.byzantine = byzantine;
    this.others = List.copyOf(others);
    this.random = new Random(from.random.nextLong());
  }

  @Override
  public void linked(int peer) {
    byzantine.linked(peer);
  }

  @Override
  public boolean runs() {
    return byzantine.runs();
  }

  @Override
  public Optional<Engine.View> view() {
    return byzantine.view();
  }

  @Override
  public void deliver(int sender, Packet packet) {
    byzantine.deliver(sender, packet);
    if (memory.size() < REMEMBERED) {
      memory.add(packet);
    } else if (random.nextInt(EVERY) == 0) {
      // Keep the older half. It covers the low heights, which a newly started chain will reach
      // too.
      memory.set(REMEMBERED / 2 + random.nextInt(REMEMBERED / 2), packet);
    }
    int to = random.nextInt(from.plan.validators());
    if (to != index && random.nextInt(EVERY) == 0) {
      Packet said = random.nextBoolean() ? packet : memory.get(random.nextInt(memory.size()));
      others.get(random.nextInt(others.size())).post(index, to, said);
    }
  }
}
