package org.alphadelta.voting;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chain.RaisedWatermarks;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.ValidatorKeys;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.GovernanceSnapshot;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorState;
import org.alphadelta.runtime.NodeEnvironment;

/**
 * Keeps a validator that has lost a part of its journal from undoing its own governance votes. Up
 * to a watermark that the operator has raised, the chain may hold votes that are newer than the
 * journal's. The journal's older vote would look like a change that still has to be sent.
 *
 * <p>A node with a remote signer is restored without a watermark, so any start may follow a
 * restore. Its journal counts as old up to the signer's height.
 */
final class ForgottenVotes {
  private final Optional<ValidatorKeys> keys;
  private final RaisedWatermarks watermarks;
  private final boolean hasSigner;

  /** The proposals on which the operator has voted since the start. */
  private final Set<Hash> decidedHere = new HashSet<>();

  ForgottenVotes(NodeEnvironment environment) {
    this.keys = environment.keys();
    this.watermarks = RaisedWatermarks.of(environment);
    this.hasSigner = keys.filter(ValidatorKeys::areRemote).isPresent();
  }

  /** Returns whether the chain may still reveal forgotten votes, so that nothing must be resent. */
  boolean areAhead(GovernanceSnapshot snapshot) {
    return isCovered(snapshot.height() + 1, snapshot) || (hasSigner && !hasReachedSigner(snapshot));
  }

  private boolean hasReachedSigner(GovernanceSnapshot snapshot) {
    return watermarks.records().stream()
        .anyMatch(
            state ->
                state.chain().genesis().equals(snapshot.chain())
                    && state.watermark().height() <= snapshot.height() + 1);
  }

  /**
   * Returns the events that make the forgotten votes among {@code events} this validator's latest
   * decisions. A Yes needs none, because it is final both in the journal and on the chain.
   */
  List<GovernorEvent> adopted(
      GovernorState before, List<GovernorEvent> events, List<GovernanceSnapshot> chains) {
    List<GovernorEvent> adopted = new ArrayList<>();
    for (GovernorEvent event : events) {
      if (event instanceof GovernorEvent.VoteCast cast) {
        decidedHere.add(cast.proposal());
      }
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
        && (isCovered(vote.cast().height(), chain)
            || (hasSigner && !decidedHere.contains(vote.proposal())));
  }

  private static boolean differ(Ballot journaled, Ballot counted) {
    return journaled != counted && journaled != Ballot.YES && counted != Ballot.YES;
  }

  /** Returns whether the validator may have voted at a height without knowing it. */
  private boolean isCovered(long height, GovernanceSnapshot snapshot) {
    ChainId alpha = snapshot.pair().chain(ChainKind.ALPHA);
    return watermarks.bar(alpha).isPresent() || height <= watermarks.withheldHeight(alpha);
  }
}
