package org.alphadelta.actor.governance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.GovernanceSnapshot;
import org.alphadelta.governance.GovernorCommand;
import org.alphadelta.governance.GovernorDecision;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorState;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.store.genesis.GenesisRebuild;
import org.slf4j.Logger;

/**
 * Derives the journal events that the {@link Governor} produces without an operator's command. The
 * caller persists them.
 *
 * <p>Once the two parameter files (the inputs of the new genesis) of an open upgrade proposal are
 * stored, this class builds the proposed genesis and records its hashes. It also records this
 * validator's readiness statement, in which a Yes voter confirms on chain that it computed the
 * expected hashes.
 */
final class FollowUpEvents {
  private final Optional<PublicKey> self;
  private final GenesisRebuild rebuild;
  private final Logger log;

  /**
   * Open proposals whose parameter files do not yield a genesis. They are retried when a file
   * arrives.
   */
  private Set<Hash> unbuildable = Set.of();

  FollowUpEvents(NodeEnvironment environment, Logger log) {
    this.self = environment.validator().map(Signer::publicKey);
    this.rebuild = new GenesisRebuild(environment.disk(), environment.home());
    this.log = log;
  }

  /**
   * Clears the list of proposals whose genesis could not be built, so that they are retried. Call
   * this when a new parameter file has arrived.
   */
  void tryAgain() {
    unbuildable = Set.of();
  }

  /**
   * Returns the additional events to journal after {@code events}. There is one for each proposed
   * genesis that can now be built. There is also one for each readiness statement (a Yes voter's
   * confirmation of the genesis hashes) that this validator must now send.
   *
   * @param before the {@link Governor} actor's state before {@code events}
   * @param chains the newest governance state of each Alpha chain that this node runs
   */
  List<GovernorEvent> of(
      GovernorState before, List<GovernorEvent> events, Collection<GovernanceSnapshot> chains) {
    GovernorState state = before;
    for (GovernorEvent event : events) {
      state = state.after(event);
    }
    List<GovernorEvent> more = new ArrayList<>();
    Set<Hash> failed = new HashSet<>();
    for (GovernanceSnapshot snapshot : chains) {
      for (Proposal proposal : snapshot.state().proposals().values()) {
        if (proposal.status() == ProposalStatus.OPEN && state.rebuilt(proposal.id()).isEmpty()) {
          state = take(state, rebuild(state, snapshot, proposal, failed), more);
        }
      }
      if (self.isPresent()) {
        state = attest(state, snapshot, self.get(), more);
      }
    }
    unbuildable = failed;
    return more;
  }

  private static GovernorState attest(
      GovernorState before, GovernanceSnapshot snapshot, PublicKey self, List<GovernorEvent> into) {
    GovernorState state = before;
    for (Hash due :
        before.readinessDue(
            snapshot.state(), self, snapshot.height() + 1, snapshot.parameters().freeze())) {
      GovernorCommand attest =
          new GovernorCommand.AttestReadiness(snapshot.nextBlock(), snapshot.state(), self, due);
      state = take(state, Optional.of(attest), into);
    }
    return state;
  }

  private static GovernorState take(
      GovernorState state, Optional<GovernorCommand> command, List<GovernorEvent> into) {
    GovernorState after = state;
    if (command.isPresent()
        && state.decide(command.get()) instanceof GovernorDecision.Decided decided) {
      for (GovernorEvent event : decided.events()) {
        into.add(event);
        after = after.after(event);
      }
    }
    return after;
  }

  /** Builds the proposal's genesis pair from the parameter files that are stored now. */
  Optional<GenesisPair> rebuild(GovernanceSnapshot snapshot, ProposalTerms terms) {
    return rebuild.rebuild(snapshot.chain(), terms);
  }

  /**
   * Returns the command that records a rebuilt genesis. Adds the proposal to {@code failed} if its
   * parameters do not yield a genesis.
   */
  private Optional<GovernorCommand> rebuild(
      GovernorState state, GovernanceSnapshot snapshot, Proposal proposal, Set<Hash> failed) {
    ProposalTerms terms = proposal.terms();
    if (!state.pinned().containsKey(terms.alphaParams())
        || !state.pinned().containsKey(terms.deltaParams())) {
      return Optional.empty();
    }
    if (unbuildable.contains(proposal.id())) {
      failed.add(proposal.id());
      return Optional.empty();
    }
    Optional<GenesisPair> pair = rebuild(snapshot, terms);
    if (pair.isEmpty()) {
      failed.add(proposal.id());
      log.warn(
          "cannot build a genesis from the parameter files of proposal {}", proposal.id().brief());
    }
    return pair.map(
        p ->
            new GovernorCommand.RecordRebuild(
                snapshot.chain(), proposal.id(), p.alpha().hash(), p.delta().hash()));
  }
}
