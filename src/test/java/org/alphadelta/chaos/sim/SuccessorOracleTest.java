package org.alphadelta.chaos.sim;

import static org.alphadelta.chaos.sim.HandMade.anchor;
import static org.alphadelta.chaos.sim.HandMade.key;
import static org.alphadelta.chaos.sim.HandMade.keys;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.ledger.Block;
import org.junit.jupiter.api.Test;

/**
 * Feeds the oracle hand-made, invalid histories of the target chains. Validators 0 to 2 departed,
 * and validator 3 remained.
 */
class SuccessorOracleTest {
  private static final long GATE = 2;
  private static final Committee NEW = SimWorld.committee(3);

  private final SimStore alpha = new SimStore();
  private final SimStore delta = new SimStore();
  private final TreeSet<PublicKey> left = new TreeSet<>(keys(0));
  private final SuccessorOracle oracle =
      new SuccessorOracle(NEW, new TreeSet<>(keys(0, 1, 3)), GATE, left::contains);

  @Test
  void acceptsCorrectTargetChains() {
    oracle.onWire(key(0), vote(0));
    oracle.onWire(key(0), proposal(0));
    add(alpha, ChainKind.ALPHA, NEW, Optional.empty(), 0, 1, 2);
    add(delta, ChainKind.DELTA, NEW, anchor(GATE), 0, 1, 2);
    add(delta, ChainKind.DELTA, NEW, anchor(GATE), 0, 1, 2);
    assertThat(oracle.violations()).isEmpty();
  }

  @Test
  void reportsAVoteBeforeTheTerminalMarks() {
    oracle.onWire(key(1), vote(1));
    oracle.onWire(key(1), vote(1));
    assertThat(oracle.violations())
        .containsExactly(
            key(1).brief() + " signed on a target chain before it left the source chains");
  }

  @Test
  void reportsAProposalBeforeTheTerminalMarks() {
    oracle.onWire(key(1), proposal(1));
    left.add(key(1));
    oracle.onWire(key(1), proposal(1));
    assertThat(oracle.violations()).hasSize(1);
  }

  @Test
  void ignoresRelayedSignatures() {
    oracle.onWire(key(1), vote(0));
    oracle.onWire(key(2), vote(2)); // Byzantine, so it is not checked
    assertThat(oracle.violations()).isEmpty();
  }

  @Test
  void remainingValidatorsMustNotSignOnTheTargetChains() {
    left.add(key(3));
    oracle.onWire(key(3), vote(3));
    assertThat(oracle.violations())
        .containsExactly(
            key(3).brief() + " signed on a target chain but is not in the target committee");
  }

  @Test
  void onlyTheNewCommitteeSignsBlocks() {
    add(alpha, ChainKind.ALPHA, NEW, Optional.empty(), 0, 1, 3);
    assertThat(oracle.violations()).containsExactly("new alpha 1 is signed by 1 non-members");
  }

  @Test
  void theNewCommitteeGoesOn() {
    add(alpha, ChainKind.ALPHA, SimWorld.committee(2), Optional.empty(), 0, 1, 2);
    assertThat(oracle.violations()).containsExactly("new alpha 1 changes the target committee");
  }

  @Test
  void theNewDeltaBeginsAboveItsGateAndAnchorsNeverFall() {
    add(delta, ChainKind.DELTA, NEW, anchor(GATE - 1), 0, 1, 2);
    add(delta, ChainKind.DELTA, NEW, anchor(GATE - 2), 0, 1, 2);
    assertThat(oracle.violations())
        .containsExactly(
            "new delta begins at anchor 1, expected at least 2",
            "new delta block 2 is anchored at 0, below the previous anchor 1");
  }

  @Test
  void everyHonestMemberMustMakeProgress() {
    SplitPlan plan = SplitPlan.of(SimulationPlan.of(6, 1));
    SplitChains worlds =
        new SplitChains(plan, new VerificationCache(true), Engines.REAL, EventLog.NONE);
    oracle.end(worlds.nextAlpha, worlds.nextDelta, List.of(1, 3));
    assertThat(oracle.violations())
        .containsExactly("node 1 only reached height 0 on a target chain");
  }

  private void add(
      SimStore store, ChainKind kind, Committee next, Optional<Anchor> anchor, int... signers) {
    Block block = block(kind, store.height() + 1, anchor);
    HandMade.append(store, block, next, 0, keys(signers));
    oracle.poll(alpha, delta);
  }

  private static Block block(ChainKind kind, long height, Optional<Anchor> anchor) {
    ChainId chain = new ChainId(NetworkId.DEVNET, 1, kind, HandMade.ANYWHERE);
    return HandMade.block(chain, height, NEW, key(0), anchor);
  }

  private static ConsensusMessage vote(int voter) {
    return HandMade.vote(voter, 1, Optional.empty());
  }

  private static ConsensusMessage proposal(int proposer) {
    return HandMade.proposal(proposer, block(ChainKind.ALPHA, 1, Optional.empty()));
  }
}
