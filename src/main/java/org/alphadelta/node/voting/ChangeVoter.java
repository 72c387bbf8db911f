package org.alphadelta.node.voting;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.javadsl.Effect;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.JournaledBehavior;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.GovernanceContext;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.governance.ValidatorChanges;
import org.alphadelta.protocol.governance.governor.ChangeEvent;
import org.alphadelta.protocol.governance.governor.ChangeEvent.BallotCast;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeRequested;
import org.alphadelta.protocol.governance.governor.ChangeEvent.RequestAbandoned;
import org.alphadelta.protocol.governance.governor.ChangeVoterState;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.signer.SignerMessage;

/**
 * Takes part in validator changes for this node. It journals each step of every change once. It
 * journals the operator's proposals and requests before it sends them, and resends them until they
 * are on chain or impossible. On a newcomer, it confirms that the node is in sync. On a validator,
 * it confirms a proposed version of the rules if this build has it. Confirmations are not
 * journaled, so an older build never resends one. {@link ChangeVoterState} has the rules.
 *
 * <p>{@link SignerVotes} casts the votes, and they are journaled once they are signed.
 */
public final class ChangeVoter
    extends JournaledBehavior<ChangeVoter.Command, ChangeEvent, ChangeVoterState> {
  public sealed interface Command extends LocalMessage {}

  /**
   * Reports the head of a chain, after each block with news and once a second.
   *
   * @param behind whether this node lacks newer blocks of the chain
   * @param pair the actor that runs the chain, if it belongs to the node's current pair
   */
  public record Observe(
      Hash alphaGenesis, ChainHead head, boolean behind, Optional<ActorRef<ChainPair.Command>> pair)
      implements Command {}

  /**
   * Asks to propose a change, or to request this validator's own.
   *
   * @param objection the caller's reason against it, which counts unless it is already decided
   */
  public record Propose(
      ValidatorChange change,
      Optional<Rejection> objection,
      RequestDeadline deadline,
      ActorRef<CommandResult> replyTo)
      implements Command {}

  /** Asks to vote Yes or No on a change. {@code objection} is as in {@link Propose}. */
  public record Vote(
      Hash change,
      Ballot ballot,
      Optional<Rejection> objection,
      RequestDeadline deadline,
      ActorRef<CommandResult> replyTo)
      implements Command {}

  /** The first attempt of a proposal has ended. After a refusal, it must not be resent. */
  private record Attempted(Hash chain, Propose propose, Optional<CommandResult.Refused> refusal)
      implements Command {}

  /** The signer has reported its votes. {@code then} runs in the actor, once they are journaled. */
  private record Signed(List<SignerMessage.StandingVote> votes, Runnable then) implements Command {}

  /** The current Alpha chain, and the actor that takes its transactions. */
  private record Running(ChainHead head, ActorRef<ChainPair.Command> pair) {
    Hash chain() {
      return head.chain().genesis();
    }

    GovernanceState state() {
      return head.state().governance();
    }

    Optional<Rejection> checkVote(BallotCast cast) {
      return ChangeVoterState.findRejection(cast, nextBlockContext(head), state());
    }

    boolean hasCounted(BallotCast cast) {
      return state().changes().get(cast.id()).stream()
          .flatMap(change -> change.votes().stream())
          .anyMatch(vote -> vote.voter().equals(cast.voter()) && vote.ballot() == cast.ballot());
    }
  }

  /** The most Alpha chains that are tracked. Each upgrade adds one. */
  private static final int MAX_CHAINS = 16;

  private final ActorContext<Command> context;
  private final NodeEnvironment environment;
  private final Optional<SignerVotes<Command>> signer;

  /** For each Alpha chain, the newest changes whose steps are all in the journal. */
  private final BoundedMap<Hash, ValidatorChanges> handled = new BoundedMap<>(MAX_CHAINS);

  private final SentTransactions sent = new SentTransactions();

  /** The transactions whose first attempt may still be refused, so that a copy must not follow. */
  private final Set<Payload> unanswered = new HashSet<>();

  private Optional<Running> running = Optional.empty();

  /** Returns the state to which the events of the stream are applied. */
  public static Journaled<ChangeEvent, ChangeVoterState> initialState() {
    return Journaled.initialState(
        Streams.VALIDATORS, ChangeVoterState.EMPTY, ChangeVoterState::withEvent);
  }

  public static Behavior<Command> create(NodeEnvironment environment, Journaling journaling) {
    return Behaviors.setup(context -> new ChangeVoter(context, environment, journaling));
  }

  private ChangeVoter(
      ActorContext<Command> context, NodeEnvironment environment, Journaling journaling) {
    super(initialState(), journaling);
    this.context = context;
    this.signer = SignerVotes.of(context, environment);
    this.environment = environment;
  }

  @Override
  protected void onRecovered(ChangeVoterState state) {
    // The chains repeat their reports, and the next one makes this actor resend.
  }

  @Override
  protected Effect<HashLinked<ChangeEvent>, Journaled<ChangeEvent, ChangeVoterState>> onCommand(
      Journaled<ChangeEvent, ChangeVoterState> journal, Command command) {
    return switch (command) {
      case Observe observe when observe.head().kind() == ChainKind.DELTA ->
          onDeltaHead(journal, observe);
      case Observe observe -> onAlphaHead(journal, observe);
      case Propose propose -> proposeChange(journal, propose);
      case Vote vote -> castVote(withOwnDecisions(journal.state()), vote);
      case Signed signed -> recordSignedVotes(journal, signed.votes(), signed.then());
      case Attempted(Hash chain, Propose propose, Optional<CommandResult.Refused> refusal) -> {
        unanswered.remove(new Payload.ProposeChange(propose.change()));
        yield persist(
            journal,
            refusal.stream()
                .map(OperatorAnswers::describeForJournal)
                .map(why -> new RequestAbandoned(chain, propose.change(), why))
                .toList(),
            after -> refusal.ifPresent(propose.replyTo()::tell));
      }
    };
  }

  private Effect<HashLinked<ChangeEvent>, Journaled<ChangeEvent, ChangeVoterState>> onAlphaHead(
      Journaled<ChangeEvent, ChangeVoterState> journal, Observe observed) {
    ChainHead head = observed.head();
    Hash chain = head.chain().genesis();
    GovernanceState state = head.state().governance();
    Optional<Running> current = observed.pair().map(pair -> new Running(head, pair));
    running = current.or(() -> running);
    List<ChangeEvent> events =
        new ArrayList<>(
            journal
                .state()
                .unjournaledSteps(
                    chain, state.changes(), journaledChanges(chain), head.committees()));
    if (events.size() == ChangeVoterState.MAX_STEPS) {
      return persist(journal, events, after -> {}); // the next report continues
    }
    ChangeVoterState informed = withOwnDecisions(journal.state());
    for (ChangeEvent step : events) {
      informed = informed.withEvent(step);
    }
    events.addAll(informed.abandonmentEvents(nextBlockContext(head), state));
    return persist(
        journal,
        events,
        after -> {
          handled.put(chain, state.changes());
          current
              .filter(alpha -> !observed.behind())
              .ifPresent(alpha -> sendDueTransactions(withOwnDecisions(after), alpha));
        });
  }

  private Effect<HashLinked<ChangeEvent>, Journaled<ChangeEvent, ChangeVoterState>> onDeltaHead(
      Journaled<ChangeEvent, ChangeVoterState> journal, Observe delta) {
    Hash chain = delta.alphaGenesis();
    return persist(
        journal,
        journal
            .state()
            .unjournaledDeltaCommitteeChanges(
                chain, journaledChanges(chain), delta.head().committees()),
        after -> {});
  }

  private Effect<HashLinked<ChangeEvent>, Journaled<ChangeEvent, ChangeVoterState>> proposeChange(
      Journaled<ChangeEvent, ChangeVoterState> journal, Propose propose) {
    if (running.isEmpty() || ownKey().isEmpty()) {
      return reply(propose.replyTo(), notReadyResult());
    }
    Running alpha = running.get();
    ChangeRequested asked =
        new ChangeRequested(
            alpha.chain(), ownKey().orElseThrow(), propose.change(), alpha.head().height());
    ChangeVoterState state = withOwnDecisions(journal.state());
    Payload payload = new Payload.ProposeChange(asked.change());
    if (state.isSending(asked)) {
      return Effect().none().thenRun(() -> sendStanding(alpha, payload, propose.replyTo()));
    }
    Optional<Rejection> refused =
        checkDeadline(propose.deadline())
            .or(() -> state.checkMaySend(asked, nextBlockContext(alpha.head()), alpha.state()))
            .or(propose::objection);
    if (refused.isPresent()) {
      return reply(propose.replyTo(), new CommandResult.Refused(refused.get()));
    }
    return persist(journal, List.of(asked), after -> sendFirstAttempt(alpha, payload, propose));
  }

  private Effect<HashLinked<ChangeEvent>, Journaled<ChangeEvent, ChangeVoterState>> castVote(
      ChangeVoterState state, Vote vote) {
    boolean repeatsYes = vote.ballot() == Ballot.YES && state.hasCast(vote.change(), Ballot.YES);
    if (running.isEmpty() || ownKey().isEmpty()) {
      return reply(
          vote.replyTo(),
          repeatsYes ? CommandResult.waitingFor("this node to open Alpha.") : notReadyResult());
    }
    Running alpha = running.get();
    BallotCast cast =
        new BallotCast(alpha.chain(), vote.change(), ownKey().orElseThrow(), vote.ballot());
    Payload payload = new Payload.VoteOnChange(cast.id(), cast.ballot());
    if (alpha.hasCounted(cast)) {
      return reply(vote.replyTo(), new CommandResult.Recorded(Optional.empty()));
    }
    // A signed Yes is sent anyway, so only the chain can refuse its repeat.
    Optional<Rejection> refused =
        alpha
            .checkVote(cast)
            .or(
                () ->
                    repeatsYes
                        ? Optional.empty()
                        : checkDeadline(vote.deadline()).or(vote::objection));
    if (refused.isPresent()) {
      return reply(vote.replyTo(), new CommandResult.Refused(refused.get()));
    }
    ChangeProposal change = alpha.state().changes().get(cast.id()).orElseThrow();
    var typed =
        new SignerVotes.Typed(
            alpha.head().chain(),
            cast.id(),
            change.createdAtHeight(),
            cast.ballot(),
            change.proposer().equals(cast.voter()),
            Optional.empty());
    signer
        .orElseThrow()
        .cast(
            typed,
            alpha.pair(),
            mempool ->
                new ChainPair.Submit(
                    ChainKind.ALPHA, Draft.of(payload), vote.deadline(), Optional.of(mempool)),
            vote.replyTo(),
            Signed::new);
    return Effect().none();
  }

  private Effect<HashLinked<ChangeEvent>, Journaled<ChangeEvent, ChangeVoterState>>
      recordSignedVotes(
          Journaled<ChangeEvent, ChangeVoterState> journal,
          List<SignerMessage.StandingVote> votes,
          Runnable then) {
    ChangeVoterState state = withOwnDecisions(journal.state());
    return persist(
        journal,
        votes.stream()
            .filter(vote -> vote.isSigned() && !state.hasCast(vote.proposal(), vote.ballot()))
            .filter(
                vote -> running.orElseThrow().state().changes().get(vote.proposal()).isPresent())
            .map(this::toEvent)
            .toList(),
        after -> then.run());
  }

  private BallotCast toEvent(SignerMessage.StandingVote vote) {
    return new BallotCast(
        running.orElseThrow().chain(), vote.proposal(), ownKey().orElseThrow(), vote.ballot());
  }

  private void sendStandingVotes(SignerMessage.Decisions decisions) {
    Running alpha = running.orElseThrow();
    for (SignerMessage.StandingVote vote : decisions.votes()) {
      Payload payload = new Payload.VoteOnChange(vote.proposal(), vote.ballot());
      if (sent.isSendDue(payload, alpha.head().height())
          && alpha.checkVote(toEvent(vote)).isEmpty()) {
        resend(alpha, payload);
      }
    }
  }

  /** An operator who is told of a refusal must be able to rely on it, so it is journaled first. */
  private void sendFirstAttempt(Running alpha, Payload payload, Propose propose) {
    sent.recordSent(payload, alpha.head().height());
    unanswered.add(payload);
    OperatorAnswers.sendOnce(
        context,
        alpha.pair(),
        submissionOf(payload),
        propose.replyTo(),
        refusal -> new Attempted(alpha.chain(), propose, refusal));
  }

  private void sendStanding(Running alpha, Payload payload, ActorRef<CommandResult> replyTo) {
    sent.recordSent(payload, alpha.head().height());
    OperatorAnswers.sendStanding(context, alpha.pair(), submissionOf(payload), replyTo);
  }

  private static Function<ActorRef<CommandResult>, ChainPair.Command> submissionOf(
      Payload payload) {
    return mempool -> new ChainPair.Submit(ChainKind.ALPHA, payload, Optional.of(mempool));
  }

  /** Sends what is not on chain yet. Only a node that has caught up can know what that is. */
  private void sendDueTransactions(ChangeVoterState state, Running alpha) {
    signer.ifPresent(
        remote ->
            remote.poll(
                alpha.head().chain(),
                alpha.state().changes().openChanges().stream().map(ChangeProposal::id).toList(),
                decided -> new Signed(decided.votes(), () -> sendStandingVotes(decided))));
    List<Payload> due = new ArrayList<>();
    state.requests().stream()
        .filter(own -> own.chain().equals(alpha.chain()))
        .forEach(own -> due.add(new Payload.ProposeChange(own.change())));
    for (ChangeProposal open : alpha.state().changes().openChanges()) {
      if (!open.challenges().isEmpty()
          && ownKey()
              .filter(key -> open.awaitsConfirmationOf(key, alpha.head().committee()))
              .isPresent()
          && open.change().newRulesVersion().flatMap(RulesVersion::checkSupported).isEmpty()) {
        due.add(new Payload.ConfirmSync(open.id(), open.challenges().getLast()));
      }
    }
    due.stream()
        .filter(
            payload ->
                !unanswered.contains(payload) && sent.isSendDue(payload, alpha.head().height()))
        .forEach(payload -> resend(alpha, payload));
  }

  private void resend(Running alpha, Payload payload) {
    sent.recordSent(payload, alpha.head().height());
    alpha.pair().tell(new ChainPair.Submit(ChainKind.ALPHA, payload, Optional.empty()));
  }

  private Effect<HashLinked<ChangeEvent>, Journaled<ChangeEvent, ChangeVoterState>> reply(
      ActorRef<CommandResult> to, CommandResult result) {
    to.tell(result);
    return Effect().none();
  }

  private static Optional<Rejection> checkDeadline(RequestDeadline deadline) {
    return deadline.hasPassed() ? Optional.of(RequestDeadline.PASSED) : Optional.empty();
  }

  private ChangeVoterState withOwnDecisions(ChangeVoterState state) {
    return state.withOnlyDecisionsOf(
        key -> environment.keys().filter(own -> own.holds(key)).isPresent());
  }

  private Optional<PublicKey> ownKey() {
    return environment.validator().map(Signer::publicKey);
  }

  private ValidatorChanges journaledChanges(Hash chain) {
    return handled.get(chain).orElse(ValidatorChanges.EMPTY);
  }

  private static GovernanceContext nextBlockContext(ChainHead alpha) {
    return alpha.nextBlockContext(Optional.empty()).governance();
  }

  private static CommandResult notReadyResult() {
    return CommandResult.notReady(
        "This node cannot sign: it has no validator key, or Alpha is not open yet.");
  }
}
