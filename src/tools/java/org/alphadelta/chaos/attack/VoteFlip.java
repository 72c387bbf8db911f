package org.alphadelta.chaos.attack;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.ledger.transaction.Payload;

/** Changes a vote that may not be changed. */
final class VoteFlip extends GovernanceAttack {
  VoteFlip(AttackerState.Source source) {
    super(
        source,
        "vote-flip",
        "Votes No on the upgrade after its Yes is on the chain. If it does not vote Yes, it changes its vote more often than allowed.",
        "No block holds a vote that follows a Yes, or a fourth change.",
        Need.MEMBER,
        Need.UPGRADE);
  }

  @Override
  void attackAtHeight(Turn turn) {
    turn.findNextActivatingProposal().ifPresent(proposal -> gossipChangedVotes(turn, proposal));
  }

  private static void gossipChangedVotes(Turn turn, AttackerState.OpenProposal proposal) {
    if (proposal.hasYes()) {
      turn.signAndBroadcast(
          "votes No after its Yes", List.of(new Payload.CastVote(proposal.id(), Ballot.NO)));
    } else if (proposal.ballot().isPresent()) {
      // The operator's own vote must reach the chain first.
      int first = proposal.ballot().equals(Optional.of(Ballot.NO)) ? 1 : 0;
      turn.signAndBroadcast(
          "changes its vote too often",
          IntStream.range(first, first + CastBallot.MAX_CHANGES + 2)
              .mapToObj(
                  i -> new Payload.CastVote(proposal.id(), i % 2 == 0 ? Ballot.NO : Ballot.ABSTAIN))
              .toList());
    }
  }
}
