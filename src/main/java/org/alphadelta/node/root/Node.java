package org.alphadelta.node.root;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.Persistence;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.chain.mempool.OpenRelays;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.metrics.NodeMetrics;
import org.alphadelta.node.p2p.mesh.PeerChange;
import org.alphadelta.node.p2p.mesh.PeerLog;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.Watchdog;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.disk.Underway;
import org.alphadelta.storage.leveldb.LevelDatabase;

/**
 * The root actor of a node. It starts all other actors, waits until they have replayed their
 * journals, and then runs the current chain pair. Peers and clients can still read the blocks of
 * earlier chain pairs.
 *
 * <p>{@link StartGate} lists the conditions for the start, and {@link NodePhase} lists the phases
 * and their transitions. {@link ValidatorRouter} connects the chains with the actors that decide
 * for the validator. When a child actor fails, the node stops with the matching exit code.
 */
public final class Node extends AbstractOnMessageBehavior<Node.Command> {

  public sealed interface Command extends LocalMessage {}

  /** A request from the public or admin HTTP port. */
  record Asked(NodeQueries.Query query) implements Command {}

  /** Asks for the actors that the HTTP ports use directly. Sent once at startup. */
  public record AskServices(ActorRef<Services> replyTo) implements Command {}

  /** Actors that live as long as the node, whichever chain pair it runs. */
  public record Services(
      ActorRef<Peers.Command> peers,
      ActorRef<GenesisStore.Command> genesisStore,
      OpenRelays relays,
      OrderDesk orders,
      Foundings foundings,
      Supplier<Optional<GenesisPairId>> current,
      Standings standings,
      NodeMetrics metrics,
      ProcessorDemand demand,
      NodeFeed feed,
      Watchdog watchdog,
      Optional<ValidatorKeys> keys,
      Supplier<ValidatorNames> names) {}

  /** The process is about to exit. The reply is sent once the stop is journaled. */
  public record Ending(Stop why, ActorRef<Done> replyTo) implements Command {}

  private record FromPeers(PeerChange change) implements Command {}

  record FromValidator(LocalMessage notification) implements Command {}

  record FromFetcher(GenesisFetcher.Notification notification) implements Command {}

  record FromGenesisStore(GenesisStore.Notification notification) implements Command {}

  private record KeysChanged() implements Command {}

  record FromPair(ChainPair.Notification notification) implements Command {}

  record FromStateMigrator(StateMigrator.Progress progress) implements Command {}

  /** Peers have proven that the Delta of the pair with this Alpha genesis hash has closed. */
  record ClosingFound(Hash source) implements Command {}

  private record JournalStopped() implements Command {}

  private static final PublicText JOURNAL_STOPPED =
      PublicText.of(
          "the journal cannot be opened, for the reason logged above; check that this user may write"
              + " its files and that the disk has room, then run 'adn journal verify'");

  private static final PublicText CONTRADICTED =
      PublicText.of("it has found a contradiction to the chains that it trusts");

  private final NodeSetup setup;
  private final NodeChildren children;
  private final StatusBoard board;
  private final OpenPairs pairs = new OpenPairs();
  private final NodeFeed feed = new NodeFeed();
  private final OrderDesk orders;
  private final NodeQueries queries;
  private final PairLauncher launcher;
  private final ValidatorRouter validator;
  private final ConditionWatch conditions;
  private final DutyWatch duties;
  private final Runnable unsubscribe;
  private String loggedProgress = "";
  private boolean failed;

  /**
   * Lasts from one timer message to the next, so it also shows a lack of threads, or a stop that
   * hangs.
   */
  private Underway nextEvaluation;

