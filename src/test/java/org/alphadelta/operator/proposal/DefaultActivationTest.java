package org.alphadelta.operator.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.ProposalRules;
import org.junit.jupiter.api.Test;

class DefaultActivationTest {
  @Test
  void theHeightLeavesTimeToSubmitTheProposal() {
    ChainParameters chain =
        Pairs.first(NetworkId.TESTNET, Actors.committee(4, 0)).alpha().parameters().chain();
    for (int members : List.of(1, 200)) {
      long height = DefaultActivation.heightAt(70, chain, members);

      assertThat(ProposalRules.checkHeights(height, 71, chain, members)).isEmpty();
      assertThat(ProposalRules.checkHeights(height, 71 + chain.votingPeriod() / 4, chain, members))
          .isEmpty();
    }
  }
}
