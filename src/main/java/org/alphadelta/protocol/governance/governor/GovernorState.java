package org.alphadelta.protocol.governance.governor;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.Governance;
import org.alphadelta.protocol.governance.GovernanceOutcome;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.governance.GovernanceRejections.AccountsMissing;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.VoteKey;
import org.alphadelta.protocol.governance.governor.GovernorDecision.Decided;
import org.alphadelta.protocol.governance.governor.GovernorDecision.Postponed;
import org.alphadelta.protocol.governance.governor.GovernorDecision.Refused;
import org.alphadelta.protocol.governance.governor.GovernorEvent.GenesisRebuilt;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ParametersPinned;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ReadinessAttested;
import org.alphadelta.protocol.governance.governor.GovernorEvent.VoteCast;
import org.alphadelta.protocol.governance.governor.GovernorEvent.YesDismissed;
import org.pcollections.TreePMap;

/**
 * The governance state that this node rebuilds from the {@code governor} stream of its journal: the
 * proposals and votes observed on each chain, and this validator's own decisions.
 *
 * <p>Only differences between the chain and this state become new events, so a repeated block or a
 * restart never produces an event twice. Of a proposal that closed without approval, only the id
 * and the closing height are kept, so that it needs little memory.
 *
 * <p>This validator can take these steps on an upgrade proposal:
 *
 * <ul>
 *   <li>Vote, or change a No or Abstain as often as the chain allows, until voting ends.
 *   <li>Vote Yes, which is final. The node must first have generated the new Alpha and Delta
 *       genesis blocks from local parameter files, with the expected hashes.
 *   <li>Report readiness, once. Its Yes must be on chain, and the deadline (the freeze height) must
 *       not have passed.
 * </ul>
 *
 * <p>The signer decides a vote. Its event only records what was signed.
 */
