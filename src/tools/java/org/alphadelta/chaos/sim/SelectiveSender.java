package org.alphadelta.chaos.sim;

import java.util.Random;
import org.alphadelta.consensus.message.ConsensusMessage;

/** Sends a Byzantine validator's messages to selected peers at selected times. */
final class SelectiveSender {
  private final SimWorld world;
  private final int index;
  private final Random random;
  private long side;
  private int victim;

  SelectiveSender(SimWorld world, int index, Random random) {
    this.world = world;
    this.index = index;
    this.random = random;
  }

  /**
   * Sends message {@code one} to a random subset of the peers and message {@code two} to the other
   * peers. The subset changes occasionally.
   */
  void split(ConsensusMessage one, ConsensusMessage two) {
    side = random.nextInt(8) == 0 ? random.nextLong() : side;
    world.others(index).forEach(to -> world.send(index, to, (side >> to & 1) == 0 ? one : two));
  }

  /**
   * Picks a new random subset of peers to receive the first of the two messages in {@link #split}.
   */
  void changeSides() {
    side = random.nextLong();
  }

  /**
   * Sends message {@code one} to the Byzantine peers at once. One randomly chosen validator also
   * gets {@code one}, but only just before its prevote timeout. All other peers get message {@code
   * other}.
   */
  void toOneVictim(ConsensusMessage one, ConsensusMessage other) {
    int victim = random.nextInt(world.plan.validators());
    for (int to : world.others(index).toArray()) {
      ConsensusMessage message = to == victim || world.byzantine(to) ? one : other;
      world.time.after(to == victim ? lastMoment() : 1, () -> world.send(index, to, message));
    }
  }

  /**
   * Sends the message to a single validator, just before its prevote timeout. That validator was
   * chosen by the last call of {@link #toVictimAndNotToAll}.
   */
  void toVictim(ConsensusMessage message) {
    int to = victim;
    world.time.after(lastMoment(), () -> world.send(index, to, message));
  }

  /**
   * Sends a proposal to so few peers that their prevotes fall one short of a quorum. One of these
   * peers is chosen as the victim, which later receives the missing prevote from {@link #toVictim}.
   */
  void toVictimAndNotToAll(ConsensusMessage message) {
    int first = random.nextInt(world.plan.validators() - 1);
    victim = (index + 1 + first) % world.plan.validators();
    toTwoThirds(first, message);
  }

  private static long lastMoment() {
    return SimWorld.TIMEOUTS.prevoteMillis() * 4 / 5;
  }

  /**
   * Sends the message to just enough peers that they form a quorum together with this validator.
   * Each copy is delayed by a random fraction of the prevote timeout.
   */
  void toJustEnough(ConsensusMessage message) {
    int enough = 2 * world.plan.validators() / 3;
    int first = random.nextInt(world.plan.validators());
    for (int i = 0; i < enough; i++) {
      int to = (first + i) % world.plan.validators();
      if (to != index) {
        long delay = SimWorld.TIMEOUTS.prevoteMillis() * (1 + random.nextInt(9)) / 10;
        world.time.after(delay, () -> world.send(index, to, message));
      }
    }
  }

  /** Sends a proposal to so few peers that their prevotes fall one short of a quorum. */
  void toAlmostEnough(ConsensusMessage message) {
    toTwoThirds(random.nextInt(world.plan.validators()), message);
  }

  private void toTwoThirds(int first, ConsensusMessage message) {
    int others = world.plan.validators() - 1;
    int enough = 2 * world.plan.validators() / 3;
    for (int i = 0; i < enough; i++) {
      int to = (index + 1 + (first + i) % others) % world.plan.validators();
      world.send(index, to, message);
    }
  }
}
