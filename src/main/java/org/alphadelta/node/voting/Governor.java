package org.alphadelta.node.voting;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.javadsl.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.pair.Submission;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.JournaledBehavior;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.governance.GovernanceSnapshot;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.GovernorCommand;
import org.alphadelta.protocol.governance.governor.GovernorDecision;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.GovernorState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.signer.SignerMessage;

/**
 * Takes part in on-chain governance for this node. It journals proposals and votes, fetches and
 * checks parameter files, casts the operator's votes and attests readiness for upgrades.
 */
public final class Governor
    extends JournaledBehavior<Governor.Command, GovernorEvent, GovernorState> {

  public sealed interface Command extends LocalMessage {}

  /**
   * Reports the governance state of an Alpha chain that this node runs. Sent after each block with
   * news, every few seconds, and at startup. This actor sends {@code replyTo} any transactions,
   * such as votes, that this validator must sign on that chain.
   */
  public record Observe(GovernanceSnapshot snapshot, ActorRef<Submission> replyTo)
      implements Command {}

  /** Casts the operator's vote on a proposal. */
  public record Cast(
      Hash proposal, Ballot ballot, RequestDeadline deadline, ActorRef<CommandResult> replyTo)
      implements Command {}

  /** A parameter file has been verified against its content id and stored. */
  public record ParametersStored(Cid cid, long size) implements Command {}

  /** The genesis pairs that this node serves, with their attestations. Sent after each change. */
  public record Served(Map<GenesisPairId, ServedGenesis> pairs) implements Command {}

  /** The signer has reported the decisions on the open proposals of an Alpha chain. */
  private record SignerAnswered(Hash chain, SignerMessage.Decisions decisions) implements Command {}

  /** The signer has reported its votes after a typed one. {@code answer} tells the operator. */
  private record Signed(Observe chain, List<SignerMessage.StandingVote> votes, Runnable answer)
      implements Command {}

  /** The genesis store has reported why the accounts of some open proposals are not stored. */
  private record Obstructed(Map<Hash, Rejection> byProposal) implements Command {}

  /**
   * Retries an operator's Yes vote when nothing is missing any more, or after {@link #YES_TIMEOUT}.
   */
  private record YesDue() implements Command {}

  /**
   * An operator's Yes vote that is delayed until missing files or attestations are stored.
   *
   * @param missing the error with which the delayed vote is refused if the operator casts another
   *     vote in the meantime
   */
  private record EarlyYes(Cast cast, Rejection missing) {}

  /** Notifications from this actor to the node. */
  public sealed interface Notification extends LocalMessage {}

  /** The journal has been replayed. */
  public record Recovered() implements Notification {}

  /**
   * The warnings about open proposals that are too large for this node or unusable. Each message
   * replaces the previous one.
   */
  public record Warnings(List<String> sentences) implements Notification {}

  /**
   * The actors that the governor talks to. {@code upgrade} is empty in a build without upgrade
   * code.
   *
   * @param isJournalOwn tests by an Alpha genesis hash whether the decisions on that chain that
   *     name no validator are this validator's
   */
  public record Links(
      ActorRef<Notification> node,
      ActorRef<GenesisStore.Command> genesisStore,
      Optional<ActorRef<UpgradeProtocol.Command>> upgrade,
      Predicate<Hash> isJournalOwn) {}

  private final Links links;
  private final NodeEnvironment environment;
  private final GovernorDuties duties;
  private final FollowUpEvents followUps;
  private final Optional<SignerVotes<Command>> signer;

  /** The newest state of each local Alpha chain, least recently updated first. */
  private final BoundedMap<Hash, Observe> chains = new BoundedMap<>(MAX_CHAINS);

  private final TimerScheduler<Command> timers;
  private final ActorRef<Command> selfRef;
  private final ActorContext<Command> context;
  private Optional<EarlyYes> early = Optional.empty();
  private Map<Hash, Rejection> obstructed = Map.of();
  private StoredAttestations attestations = new StoredAttestations(Map.of());
  private List<String> warnings = List.of();

  /**
   * The maximum number of Alpha chains that are tracked. Each upgrade adds one. Evicting an old
   * chain is harmless, because it no longer changes.
   */
  private static final int MAX_CHAINS = 16;

  /**
   * How long an operator's Yes vote waits for the proposal's parameter files to be recorded in the
   * journal. Even files that are already on disk are recorded only shortly after the proposal
   * appears on chain. It waits as long for genesis attestations. This must be shorter than the
   * admin port's request timeout.
   */
  static final Duration YES_TIMEOUT = Duration.ofSeconds(3);

  /** Returns the state before the first event. */
  public static Journaled<GovernorEvent, GovernorState> initialState() {
    return Journaled.initialState(Streams.GOVERNOR, GovernorState.EMPTY, GovernorState::withEvent);
  }

  public static Behavior<Command> create(
      NodeEnvironment environment, Journaling journaling, Links links) {
    return WithTimers.setup(
        (context, timers) -> new Governor(context, timers, environment, journaling, links));
  }

  private Governor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      NodeEnvironment environment,
      Journaling journaling,
      Links links) {
    super(initialState(), journaling);
    this.timers = timers;
    this.selfRef = context.getSelf();
    this.context = context;
    this.links = links;

    this.duties =
        new GovernorDuties(
            environment,
            links,
            context.messageAdapter(
                GenesisStore.Report.class,
                report ->
                    switch (report) {
                      case GenesisStore.Stored(Cid cid, long size) ->
                          new ParametersStored(cid, size);
                      case GenesisStore.Obstacles found -> new Obstructed(found.byProposal());
                    }));
    this.environment = environment;
    this.signer = SignerVotes.of(context, environment);
    this.followUps = new FollowUpEvents(environment);
  }

  @Override
  protected void onRecovered(GovernorState state) {
    links.node().tell(new Recovered());
    if (!state.storedParameterFiles().isEmpty()) {
      links.genesisStore().tell(new GenesisStore.Keep(state.storedParameterFiles()));
    }
  }

  @Override
  protected Effect<HashLinked<GovernorEvent>, Journaled<GovernorEvent, GovernorState>> onCommand(
      Journaled<GovernorEvent, GovernorState> journal, Command command) {
    return switch (command) {
      case Observe observe -> onGovernanceSnapshot(journal, observe);
      case Cast cast -> {
        // A Yes is final, so a waiting Yes must not take effect after a newer vote.
        takePostponedYes().ifPresent(yes -> refuseVote(yes.cast(), yes.missing()));
        yield castVote(journal, cast, missing -> postponeYes(cast, missing));
      }
      case Signed signed ->
          recordSignedVotes(
              journal, signed.chain(), signed.votes(), after -> signed.answer().run());
      case SignerAnswered answered -> onSignerAnswered(journal, answered);
      case YesDue due ->
          takePostponedYes()
              .map(EarlyYes::cast)
              .map(yes -> castVote(journal, yes, missing -> refuseVote(yes, missing)))
              .orElseGet(() -> Effect().none());
      case ParametersStored stored -> onParametersStored(journal, stored);
      case Served served -> {
        attestations = new StoredAttestations(served.pairs());
        retryYesIfReady(journal.state());
        yield Effect().none();
      }
      case Obstructed(Map<Hash, Rejection> now) -> {
        obstructed = now;
        publishWarnings();
        yield Effect().none();
      }
    };
  }

  private Effect<HashLinked<GovernorEvent>, Journaled<GovernorEvent, GovernorState>>
      onGovernanceSnapshot(Journaled<GovernorEvent, GovernorState> journal, Observe observed) {
    GovernanceSnapshot snapshot = observed.snapshot();
    if (chains
        .get(snapshot.alphaGenesisHash())
        .filter(known -> known.snapshot().height() > snapshot.height())
        .isPresent()) {
      return Effect().none(); // an outdated snapshot would undo counted votes
    }
    if (snapshot.state().openProposals().stream().anyMatch(one -> chainOf(one.id()).isEmpty())) {
      // After a restart, the journal knows a proposal first, and reports of its files were dropped.
      duties.forgetLastPublishedProposals();
    }
    chains.put(snapshot.alphaGenesisHash(), observed);
    return decideAndPersist(
        journal,
        new GovernorCommand.Observe(
            snapshot.alphaGenesisHash(),
            snapshot.height(),
            snapshot.state(),
            snapshot.committees()),
        after -> performDuties(after, observed));
  }

  private Effect<HashLinked<GovernorEvent>, Journaled<GovernorEvent, GovernorState>> castVote(
      Journaled<GovernorEvent, GovernorState> journal,
      Cast cast,
      Consumer<Rejection> whenPostponed) {
    GovernorState state = withOwnDecisions(journal.state());
    Optional<Signer> self = environment.validator();
    Optional<Observe> chain = chainOf(cast.proposal());
    if (self.isPresent() && tryAnswerRepeatedVote(state, chain, cast)) {
      return Effect().none();
    }
    if (cast.deadline().hasPassed()) {
      refuseVote(cast, RequestDeadline.PASSED);
      return Effect().none();
    }
    if (self.isEmpty() || chain.isEmpty()) {
      String why =
          self.isEmpty()
              ? "this node has no validator key."
              : "this node does not know it. Check the id, and that the node is in sync.";
      refuseVote(
          cast,
          Rejection.of(
              "unknown-proposal", "Cannot vote on proposal " + cast.proposal().hex() + ": " + why));
      return Effect().none();
    }
    GovernanceSnapshot snapshot = chain.get().snapshot();
    PublicKey voter = voterOn(snapshot);
    // This comes first, because a failed attempt adds an obstacle.
    Optional<GenesisPairId> rebuilt =
        cast.ballot() == Ballot.YES ? rebuildGenesis(snapshot, cast.proposal()) : Optional.empty();
    var vote =
        new GovernorCommand.CastVote(
            snapshot.nextBlockContext(),
            snapshot.state(),
            voter,
            cast.proposal(),
            cast.ballot(),
            rebuilt,
            Optional.ofNullable(obstacles().get(cast.proposal())),
            attestations.checkSufficient(snapshot));
    return switch (state.decide(vote)) {
      case GovernorDecision.Decided decided ->
          persistWithDerivedEvents(
              journal, decided, after -> castAtSigner(chain.get(), cast, Optional.empty()));
      case GovernorDecision.Postponed(Rejection missing) -> {
        whenPostponed.accept(missing);
        yield Effect().none();
      }
      case GovernorDecision.Refused(Rejection why) -> {
        if (why instanceof GovernanceRejections.GenesisNotRebuilt) {
          duties.fetchParameterFiles(snapshot, cast.proposal());
        }
        refuseVote(cast, why);
        yield Effect().none();
      }
    };
  }

  /**
   * Answers a vote that a block holds, or a Yes that is signed. Neither is a new decision, so
   * nothing can refuse it.
   *
   * @return false if the vote is no such repeat
   */
  private boolean tryAnswerRepeatedVote(GovernorState state, Optional<Observe> chain, Cast cast) {
    Optional<CommandResult> counted =
        state
            .findCountedVote(cast.proposal(), duties.ownKeys())
            .filter(vote -> vote.ballot() == cast.ballot())
            .map(vote -> new CommandResult.Accepted(vote.transaction()));
    boolean repeatsYes =
        cast.ballot() == Ballot.YES && state.hasVotedYes(cast.proposal(), duties.ownKeys());
    if (repeatsYes && (counted.isPresent() || chain.isEmpty())) {
      cast.replyTo()
          .tell(
              counted.orElse(CommandResult.waitingFor("this node to open the proposal's chain.")));
    } else if (counted.isPresent() && chain.isPresent() && !cast.deadline().hasPassed()) {
      castAtSigner(chain.get(), cast, counted); // it may hold a later vote
    } else if (repeatsYes
        && GovernorDuties.acceptsVote(
            chain.get().snapshot(), voterOn(chain.get().snapshot()), cast.proposal(), Ballot.YES)) {
      castAtSigner(chain.get(), cast, Optional.empty());
    } else {
      return false;
    }
    return true;
  }

  private GovernorState withOwnDecisions(GovernorState state) {
    return state.withOnlyDecisions(
        decision ->
            decision
                .voter()
                .map(duties.ownKeys()::contains)
                .orElseGet(() -> links.isJournalOwn().test(decision.chain())));
  }

  private PublicKey voterOn(GovernanceSnapshot chain) {
    return environment
        .validatorIn(chain.sourceCommittee())
        .or(environment::validator)
        .orElseThrow()
        .publicKey();
  }

  private void castAtSigner(Observe chain, Cast cast, Optional<CommandResult> counted) {
    GovernanceSnapshot snapshot = chain.snapshot();
    var typed =
        new SignerVotes.Typed(
            snapshot.pair().chain(ChainKind.ALPHA),
            cast.proposal(),
            snapshot.state().proposal(cast.proposal()).orElseThrow().createdAtHeight(),
            cast.ballot(),
            /* mayFollowYes= */ false,
            counted);
    Payload vote = new Payload.CastVote(cast.proposal(), cast.ballot());
    signer
        .orElseThrow()
        .cast(
            typed,
            chain.replyTo(),
            mempool -> new Submission(vote, cast.deadline(), Optional.of(mempool)),
            cast.replyTo(),
            (votes, answer) -> new Signed(chain, votes, answer));
  }

  private void performDuties(GovernorState state, Observe chain) {
    GovernanceSnapshot snapshot = chain.snapshot();
    signer.ifPresent(
        votes ->
            votes.poll(
                snapshot.pair().chain(ChainKind.ALPHA),
                snapshot.state().openProposals().stream().map(Proposal::id).toList(),
                decisions -> new SignerAnswered(snapshot.alphaGenesisHash(), decisions)));
    duties.notifyActors(state, snapshot);
  }

  private Effect<HashLinked<GovernorEvent>, Journaled<GovernorEvent, GovernorState>>
      onSignerAnswered(Journaled<GovernorEvent, GovernorState> journal, SignerAnswered answered) {
    Optional<Observe> chain = chains.get(answered.chain());
    if (chain.isEmpty()) {
      return Effect().none();
    }
    return recordSignedVotes(
        journal,
        chain.get(),
        answered.decisions().votes(),
        after ->
            duties.resendSignersDecisions(
                after, chain.get(), voterOn(chain.get().snapshot()), answered.decisions()));
  }

  private Effect<HashLinked<GovernorEvent>, Journaled<GovernorEvent, GovernorState>>
      recordSignedVotes(
          Journaled<GovernorEvent, GovernorState> journal,
          Observe chain,
          List<SignerMessage.StandingVote> votes,
          Consumer<GovernorState> then) {
    GovernorState state = withOwnDecisions(journal.state());
    List<GovernorEvent> events = new ArrayList<>();
    for (SignerMessage.StandingVote vote : votes) {
      var signed =
          new GovernorCommand.RecordSignedVote(
              chain.snapshot().alphaGenesisHash(),
              voterOn(chain.snapshot()),
              vote.proposal(),
              vote.ballot());
      if (vote.isSigned() && state.decide(signed) instanceof GovernorDecision.Decided decided) {
        events.addAll(decided.events());
      }
    }
    return persistWithDerivedEvents(journal, new GovernorDecision.Decided(events), then);
  }

  private SortedMap<Hash, Rejection> obstacles() {
    SortedMap<Hash, Rejection> all = new TreeMap<>(obstructed);
    all.putAll(followUps.refusedProposals());
    return all;
  }

  /** Tells the node about the obstacles that do not go away by waiting, if they have changed. */
  private void publishWarnings() {
    List<String> now =
        obstacles().entrySet().stream()
            .filter(one -> !(one.getValue() instanceof GovernanceRejections.AccountsMissing))
            .map(one -> "proposal " + one.getKey().brief() + ": " + one.getValue().sentence())
            .toList();
    if (!now.equals(warnings)) {
      warnings = now;
      links.node().tell(new Warnings(now));
    }
  }

  private void postponeYes(Cast cast, Rejection missing) {
    early = Optional.of(new EarlyYes(cast, missing));
    timers.startSingleTimer(new YesDue(), YES_TIMEOUT);
  }

  private void retryYesIfReady(GovernorState state) {
    early
        .map(yes -> yes.cast().proposal())
        .filter(proposal -> state.findRebuiltGenesis(proposal).isPresent())
        .flatMap(this::chainOf)
        .filter(chain -> attestations.checkSufficient(chain.snapshot()).isEmpty())
        .ifPresent(chain -> selfRef.tell(new YesDue()));
  }

  private Optional<EarlyYes> takePostponedYes() {
    Optional<EarlyYes> taken = early;
    early = Optional.empty();
    timers.cancel(new YesDue());
    return taken;
  }

  /**
   * Builds a proposal's genesis from its two parameter files and returns the resulting hashes. This
   * check is repeated just before a Yes vote, because a Yes cannot be revoked.
   */
  private Optional<GenesisPairId> rebuildGenesis(GovernanceSnapshot snapshot, Hash proposal) {
    return snapshot
        .state()
        .proposal(proposal)
        .filter(p -> p.status() == ProposalStatus.OPEN)
        .flatMap(p -> followUps.rebuildGenesis(snapshot, p));
  }

  private Effect<HashLinked<GovernorEvent>, Journaled<GovernorEvent, GovernorState>>
      onParametersStored(Journaled<GovernorEvent, GovernorState> journal, ParametersStored stored) {
    Optional<GovernanceSnapshot> asking =
        snapshots().stream()
            .filter(snapshot -> !proposalsUsingFile(snapshot, stored.cid()).isEmpty())
            .findFirst();
    if (asking.isEmpty()) {
      return Effect().none(); // a later proposal that names the file will request it
    }
    proposalsUsingFile(asking.get(), stored.cid()).forEach(followUps::allowRebuildRetry);
    return decideAndPersist(
        journal,
        new GovernorCommand.PinParameters(
            asking.get().alphaGenesisHash(), stored.cid(), stored.size()),
        after -> {
          chains.values().forEach(chain -> performDuties(after, chain));
          retryYesIfReady(after);
        });
  }

  /** Records a report, which nothing refuses. */
  private Effect<HashLinked<GovernorEvent>, Journaled<GovernorEvent, GovernorState>>
      decideAndPersist(
          Journaled<GovernorEvent, GovernorState> journal,
          GovernorCommand report,
          Consumer<GovernorState> then) {
    return persistWithDerivedEvents(
        journal, (GovernorDecision.Decided) journal.state().decide(report), then);
  }

  /** Persists the events of a decision together with their {@link FollowUpEvents}. */
  private Effect<HashLinked<GovernorEvent>, Journaled<GovernorEvent, GovernorState>>
      persistWithDerivedEvents(
          Journaled<GovernorEvent, GovernorState> journal,
          GovernorDecision.Decided decided,
          Consumer<GovernorState> then) {
    List<GovernorEvent> events = new ArrayList<>(decided.events());

    events.addAll(followUps.deriveEvents(withOwnDecisions(journal.state()), events, snapshots()));
    return persist(
        journal,
        events,
        all -> {
          GovernorState after = withOwnDecisions(all);
          duties.publishTrackedProposals(
              after, snapshots().stream().map(GovernanceSnapshot::pair).toList());
          publishWarnings();
          then.accept(after);
        });
  }

  private List<GovernanceSnapshot> snapshots() {
    return chains.values().stream().map(Observe::snapshot).toList();
  }

  private Optional<Observe> chainOf(Hash proposal) {
    return chains.values().stream()
        .filter(c -> c.snapshot().state().proposal(proposal).isPresent())
        .findFirst();
  }

  /** Returns the open or approved proposals of a chain that name a parameter file. */
  private static List<Proposal> proposalsUsingFile(GovernanceSnapshot chain, Cid cid) {
    return Stream.concat(
            chain.state().openProposals().stream(), chain.state().approvedProposal().stream())
        .filter(proposal -> proposal.terms().parameterFiles().contains(cid))
        .toList();
  }

  private static void refuseVote(Cast cast, Rejection rejection) {
    cast.replyTo().tell(new CommandResult.Refused(rejection));
  }
}
