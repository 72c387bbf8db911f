package org.alphadelta.node.api.routes;

import static org.alphadelta.core.Hashes.hash;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalsJson;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.TermsBuilder;
import org.junit.jupiter.api.Test;

class GovernanceRoutesTest {
  private static final ChainId CHAIN =
      new ChainId(NetworkId.TESTNET, 0, ChainKind.ALPHA, hash("genesis"));
  private static final ProposalTerms TERMS = TermsBuilder.from(CHAIN, Actors.TARGET).build();

  @Test
  void closedProposalsAreListedAHundredAtATime() {
    GovernanceState state = GovernanceState.EMPTY.with(proposal(106));
    for (int i = 1; i <= 105; i++) {
      state = state.withClosure(proposal(i), ProposalStatus.WITHDRAWN, i);
    }

    ProposalsJson first = GovernanceRoutes.page(state, 200, 0);
    ProposalsJson second = GovernanceRoutes.page(state, 200, first.nextSkip().orElseThrow());

    assertThat(numbers(first)).isEqualTo(IntStream.rangeClosed(6, 106).boxed().toList());
    assertThat(numbers(second)).containsExactly(1, 2, 3, 4, 5);
    assertThat(second.nextSkip()).isEmpty();
  }

  private static List<Integer> numbers(ProposalsJson page) {
    return page.proposals().stream()
        .map(ProposalJson::sequence)
        .map(Long::intValue)
        .sorted()
        .toList();
  }

  private static Proposal proposal(int number) {
    return new Proposal(
        hash("proposal " + number),
        TERMS,
        Actors.v(1),
        number,
        number,
        number + 25L,
        BallotCount.NONE,
        BallotCount.NONE,
        ProposalStatus.OPEN);
  }
}
