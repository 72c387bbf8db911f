package org.alphadelta.actor.governance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.core.PublicKey;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.CastBallot;
import org.alphadelta.governance.GovernanceSnapshot;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorState;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.Tally;

/** Selects the proposals of a chain that this validator may have to carry out. */
record PendingUpgrades(GovernorState state, GovernanceSnapshot chain, PublicKey self) {
  /** Returns the commands that inform the upgrade actor about these proposals. */
  List<UpgradeProtocol.Command> commands() {
    List<Proposal> supported = new ArrayList<>();
    List<Proposal> undecided = new ArrayList<>();
    for (Proposal proposal : chain.state().proposals().values()) {
      if (ballot(proposal).equals(Optional.of(Ballot.YES)) && canStillPass(proposal)) {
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
            p -> state.rebuilt(p.id()).filter(GovernorEvent.GenesisRebuilt::matches).isPresent())
        .forEach(p -> commands.add(new UpgradeProtocol.Prepare(chain.pair(), p)));
    return commands;
  }

  /**
   * Returns whether the operator may still vote Yes and should be warned of obstacles. That
   * excludes proposals with a No vote and proposals whose genesis is not rebuilt yet.
   */
  private boolean isUndecided(Proposal proposal) {
    return chain.height() < proposal.votingEndsHeight()
        && chain.source().contains(self)
        && ballot(proposal).orElse(Ballot.ABSTAIN) == Ballot.ABSTAIN
        && state.rebuilt(proposal.id()).isPresent();
  }

  private boolean canStillPass(Proposal proposal) {
    long freeze = chain.parameters().freeze();
    return Tally.canStillPass(proposal, chain.state(), chain.source(), freeze, chain.height());
  }

  private Optional<Ballot> ballot(Proposal proposal) {
    return chain.state().vote(proposal.id(), self).map(CastBallot::ballot);
  }
}
