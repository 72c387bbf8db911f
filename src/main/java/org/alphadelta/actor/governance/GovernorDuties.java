package org.alphadelta.actor.governance;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.BoundedMap;
import org.alphadelta.actor.chain.Submission;
import org.alphadelta.actor.genesis.GenesisStore;
import org.alphadelta.actor.governance.Governor.Links;
import org.alphadelta.actor.governance.Governor.Observe;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.governance.GovernanceSnapshot;
import org.alphadelta.governance.GovernorState;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.ledger.Payload;

/**
 * Performs the side effects of the {@link Governor}'s journaled decisions. It fetches parameter
 * files (the inputs of a proposed genesis). It resends this validator's votes and readiness
 * statements (confirmations of the new genesis hashes) until a block includes them. It tells the
 * upgrade actor which proposals this validator supports.
 */
final class GovernorDuties {
  private static final int MAX_REQUESTED = 1_024;
  private final Links links;
  private final ActorRef<GenesisStore.Stored> parameters;
  private final SentTransactions sent = new SentTransactions();

  /**
   * The parameter files that this process has already requested from the genesis store. If the map
   * overflows and forgets a file, that file is simply requested again.
   */
  private final BoundedMap<Cid, Boolean> requested = new BoundedMap<>(MAX_REQUESTED);

  private final Optional<PublicKey> validator;

  /**
   * Creates the helper that performs the {@link Governor}'s side effects. {@code parameters} is
   * notified when a requested parameter file has been stored.
   */
  GovernorDuties(
      Optional<PublicKey> validator, Links links, ActorRef<GenesisStore.Stored> parameters) {
    this.validator = validator;
    this.links = links;
    this.parameters = parameters;
  }

  /**
   * Submits the operator's vote as a transaction, after it has been journaled. The mempool replies
   * to the operator.
   */
  void sendVote(Observe chain, Governor.Cast cast) {
    Payload vote = new Payload.CastVote(cast.proposal(), cast.ballot());
    sent.sent(vote, chain.snapshot().height());
    chain.replyTo().tell(new Submission(vote, Optional.of(cast.replyTo())));
  }

  /**
   * Reacts to a new state of an Alpha chain. Fetches the missing parameter files of open upgrade
   * proposals. On a validator, also sends its governance transactions that are not on chain yet,
   * and tells the upgrade actor which proposals it supports.
   */
  void proceed(GovernorState state, Observe chain) {
    for (Proposal proposal : chain.snapshot().state().proposals().values()) {
      if (proposal.status() == ProposalStatus.OPEN) {
        fetchMissing(state, proposal.terms());
      }
    }
    validator.ifPresent(self -> act(state, chain, self));
  }

  /** Fetches both parameter files again, in case a local copy was lost. */
  void fetchBoth(GovernanceSnapshot snapshot, Hash proposal) {
    ProposalTerms terms = snapshot.state().proposal(proposal).orElseThrow().terms();
    List.of(terms.alphaParams(), terms.deltaParams()).forEach(this::fetch);
  }

  /**
   * Requests a proposal's two parameter files from the genesis store. A file that the journal
   * records as stored is still requested once per process, because the journal may have moved to a
   * machine that lacks the file.
   */
  private void fetchMissing(GovernorState state, ProposalTerms terms) {
    for (Cid cid : List.of(terms.alphaParams(), terms.deltaParams())) {
      if (requested.get(cid).isEmpty() || !state.pinned().containsKey(cid)) {
        requested.put(cid, true);
        fetch(cid);
      }
    }
  }

  private void fetch(Cid cid) {
    links.genesisStore().tell(new GenesisStore.Fetch(cid, parameters));
  }

  private void act(GovernorState state, Observe chain, PublicKey self) {
    GovernanceSnapshot snapshot = chain.snapshot();
    state
        .votesToSend(snapshot.chain(), snapshot.state(), self, snapshot.height() + 1)
        .forEach(vote -> send(chain, new Payload.CastVote(vote.proposal(), vote.ballot())));
    state
        .readinessToSend(
            snapshot.chain(),
            snapshot.state(),
            self,
            snapshot.height() + 1,
            snapshot.parameters().freeze())
        .forEach(
            ready ->
                send(
                    chain,
                    new Payload.AttestReadiness(ready.proposal(), ready.alpha(), ready.delta())));
    links
        .upgrade()
        .ifPresent(
            upgrade ->
                new PendingUpgrades(state, snapshot, self).commands().forEach(upgrade::tell));
  }

  private void send(Observe chain, Payload payload) {
    long height = chain.snapshot().height();
    if (sent.isDue(payload, height)) {
      sent.sent(payload, height);
      chain.replyTo().tell(new Submission(payload, Optional.empty()));
    }
  }
}
