package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.actor.ChildFailures;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.actor.Replies;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.Inheritance;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.genesis.UpgradeCertificates;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.Draft;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.log.LogCode;

/**
 * Runs an Alpha chain and its Delta chain. This actor opens their stores and starts their actors.
 * After each block it starts consensus on the next height, if one of this validator's keys is in
 * the committee. A node that the committee does not name, or no longer names, follows the chains.
 *
 * <p>A validator that voted for an approved upgrade leaves these chains. It stops signing on Alpha
 * at the upgrade's activation height, and on Delta after the Delta block that refers to that Alpha
 * height. After that, the node only serves the stored blocks to peers. {@link PairLifecycle} lists
 * these transitions.
 */
public final class ChainPair extends AbstractOnMessageBehavior<ChainPair.Command> {

  public sealed interface Command extends LocalMessage {}

  /** Starts the Delta chain in addition to Alpha. */
  public record StartDelta() implements Command {}

  /**
   * Makes this validator leave Alpha because of an upgrade. {@code height} is stored on disk as the
   * last Alpha height at which the validator may sign, even if this node has not reached that
   * height yet. {@link AlphaMarked} confirms the write.
   */
  public record LeaveAlpha(long height) implements Command {}

  /** Signs and submits a transaction. */
  public record Submit(ChainKind kind, Draft draft, Optional<ActorRef<CommandResult>> replyTo)
      implements Command {
    public Submit(ChainKind kind, Payload payload, Optional<ActorRef<CommandResult>> replyTo) {
      this(kind, Draft.of(payload), replyTo);
    }
  }

  public record Broadcast(SignedTransaction transaction, ActorRef<CommandResult> replyTo)
      implements Command {}

  public record AskView(ChainKind kind, ActorRef<Optional<LedgerView>> replyTo)
      implements Command {}

  /**
   * Asks for the certificate that proves the approval of an upgrade proposal. It is assembled from
   * the blocks and state of the Alpha chain.
   */
  public record Certify(
      Hash proposal,
      List<SignedAttestation> attestations,
      ActorRef<Optional<UpgradeCertificate>> replyTo)
      implements Command {}

  /** The accounts that a chain inherits are now on disk, so it may be able to open. */
  public record AccountsReady() implements Command {}

  /**
   * It is proven that Delta has closed for an upgrade. A validator that is leaving, and lacks the
   * closing block, is no longer needed and leaves at once. Its peers may have pruned its next
   * block.
   */
  public record ClosedElsewhere() implements Command {}

  /** The background task that opens a block store has finished, successfully or not. */
  private record Loaded(ChainKind kind) implements Command {}

  private record Run(ChainKind kind) implements Command {}

  private record FromLedger(ChainLedger.Notification notification) implements Command {}

  private record FromConsensus(Consensus.Notification notification) implements Command {}

  private record PollDue() implements Command {}

  private record Polled(ChainKind kind, Optional<Consensus.Progress> standing) implements Command {}

  /** Notifications from the {@link ChainPair} actor to the node's root actor. */
  public sealed interface Notification extends LocalMessage {
    GenesisPairId pair();
  }

  /**
   * The status of a chain. Sent when the chain opens, after every block and once a second.
   *
   * @param votedHeight the newest height at which this process has sent a vote, or 0
   * @param withheldHeight the last height at which a raised watermark forbids signing, or 0
   * @param clockAheadMillis this machine's clock minus the members' clocks; 0 if unknown
   */
  public record Advanced(
      GenesisPairId pair,
      ChainKind kind,
      ChainLedger.View view,
      long round,
      Activity activity,
      long votedHeight,
      long withheldHeight,
      Liveness liveness,
      Freshness freshness,
      long clockAheadMillis)
      implements Notification {}

  /**
   * Confirms that this validator's signing limit on Alpha is stored on disk. The validator is
   * leaving the chain because of an upgrade, and will never sign above that height.
   */
  public record AlphaMarked(GenesisPairId pair) implements Notification {}

