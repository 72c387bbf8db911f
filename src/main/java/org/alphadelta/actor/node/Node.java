package org.alphadelta.actor.node;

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
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.actor.Stop;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.actor.Watchdog;
import org.alphadelta.actor.chain.ChainPair;
import org.alphadelta.actor.chain.EvidenceKeeper;
import org.alphadelta.actor.chain.OpenRelays;
import org.alphadelta.actor.genesis.GenesisFetcher;
import org.alphadelta.actor.genesis.GenesisStore;
import org.alphadelta.actor.governance.CertificateAssembler;
import org.alphadelta.actor.governance.ChangeVoter;
import org.alphadelta.actor.governance.Governor;
import org.alphadelta.actor.governance.Ratifier;
import org.alphadelta.actor.peer.mesh.PeerChange;
import org.alphadelta.actor.peer.mesh.PeerLog;
import org.alphadelta.actor.peer.mesh.Peers;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.crypto.ValidatorKeys;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.log.LogCode;
import org.alphadelta.metrics.NodeMetrics;
import org.alphadelta.store.disk.Underway;

/**
 * The root actor of a node. It starts all other actors, waits until they have replayed their
 * journals, and then runs the current chain pair. Peers and clients can still read the blocks of
 * earlier chain pairs.
 *
 * <p>{@link StartGate} lists the conditions for the start, and {@link NodePhase} lists the phases
 * and their transitions. When a child actor fails, the node stops with the matching exit code.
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
      ActorRef<Governor.Command> governor,
      ActorRef<GenesisStore.Command> genesisStore,
      OpenRelays relays,
      NodeMetrics metrics,
      NodeFeed feed,
      Watchdog watchdog,
      Optional<ValidatorKeys> keys,
      Supplier<ValidatorNames> names) {}

  /** The process is about to exit. The reply is sent once the stop is journaled. */
  public record Ending(Stop why, ActorRef<Done> replyTo) implements Command {}

  private record FromPeers(PeerChange change) implements Command {}

  private record FromGovernor(Governor.Notification notification) implements Command {}

  private record FromRatifier(Ratifier.Notification notification) implements Command {}

  private record FromUpgrade(UpgradeProtocol.Notification notification) implements Command {}

  private record FromFetcher(GenesisFetcher.Notification notification) implements Command {}

  /** A parameter file that a running upgrade was waiting for has been fetched and stored. */
  private record Fetched(GenesisStore.Stored stored) implements Command {}

  private record FromGenesisStore(GenesisStore.Notification notification) implements Command {}

  private record FromKeeper(EvidenceKeeper.Notification notification) implements Command {}

  record FromPair(ChainPair.Notification notification) implements Command {}

  record FromStateMigrator(StateMigrator.Progress progress) implements Command {}

  /** Peers have proven that the Delta of the pair with this Alpha genesis hash has closed. */
  record ClosingFound(Hash source) implements Command {}

  private record JournalStopped() implements Command {}

  private static final String JOURNAL_STOPPED =
      "the journal cannot be opened, for the reason logged above; check that this user may write"
          + " its files and that the disk has room, then run 'adn journal verify'";

  private final NodeSetup setup;
  private final NodeChildren children;
  private final StatusBoard board;
  private final OpenPairs pairs = new OpenPairs();
  private final NodeFeed feed = new NodeFeed();
  private final NodeQueries queries;
  private final PairLauncher launcher;
  private final DeferredUpgradeCommands deferred = new DeferredUpgradeCommands();
  private final ActorRef<GenesisStore.Stored> fetched;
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
          timers.startTimerWithFixedDelay(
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
    this.board = new StatusBoard(setup);
    this.children =
        NodeChildren.spawn(
            context,
            setup,
            new NodeChildren.Listeners(
                context.messageAdapter(GenesisStore.Notification.class, FromGenesisStore::new),
                context.messageAdapter(GenesisFetcher.Notification.class, FromFetcher::new),
                context.messageAdapter(Governor.Notification.class, FromGovernor::new),
                context.messageAdapter(Ratifier.Notification.class, FromRatifier::new),
                context.messageAdapter(UpgradeProtocol.Notification.class, FromUpgrade::new),
                context.messageAdapter(EvidenceKeeper.Notification.class, FromKeeper::new)));
    children
        .peers()
        .tell(new Peers.Report(context.messageAdapter(PeerChange.class, FromPeers::new)));
    this.fetched = context.messageAdapter(GenesisStore.Stored.class, Fetched::new);
    this.queries =
        new NodeQueries(
            context, children, pairs, board, new ConditionWatch(setup, children.journal(), feed));
    this.launcher = new PairLauncher(context, setup, children, pairs, this::runDeferred);
    this.unsubscribe =
        setup
            .environment()
            .onKeyChange(() -> children.fetcher().tell(new GenesisFetcher.Reconsider()));
    this.nextEvaluation = Underway.actor("node");
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      unsubscribe.run();
      nextEvaluation.close();
    }
    if (signal instanceof ChildFailed failure) {
      return failed(Stop.of(failure.getRef().path().name(), failure.getCause()));
    }
    return signal instanceof Terminated gone
        ? failed(new Stop(ExitCode.FAILURE, gone.getRef().path().name() + " stopped unexpectedly"))
        : Behaviors.unhandled();
  }

  private Behavior<Command> failed(Stop why) {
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
      nextEvaluation = Underway.actor("node");
    }
    boolean question =
        command instanceof Asked || command instanceof AskServices || command instanceof Ending;
    if (failed && (!question || command instanceof Asked(NodeQueries.Evaluate due))) {
      return this;
    }
    try {
      return handle(command);
    } catch (RuntimeException failure) {
      return failed(Stop.of("node", failure));
    }
  }

  private Behavior<Command> handle(Command command) {
    switch (command) {
      case Asked(NodeQueries.Evaluate due) -> {
        setup.chains().heights().pollHolderUpgrades().ifPresent(this::followHolder);
        queries.answer(due);
      }
      case Asked asked -> queries.answer(asked.query());
      case AskServices ask ->
          ask.replyTo()
              .tell(
                  new Services(
                      children.peers(),
                      children.governor(),
                      children.genesisStore(),
                      children.relays(),
                      setup.environment().metrics(),
                      feed,
                      setup.watchdog(),
                      setup.environment().keys(),
                      setup.names()::get));
      case Ending(Stop why, ActorRef<Done> replyTo) ->
          children.journal().tell(new NodeJournal.Ending(why.exitCode(), why.reason(), replyTo));
      case JournalStopped stopped -> failed(new Stop(ExitCode.SAFETY_STOP, JOURNAL_STOPPED));
      case FromPeers(PeerChange change) -> {
        new PeerLog(board.network(), board.names()).log(change);
        feed.peers().add(change);
      }
      case FromGovernor from -> onGovernor(from.notification());
      case FromRatifier from -> onRatifier(from.notification());
      case FromUpgrade from -> onUpgrade(from.notification());
      case FromFetcher from -> onFetcher(from.notification());

      case FromGenesisStore from -> onGenesisStore(from.notification());
      case FromPair from -> onPair(from.notification());
      case FromStateMigrator(StateMigrator.Progress progress) -> {
        board.awaited(progress.pair().id(), progress.awaited());
        launcher.migrators().progressed(progress);
      }
      case ClosingFound(Hash source) -> launcher.migrators().closed(source);
      case Fetched file -> children.retryUpgrade(UpgradeProtocol.Occasion.PARAMETERS);
      case FromKeeper from -> board.kept(from.notification());
    }
    return this;
  }

  /** A standby's peers may lack the certificates, as sentries with a newer pin file do. */
  private void followHolder(List<UpgradeCertificate> upgrades) {
    children.genesisStore().tell(new GenesisStore.Certified(upgrades));
    children.fetcher().tell(new GenesisFetcher.Reconsider());
  }

  private void onGovernor(Governor.Notification notification) {
    switch (notification) {
      case Governor.Recovered recovered -> launcher.update(StartGate::governorRecovered);
      case Governor.Warnings(List<String> sentences) -> board.proposals(sentences);
    }
  }

  private void onRatifier(Ratifier.Notification notification) {
    switch (notification) {
      case Ratifier.Recovered recovered -> launcher.update(StartGate::ratifierRecovered);
    }
  }

  private void onUpgrade(UpgradeProtocol.Notification notification) {
    if (deferred.waits(notification, pairs.current().isPresent())) {
      deferred.keep(notification);
      return;
    }
    switch (notification) {
      case UpgradeProtocol.Recovered recovered -> launcher.upgradeRecovered(recovered.current());
      case UpgradeProtocol.RetireSource retire -> {
        children.assembler().tell(new CertificateAssembler.Left(retire.source()));
        leave(retire.source(), retire.height());
      }
      case UpgradeProtocol.StartAlpha start -> {
        launcher.startAlpha(start.pair(), start.attestation().stream().toList());
      }
      case UpgradeProtocol.StartDelta start ->
          pairs.of(start.pair()).ifPresent(pair -> pair.tell(new ChainPair.StartDelta()));
      case UpgradeProtocol.FetchParameters fetch ->
          children.genesisStore().tell(new GenesisStore.Fetch(fetch.cid(), fetched));
      case UpgradeProtocol.FindClosing find -> launcher.migrators().findClosing(find.target());
      case UpgradeProtocol.Progress progress -> board.upgrade(progress);
      case UpgradeProtocol.Foreseen foreseen -> board.foreseen(foreseen);
      case UpgradeProtocol.NoUpgrade none -> board.noUpgrade();
      case UpgradeProtocol.HandOver over ->
          HandoverExit.schedule(getContext(), setup, children.peers(), over.proposal());
    }
  }

  private void runDeferred() {
    deferred.take().forEach(this::onUpgrade);
  }

  private void leave(GenesisPairId source, long height) {
    pairs.retire(source, height);
    pairs
        .of(source)
        .ifPresent(
            pair -> {
              deferred.leaves(source);
              pair.tell(new ChainPair.LeaveAlpha(height));
            });
  }

  private void onFetcher(GenesisFetcher.Notification notification) {
    switch (notification) {
      case GenesisFetcher.NeedsPeers needs -> {
        board.seeks(needs.sought());
        LogCode.GENESIS_FETCHING.log("fetching the genesis from peers: {}", needs.why());
      }
      case GenesisFetcher.Progress progress -> fetching(progress);
      case GenesisFetcher.Verified now -> verified(now);

      case GenesisFetcher.Searched over -> {
        board.searched();
        launcher.snapshotSearched();
      }
      case GenesisFetcher.AttestedTwice twice -> board.contradicted(twice.evidence());

      case GenesisFetcher.Contradicted contradicted ->
          setup.stop().accept(new Stop(ExitCode.SAFETY_STOP, contradicted.reason()));
    }
  }

  private void fetching(GenesisFetcher.Progress progress) {
    board.genesis(progress);
    if (!progress.sentence().equals(loggedProgress)) {
      loggedProgress = progress.sentence();
      LogCode.GENESIS_PROGRESS
          .with("attestations", progress.have())
          .with("needed", progress.needed())
          .log("genesis: {}", loggedProgress);
    }
  }

  private void verified(GenesisFetcher.Verified now) {
    board.verified(now);
    launcher.update(gate -> gate.genesisVerified(now));
  }

  private void onGenesisStore(GenesisStore.Notification notification) {
    switch (notification) {
      case GenesisStore.Serving now -> {
        board.serving(now);
        children.governor().tell(new Governor.Served(now.pairs()));
      }
      case GenesisStore.Contested(Rejection difference) -> board.contested(difference);
      case GenesisStore.Awaiting(Optional<String> what) -> board.awaiting(what);
      case GenesisStore.CertificatesContradict contradict ->
          setup.stop().accept(new Stop(ExitCode.SAFETY_STOP, contradict.reason()));
    }
  }

  private void onPair(ChainPair.Notification notification) {
    switch (notification) {
      case ChainPair.Advanced advanced -> {
        board.advanced(advanced);
        launcher.migrators().advanced(advanced);
        if (advanced.kind() == ChainKind.ALPHA) {
          children
              .assembler()
              .tell(new CertificateAssembler.Reached(advanced.pair(), advanced.view().height()));
        }
        boolean isCurrent = pairs.current().filter(advanced.pair()::equals).isPresent();
        if (advanced.isAttached()) {
          children
              .changeVoter()
              .tell(
                  new ChangeVoter.Observe(
                      advanced.pair().alpha(),
                      advanced.view().head(),
                      advanced.freshness().isBehind(advanced.clockAheadMillis()),
                      pairs.of(advanced.pair()).filter(pair -> isCurrent)));
        }
        feed.advanced(advanced.pair(), advanced.view(), isCurrent);
      }
      case ChainPair.AlphaMarked marked -> {
        deferred.marked(marked.pair());
        runDeferred();
      }
      case ChainPair.Inherited(var pair, var proof, var replyTo) ->
          children
              .journal()
              .tell(
                  new NodeJournal.Inherited(NodeEvent.AccountsInherited.of(pair, proof), replyTo));
      case ChainPair.Closed closed -> pairs.close(closed.pair());
      case ChainPair.RulesUnknown unknown ->
          setup.stop().accept(new Stop(ExitCode.WRONG_BUILD, unknown.reason()));
      case ChainPair.Unsafe(GenesisPairId pair, String reason) ->
          setup.stop().accept(new Stop(ExitCode.SAFETY_STOP, pair + ": " + reason));
    }
  }
}