public final class GovernorState {
  public static final GovernorState EMPTY =
      new GovernorState(
          TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

  private final TreePMap<Hash, GovernanceState> chains;
  private final TreePMap<Cid, Long> pinned;
  private final TreePMap<Hash, GenesisRebuilt> rebuilt;
  private final TreePMap<Hash, VoteCast> votes;
  private final TreePMap<Hash, ReadinessAttested> attested;

  private GovernorState(
      TreePMap<Hash, GovernanceState> chains,
      TreePMap<Cid, Long> pinned,
      TreePMap<Hash, GenesisRebuilt> rebuilt,
      TreePMap<Hash, VoteCast> votes,
      TreePMap<Hash, ReadinessAttested> attested) {
    this.chains = chains;
    this.pinned = pinned;
    this.rebuilt = rebuilt;
    this.votes = votes;
    this.attested = attested;
  }

  /** Returns a chain's proposals and votes as far as this node has written them to its journal. */
  public GovernanceState journaledState(Hash chain) {
    return chains.getOrDefault(chain, GovernanceState.EMPTY);
  }

  public SortedMap<Cid, Long> storedParameterFiles() {
    return pinned;
  }

  /** Returns the open and the approved proposals of all chains. Only they need their files. */
  public List<Proposal> openOrApproved() {
    return chains.values().stream()
        .flatMap(
            chain ->
                Stream.concat(chain.openProposals().stream(), chain.approvedProposal().stream()))
        .toList();
  }

  /**
   * Returns this state without the decisions of other validators, whose journal a home may have
   * been given. Ask only the result what this validator has decided.
   */
  public GovernorState withOnlyDecisions(Predicate<GovernorEvent.OwnDecision> isOwn) {
    return new GovernorState(
        chains,
        pinned,
        rebuilt,
        votes.minusAll(Maps.filterValues(votes, vote -> !isOwn.test(vote)).keySet()),
        attested.minusAll(Maps.filterValues(attested, ready -> !isOwn.test(ready)).keySet()));
  }

  /** Returns whether this validator has decided on a Yes, or a chain holds its Yes. */
  public boolean hasVotedYes(Hash proposal, List<PublicKey> ownKeys) {
    return ownVote(proposal).filter(own -> own.ballot() == Ballot.YES).isPresent()
        || findCountedVote(proposal, ownKeys).filter(own -> own.ballot() == Ballot.YES).isPresent();
  }

  /** Returns this validator's vote on a proposal, as the journal has seen it in a block. */
  public Optional<CastBallot> findCountedVote(Hash proposal, List<PublicKey> ownKeys) {
    return chains.values().stream()
        .flatMap(chain -> ownKeys.stream().flatMap(key -> chain.vote(proposal, key).stream()))
        .findFirst();
  }

  public Optional<GenesisRebuilt> findRebuiltGenesis(Hash proposal) {
    return Optional.ofNullable(rebuilt.get(proposal));
  }

  /** Returns this validator's latest vote on a proposal. */
  public Optional<VoteCast> ownVote(Hash proposal) {
    return Optional.ofNullable(votes.get(proposal));
  }

  public GovernorDecision decide(GovernorCommand command) {
    return switch (command) {
      case GovernorCommand.Observe observe ->
          new Decided(GovernanceDiff.eventsSince(journaledState(observe.chain()), observe));
      case GovernorCommand.CastVote vote -> castVote(vote);
      case GovernorCommand.RecordSignedVote signed -> recordSignedVote(signed);
      case GovernorCommand.AttestReadiness attest -> attestReadiness(attest);
      case GovernorCommand.PinParameters pin -> recordParameterFileStored(pin);
      case GovernorCommand.RecordRebuild rebuild -> recordRebuiltGenesisHashes(rebuild);
    };
  }

  /**
   * Returns the state after an event. No rule is checked, because an event in the journal has
   * already happened.
   */
  public GovernorState withEvent(GovernorEvent event) {
    Hash chain = event.chain();
    return switch (event) {
      case GovernorEvent.ProposalRecorded e ->
          withChainState(chain, journaledState(chain).with(e.proposal()));
      case GovernorEvent.VoteRecorded e ->
          withChainState(
              chain, journaledState(chain).with(new VoteKey(e.proposal(), e.voter()), e.cast()));
      case GovernorEvent.ReadinessRecorded e ->
          withChainState(
              chain,
              journaledState(chain).with(new VoteKey(e.proposal(), e.voter()), e.readiness()));
      case GovernorEvent.TallyRecorded e ->
          withChainState(chain, stateWithTally(chain, e.proposal(), e.governors(), e.publics()));
      case GovernorEvent.StatusRecorded e ->
          withChainState(chain, stateWithClosure(chain, e.proposal(), e.status(), e.height()))
              .withoutClosedProposal(e, journaledState(chain));
      case ParametersPinned e ->
          new GovernorState(chains, pinned.plus(e.cid(), e.size()), rebuilt, votes, attested);
      case GenesisRebuilt e ->
          new GovernorState(chains, pinned, rebuilt.plus(e.proposal(), e), votes, attested);
      case VoteCast e ->
          new GovernorState(chains, pinned, rebuilt, votes.plus(e.proposal(), e), attested);
      case GovernorEvent.VoteAbandoned e ->
          // A later vote may have replaced the refused one.
          ownVote(e.proposal()).filter(own -> own.ballot() == e.ballot()).isPresent()
              ? new GovernorState(chains, pinned, rebuilt, votes.minus(e.proposal()), attested)
              : this;
      case YesDismissed e ->
          new GovernorState(chains, pinned, rebuilt, votes.minus(e.proposal()), attested);
      case ReadinessAttested e ->
          new GovernorState(chains, pinned, rebuilt, votes, attested.plus(e.proposal(), e));
    };
  }

  /**
   * Returns the readiness reports that this validator has recorded in its journal but that are not
   * on chain yet. Reports whose deadline has passed are left out.
   */
  public List<ReadinessAttested> readinessToSend(
      Hash chain, GovernanceState state, PublicKey self, long height, long freeze) {
    return state.openProposals().stream()
        .flatMap(p -> Stream.ofNullable(attested.get(p.id())))
        .filter(a -> a.chain().equals(chain))
        .filter(a -> canAttestReadiness(state, a.proposal(), height, freeze))
        .filter(a -> state.readiness(a.proposal(), self).isEmpty())
        .toList();
  }

  /**
   * Returns the upgrade proposals for which this validator should now report that it is ready. A
   * proposal qualifies if the validator's Yes vote is on chain, the node has generated the new
   * genesis blocks, and the deadline for reports has not passed. Proposals that it has already
   * reported on are left out.
   */
  public List<Hash> proposalsNeedingReadinessReport(
      GovernanceState state, PublicKey self, long height, long freeze) {
    return state.openProposals().stream()
        .map(Proposal::id)
        .filter(rebuilt::containsKey)
        .filter(id -> !attested.containsKey(id) && canAttestReadiness(state, id, height, freeze))
        .filter(id -> state.vote(id, self).filter(v -> v.ballot() == Ballot.YES).isPresent())
        .filter(id -> state.readiness(id, self).isEmpty())
        .toList();
  }

  private GovernorDecision castVote(GovernorCommand.CastVote c) {
    GovernanceOutcome rules =
        Governance.vote(c.context(), c.state(), c.self(), c.proposal(), c.ballot(), c.proposal());
    if (rules instanceof GovernanceOutcome.Refused refused) {
      return new Refused(refused.rejection());
    }
    Hash chain = c.context().chain().genesis();
    List<GovernorEvent> events = new ArrayList<>();
    if (c.ballot() == Ballot.YES) {
      Optional<GovernorDecision> unprepared = checkReadyToVoteYes(c);
      if (unprepared.isPresent()) {
        return unprepared.get();
      }
      // Readiness will attest the journaled hashes, so replace them if an earlier build computed
      // different ones.
      GenesisPairId now = c.rebuilt().orElseThrow();
      GenesisRebuilt own = new GenesisRebuilt(chain, c.proposal(), now.alpha(), now.delta(), true);
      if (!findRebuiltGenesis(c.proposal()).equals(Optional.of(own))) {
        events.add(own);
      }
    }
    return new Decided(events);
  }

  /** A Yes is recorded once this machine has rebuilt the genesis too, as verifiers expect. */
  private GovernorDecision recordSignedVote(GovernorCommand.RecordSignedVote c) {
    Optional<Ballot> before = ownVote(c.proposal()).map(VoteCast::ballot);
    if (before.equals(Optional.of(c.ballot()))
        || findOpenProposal(journaledState(c.chain()), c.proposal()).isEmpty()
        || (c.ballot() == Ballot.YES
            && findRebuiltGenesis(c.proposal()).filter(GenesisRebuilt::matches).isEmpty())) {
      return new Decided(List.of());
    }
    VoteCast cast = new VoteCast(c.chain(), c.proposal(), c.ballot(), Optional.of(c.self()));
    return before.equals(Optional.of(Ballot.YES))
        ? new Decided(List.of(new YesDismissed(c.chain(), c.proposal()), cast))
        : decisionOf(cast);
  }

  private GovernorDecision attestReadiness(GovernorCommand.AttestReadiness c) {
    if (attested.containsKey(c.proposal())) {
      return new Refused(GovernanceRejections.readinessAlreadySent(c.proposal()));
    }
    GenesisRebuilt own = rebuilt.get(c.proposal());
    if (own == null) {
      return new Refused(GovernanceRejections.genesisNotRebuilt(c.proposal()));
    }
    GovernanceOutcome rules =
        Governance.attestReadiness(
            c.context(), c.state(), c.self(), c.proposal(), own.alpha(), own.delta());
    return switch (rules) {
      case GovernanceOutcome.Refused refused -> new Refused(refused.rejection());
      case GovernanceOutcome.Accepted accepted ->
          decisionOf(
              new ReadinessAttested(
                  c.context().chain().genesis(),
                  c.proposal(),
                  own.alpha(),
                  own.delta(),
                  Optional.of(c.self())));
    };
  }

  private GovernorDecision recordParameterFileStored(GovernorCommand.PinParameters c) {
    return pinned.containsKey(c.cid())
        ? new Decided(List.of())
        : decisionOf(new ParametersPinned(c.chain(), c.cid(), c.size()));
  }

  private GovernorDecision recordRebuiltGenesisHashes(GovernorCommand.RecordRebuild c) {
    Optional<Proposal> proposal = journaledState(c.chain()).proposal(c.proposal());
    if (proposal.isEmpty()) {
      return new Refused(GovernanceRejections.unknownProposal(c.proposal()));
    }
    ProposalTerms terms = proposal.get().terms();
    boolean matches =
        terms.alphaExpectedHash().equals(c.alpha()) && terms.deltaExpectedHash().equals(c.delta());
    var event = new GenesisRebuilt(c.chain(), c.proposal(), c.alpha(), c.delta(), matches);
    return findRebuiltGenesis(c.proposal()).filter(event::equals).isPresent()
        ? new Decided(List.of())
        : decisionOf(event);
  }

  /**
   * Returns why a Yes must wait or is refused. A known obstacle is named in place of its effect.
   */
  private Optional<GovernorDecision> checkReadyToVoteYes(GovernorCommand.CastVote c) {
    ProposalTerms terms = c.state().proposal(c.proposal()).orElseThrow().terms();
    Optional<GovernorDecision> obstructed =
        c.obstacle()
            .map(why -> why instanceof AccountsMissing ? new Postponed(why) : new Refused(why));
    for (ChainKind kind : ChainKind.values()) {
      Cid file = kind == ChainKind.ALPHA ? terms.alphaParams() : terms.deltaParams();
      if (!pinned.containsKey(file)) {
        return Optional.of(
            obstructed.orElse(
                new Postponed(GovernanceRejections.parameterFileMissing(kind, file))));
      }
    }
    if (c.rebuilt().isEmpty() || !rebuilt.containsKey(c.proposal())) {
      return Optional.of(
          obstructed.orElse(new Refused(GovernanceRejections.genesisNotRebuilt(c.proposal()))));
    }
    Hash alpha = c.rebuilt().get().alpha();
    Hash delta = c.rebuilt().get().delta();
    return alpha.equals(terms.alphaExpectedHash()) && delta.equals(terms.deltaExpectedHash())
        ? c.uncertifiable().map(Postponed::new)
        : Optional.of(
            new Refused(
                GovernanceRejections.genesisDiffers(
                    alpha, delta, terms.alphaExpectedHash(), terms.deltaExpectedHash())));
  }

  private static GovernorDecision decisionOf(GovernorEvent event) {
    return new Decided(List.of(event));
  }

  private static Optional<Proposal> findOpenProposal(GovernanceState state, Hash proposal) {
    return state.proposal(proposal).filter(p -> p.status() == ProposalStatus.OPEN);
  }

  private static boolean canAttestReadiness(
      GovernanceState state, Hash proposal, long height, long freeze) {
    return findOpenProposal(state, proposal)
        .filter(p -> height <= p.terms().activationHeight() - freeze)
        .isPresent();
  }

  private GovernanceState stateWithTally(
      Hash chain, Hash id, BallotCount governors, BallotCount publics) {
    GovernanceState state = journaledState(chain);
    return state.proposal(id).map(p -> state.with(p.withCounts(governors, publics))).orElse(state);
  }

  private GovernanceState stateWithClosure(
      Hash chain, Hash id, ProposalStatus status, long height) {
    GovernanceState state = journaledState(chain);
    return status == ProposalStatus.APPROVED
        ? state.proposal(id).map(p -> state.withClosure(p, status, height)).orElse(state)
        : state.withProposalPruned(id, height);
  }

  /** Returns this state without the facts that only a closed, unapproved proposal needed. */
  private GovernorState withoutClosedProposal(
      GovernorEvent.StatusRecorded end, GovernanceState before) {
    if (end.status() == ProposalStatus.APPROVED) {
      return this;
    }
    Hash id = end.proposal();
    List<Cid> unused = new ArrayList<>();
    before.proposal(id).ifPresent(closed -> unused.addAll(closed.terms().parameterFiles()));
    openOrApproved().forEach(other -> unused.removeAll(other.terms().parameterFiles()));
    return new GovernorState(
        chains, pinned.minusAll(unused), rebuilt.minus(id), votes.minus(id), attested.minus(id));
  }

  private GovernorState withChainState(Hash chain, GovernanceState state) {
    return new GovernorState(chains.plus(chain, state), pinned, rebuilt, votes, attested);
  }
}
