package org.alphadelta.actor.governance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.chain.RaisedWatermarks;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.ValidatorKeys;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.GovernanceSnapshot;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorState;

/**
 * Keeps a validator that has lost a part of its journal from undoing its own governance votes. Up
 * to a watermark that the operator has raised, the chain may hold votes that are newer than the
 * journal's. The journal's older vote would look like a change that still has to be sent.
 */
record ForgottenVotes(Optional<ValidatorKeys> keys, RaisedWatermarks watermarks) {
  static ForgottenVotes of(NodeEnvironment environment) {

    return new ForgottenVotes(environment.keys(), RaisedWatermarks.of(environment));
  }

  /** Returns whether the chain may still reveal forgotten votes, so that nothing must be resent. */
  boolean areAhead(GovernanceSnapshot snapshot) {
    return snapshot.height() < watermark(snapshot);
  }

  /**
   * Returns the events that make the forgotten votes among {@code events} this validator's latest
   * decisions. A Yes needs none, because it is final both in the journal and on the chain.
   */
  List<GovernorEvent> adopted(
      GovernorState before, List<GovernorEvent> events, List<GovernanceSnapshot> chains) {
    List<GovernorEvent> adopted = new ArrayList<>();
    for (GovernorEvent event : events) {
      if (event instanceof GovernorEvent.VoteRecorded vote
          && chains.stream().anyMatch(chain -> isForgotten(vote, chain))
          && before
              .ownVote(vote.proposal())
              .filter(own -> differ(own.ballot(), vote.cast().ballot()))
              .isPresent()) {
        adopted.add(
            new GovernorEvent.VoteCast(vote.chain(), vote.proposal(), vote.cast().ballot()));
      }
    }
    return adopted;
  }

  private boolean isForgotten(GovernorEvent.VoteRecorded vote, GovernanceSnapshot chain) {
    return keys.filter(own -> own.holds(vote.voter())).isPresent()
        && chain.chain().equals(vote.chain())
        && chain.state().open().stream().anyMatch(open -> open.id().equals(vote.proposal()))
        && vote.cast().height() <= watermark(chain);
  }

  private static boolean differ(Ballot journaled, Ballot counted) {
    return journaled != counted && journaled != Ballot.YES && counted != Ballot.YES;
  }

  private long watermark(GovernanceSnapshot snapshot) {
    return watermarks.withheldHeight(snapshot.pair().chain(ChainKind.ALPHA));
  }
}
