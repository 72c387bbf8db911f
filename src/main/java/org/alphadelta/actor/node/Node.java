package org.alphadelta.actor.node;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Scheduler;
import akka.actor.typed.Signal;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.internal.JournalFailureException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.actor.chain.ChainEnvironment;
import org.alphadelta.actor.chain.ChainPair;
import org.alphadelta.actor.chain.EvidenceKeeper;
import org.alphadelta.actor.chain.OpenRelays;
import org.alphadelta.actor.genesis.GenesisFetcher;
import org.alphadelta.actor.genesis.GenesisStore;
import org.alphadelta.actor.governance.CertificateAssembler;
import org.alphadelta.actor.governance.Governor;
import org.alphadelta.actor.governance.Ratifier;
import org.alphadelta.actor.peer.Peers;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.store.chain.ChainDirectory;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.DiskFailure;
import scala.concurrent.ExecutionContextExecutor;

/**
 * The root actor of a node. It starts all other actors, waits until they have replayed their
 * journals, and then runs the current chain pair. Earlier chain pairs stay open so that peers can
 * fetch their blocks.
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
      OpenRelays relays) {}

  /** The process is about to exit. The reply is sent once the stop is journaled. */
  public record Ending(Stop why, ActorRef<Done> replyTo) implements Command {}

  private record FromGovernor(Governor.Notification notification) implements Command {}

  private record FromRatifier(Ratifier.Notification notification) implements Command {}

  private record FromUpgrade(UpgradeProtocol.Notification notification) implements Command {}

  private record FromFetcher(GenesisFetcher.Notification notification) implements Command {}

  /** A parameter file that the upgrade was missing has been stored. */
  private record Fetched(GenesisStore.Stored stored) implements Command {}

  private record FromGenesisStore(GenesisStore.Notification notification) implements Command {}

  private record FromKeeper(EvidenceKeeper.Notification notification) implements Command {}

  private record FromPair(ChainPair.Notification notification) implements Command {}

  /** The exit code and the reason with which a node stops itself. */
  public record Stop(int exitCode, String reason) {
    /** Returns the line to print for the operator. */
    public String line() {
      return exitCode == SAFETY_STOP ? "safety stop: " + reason : reason;
    }

    /**
     * Maps an actor's failure to an exit code. A broken invariant, damaged data or a failed disk
     * operation is a safety stop, because the node must not continue in an unknown state.
     */
    static Stop of(String who, Throwable failure) {
      for (Throwable at = failure; at != null; at = at.getCause()) {
        if (at instanceof SQLException) {
          // An unreachable database is no sign of damaged data, so a restart is safe.
          return new Stop(UNREACHABLE, who + ": " + at.getMessage());
        }
      }
      for (Throwable at = failure; at != null; at = at.getCause()) {
        if (at instanceof IllegalStateException
            || at instanceof DiskFailure
            || at instanceof JournalFailureException) {
          return new Stop(SAFETY_STOP, who + ": " + at.getMessage());
        }
      }
      return new Stop(FAILURE, who + " failed: " + failure);
    }
  }

  private static final int SAFETY_STOP = 10;
  private static final int FAILURE = 1;
  private static final int MISCONFIGURED = 2;
  private static final int UNREACHABLE = 5;
  private static final int HANDED_OVER = 20;

  /**
   * How long the node keeps serving the source chains before it exits for a handover. If all
   * validators leave, a validator that is slightly behind has no other source for the last blocks.
   */
  private static final Duration LAST_SERVICE = Duration.ofSeconds(5);

  /** The shorter delay for a node that has no connected or configured peers. */
  private static final Duration LAST_WRITES = Duration.ofSeconds(1);

  private final NodeSetup setup;
  private final NodeEnvironment environment;
  private final NodeChildren children;
  private final StatusBoard board;
  private final OpenPairs pairs = new OpenPairs();
  private final NodeQueries queries;
  private final DeferredUpgradeCommands early = new DeferredUpgradeCommands();
  private final ActorRef<GenesisStore.Stored> fetched;
  private StartGate gate;
  private boolean searched;
  private boolean failed;

  public static Behavior<Command> create(NodeSetup setup) {
    return Behaviors.setup(context -> new Node(context, setup));
  }

  private Node(ActorContext<Command> context, NodeSetup setup) {
    super(context);
    this.setup = setup;
    this.environment = setup.environment();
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
    this.fetched = context.messageAdapter(GenesisStore.Stored.class, Fetched::new);
    this.queries = new NodeQueries(context, children, pairs, board);
    this.gate = StartGate.closed(children.upgrade().isPresent());
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof ChildFailed failure) {
      return failed(Stop.of(failure.getRef().path().name(), failure.getCause()));
    }
    return signal instanceof Terminated gone
        ? failed(new Stop(FAILURE, gone.getRef().path().name() + " stopped unexpectedly"))
        : Behaviors.unhandled();
  }

  private Behavior<Command> failed(Stop why) {
    getContext().getLog().error("stopping: {}", why.reason());
    failed = true;
    setup.stop().accept(why);
    return this;
  }

  /**
   * Handles a command. An exception stops the node in an orderly way, like the failure of a child.
   * From then on the node only answers requests.
   */
  @Override
  public Behavior<Command> onMessage(Command command) {
    boolean question =
        command instanceof Asked || command instanceof AskServices || command instanceof Ending;
    if (failed && !question) {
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
      case Asked asked -> queries.answer(asked.query());
      case AskServices ask ->
          ask.replyTo()
              .tell(
                  new Services(
                      children.peers(),
                      children.governor(),
                      children.genesisStore(),
                      children.relays()));
      case Ending(Stop why, ActorRef<Done> replyTo) ->
          children.journal().tell(new NodeJournal.Ending(why.exitCode(), why.reason(), replyTo));
      case FromGovernor from -> onGovernor(from.notification());
      case FromRatifier from -> onRatifier(from.notification());
      case FromUpgrade from -> onUpgrade(from.notification());
      case FromFetcher from -> onFetcher(from.notification());
      case FromGenesisStore from -> onGenesisStore(from.notification());
      case FromPair from -> onPair(from.notification());
      case Fetched file -> children.retryUpgrade(UpgradeProtocol.Occasion.PARAMETERS);
      case FromKeeper from -> board.kept(from.notification());
    }
    return this;
  }

  private void onGovernor(Governor.Notification notification) {
    switch (notification) {
      case Governor.Recovered recovered -> start(gate.governorRecovered());
    }
  }

  private void onRatifier(Ratifier.Notification notification) {
    switch (notification) {
      case Ratifier.Recovered recovered -> start(gate.ratifierRecovered());
    }
  }

  private void onUpgrade(UpgradeProtocol.Notification notification) {
    if (early.waits(notification, pairs.current().isPresent())) {
      early.keep(notification);
      return;
    }
    switch (notification) {
      case UpgradeProtocol.Recovered recovered -> start(gate.upgradeRecovered(recovered.current()));
      case UpgradeProtocol.RetireSource retire -> {
        children.assembler().tell(new CertificateAssembler.Left(retire.source()));
        leave(retire.source(), retire.height());
      }
      case UpgradeProtocol.StartAlpha start -> {
        hold(start.pair(), start.attestation().stream().toList());
        open(start.pair(), false);
        if (pairs.current().filter(now -> now.isLaterThan(start.pair().id())).isEmpty()) {
          run(start.pair().id());
        }
        children.fetcher().tell(new GenesisFetcher.Swapped());
      }
      case UpgradeProtocol.StartDelta start ->
          pairs.of(start.pair()).ifPresent(pair -> pair.tell(new ChainPair.StartDelta()));
      case UpgradeProtocol.FetchParameters fetch ->
          children.genesisStore().tell(new GenesisStore.Fetch(fetch.cid(), fetched));
      case UpgradeProtocol.Progress progress -> board.upgrade(progress);
      case UpgradeProtocol.Foreseen foreseen -> board.foreseen(foreseen);
      case UpgradeProtocol.NoUpgrade none -> board.noUpgrade();
      case UpgradeProtocol.HandOver over -> handOver(over.proposal());
    }
  }

  private void handOver(Hash proposal) {
    Stop why = new Stop(HANDED_OVER, "handed over by proposal " + proposal);
    boolean dials = !setup.peers().peers().isEmpty();
    Scheduler scheduler = getContext().getSystem().scheduler();
    ExecutionContextExecutor executor = getContext().getExecutionContext();
    AskPattern.ask(children.peers(), Peers.Connected::new, LAST_SERVICE, scheduler)
        .handle(
            (Peers.Connections now, Throwable late) -> !dials && now != null && now.all().isEmpty())
        .thenAccept(
            alone ->
                scheduler.scheduleOnce(
                    alone ? LAST_WRITES : LAST_SERVICE, () -> setup.stop().accept(why), executor));
  }

  private void leave(GenesisPairId source, long height) {
    pairs
        .of(source)
        .ifPresent(
            pair -> {
              early.leaves(source);
              pair.tell(new ChainPair.LeaveAlpha(height));
            });
  }

  private void onFetcher(GenesisFetcher.Notification notification) {
    switch (notification) {
      case GenesisFetcher.NeedsPeers needs -> {
        getContext().getLog().info("fetching the genesis from peers: {}", needs.why());
      }
      case GenesisFetcher.Progress progress -> board.genesis(progress);
      case GenesisFetcher.Verified now -> verified(now);
      case GenesisFetcher.Followed(GenesisFetcher.Verified later) -> verified(later);
      case GenesisFetcher.Searched over -> {
        searched = true;
        start(gate);
      }
      case GenesisFetcher.AttestedTwice twice -> board.contradicted(twice.evidence());
      case GenesisFetcher.TooLarge large ->
          setup.stop().accept(new Stop(MISCONFIGURED, large.shortage().sentence()));
      case GenesisFetcher.Contradicted contradicted ->
          setup.stop().accept(new Stop(SAFETY_STOP, contradicted.reason()));
    }
  }

  private void verified(GenesisFetcher.Verified now) {
    board.verified(now);
    start(gate.genesisVerified(now));
  }

  /**
   * Opens a later generation that upgrade certificates prove. It becomes the current chain pair,
   * unless this validator's own upgrade is already further. The earlier pair stays open.
   */
  private void follow(GenesisFetcher.Verified later) {
    GenesisPairId id = later.pair().id();
    ChainDirectory directory = new ChainDirectory(environment.disk(), environment.home(), id);
    if (pairs.current().filter(id::isLaterThan).isPresent()) {
      getContext()
          .getLog()
          .info("switching to {}, which upgrade certificates prove to be the successor", id);
      directory.ensure(later.pair());
      new ChainPointer(environment.disk(), environment.home()).pointAt(id);
      run(id);
    } else if (!directory.exists()) {
      return;
    }
    hold(later.pair(), later.attestations());
    open(later.pair(), true);
  }

  private void onGenesisStore(GenesisStore.Notification notification) {
    switch (notification) {
      case GenesisStore.CertificatesContradict contradict ->
          setup.stop().accept(new Stop(SAFETY_STOP, contradict.reason()));
    }
  }

  private void onPair(ChainPair.Notification notification) {
    switch (notification) {
      case ChainPair.Advanced advanced -> board.advanced(advanced);
      case ChainPair.AlphaMarked marked -> {
        early.marked(marked.pair());
        early.take().forEach(this::onUpgrade);
      }
      case ChainPair.Closed closed -> pairs.close(closed.pair());
      case ChainPair.Unsafe unsafe ->
          setup.stop().accept(new Stop(SAFETY_STOP, unsafe.pair() + ": " + unsafe.reason()));
    }
  }

  /** Updates the start gate, and starts the chains once the gate is open. */
  private void start(StartGate now) {
    gate = now;
    if (gate.isOpen() && pairs.current().isEmpty()) {
      StartGate.Start start =
          gate.start(ChainDirectory.all(environment.disk(), environment.home()));
      if (!lacksState(start)) {
        start(start);
      } else if (gate.verified().isPresent()) {
        children.fetcher().tell(new GenesisFetcher.FindState(start.pair()));
      }
    }
    if (pairs.current().isPresent()) {
      gate.verified()
          .filter(verified -> !pairs.holds(verified.pair().id()))
          .ifPresent(this::follow);
    }
  }

  /**
   * Returns whether the operator has deleted the upgraded chain's directory in order to restart
   * from a snapshot. A node that was killed during the upgrade still has the directory and does not
   * wait for peers.
   */
  private boolean lacksState(StartGate.Start start) {
    GenesisPairId id = start.pair().id();
    return start.upgraded()
        && !searched
        && setup.chains().retention().blocks() > 0
        && !environment.disk().exists(environment.home().chain(id, ChainKind.ALPHA))
        && gate.verified().filter(verified -> !id.isLaterThan(verified.pair().id())).isEmpty();
  }

  private void start(StartGate.Start start) {
    GenesisPairId id = start.pair().id();
    new ChainDirectory(environment.disk(), environment.home(), id).ensure(start.pair());
    ChainPointer pointer = new ChainPointer(environment.disk(), environment.home());
    Optional<PublicKey> self = environment.validator().map(Signer::publicKey);
    pointer.pointAtUnless(to -> start.keepsPointer(to, self), id);
    for (GenesisPair pair : start.predecessors()) {
      hold(pair, gate.attestations(pair.id()));
      open(pair, true);
    }
    run(id);
    hold(start.pair(), gate.attestations(id));
    open(start.pair(), !start.upgraded() || deltaWasStarted(id));
    early.take().forEach(this::onUpgrade);
  }

  private boolean deltaWasStarted(GenesisPairId pair) {
    return environment.disk().exists(environment.home().blocks(pair, ChainKind.DELTA));
  }

  private void hold(GenesisPair pair, List<SignedAttestation> attestations) {
    children.genesisStore().tell(new GenesisStore.Hold(pair, attestations));
  }

  private void open(GenesisPair pair, boolean withDelta) {
    GenesisPairId id = pair.id();
    if (pairs.holds(id)) {
      return;
    }
    ActorRef<ChainPair.Command> ref =
        getContext()
            .spawn(
                ChainPair.create(
                    pair,
                    new ChainEnvironment(environment, setup.chains()),
                    children.links(
                        getContext().messageAdapter(ChainPair.Notification.class, FromPair::new))),
                "pair-" + id.directory(),
                DispatcherSelector.fromConfig("adn-agreement-dispatcher"));
    getContext().watch(ref);
    if (withDelta) {
      ref.tell(new ChainPair.StartDelta());
    }
    pairs.hold(id, ref);
    children.assembler().tell(new CertificateAssembler.Opened(id, ref));
  }

  private void run(GenesisPairId id) {
    pairs.run(id);
    setup.runs().accept(id.network());
    children.peers().tell(new Peers.Run(id));
  }
}
