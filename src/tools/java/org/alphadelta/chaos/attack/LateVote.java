package org.alphadelta.chaos.attack;

import java.util.List;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.transaction.Payload;

/** Votes between the end of voting and the activation height. */
final class LateVote extends GovernanceAttack {
  LateVote(AttackerState.Source source) {
    super(
        source,
        "late-vote",
        "Votes Yes on the upgrade after voting has ended, or No if it has already voted Yes.",
        "No block holds a vote after the end of voting.",
        Need.MEMBER,
        Need.UPGRADE);
  }

  @Override
  void attackAtHeight(Turn turn) {
    turn.findNextActivatingProposal()
        .filter(proposal -> turn.height() > proposal.votingEndsHeight())
        .map(late -> new Payload.CastVote(late.id(), late.hasYes() ? Ballot.NO : Ballot.YES))
        .ifPresent(vote -> turn.signAndBroadcast("votes after the end of voting", List.of(vote)));
  }
}
