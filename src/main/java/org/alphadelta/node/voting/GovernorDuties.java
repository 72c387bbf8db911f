package org.alphadelta.node.voting;

import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.chain.pair.Submission;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.voting.Governor.Links;
import org.alphadelta.node.voting.Governor.Observe;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.Governance;
import org.alphadelta.protocol.governance.GovernanceOutcome;
import org.alphadelta.protocol.governance.GovernanceSnapshot;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.governor.GovernorState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.signer.SignerMessage;

/**
 * Performs the side effects of the {@link Governor}'s journaled decisions. It fetches parameter
 * files (the inputs of a proposed genesis). It resends this validator's standing votes and
 * readiness statements (confirmations of the new genesis hashes) until a block includes them. It
 * tells the upgrade actor which proposals this validator supports.
 */
final class GovernorDuties {
  private final Links links;
  private final ActorRef<GenesisStore.Report> parameters;
  private final SentTransactions sent = new SentTransactions();

  private Optional<GenesisStore.Track> tracked = Optional.empty();
  private final NodeEnvironment environment;

  /** For each chain, the effective height of the last change that the genesis store was told. */
  private final Map<Hash, Long> reported = new HashMap<>();

  /**
   * Creates the helper that performs the {@link Governor}'s side effects. {@code parameters} is
   * notified when a requested parameter file has been stored.
   */
  GovernorDuties(
      NodeEnvironment environment, Links links, ActorRef<GenesisStore.Report> parameters) {

    this.environment = environment;

    this.links = links;
    this.parameters = parameters;
  }

  /**
   * Reports a new committee, and tells the upgrade actor which proposals this validator supports.
   */
  void notifyActors(GovernorState state, GovernanceSnapshot chain) {
    reportCommitteeChange(chain);
    Optional<Signer> self =
        environment.validatorIn(chain.sourceCommittee()).or(environment::validator);
    if (self.isPresent() && links.upgrade().isPresent()) {
      new PendingUpgrades(state, chain, self.get().publicKey())
          .buildUpgradeCommands()
          .forEach(links.upgrade().get()::tell);
    }
  }

  private void reportCommitteeChange(GovernanceSnapshot chain) {
    SortedMap<Long, ChangeProposal> effective = chain.state().changes().effective();
    if (!effective.isEmpty()
        && reported.getOrDefault(chain.alphaGenesisHash(), 0L) < effective.lastKey()) {
      long first = effective.lastKey();
      reported.put(chain.alphaGenesisHash(), first);
      links
          .genesisStore()
          .tell(new GenesisStore.CommitteeChanged(chain.pair(), chain.committees().at(first)));
    }
  }

  /** Fetches both parameter files again, in case a local copy was lost. */
  void fetchParameterFiles(GovernanceSnapshot snapshot, Hash proposal) {
    ProposalTerms terms = snapshot.state().proposal(proposal).orElseThrow().terms();
    terms.parameterFiles().forEach(this::fetch);
  }

  /**
   * Tells the genesis store which proposals need their files, if that has changed. The list comes
   * from the journal, so it covers all chains, and no file is deleted before the journal records
   * why.
   *
   * @param running the chain pairs that this node runs; not empty
   */
  void publishTrackedProposals(GovernorState state, List<GenesisPairId> running) {
    List<GenesisStore.OpenProposal> open = new ArrayList<>();
    Set<Cid> approved = new HashSet<>();
    for (Proposal proposal : state.openOrApproved()) {
      List<Cid> files = proposal.terms().parameterFiles();
      if (proposal.status() == ProposalStatus.APPROVED) {
        approved.addAll(files);
      } else if (running.stream().noneMatch(pair -> supersedes(pair, proposal.terms()))) {
        boolean yes = state.hasVotedYes(proposal.id(), ownKeys());
        open.add(new GenesisStore.OpenProposal(proposal.id(), files, yes));
      }
    }
    GenesisPairId newest =
        running.stream().reduce((one, other) -> other.isLaterThan(one) ? other : one).orElseThrow();
    GenesisStore.Track next = new GenesisStore.Track(open, approved, newest, parameters);
    if (!tracked.equals(Optional.of(next))) {
      tracked = Optional.of(next);
      links.genesisStore().tell(next);
    }
  }

  /**
   * Lets the next {@link #publishTrackedProposals} repeat the list, so that all stored files are
   * reported again.
   */
  void forgetLastPublishedProposals() {
    tracked = Optional.empty();
  }

  /**
   * Returns whether this node already runs the generation that a proposal would create. A node that
   * followed an upgrade certificate never sees the proposals of its old chain close.
   */
  private static boolean supersedes(GenesisPairId running, ProposalTerms terms) {
    return running.network() == terms.targetNetwork()
        && running.generation() >= terms.targetGeneration();
  }

  List<PublicKey> ownKeys() {
    return environment.keys().stream()
        .flatMap(keys -> keys.all().stream())
        .map(Signer::publicKey)
        .toList();
  }

  private void fetch(Cid cid) {
    links.genesisStore().tell(new GenesisStore.Fetch(cid, parameters.narrow()));
  }

  /**
   * Sends the votes that stand at the signer, and the readiness reports. The signer's height keeps
   * a machine that is catching up from asking for signatures whose time has passed.
   */
  void resendSignersDecisions(
      GovernorState state, Observe chain, PublicKey self, SignerMessage.Decisions decisions) {
    GovernanceSnapshot snapshot = chain.snapshot();
    long next = Math.max(snapshot.height(), decisions.finalHeight()) + 1;
    for (SignerMessage.StandingVote vote : decisions.votes()) {
      Hash id = vote.proposal();
      if (acceptsVote(snapshot, self, id, vote.ballot())
          && next <= snapshot.state().proposal(id).orElseThrow().votingEndsHeight()) {
        sendIfDue(chain, new Payload.CastVote(id, vote.ballot()));
      }
    }
    state
        .readinessToSend(
            snapshot.alphaGenesisHash(),
            snapshot.state(),
            self,
            next,
            snapshot.parameters().freeze())
        .forEach(
            ready ->
                sendIfDue(
                    chain,
                    new Payload.AttestReadiness(ready.proposal(), ready.alpha(), ready.delta())));
  }

  /** Returns whether the next block could hold a vote. */
  static boolean acceptsVote(GovernanceSnapshot chain, PublicKey self, Hash id, Ballot ballot) {
    return Governance.vote(chain.nextBlockContext(), chain.state(), self, id, ballot, id)
        instanceof GovernanceOutcome.Accepted;
  }

  private void sendIfDue(Observe chain, Payload payload) {
    long height = chain.snapshot().height();
    if (sent.isSendDue(payload, height)) {
      sent.recordSent(payload, height);
      chain.replyTo().tell(new Submission(payload, Optional.empty()));
    }
  }
}
