package org.alphadelta.actor.governance;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.javadsl.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.actor.BoundedMap;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.actor.Journaled;
import org.alphadelta.actor.Journaling;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.actor.chain.Submission;
import org.alphadelta.actor.genesis.GenesisStore;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.GovernanceRejections;
import org.alphadelta.governance.GovernanceSnapshot;
import org.alphadelta.governance.GovernorCommand;
import org.alphadelta.governance.GovernorDecision;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorState;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.journal.Linked;
import org.alphadelta.ledger.Payload;

/**
 * This validator's part in governance: journals proposals and votes of the chain, fetches and
 * checks parameter files, casts its operator's votes and attests readiness.
 */
public final class Governor extends GovernorJournal<Governor.Command> {

  /** Commands to the governor. */
  public sealed interface Command extends LocalMessage {}

  /**
   * New state of a local Alpha chain. Sent after a block that changed governance, and after every
   * start. The answers are what this validator has to sign there.
   */
  public record Observe(GovernanceSnapshot snapshot, ActorRef<Submission> replyTo)
      implements Command {}

  /** The operator's vote. */
  public record Cast(Hash proposal, Ballot ballot, ActorRef<CommandResult> replyTo)
      implements Command {}

  /** The local store has this parameter file, verified against its content id. */
  public record ParametersStored(Cid cid, long size) implements Command {}

  /** The parameter files of a waiting Yes are pinned, or it has waited long enough. */
  private record YesDue() implements Command {}

  /** A Yes that came before its parameter files, and what it is told if it cannot wait on. */
  private record EarlyYes(Cast cast, Rejection unpinned) {}

  /** Notifications of the governor to its node. */
  public sealed interface Notification extends LocalMessage {}

  /** The journal is recovered. */
  public record Recovered() implements Notification {}

  /** Whom the governor tells what: its node, who fetches parameters, who prepares upgrades. */
  public record Links(
      ActorRef<Notification> node,
      ActorRef<GenesisStore.Command> genesisStore,
      Optional<ActorRef<UpgradeProtocol.Command>> upgrade) {}

  private final Links links;
  private final ActorRef<GenesisStore.Stored> parameters;
  private final NodeEnvironment environment;
  private final FollowUpEvents followUps;

  /** The newest state of each local Alpha chain, the one that advanced last at the end. */
  private final BoundedMap<Hash, Observe> chains = new BoundedMap<>(MAX_CHAINS);

  private final SentTransactions sent = new SentTransactions();
  private final TimerScheduler<Command> timers;
  private final ActorRef<Command> selfRef;
  private Optional<EarlyYes> early = Optional.empty();

  /** Parameter files requested since the process began; a forgotten one is requested again. */
  private final BoundedMap<Cid, Boolean> requested = new BoundedMap<>(MAX_REQUESTED);

  /** An upgrade adds one; a chain that only serves says nothing after the start. */
  private static final int MAX_CHAINS = 16;

  private static final int MAX_REQUESTED = 1_024;

  /**
   * The chain shows a proposal before its files are pinned, even those that this machine has. A Yes
   * waits so long for them, less than the admin port waits for its answer.
   */
  static final Duration YES_WAITS = Duration.ofSeconds(3);

