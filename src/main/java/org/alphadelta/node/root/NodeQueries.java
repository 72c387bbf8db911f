package org.alphadelta.node.root;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.journal.Occasion;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.health.HealthSnapshot;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.root.NodePort.Offence;
import org.alphadelta.node.runtime.AuditWriter;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Replies;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.voting.CertificateAssembler;
import org.alphadelta.node.voting.ChangeVoter;
import org.alphadelta.node.voting.Governor;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Handles the HTTP requests that reach the root actor. Each request is answered from the {@link
 * StatusBoard}, or forwarded to the actor that runs the requested chains.
 */
record NodeQueries(
    ActorContext<Node.Command> node,
    NodeChildren children,
    ValidatorRouter validator,
    OpenPairs pairs,
    StatusBoard board,
    ConditionWatch conditions) {
  /** A request that gets a single reply. */
  sealed interface Query {}

  record AskStatus(ActorRef<NodeStatus> replyTo) implements Query {}

  record AskAudit(AuditWriter.Append append) implements Query {}

  record AskGenesis(ActorRef<Optional<ServedGenesis>> replyTo) implements Query {}

  record AskPairs(ActorRef<List<GenesisPairId>> replyTo) implements Query {}

  record AskEvidence(ActorRef<List<Offence>> replyTo) implements Query {}

  record AskView(PairSelector pair, ChainKind kind, ActorRef<Optional<LedgerView>> replyTo)
      implements Query {}

  record Broadcast(SignedTransaction transaction, Source source, ActorRef<CommandResult> replyTo)
      implements Query {}

  /** A request that makes the validator act. */
  sealed interface OfValidator extends Query {
    RequestDeadline deadline();

    ActorRef<CommandResult> replyTo();
  }

  record Cast(
      Hash proposal, Ballot ballot, RequestDeadline deadline, ActorRef<CommandResult> replyTo)
      implements OfValidator {}

  record Submit(
      ChainKind kind, Draft draft, RequestDeadline deadline, ActorRef<CommandResult> replyTo)
      implements OfValidator {}

  record DecideChange(
      Payload payload,
      Optional<Rejection> objection,
      RequestDeadline deadline,
      ActorRef<CommandResult> replyTo)
      implements OfValidator {}

  record RetryUpgrade(RequestDeadline deadline, ActorRef<CommandResult> replyTo)
      implements OfValidator {}

  record FollowUpgrade(
      UpgradeCertificate certificate,
      boolean skipsClosing,
      RequestDeadline deadline,
      ActorRef<CommandResult> replyTo)
      implements OfValidator {}

  /** The root actor's own periodic request to evaluate the conditions. It gets no reply. */
  record Evaluate() implements Query {}

  /** {@code connections} is empty if the {@link Peers} actor has not answered in time. */
  private record PeersAre(
      Optional<Peers.Connections> connections, Optional<ActorRef<NodeStatus>> replyTo)
      implements Query {}

  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(3);

  void answer(Query query) {
    switch (query) {
      case AskStatus ask -> askPeersThenEvaluateConditions(Optional.of(ask.replyTo()));
      case Evaluate due -> {
        board.measureResourceUsage();
        askPeersThenEvaluateConditions(Optional.empty());
      }
      case PeersAre are -> evaluateConditionsAndReplyStatus(are);
      case AskEvidence ask -> ask.replyTo().tell(board.offences());
      case AskPairs ask -> ask.replyTo().tell(pairs.currentAndEarlierPairs());
      case AskAudit ask -> children.audit().tell(ask.append());
      case AskGenesis ask -> onAskGenesis(ask);
      case AskView request -> onAskView(request);
      case Broadcast broadcast -> onBroadcast(broadcast);
      case OfValidator request when request.deadline().hasPassed() ->
          request.replyTo().tell(CommandResult.TOO_LATE);
      case OfValidator request -> answer(request, validator.sendLatestHeadAndReturnActors());
    }
  }

  private void answer(OfValidator request, ValidatorActors actors) {
    switch (request) {
      case Cast(Hash proposal, Ballot ballot, var deadline, var replyTo) ->
          actors.governor().tell(new Governor.Cast(proposal, ballot, deadline, replyTo));
      case DecideChange(Payload payload, var objection, var deadline, var replyTo) ->
          actors
              .changeVoter()
              .tell(
                  payload instanceof Payload.VoteOnChange vote
                      ? new ChangeVoter.Vote(
                          vote.change(), vote.ballot(), objection, deadline, replyTo)
                      : new ChangeVoter.Propose(
                          ((Payload.ProposeChange) payload).change(),
                          objection,
                          deadline,
                          replyTo));
      case Submit submit -> onSubmit(submit);
      case FollowUpgrade follow -> followUpgrade(follow, actors);
      case RetryUpgrade retry -> retry.replyTo().tell(retryUpgrade(actors));
    }
  }

  private void evaluateConditionsAndReplyStatus(PeersAre are) {
    are.connections().ifPresent(board::setConnections);
    HealthSnapshot health = board.buildHealthSnapshot(pairs.current());
    board.reportToSiblings(health, pairs.current());
    List<Condition> active = conditions.evaluateAndReport(health, board.names());
    are.replyTo().ifPresent(to -> to.tell(board.buildStatus(pairs.current(), health, active)));
  }

  private void askPeersThenEvaluateConditions(Optional<ActorRef<NodeStatus>> replyTo) {
    Replies.<Peers.Command, Peers.Connections, Node.Command>askAndPipeToSelf(
        node,
        children.peers(),
        Peers.Connected::new,
        ASK_TIMEOUT,
        connections -> new Node.Asked(new PeersAre(connections, replyTo)));
  }

  private void onAskGenesis(AskGenesis ask) {
    pairs
        .current()
        .ifPresentOrElse(
            id -> children.genesisStore().tell(new GenesisStore.Served(id, ask.replyTo())),
            () -> ask.replyTo().tell(Optional.empty()));
  }

  private void onAskView(AskView request) {
    pairs
        .findBySelector(request.pair())
        .ifPresentOrElse(
            pair -> pair.tell(new ChainPair.AskView(request.kind(), request.replyTo())),
            () -> request.replyTo().tell(Optional.empty()));
  }

  private void onBroadcast(Broadcast broadcast) {
    ChainId chain = broadcast.transaction().transaction().chain();
    if (pairs.current().isEmpty()) {
      broadcast
          .replyTo()
          .tell(CommandResult.notReady("The node has not opened its chains yet. Try again later."));
      return;
    }
    String ours = pairs.current().orElseThrow().chain(chain.kind()).toString();
    pairs
        .findActiveByChain(chain)
        .ifPresentOrElse(
            pair ->
                pair.tell(
                    new ChainPair.Broadcast(
                        broadcast.transaction(), broadcast.source(), broadcast.replyTo())),
            () ->
                broadcast
                    .replyTo()
                    .tell(new CommandResult.Refused("wrong-chain", chain.toString(), ours)));
  }

  /** Upgrades are followed one at a time, so each must begin on the current chains. */
  private void followUpgrade(FollowUpgrade follow, ValidatorActors actors) {
    Hash source = follow.certificate().source().hash();
    if (actors.upgrade().isEmpty()) {
      follow
          .replyTo()
          .tell(
              new CommandResult.Refused(
                  Rejection.of(
                      "no-upgrade", "This node cannot carry out upgrades. It is a mainnet node.")));
    } else if (pairs.current().filter(now -> now.alpha().equals(source)).isEmpty()) {
      follow
          .replyTo()
          .tell(CommandResult.notReady("The node does not run the source chains of this upgrade."));
    } else {
      actors
          .assembler()
          .tell(
              new CertificateAssembler.Follow(
                  follow.certificate(), follow.deadline(), follow.replyTo()));
      if (follow.skipsClosing()
          && board.shownUpgradeId().equals(Optional.of(follow.certificate().proposal()))) {
        pairs.currentActor().ifPresent(pair -> pair.tell(new ChainPair.ClosedElsewhere()));
      }
    }
  }

  private CommandResult retryUpgrade(ValidatorActors actors) {
    Optional<Hash> proposal = board.shownUpgradeId();
    return proposal.isPresent() && actors.retryUpgrade(Occasion.OPERATOR)
        ? new CommandResult.Accepted(proposal.get())
        : new CommandResult.Refused(
            Rejection.of("no-upgrade", "This node has no upgrade to retry."));
  }

  private void onSubmit(Submit submit) {
    pairs
        .currentActor()
        .ifPresentOrElse(
            pair ->
                pair.tell(
                    new ChainPair.Submit(
                        submit.kind(),
                        submit.draft(),
                        submit.deadline(),
                        Optional.of(submit.replyTo()))),
            () ->
                submit
                    .replyTo()
                    .tell(
                        CommandResult.notReady(
                            "The node has no verified genesis yet. Try again later.")));
  }
}