  /**
   * This validator has left both Alpha and Delta through an upgrade. The last Delta block that it
   * had to vote on is final, and the files that guard its signing forbid any later signature on
   * either chain.
   */
  public record Closed(GenesisPairId pair) implements Notification {}

  /** A chain is about to run on inherited accounts. It waits until {@code journaled} is called. */
  public record Inherited(GenesisPairId pair, Inheritance proof, Runnable journaled)
      implements Notification {}

  public record Unsafe(GenesisPairId pair, String reason) implements Notification {}

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final GenesisPair pair;
  private final ChainEnvironment environment;
  private final PairLinks links;
  private final PairChains chains;
  private final PairDeparture departure = new PairDeparture();
  private final ChainViews views = new ChainViews();

  /** The chains whose consensus waits for a checkpoint or for the end of a dispute. */
  private final Set<ChainKind> unproven = EnumSet.noneOf(ChainKind.class);

  private final PairMonitor monitor;
  private final RaisedWatermarks watermarks;
  private final PairReports reports;
  private final ActorRef<SnapshotWriter.Command> snapshots;
  private final ActorRef<AccountStager.Command> stager;

  public static Behavior<Command> create(
      GenesisPair pair, ChainEnvironment environment, PairLinks links) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new ChainPair(context, timers, pair, environment, links)));
  }

  private ChainPair(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      GenesisPair pair,
      ChainEnvironment environment,
      PairLinks links) {
    super(context);

    this.pair = pair;
    this.environment = environment;
    this.links = links;
    this.watermarks = RaisedWatermarks.of(environment.node());
    this.monitor = new PairMonitor(environment);
    this.reports =
        new PairReports(
            pair.id(),
            links,
            context.messageAdapter(
                Submission.class, s -> new Submit(ChainKind.ALPHA, s.payload(), s.replyTo())));
    OpenChain.Opener opener =
        new OpenChain.Opener(
            context,
            pair,
            environment,
            context.messageAdapter(Consensus.Notification.class, FromConsensus::new),
            context.messageAdapter(ChainLedger.Notification.class, FromLedger::new));
    this.stager = AccountStager.spawn(context, pair.id(), environment.node());
    this.snapshots =
        context.spawn(
            SnapshotWriter.create(pair.id(), environment),
            "snapshots",
            DispatcherSelector.blocking());
    ActorRef<Command> self = context.getSelf();
    this.chains = new PairChains(opener, kind -> self.tell(new Loaded(kind)));
    links.serve(pair, chains.open(), departure.isClosed());
    timers.startTimerWithFixedDelay(new PollDue(), POLL_INTERVAL);
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      chains.close();
      return this;
    }
    return ChildFailures.escalate(signal);
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case StartDelta start -> chains.wantDelta();
      case AccountsReady ready -> chains.load();
      case ClosedElsewhere proven -> departure.closedElsewhere();
      case Loaded(ChainKind kind) -> loaded(kind);
      case Run(ChainKind kind) -> run(kind);
      case LeaveAlpha(long height) -> {
        departure.leaveAlpha(height);
        stopAlpha();
      }
      case Submit(ChainKind kind, Draft draft, var replyTo) ->
          to(kind)
              .ifPresentOrElse(
                  chain -> chain.mempool().tell(new Mempool.Submit(draft, replyTo)),
                  () -> replyTo.ifPresent(to -> to.tell(notOpen(kind))));
      case Broadcast(SignedTransaction transaction, ActorRef<CommandResult> replyTo) ->
          to(transaction.transaction().chain().kind())
              .ifPresentOrElse(
                  chain -> chain.broadcast(transaction, replyTo),
                  () -> replyTo.tell(notOpen(transaction.transaction().chain().kind())));
      case AskView poll -> views.answer(poll, chains.isStarted(poll.kind()));
      case Certify(Hash proposal, List<SignedAttestation> attestations, var replyTo) ->
          replyTo.tell(
              views
                  .get(ChainKind.ALPHA)
                  .flatMap(
                      alpha ->
                          UpgradeCertificates.ofChain(
                              alpha.head(), alpha.store(), proposal, attestations)));
      case FromLedger ledgers -> onLedger(ledgers.notification());
      case FromConsensus from -> onConsensus(from.notification());
      case PollDue due -> poll();
      case Polled polled -> {
        monitor.polled(polled.standing(), views.get(polled.kind()), awaited(polled.kind()));
        if (polled.kind() == ChainKind.ALPHA) {
          views.get(ChainKind.ALPHA).ifPresent(reports::alphaPolled);
        }
        progress(polled.kind());
      }
    }
    return this;
  }

  private void loaded(ChainKind kind) {
    ActorRef<Command> self = getContext().getSelf();
    chains
        .inheritance(kind)
        .ifPresentOrElse(
            proof ->
                links.node().tell(new Inherited(pair.id(), proof, () -> self.tell(new Run(kind)))),
            () -> run(kind));
  }

  private void run(ChainKind kind) {
    chains.run(kind);
    if (kind == ChainKind.ALPHA) {
      stopAlpha();
    }
    links.serve(pair, chains.open(), departure.isClosed());
  }

  private void stopAlpha() {
    to(ChainKind.ALPHA)
        .ifPresent(alpha -> departure.alphaLimit().ifPresent(alpha.consensus()::tell));
  }

  private Optional<OpenChain> to(ChainKind kind) {
    return Optional.ofNullable(chains.open().get(kind));
  }

  private OpenChain chain(ChainKind kind) {
    return to(kind)
        .orElseThrow(() -> new IllegalStateException(kind + " of " + pair.id() + " is not open"));
  }

  private static CommandResult notOpen(ChainKind kind) {
    return CommandResult.notReady(
        "The " + kind + " chain is not open on this node yet. Try again later.");
  }

  private void onLedger(ChainLedger.Notification notification) {
    switch (notification) {
      case ChainLedger.Advanced advanced -> advanced(advanced);
      case ChainLedger.ClockCompared(long aheadMillis) -> {
        monitor.clockCompared(aheadMillis);
        reports.clock(aheadMillis);
      }
      case ChainLedger.SyncHeld held -> monitor.syncHeld(held);
      case ChainLedger.Postponed(ChainKind kind, CertifiedBlock decided) ->
          chain(kind).peerSide().fetcher().tell(new BlockFetcher.Keep(decided));
      case ChainLedger.Contradicted contradicted ->
          links.node().tell(new Unsafe(pair.id(), contradicted.reason()));
      case ChainLedger.Damaged(String reason) -> links.node().tell(new Unsafe(pair.id(), reason));
    }
  }

  private void onConsensus(Consensus.Notification notification) {
    switch (notification) {
      case Consensus.EvidenceFound found ->
          links.keep(
              pair.id().chain(found.kind()),
              found.evidence(),
              environment.node().pins().retires(pair.id()));
      case Consensus.Marked mark -> marked(mark.kind());
      case Consensus.SafetyStop stop -> links.node().tell(new Unsafe(pair.id(), stop.reason()));
    }
  }

  /** Only an upgrade waits for terminal marks. A removed validator goes on as a follower. */
  private void marked(ChainKind kind) {
    if (departure.alphaLimit().isEmpty() && !lifecycle().leavesInUpgrade()) {
      return;
    }
    departure.marked(kind);
    if (kind == ChainKind.ALPHA) {
      links.node().tell(new AlphaMarked(pair.id()));
    }
    closeIfOver();
  }

  private void advanced(ChainLedger.Advanced advanced) {
    if (advanced.kind() == ChainKind.ALPHA) {
      environment.node().keys().ifPresent(keys -> keys.follow(advanced.view().head().committees()));
    }
    views.update(advanced.kind(), advanced.view(), getContext().getSelf());
    chain(advanced.kind()).advanced(advanced);
    snapshots.tell(new SnapshotWriter.Advanced(advanced.kind(), advanced.view()));
    stager.tell(new AccountStager.Advanced(advanced.view().head()));
    driveConsensus(advanced.kind());
    if (advanced.kind() == ChainKind.ALPHA) {
      reports.alphaAdvanced(advanced.view());
      to(ChainKind.DELTA).ifPresent(OpenChain::alphaAdvanced);
      driveConsensus(ChainKind.DELTA);
    }
    monitor.advanced(advanced);
    reports.included(advanced.kind(), advanced.included().size());
    if (advanced.kind() == ChainKind.ALPHA
        && views.get(ChainKind.DELTA).filter(view -> view.height() == 0).isPresent()) {
      progress(ChainKind.DELTA); // this block may have made Delta's first block due
    }
    progress(advanced.kind());
    closeIfOver();
  }

  private void driveConsensus(ChainKind kind) {
    PairLifecycle now = lifecycle();
    if (kind == ChainKind.DELTA) {
      now.deltaEmptyBlockInterval()
          .ifPresent(rest -> chain(kind).mempool().tell(new Mempool.SetEmptyBlockInterval(rest)));
    }
    now.membership(kind)
        .map(Consensus.Membership::new)
        .ifPresent(keys -> chain(kind).consensus().tell(keys));
    if (views.get(kind).filter(view -> !environment.mayVote(view.head())).isPresent()) {
      unproven.add(kind);
    } else {
      unproven.remove(kind);
      now.next(kind).ifPresent(command -> chain(kind).consensus().tell(command));
    }
  }

  private PairLifecycle lifecycle() {
    return new PairLifecycle(
        environment.node().keys(),
        views.get(ChainKind.ALPHA).map(ChainLedger.View::head),
        views.get(ChainKind.DELTA).map(ChainLedger.View::head),
        departure.isClosed());
  }

  /** Chains that a certificate proves to be further on are not stalled, even if this node is. */
  private Committee awaited(ChainKind kind) {
    long height = views.get(ChainKind.ALPHA).map(ChainLedger.View::height).orElse(0L);
    return departure.isBeyond(height) || unproven.contains(kind)
        ? Committee.EMPTY
        : lifecycle().awaited(kind);
  }

  private void closeIfOver() {
    if (departure.closes(lifecycle().over())) {
      links.serve(pair, chains.open(), departure.isClosed());
      links.node().tell(new Closed(pair.id()));
      progress(ChainKind.DELTA);
    }
  }

  private void poll() {
    List.copyOf(unproven).forEach(this::driveConsensus);
    lifecycle()
        .missingKey()
        .ifPresent(
            key ->
                LogCode.CHAIN_SIGNING_REFUSED.log(
                    "this validator has rotated to key {}, which this node lacks. Copy its file into keys/ and restart. If you did not rotate, see docs/runbooks/stolen-key.md",
                    key.brief()));
    views
        .get(ChainKind.DELTA)
        .flatMap(view -> departure.deltaLimit(view.head()))
        .ifPresent(limit -> chain(ChainKind.DELTA).consensus().tell(limit));
    chains
        .open()
        .forEach(
            (kind, chain) ->
                getContext()
                    .pipeToSelf(
                        Replies.<Consensus.Command, Consensus.Progress>ask(
                            chain.consensus(),
                            Consensus.AskProgress::new,
                            POLL_INTERVAL,
                            getContext().getSystem().scheduler()),
                        (standing, late) -> new Polled(kind, Optional.ofNullable(standing))));
  }

  private void progress(ChainKind kind) {
    views
        .get(kind)
        .ifPresent(
            view -> {
              reports.position(
                  new Advanced(
                      pair.id(),
                      kind,
                      view,
                      monitor.round(kind),
                      watermarks.activity(lifecycle().activity(kind), view.head()),
                      monitor.votedHeight(kind),
                      watermarks.withheldHeight(view.head().chain()),
                      monitor.liveness(kind),
                      monitor.freshness(view, awaited(kind)),
                      monitor.clockAheadMillis()),
                  environment.monotonic().millis());
              reports.progress(kind, view, departure.isClosed());
            });
  }
}