  public static Behavior<Command> create(
      NodeEnvironment environment, Journaling journaling, Links links) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new Governor(context, timers, environment, journaling, links)));
  }

  private Governor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      NodeEnvironment environment,
      Journaling journaling,
      Links links) {
    super(context, journaling);
    this.timers = timers;
    this.selfRef = context.getSelf();
    this.links = links;
    this.parameters =
        context.messageAdapter(
            GenesisStore.Stored.class, stored -> new ParametersStored(stored.cid(), stored.size()));
    this.environment = environment;
    this.followUps = new FollowUpEvents(environment, context.getLog());
  }

  @Override
  protected void recovered(GovernorState state) {
    links.node().tell(new Recovered());
    if (!state.pinned().isEmpty()) {
      links.genesisStore().tell(new GenesisStore.Keep(state.pinned()));
    }
  }

  @Override
  protected Effect<Linked<GovernorEvent>, Journaled<GovernorEvent, GovernorState>> onCommand(
      Journaled<GovernorEvent, GovernorState> journal, Command command) {
    return switch (command) {
      case Observe observe -> observe(journal, observe);
      case Cast cast -> {
        // A Yes is final, so it must not take effect after a later word of the operator.
        takeEarly().ifPresent(yes -> refuse(yes.cast(), yes.unpinned()));
        yield cast(journal, cast, refused -> waitOrRefuse(cast, refused));
      }
      case YesDue due ->
          takeEarly()
              .map(EarlyYes::cast)
              .map(yes -> cast(journal, yes, refused -> refuse(yes, refused)))
              .orElseGet(() -> Effect().none());
      case ParametersStored stored -> stored(journal, stored);
    };
  }

  private Effect<Linked<GovernorEvent>, Journaled<GovernorEvent, GovernorState>> observe(
      Journaled<GovernorEvent, GovernorState> journal, Observe observed) {
    GovernanceSnapshot snapshot = observed.snapshot();
    if (chains
        .get(snapshot.chain())
        .filter(known -> known.snapshot().height() > snapshot.height())
        .isPresent()) {
      return Effect().none(); // a late one would take counted votes back
    }
    chains.put(snapshot.chain(), observed);
    return decided(
        journal,
        new GovernorCommand.Observe(
            snapshot.chain(), snapshot.height(), snapshot.state(), snapshot.source()),
        after -> proceed(after, observed),
        refused -> {});
  }

  private Effect<Linked<GovernorEvent>, Journaled<GovernorEvent, GovernorState>> cast(
      Journaled<GovernorEvent, GovernorState> journal, Cast cast, Consumer<Rejection> whenRefused) {
    Optional<Signer> self = environment.validator();
    Optional<Observe> chain = chainOf(cast.proposal());
    if (self.isEmpty() || chain.isEmpty()) {
      cast.replyTo()
          .tell(
              new CommandResult.Refused(
                  "unknown-proposal",
                  cast.proposal().hex()
                      + (self.isEmpty() ? " on a node without a validator key" : ""),
                  "an open proposal of the chain this node runs"));
      return Effect().none();
    }
    GovernanceSnapshot snapshot = chain.get().snapshot();
    return decided(
        journal,
        new GovernorCommand.CastVote(
            snapshot.nextBlock(),
            snapshot.state(),
            self.get().publicKey(),
            cast.proposal(),
            cast.ballot(),
            cast.ballot() == Ballot.YES ? rebuilt(snapshot, cast.proposal()) : Optional.empty()),
        after -> {
          Payload vote = new Payload.CastVote(cast.proposal(), cast.ballot());
          sent.sent(vote, snapshot.height());
          chain.get().replyTo().tell(new Submission(vote, Optional.of(cast.replyTo())));
        },
        refused -> {
          if (refused.code().equals(GovernanceRejections.GENESIS_NOT_REBUILT)) {
            fetchBoth(snapshot, cast.proposal());
          }
          whenRefused.accept(refused);
        });
  }

  private void waitOrRefuse(Cast cast, Rejection refused) {
    if (refused.code().equals(GovernanceRejections.PARAMETERS_NOT_PINNED)) {
      early = Optional.of(new EarlyYes(cast, refused));
      timers.startSingleTimer(new YesDue(), YES_WAITS);
    } else {
      refuse(cast, refused);
    }
  }

  private Optional<EarlyYes> takeEarly() {
    Optional<EarlyYes> taken = early;
    early = Optional.empty();
    timers.cancel(new YesDue());
    return taken;
  }

  /** Reads both parameter files again, because a Yes is final. */
  private Optional<GenesisPairId> rebuilt(GovernanceSnapshot snapshot, Hash proposal) {
    return snapshot
        .state()
        .proposal(proposal)
        .flatMap(p -> followUps.rebuild(snapshot, p.terms()))
        .map(GenesisPair::id);
  }

  /** Peers may have the file that this machine has lost. */
  private void fetchBoth(GovernanceSnapshot snapshot, Hash proposal) {
    ProposalTerms terms = snapshot.state().proposal(proposal).orElseThrow().terms();
    List.of(terms.alphaParams(), terms.deltaParams()).forEach(this::fetch);
  }

  private void fetch(Cid cid) {
    links.genesisStore().tell(new GenesisStore.Fetch(cid, parameters));
  }

  private Effect<Linked<GovernorEvent>, Journaled<GovernorEvent, GovernorState>> stored(
      Journaled<GovernorEvent, GovernorState> journal, ParametersStored stored) {
    Optional<GovernanceSnapshot> asking =
        snapshots().stream()
            .filter(
                snapshot ->
                    snapshot.state().proposals().values().stream()
                        .anyMatch(p -> names(p.terms(), stored.cid())))
            .findFirst();
    if (asking.isEmpty()) {
      return Effect().none(); // no proposal names it yet; one that does will request it and find it
    }
    followUps.tryAgain();
    return decided(
        journal,
        new GovernorCommand.PinParameters(asking.get().chain(), stored.cid(), stored.size()),
        after -> {
          chains.values().forEach(chain -> proceed(after, chain));
          if (early.flatMap(yes -> after.rebuilt(yes.cast().proposal())).isPresent()) {
            selfRef.tell(new YesDue());
          }
        },
        refused -> {});
  }

  /**
   * Does everything that the newest state of a chain requires of this validator and that is not
   * done yet.
   */
  private void proceed(GovernorState state, Observe chain) {
    for (Proposal proposal : chain.snapshot().state().proposals().values()) {
      if (proposal.status() == ProposalStatus.OPEN) {
        fetchMissing(state, proposal.terms());
      }
    }
    environment.validator().map(Signer::publicKey).ifPresent(self -> act(state, chain, self));
  }

  /**
   * Requests a pinned file too, once per process: the journal may have moved to a machine that
   * lacks it.
   */
  private void fetchMissing(GovernorState state, ProposalTerms terms) {
    for (Cid cid : List.of(terms.alphaParams(), terms.deltaParams())) {
      if (requested.get(cid).isEmpty() || !state.pinned().containsKey(cid)) {
        requested.put(cid, true);
        fetch(cid);
      }
    }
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

  /**
   * Persists the decided events, then those that follow from them: rebuilding a genesis, attesting
   * readiness.
   */
  private Effect<Linked<GovernorEvent>, Journaled<GovernorEvent, GovernorState>> decided(
      Journaled<GovernorEvent, GovernorState> journal,
      GovernorCommand command,
      Consumer<GovernorState> then,
      Consumer<Rejection> refused) {
    return switch (journal.state().decide(command)) {
      case GovernorDecision.Refused refusal -> {
        refused.accept(refusal.rejection());
        yield Effect().none();
      }
      case GovernorDecision.Decided decided -> {
        List<GovernorEvent> events = new ArrayList<>(decided.events());
        events.addAll(followUps.of(journal.state(), events, snapshots()));
        yield persist(journal, events, then);
      }
    };
  }

  private List<GovernanceSnapshot> snapshots() {
    return chains.values().stream().map(Observe::snapshot).toList();
  }

  private Optional<Observe> chainOf(Hash proposal) {
    return chains.values().stream()
        .filter(c -> c.snapshot().state().proposal(proposal).isPresent())
        .findFirst();
  }

  private static boolean names(ProposalTerms terms, Cid cid) {
    return terms.alphaParams().equals(cid) || terms.deltaParams().equals(cid);
  }

  private static void refuse(Cast cast, Rejection rejection) {
    cast.replyTo().tell(new CommandResult.Refused(rejection));
  }
}
