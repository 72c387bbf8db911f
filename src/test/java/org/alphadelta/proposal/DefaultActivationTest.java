package org.alphadelta.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.governance.Actors;
import org.alphadelta.governance.ProposalRules;
import org.alphadelta.runtime.Pairs;
import org.junit.jupiter.api.Test;

class DefaultActivationTest {
  @Test
  void theHeightIsValidFromNowUntilTheStatedDeadline() {
    ChainParameters chain =
        Pairs.first(NetworkId.TESTNET, Actors.committee(4, 0)).alpha().parameters().chain();
    for (int members : List.of(1, 200)) {
      DefaultActivation proposed = DefaultActivation.of(70, chain, members);

      assertThat(proposed.submitBy()).isGreaterThan(71);
      assertThat(
              Stream.of(71L, proposed.submitBy(), proposed.submitBy() + 1)
                  .map(
                      at ->
                          ProposalRules.checkHeights(proposed.height(), at, chain, members)
                              .isEmpty()))
          .containsExactly(true, true, false);
    }
  }
}