  public static Behavior<Command> create(NodeSetup setup) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerAtFixedRate(
              new Asked(new NodeQueries.Evaluate()), ConditionWatch.INTERVAL);
          return Behaviors.setup(context -> new Node(context, setup));
        });
  }

  private Node(ActorContext<Command> context, NodeSetup setup) {
    super(context);
    this.setup = setup;

    // Without this watch, the actors would wait 30 s for a journal that could not be opened.
    context.watchWith(
        Adapter.toTyped(Persistence.get(context.getSystem()).journalFor("", ConfigFactory.empty())),
        new JournalStopped());
    this.children = NodeChildren.spawn(context, setup);
    this.board =
        new StatusBoard(setup, new Standings(setup, pairs::current, children.relays()::head));
    children
        .peers()
        .tell(new Peers.Report(context.messageAdapter(PeerChange.class, FromPeers::new)));
    this.orders =
        OrderDesk.spawn(
            context,
            setup,
            new OrderDesk.Chains(pairs, feed, children.relays(), board.standings()));
    this.conditions = new ConditionWatch(setup, children.journal(), children.audit(), feed);
    this.duties = conditions.duties();
    this.launcher = new PairLauncher(context, setup, children, pairs);
    this.validator = new ValidatorRouter(context, setup, children, launcher, board);
    this.queries = new NodeQueries(context, children, validator, pairs, board, conditions);
    ActorRef<Command> self = context.getSelf();
    this.unsubscribe = setup.environment().addKeyChangeListener(() -> self.tell(new KeysChanged()));
    this.nextEvaluation = Underway.beginActorWork("node");
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      unsubscribe.run();
      nextEvaluation.close();
    }
    if (signal instanceof Terminated gone) {
      String name = gone.getRef().path().name();
      Stop why =
          gone instanceof ChildFailed failure
              ? Stop.of(name, failure.getCause())
              : new Stop(
                  ExitCode.FAILURE,
                  PublicText.of("an actor stopped unexpectedly")
                      .withDetails(name + " stopped unexpectedly"));
      return stopOnFailure(why);
    }
    return Behaviors.unhandled();
  }

  /** Akka does not say why it could not open the journal, so this tries once more. */
  private RuntimeException findJournalFault() {
    Path journal = setup.environment().home().journal();
    try {
      LevelDatabase.open(journal).close();
      return new StoreDamage(journal, 0, "it could not be opened a moment ago");
    } catch (RuntimeException fault) {
      return fault;
    }
  }

  private Behavior<Command> stopOnFailure(Stop why) {
    LogCode.NODE_ACTOR_FAILED.log("stopping: {}", why.reason());
    failed = true;
    setup.stop().accept(why);
    return this;
  }

  /**
   * Handles a message to the root actor. If that throws, the node begins an orderly shutdown. After
   * a failure, the actor still answers requests but ignores its children's notifications.
   */
  @Override
  public Behavior<Command> onMessage(Command command) {
    if (command instanceof Asked(NodeQueries.Evaluate tick)) {
      nextEvaluation.close();
      nextEvaluation = Underway.beginActorWork("node");
    }
    boolean question =
        command instanceof Asked || command instanceof AskServices || command instanceof Ending;
    if (failed && (!question || command instanceof Asked(NodeQueries.Evaluate due))) {
      return this;
    }
    try {
      return handle(command);
    } catch (RuntimeException failure) {
      return stopOnFailure(Stop.of("node", failure));
    }
  }

  private Behavior<Command> handle(Command command) {
    switch (command) {
      case Asked(NodeQueries.Evaluate due) -> {
        SignerChannels.of(setup.environment().keys()).stream()
            .flatMap(signer -> signer.missedUpgrades().stream())
            .map(GenesisFetcher.FollowSigner::new)
            .forEach(children.fetcher()::tell);
        duties.tick();
        queries.answer(due);
      }
      case Asked asked -> queries.answer(asked.query());
      case AskServices ask ->
          ask.replyTo()
              .tell(
                  new Services(
                      children.peers(),
                      children.genesisStore(),
                      children.relays(),
                      orders,
                      new Foundings(setup.environment().home()),
                      pairs::current,
                      board.standings(),
                      setup.environment().metrics(),
                      setup.environment().processorDemand(),
                      feed,
                      setup.watchdog(),
                      setup.environment().keys(),
                      setup.names()::get));
      case Ending(Stop why, ActorRef<Done> replyTo) -> {
        duties.flushBeforeStop();
        conditions.flushBeforeStop(board.names());
        var stop = new NodeEvent.NodeStopped(why.exitCode(), why.why().toString());
        children
            .journal()
            .tell(new NodeJournal.Ending(conditions.stampWithCurrentTime(stop), replyTo));
      }
      case JournalStopped stopped ->
          stopOnFailure(
              new Stop(ExitCode.SAFETY_STOP, JOURNAL_STOPPED, Optional.of(findJournalFault())));
      case FromPeers(PeerChange change) -> {
        new PeerLog(board.network(), board.names()).log(change);
        feed.peers().add(change);
      }
      case FromValidator from -> validator.onNotification(from.notification());
      case KeysChanged changed -> {
        children.fetcher().tell(new GenesisFetcher.Reconsider());
        validator.onGenesisChanged();
      }
      case FromFetcher from -> onFetcher(from.notification());

      case FromGenesisStore from -> onGenesisStore(from.notification());
      case FromPair from -> onPair(from.notification());
      case FromStateMigrator(StateMigrator.Progress progress) -> {
        board.setAwaitedAccounts(progress.pair().id(), progress.awaited());
        launcher.migrators().onProgress(progress);
      }
      case ClosingFound(Hash source) -> launcher.migrators().notifySourceClosed(source);
    }
    return this;
  }

  private void onFetcher(GenesisFetcher.Notification notification) {
    switch (notification) {
      case GenesisFetcher.NeedsPeers needs -> {
        board.setSoughtPins(needs.sought());
        LogCode.GENESIS_FETCHING.log("fetching the genesis from peers: {}", needs.why());
      }
      case GenesisFetcher.Progress progress -> onFetchProgress(progress);
      case GenesisFetcher.Verified now -> onGenesisVerified(now);

      case GenesisFetcher.Searched over -> {
        board.onSnapshotSearchEnded();
        launcher.onSnapshotSearchEnded();
      }
      case GenesisFetcher.HandedOver(Hash proposal) ->
          MainnetHandoverExit.schedule(getContext(), setup, proposal);
      case GenesisFetcher.AttestedTwice twice -> board.onDoubleAttestations(twice.evidence());

      case GenesisFetcher.Contradicted contradicted ->
          setup
              .stop()
              .accept(
                  new Stop(ExitCode.SAFETY_STOP, CONTRADICTED.withDetails(contradicted.reason())));
    }
    validator.runDeferredCommands();
  }

  private void onFetchProgress(GenesisFetcher.Progress progress) {
    board.onGenesisProgress(progress);
    if (!progress.sentence().equals(loggedProgress)) {
      loggedProgress = progress.sentence();
      LogCode.GENESIS_PROGRESS
          .with("attestations", progress.have())
          .with("needed", progress.needed())
          .log("genesis: {}", loggedProgress);
    }
  }

  private void onGenesisVerified(GenesisFetcher.Verified now) {
    board.onGenesisVerified(now);
    launcher.updateGateAndLaunchIfOpen(gate -> gate.withVerifiedGenesis(now));
    validator.onGenesisChanged();
  }

  private void onGenesisStore(GenesisStore.Notification notification) {
    switch (notification) {
      case GenesisStore.Serving now -> {
        board.setServedGenesis(now);
        validator.onGenesisChanged();
      }
      case GenesisStore.Contested(Rejection difference) -> board.onGenesisContested(difference);
      case GenesisStore.Awaiting(Optional<String> what) -> board.setJoinObstacle(what);
      case GenesisStore.CertificatesContradict contradict ->
          setup
              .stop()
              .accept(
                  new Stop(ExitCode.SAFETY_STOP, CONTRADICTED.withDetails(contradict.reason())));
    }
  }

  private void onPair(ChainPair.Notification notification) {
    switch (notification) {
      case ChainPair.Advanced advanced -> {
        board.onChainAdvanced(advanced);
        duties.onChainAdvanced(advanced);
        launcher.migrators().onChainAdvanced(advanced);
        boolean isCurrent = pairs.current().filter(advanced.pair()::equals).isPresent();
        validator.onChainAdvanced(advanced, isCurrent);
        feed.onChainAdvanced(advanced.pair(), advanced.view(), isCurrent);
      }
      case ChainPair.AlphaLastHeightStored marked -> validator.onNotification(marked);
      case ChainPair.Inherited(var pair, var proof, var replyTo) -> {
        setup.environment().stores().recordProvenBlockTime(proof.header());
        var event = NodeEvent.AccountsInherited.of(pair, proof);
        children.journal().tell(new NodeJournal.Inherited(event, replyTo));
      }
      case ChainPair.Unvoted unvoted -> duties.onUnvoted(unvoted);
      case ChainPair.Closed closed -> pairs.markClosed(closed.pair());
      case ChainPair.Failed failure -> setup.stop().accept(failure.why());
      case ChainPair.RulesUnknown unknown ->
          setup.stop().accept(new Stop(ExitCode.WRONG_BUILD, unknown.reason()));
      case ChainPair.Unsafe(GenesisPairId pair, String reason) ->
          setup.stop().accept(new Stop(ExitCode.SAFETY_STOP, pair + ": " + reason));
    }
  }
}
