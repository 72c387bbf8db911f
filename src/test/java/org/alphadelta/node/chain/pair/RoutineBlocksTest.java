package org.alphadelta.node.chain.pair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.junit.jupiter.api.Test;

class RoutineBlocksTest {
  private final TestChains chains = new TestChains(Pairs.testnet(5).committee(), 10);
  private final RoutineBlocks routine = new RoutineBlocks();

  private List<Long> routineHeights() {
    return chains.alphaHeads.stream()
        .filter(routine::recordAndCheckRoutine)
        .map(ChainHead::height)
        .toList();
  }

  @Test
  void theFirstBlocksAndThoseThatStartDeltaAndRepeatsAreNews() {
    chains.alphaTo(16);

    assertThat(routineHeights()).containsExactly(5L, 6L, 7L, 8L, 9L, 15L, 16L);
    assertThat(routine.recordAndCheckRoutine(chains.alpha)).isFalse();
  }

  @Test
  void everyBlockFromAProposalOnIsNews() {
    chains.alphaTo(16);
    chains.splitAt(40);

    assertThat(routineHeights()).endsWith(16L);
  }

  @Test
  void aValidatorChangeIsNewsOnBothChains() {
    chains.alphaTo(16);
    do {
      chains.deltaBlock();
    } while (!routine.recordAndCheckRoutine(chains.delta));
    Application next =
        Application.sign(chains.alpha.chain(), Actors.pair(9), Optional.of(Actors.v(4)));
    Payload rotate = new Payload.ProposeChange(new ValidatorChange.Rotate(Actors.v(4), next));
    chains.alphaBlock(TestChains.sign(chains.alpha, Actors.pair(4), rotate));
    chains.alphaTo(50);
    chains.deltaBlock();

    assertThat(routineHeights())
        .doesNotContain(17L, chains.alpha.committees().lastChangeHeight())
        .endsWith(50L);
    assertThat(routine.recordAndCheckRoutine(chains.delta)).isFalse();
  }
}
