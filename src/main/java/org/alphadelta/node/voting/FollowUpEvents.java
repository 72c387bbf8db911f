package org.alphadelta.node.voting;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.governance.GovernanceSnapshot;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.governor.GovernorCommand;
import org.alphadelta.protocol.governance.governor.GovernorDecision;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.GovernorState;
import org.alphadelta.storage.genesis.GenesisRebuild;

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

  private final GenesisRebuild rebuild;

  private final NodeEnvironment environment;

  /** The open proposals whose genesis this process will not try to build again, and why. */
  private final Map<Hash, Rejection> refused = new HashMap<>();

  /** The open proposals whose files have been lost. They are retried when a file arrives. */
  private final Set<Hash> incomplete = new HashSet<>();

  FollowUpEvents(NodeEnvironment environment) {
    this.environment = environment;

    this.rebuild = new GenesisRebuild(environment.disk(), environment.home());
  }

  /** Allows another attempt to build a proposal's genesis, because one of its files has arrived. */
  void allowRebuildRetry(Proposal proposal) {
    incomplete.remove(proposal.id());
  }

  /** Returns the open proposals whose genesis cannot be built although their files are stored. */
  Map<Hash, Rejection> refusedProposals() {
    return Map.copyOf(refused);
  }

  /**
   * Returns the additional events to journal after {@code events}. There is one for each proposed
   * genesis that can now be built. There is also one for each readiness statement (a Yes voter's
   * confirmation of the genesis hashes) that this validator must now send.
   *
   * @param before the {@link Governor} actor's state before {@code events}
   * @param chains the newest governance state of each Alpha chain that this node runs
   */
  List<GovernorEvent> deriveEvents(
      GovernorState before, List<GovernorEvent> events, Collection<GovernanceSnapshot> chains) {
    GovernorState state = before;
    for (GovernorEvent event : events) {
      state = state.withEvent(event);
    }
    List<GovernorEvent> more = new ArrayList<>();
    Set<Hash> open = new HashSet<>();
    for (GovernanceSnapshot snapshot : chains) {
      for (Proposal proposal : snapshot.state().openProposals()) {
        open.add(proposal.id());
        if (state.findRebuiltGenesis(proposal.id()).isEmpty()) {
          state = applyCommand(state, rebuildIfFilesStored(state, snapshot, proposal), more);
        }
      }
      Optional<Signer> self = environment.validatorIn(snapshot.sourceCommittee());
      if (self.isPresent()) {
        state = addReadinessEvents(state, snapshot, self.get().publicKey(), more);
      }
    }
    refused.keySet().retainAll(open);
    incomplete.retainAll(open);
    return more;
  }

  private static GovernorState addReadinessEvents(
      GovernorState before, GovernanceSnapshot snapshot, PublicKey self, List<GovernorEvent> into) {
    GovernorState state = before;
    for (Hash due :
        before.proposalsNeedingReadinessReport(
            snapshot.state(), self, snapshot.height() + 1, snapshot.parameters().freeze())) {
      GovernorCommand attest =
          new GovernorCommand.AttestReadiness(
              snapshot.nextBlockContext(), snapshot.state(), self, due);
      state = applyCommand(state, Optional.of(attest), into);
    }
    return state;
  }

  private static GovernorState applyCommand(
      GovernorState state, Optional<GovernorCommand> command, List<GovernorEvent> into) {
    GovernorState after = state;
    if (command.isPresent()
        && state.decide(command.get()) instanceof GovernorDecision.Decided decided) {
      for (GovernorEvent event : decided.events()) {
        into.add(event);
        after = after.withEvent(event);
      }
    }
    return after;
  }

  /**
   * Builds an open proposal's genesis from the files that are stored now, and returns its hashes.
   * Returns empty if a file is missing, or if the proposal is or becomes {@link #refused}.
   */
  Optional<GenesisPairId> rebuildGenesis(GovernanceSnapshot snapshot, Proposal proposal) {
    if (refused.containsKey(proposal.id())) {
      return Optional.empty();
    }
    GenesisRebuild.Result result = rebuild.rebuild(snapshot.alphaGenesisHash(), proposal.terms());
    if (result instanceof GenesisRebuild.Unusable(String why)) {
      markRefused(proposal, GovernanceRejections.proposalYieldsNoGenesis(why));
    }
    Optional<Rejection> unknown = result.pair().flatMap(GenesisPair::checkRulesVersionSupported);
    unknown.ifPresent(why -> markRefused(proposal, why));
    return result.pair().filter(pair -> unknown.isEmpty()).map(GenesisPair::id);
  }

  private void markRefused(Proposal proposal, Rejection why) {
    refused.put(proposal.id(), why);
    LogCode.GOVERNANCE_GENESIS_FAILED.log(
        "cannot build the genesis of proposal {}: {}", proposal.id().brief(), why.sentence());
  }

  /** Returns the command that records a rebuilt genesis, if it can be built now. */
  private Optional<GovernorCommand> rebuildIfFilesStored(
      GovernorState state, GovernanceSnapshot snapshot, Proposal proposal) {
    if (!state.storedParameterFiles().keySet().containsAll(proposal.terms().parameterFiles())
        || incomplete.contains(proposal.id())) {
      return Optional.empty();
    }
    Optional<GenesisPairId> pair = rebuildGenesis(snapshot, proposal);
    if (pair.isEmpty()) {
      incomplete.add(proposal.id());
    }
    return pair.map(
        id ->
            new GovernorCommand.RecordRebuild(
                snapshot.alphaGenesisHash(), proposal.id(), id.alpha(), id.delta()));
  }
}
