package org.alphadelta.node.api.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.core.Hash;
import org.alphadelta.core.HeightForecast;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.RivalJson.Contender;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.DecisionOrder;
import org.alphadelta.protocol.ledger.TestChains;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RivalJsonTest {
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final GenesisPair TARGET = Pairs.successor(SOURCE, 3, 1000);

  private final TestChains chains = Pairs.chains(SOURCE);

  /** The rival is the older proposal, and activates at height 50. */
  @ParameterizedTest
  @CsvSource({
    "50, true,  true,  true,  true",
    "51, true,  true,  true,  true",
    "50, true,  false, true,  false",
    "49, true,  true,  false, false",
    "49, false, true,  false, true"
  })
  void theFirstProposalWithTheVotesWins(
      long ownHeight, boolean ownHasVotes, boolean rivalHasVotes, boolean isFirst, boolean wins) {
    Contender rival = new Contender(propose(1, 50), rivalHasVotes);
    Contender own = new Contender(propose(2, ownHeight), ownHasVotes);

    List<RivalJson> found =
        RivalJson.listFor(own.order(), List.of(own, rival), HeightForecast.NONE);
    DecisionOrder draft = DecisionOrder.ofDraft(Pairs.terms(SOURCE, TARGET, ownHeight));

    assertThat(found)
        .extracting(RivalJson::proposalId)
        .containsExactly(rival.proposal().proposalId());
    assertThat(found.getFirst().decidedFirst()).isEqualTo(isFirst);
    assertThat(found.getFirst().wouldWin()).isEqualTo(wins);
    assertThat(
            RivalJson.listFor(draft, List.of(rival), HeightForecast.NONE).getFirst().decidedFirst())
        .isEqualTo(isFirst);
  }

  private ProposalJson propose(int proposer, long height) {
    Hash id = Pairs.propose(chains, proposer, Pairs.terms(SOURCE, TARGET, height));
    return ProposalJson.of(chains.alpha.state().governance().proposal(id).orElseThrow());
  }
}
