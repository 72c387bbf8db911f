package org.alphadelta.protocol.ledger;

import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ClosedProposal;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.governor.RatifierState;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.junit.jupiter.api.Test;

/** Checks that the work for a block does not grow with the number of closed proposals. */
class ClosedProposalsTest {
  private final TestChains chains =
      TestChains.with(committee(4, 1), new ChainParameters(400, 5, 8, 2, 100, 0, 1, 0, 0, 0));

  /** The heights of the blocks that have been looked up. */
  private final List<Long> read = new ArrayList<>();

  @Test
  void aBlockChangesOnlyOpenAndNewlyClosedProposals() {
    closeProposals(3);
    GovernanceState before = governance();
    Hash closed = closeProposal();
    Hash open = submit();

    assertThat(governance().changedSince(before))
        .map(Proposal::id)
        .containsExactlyInAnyOrder(closed, open);
    assertThat(before.closedSince(governance())).isEmpty();
  }

  @Test
  void aRestartRebuildsTheSameIndex() {
    closeProposals(2);
    Hash open = submit();

    List<StateTree> trees = chains.alpha.state().trees();
    GovernanceState loaded = ChainState.of(NetworkId.TESTNET, ChainKind.ALPHA, trees).governance();

    assertThat(loaded).isEqualTo(governance());
    assertThat(loaded.openProposals()).map(Proposal::id).containsExactly(open);
    assertThat(loaded.lastClosingHeightOf(v(1))).contains(4L);
    assertThat(loaded.newestClosed()).map(ClosedProposal::height).containsExactly(4L, 2L);
  }

  @Test
  void theBlockThatClosedAProposalIsReadFromTheStoreOnce() {
    var pair = new GenesisPairId(NetworkId.TESTNET, 0, chains.alpha.hash(), chains.delta.hash());
    GovernanceSnapshots snapshots = new GovernanceSnapshots(pair);
    closeProposals(2);
    snapshots.at(chains.alpha, hashes());
    closeProposal();

    assertThat(snapshots.at(chains.alpha, hashes()).closingBlocks()).containsOnlyKeys(2L, 4L, 6L);
    assertThat(read).containsExactly(2L, 4L, 6L);
  }

  @Test
  void theRatifierExaminesOnlyNewlyClosedProposals() {
    closeProposals(2);
    GovernanceState handled = governance();
    closeProposal();

    var events =
        RatifierState.EMPTY.newOutcomeEvents(
            chains.alpha.chain().genesis(),
            governance(),
            handled,
            chains.alpha.committees(),
            height -> {
              read.add(height);
              return Optional.empty();
            });

    assertThat(events).isEmpty();
    assertThat(read).containsExactly(6L);
  }

  private GovernanceState governance() {
    return chains.alpha.state().governance();
  }

  private void closeProposals(int count) {
    for (int i = 0; i < count; i++) {
      closeProposal();
    }
  }

  /** Adds a block with a proposal, and a block with a vote on it and its withdrawal. */
  private Hash closeProposal() {
    Hash id = submit();
    chains.alphaBlock(
        TestChains.sign(chains.alpha, Actors.pair(2), new Payload.CastVote(id, Ballot.NO)),
        TestChains.sign(chains.alpha, Actors.pair(1), new Payload.WithdrawProposal(id)));
    return id;
  }

  private Hash submit() {
    ProposalTerms terms = chains.terms(50);
    SignedTransaction submit =
        TestChains.sign(chains.alpha, Actors.pair(1), new Payload.SubmitProposal(terms));
    chains.alphaBlock(submit);
    return terms.id(chains.alpha.chain(), v(1), submit.transaction().sequence());
  }

  /** Returns a store that answers only requests for hashes, and records them. */
  private BlockStore hashes() {
    return (BlockStore)
        Proxy.newProxyInstance(
            BlockStore.class.getClassLoader(),
            new Class<?>[] {BlockStore.class},
            (store, method, arguments) -> {
              long height = (Long) arguments[0];
              read.add(height);
              return Optional.of(chains.alphaBlocks.get((int) height - 1).block().hash());
            });
  }
}
