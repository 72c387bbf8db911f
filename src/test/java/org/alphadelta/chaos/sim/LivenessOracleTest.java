package org.alphadelta.chaos.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.ledger.Block;
import org.junit.jupiter.api.Test;

/** With four members f is 1, so a decision may take four rounds after the faults stop. */
class LivenessOracleTest {
  private static final Committee ALL = SimWorld.committee(4);

  private final SimWorld world =
      new SimWorld(
          SimulationPlan.of(6, 1),
          SimulatedGenesis.quiet(ALL, 0),
          head -> false,
          new SimWorld.Instruments(new VerificationCache(true), Engines.REAL, EventLog.NONE));
  private final HonestNode node = new HonestNode(world, (decider, chain, certificate) -> {}, 0);

  @Test
  void acceptsADecisionWithinTheBound() {
    assertThat(decidedIn(4, true)).isEmpty();
  }

  @Test
  void aLateDecisionIsNoticed() {
    assertThat(decidedIn(5, true))
        .containsExactly("alpha: node 0 decided height 1 in round 5, expected at most 4");
  }

  @Test
  void requiresNoProgressWithTooManyFaultyMembers() {
    assertThat(decidedIn(5, false)).isEmpty();
  }

  @Test
  void requiresNoProgressDuringAStorm() {
    world.network.storm();
    assertThat(decidedIn(5, true)).isEmpty();
  }

  private List<String> decidedIn(int round, boolean sound) {
    LivenessOracle recovery =
        new LivenessOracle(
            world, Optional.empty(), List.of(node), c -> sound, new SplitOracle(ALL, 3));
    Block block = HandMade.block(world.chain, 1, ALL, world.key(0), Optional.empty());
    recovery.decided(
        node, HandMade.append(world.oracle.store(), block, ALL, round, List.of(world.key(0))));
    return recovery.late();
  }
}
