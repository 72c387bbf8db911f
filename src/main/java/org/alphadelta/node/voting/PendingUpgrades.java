package org.alphadelta.node.voting;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.GovernanceSnapshot;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.Tally;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.GovernorState;

/**
 * Selects the upgrade proposals that this validator may have to carry out: those that can still
 * pass and on which it has voted Yes or may still vote Yes.
 */
record PendingUpgrades(GovernorState state, GovernanceSnapshot chain, PublicKey self) {
  /**
   * Returns the commands that tell the upgrade actor which proposals this validator supports and
   * which it has not decided on. For a supported proposal whose genesis this node has built with
   * the expected hashes, they include a command to prepare the upgrade.
   */
  List<UpgradeProtocol.Command> buildUpgradeCommands() {
    List<Proposal> supported = new ArrayList<>();
    List<Proposal> undecided = new ArrayList<>();
    for (Proposal proposal :
        Iterables.concat(
            chain.state().openProposals(), chain.state().approvedProposal().stream().toList())) {
      if (findOwnBallot(proposal).equals(Optional.of(Ballot.YES)) && canStillPass(proposal)) {
        supported.add(proposal);
      } else if (isUndecided(proposal) && canStillPass(proposal)) {
        undecided.add(proposal);
      }
    }
    List<UpgradeProtocol.Command> commands = new ArrayList<>();
    commands.add(
        new UpgradeProtocol.Supported(
            chain.pair(), supported.stream().map(Proposal::id).toList(), undecided));
    supported.stream()
        .filter(
            p ->
                state
                    .findRebuiltGenesis(p.id())
                    .filter(GovernorEvent.GenesisRebuilt::matches)
                    .isPresent())
        .forEach(p -> commands.add(new UpgradeProtocol.Prepare(chain.pair(), p)));
    return commands;
  }

  /**
   * Returns whether this validator may still vote Yes on a proposal, so that its operator should be
   * warned of anything that would block the upgrade. Returns false if the validator has already
   * voted Yes or No, or if this node has not built the proposed genesis yet.
   */
  private boolean isUndecided(Proposal proposal) {
    return chain.height() < proposal.votingEndsHeight()
        && chain.sourceCommittee().contains(self)
        && findOwnBallot(proposal).orElse(Ballot.ABSTAIN) == Ballot.ABSTAIN
        && state.findRebuiltGenesis(proposal.id()).isPresent();
  }

  private boolean canStillPass(Proposal proposal) {
    long freeze = chain.parameters().freeze();
    return Tally.canStillPass(
        proposal, chain.state(), chain.sourceCommittee(), freeze, chain.height());
  }

  private Optional<Ballot> findOwnBallot(Proposal proposal) {
    return chain.state().vote(proposal.id(), self).map(CastBallot::ballot);
  }
}
