package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.alphadelta.actor.ChildFailures;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.actor.Replies;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.actor.Watchdog;
import org.alphadelta.actor.WithTimers;
import org.alphadelta.consensus.signing.Bar;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.Inheritance;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.Standings;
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
 * height. {@link PairLifecycle} lists these transitions. Any other node that follows the upgrade
 * ends the chains at the same two splits ({@link Standings#endsAtSplit}).
 *
 * <p>Once the node runs later chains, a pair that has ended comes to rest. Only its block servers
 * remain, and its stores are open only while somebody reads them.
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

  /** The node has moved to other chains. */
  public record Moved(Standings standings) implements Command {}

  /** Signs and submits a transaction. */
  public record Submit(ChainKind kind, Draft draft, Optional<ActorRef<CommandResult>> replyTo)
      implements Command {
    public Submit(ChainKind kind, Payload payload, Optional<ActorRef<CommandResult>> replyTo) {
      this(kind, Draft.of(payload), replyTo);
    }
  }

  public record Broadcast(
      SignedTransaction transaction, boolean isLocal, ActorRef<CommandResult> replyTo)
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

  /** The reply to {@link Inherited}, once the accounts are journaled. */
  public record Run(ChainKind kind) implements Command {}

  private record FromLedger(ChainLedger.Notification notification) implements Command {}

  private record FromConsensus(Consensus.Notification notification) implements Command {}

  private record PollDue() implements Command {}

  private record ReleaseDue() implements Command {}

  /** A remote signer has named its keys, which a stalled chain may be waiting for. */
  private record KeysChanged() implements Command {}

  private record ConsensusStopped(ChainKind kind) implements Command {}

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
   * @param bar why the validator never signs on this chain again, if so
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
      Optional<Bar> bar,
      Liveness liveness,
      Freshness freshness,
      long clockAheadMillis,
      ChainTrouble trouble)
      implements Notification {}

  /**
   * Confirms that this validator's signing limit on Alpha is stored on disk. The validator is
   * leaving the chain because of an upgrade, and will never sign above that height.
   */
  public record AlphaMarked(GenesisPairId pair) implements Notification {}

  /**
   * This node has ended both chains at their splits. If it is a validator, the files that guard its
   * signing forbid any later signature on either chain.
   */
  public record Closed(GenesisPairId pair) implements Notification {}

  /** A chain is about to run on inherited accounts. It waits for {@link Run}. */
  public record Inherited(GenesisPairId pair, Inheritance proof, ActorRef<Command> replyTo)
      implements Notification {}

  public record Unsafe(GenesisPairId pair, String reason) implements Notification {}

  /** This build lacks the version of the rules for a chain's next block. The node must stop. */
  public record RulesUnknown(GenesisPairId pair, String reason) implements Notification {}

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * A left pair's store is released when it has not been read for this long, or at most twice that.
   */
  private static final Duration RELEASE_AFTER = Duration.ofSeconds(10);

  /** A node leaves barred chains without their last blocks if none arrives in this many polls. */
  private static final int BARRED_PATIENCE_POLLS = 15;

  private final TimerScheduler<Command> timers;
  private final GenesisPair pair;
  private final ChainEnvironment environment;
  private final PairLinks links;
  private final PairChains chains;

  private final ChainViews views = new ChainViews();

  /** The chains whose consensus waits for a checkpoint or for the end of a dispute. */
  private final Set<ChainKind> unproven = EnumSet.noneOf(ChainKind.class);

  private final PairMonitor monitor;
  private final RaisedWatermarks watermarks;
  private final PairReports reports;
  private final Runnable unsubscribe;
  private final ActorRef<SnapshotWriter.Command> snapshots;

  private Standings standings;

  private PairState state = PairState.OPENED;

  /** The number of polls since the last block. */
  private long quietPolls;

  /**
   * The monotonic time of the last new block. A pair that has ended before this start rests at
   * once.
   */
  private long advancedMillis;

  public static Behavior<Command> create(
      GenesisPair pair, Standings standings, ChainEnvironment environment, PairLinks links) {
    return Watchdog.watched(
        Command.class,
        "chain-pair",
        WithTimers.setup(
            (context, timers) ->
                new ChainPair(context, timers, new Setup(pair, environment, links), standings)));
  }

  private record Setup(GenesisPair pair, ChainEnvironment environment, PairLinks links) {}

  private ChainPair(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Setup setup,
      Standings standings) {
    super(context);
    this.timers = timers;
    this.standings = standings;
    this.pair = setup.pair();
    this.environment = setup.environment();
    this.links = setup.links();
    this.advancedMillis = environment.monotonic().millis() - PairState.REST_AFTER.toMillis();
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

    this.snapshots =
        context.spawn(
            SnapshotWriter.create(pair.id(), environment, opener.ledgers().narrow()),
            "snapshots",
            DispatcherSelector.blocking());
    ActorRef<Command> self = context.getSelf();
    this.chains = new PairChains(opener, kind -> self.tell(new Loaded(kind)));
    links.serve(pair, chains.open(), state.isClosed());
    timers.startTimerWithFixedDelay(new PollDue(), POLL_INTERVAL);
    timers.startTimerWithFixedDelay(new ReleaseDue(), RELEASE_AFTER);
    // This comes last, because an actor whose constructor fails gets no PostStop.
    this.unsubscribe = environment.node().onKeyChange(() -> self.tell(new KeysChanged()));
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      unsubscribe.run();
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
      case ClosedElsewhere proven -> state = state.closedElsewhere();
      case Loaded(ChainKind kind) -> loaded(kind);
      case Run(ChainKind kind) -> run(kind);
      case LeaveAlpha(long height) -> leaveAlpha(height);
      case Moved moved -> {
        standings = moved.standings();
        endAtSplits();
        closeIfOver();
      }
      case Submit(ChainKind kind, Draft draft, var replyTo) ->
          to(kind)
              .filter(chain -> !state.isResting())
              .ifPresentOrElse(
                  chain -> chain.mempool().tell(new Mempool.Submit(draft, replyTo)),
                  () -> replyTo.ifPresent(to -> to.tell(notOpen(kind))));
      case Broadcast(SignedTransaction transaction, boolean isLocal, var replyTo) ->
          to(transaction.transaction().chain().kind())
              .ifPresentOrElse(
                  chain -> chain.broadcast(transaction, isLocal, replyTo),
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
      case ConsensusStopped(ChainKind kind) -> chain(kind).closeSigning().run();
      case KeysChanged changed -> {
        followKeys();
        endAtSplits();
        chains.open().keySet().forEach(this::driveConsensus);
      }
      case PollDue due -> poll();
      case ReleaseDue due -> {
        if (rules().isLeft()) {
          chains.open().values().forEach(chain -> chain.store().releaseIfUnused());
        }
      }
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
            proof -> links.node().tell(new Inherited(pair.id(), proof, self)), () -> run(kind));
  }

  private void run(ChainKind kind) {
    chains.run(kind);
    if (kind == ChainKind.ALPHA) {
      stopAlpha();
    }
    links.serve(pair, chains.open(), state.isClosed());
  }

  private void leaveAlpha(long height) {
    state = state.leaveAlpha(height);
    stopAlpha();
    endAtSplits();
    if (state
        .isResting()) { // nothing can sign any more, and the next start marks the signing states
      marked(ChainKind.ALPHA);
      marked(ChainKind.DELTA);
    } else if (rules()
        .hasSplit(ChainKind.DELTA)) { // a validator that had stayed may get no further block
      driveConsensus(ChainKind.DELTA);
    }
  }

  private void endAtSplits() {
    if (rules().hasSplit(ChainKind.ALPHA)) {
      BlockFetcher.Command end = new BlockFetcher.EndAtSplit(rules().endsAtSplit());
      chains.open().values().forEach(chain -> chain.peerSide().fetcher().tell(end));
    }
  }

  private void stopAlpha() {
    to(ChainKind.ALPHA)
        .ifPresentOrElse(
            alpha -> state.alphaLimit().ifPresent(alpha.consensus()::tell),
            // Alpha may never get its accounts. If it does, it gets the limit before any height.
            () -> links.node().tell(new AlphaMarked(pair.id())));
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
      case ChainLedger.Reported reported -> monitor.reported(reported);
      case ChainLedger.SyncHeld held -> monitor.syncHeld(held);
      case ChainLedger.Postponed(ChainKind kind, CertifiedBlock decided) ->
          chain(kind).peerSide().fetcher().tell(new BlockFetcher.Keep(decided));
      case ChainLedger.Contradicted contradicted ->
          fault(contradicted.reason(), !rules().stopsAt(contradicted));
      case ChainLedger.RulesUnknown(String reason) ->
          fault(reason, rules().isLeft(), RulesUnknown::new);
      case ChainLedger.Damaged(String reason) -> fault(reason, rules().isObsolete());
    }
  }

  private void fault(String reason, boolean isHarmless) {
    fault(reason, isHarmless, Unsafe::new);
  }

  /** The keys of chains that the node has left may have leaked, so their faults only stall them. */
  private void fault(
      String reason, boolean isHarmless, BiFunction<GenesisPairId, String, Notification> stop) {
    if (isHarmless) {
      LogCode.CHAIN_OLD_FAULT.log(
          "ignoring a fault of {}, which an upgrade has replaced: {}", pair.id(), reason);
    } else {
      links.node().tell(stop.apply(pair.id(), reason));
    }
  }

  private void onConsensus(Consensus.Notification notification) {
    switch (notification) {
      case Consensus.EvidenceFound found ->
          links.keep(pair.id().chain(found.kind()), found.evidence(), rules().isLeft());
      case Consensus.Marked mark -> marked(mark.kind());
      case Consensus.SafetyStop stop -> fault(stop.reason(), rules().isObsolete());
    }
  }

  /** Only an upgrade waits for terminal marks. A removed validator goes on as a follower. */
  private void marked(ChainKind kind) {
    if (state.alphaLimit().isEmpty() && !lifecycle().leavesInUpgrade()) {
      return;
    }
    state = state.marked(kind);
    if (kind == ChainKind.ALPHA) {
      links.node().tell(new AlphaMarked(pair.id()));
    }
    closeIfOver();
  }

  private void advanced(ChainLedger.Advanced advanced) {
    quietPolls = 0;

    if (views.get(advanced.kind()).isPresent()) {
      advancedMillis = environment.monotonic().millis();
    }
    views.update(advanced.kind(), advanced.view(), getContext().getSelf());
    if (advanced.kind() == ChainKind.ALPHA) {
      followKeys();
    }
    endAtSplits();
    chain(advanced.kind()).advanced(advanced);
    snapshots.tell(new SnapshotWriter.Advanced(advanced.kind(), advanced.view()));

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

  private void followKeys() {
    environment
        .node()
        .keys()
        .ifPresent(
            keys ->
                views
                    .get(ChainKind.ALPHA)
                    .ifPresent(alpha -> keys.follow(alpha.head().committees())));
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
      rules().next(kind).ifPresent(command -> chain(kind).consensus().tell(command));
    }
  }

  private PairRules rules() {
    return new PairRules(pair.id(), state, standings, lifecycle());
  }

  private PairLifecycle lifecycle() {
    return new PairLifecycle(
        environment.node().keys(),
        views.get(ChainKind.ALPHA).map(ChainLedger.View::head),
        views.get(ChainKind.DELTA).map(ChainLedger.View::head),
        state.hasLeft(),
        state.alphaLimit().isPresent());
  }

  private Committee awaited(ChainKind kind) {
    return unproven.contains(kind) ? Committee.EMPTY : rules().awaited(kind);
  }

  private void closeIfOver() {
    become(state.closeIfOver(rules().facts()));
  }

  private void become(PairState next) {
    PairState before = state;
    state = next;
    if (!next.equals(before)) {
      if (!before.isResting()) {
        links.serve(pair, chains.open(), true);
      }
      links.node().tell(new Closed(pair.id()));
      progress(ChainKind.ALPHA);
      progress(ChainKind.DELTA);
    }
  }

  /** Stops everything but the block servers. The node keeps the last status of each chain. */
  private void rest() {

    timers.cancel(new PollDue());
    chains
        .open()
        .forEach(
            (kind, chain) -> {
              chain.rest(getContext(), views.get(kind).orElseThrow().head());
              getContext().watchWith(chain.consensus(), new ConsensusStopped(kind));
            });
    links.rest(pair.id(), chains.open());
  }

  private void poll() {
    Duration quiet = Duration.ofMillis(environment.monotonic().millis() - advancedMillis);
    become(state.restIfQuiet(rules().facts(), quiet));
    if (state.isResting()) {
      rest();
      return;
    }
    leaveIfBarred();
    if (state.alphaLimit().isEmpty()) {
      watermarks.lastHeight(pair.id().chain(ChainKind.ALPHA)).ifPresent(this::leaveIfChosen);
    }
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
        .flatMap(view -> state.deltaLimit(view.head()))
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

  /**
   * A validator that was recovered on later chains goes there. It reads these chains while peers
   * supply them, but waits for no closing block, on which it could not vote anyway.
   */
  private void leaveIfBarred() {
    boolean isStuck = ++quietPolls >= BARRED_PATIENCE_POLLS;
    if (!watermarks
        .bar(pair.id().chain(ChainKind.DELTA))
        .equals(Optional.of(Bar.RECOVERED_LATER))) {
      return;
    }
    for (UpgradeCertificate upgrade : environment.node().trust().get().line().certificates()) {
      if (UpgradeCertificates.source(upgrade).equals(pair.id())
          && standings.leavesWhenBarred(upgrade)) {
        // At the split, a Yes voter is already on its way.
        if (isStuck || (rules().hasSplit(ChainKind.ALPHA) && !rules().endsAtSplit())) {
          follow(upgrade);
        }
        if (isStuck) {
          state = state.closedElsewhere();
          if (views.get(ChainKind.DELTA).isEmpty()) { // it may never get its inherited accounts
            reports.skipDelta();
          }
        }
      }
    }
  }

  private void leaveIfChosen(long terminalMark) {
    environment.node().trust().get().line().certificates().stream()
        .filter(upgrade -> UpgradeCertificates.source(upgrade).equals(pair.id()))
        .filter(upgrade -> standings.hasChosen(upgrade, terminalMark))
        .forEach(this::follow);
  }

  private void follow(UpgradeCertificate upgrade) {
    links
        .upgrade()
        .ifPresent(to -> to.tell(new UpgradeProtocol.Activate(pair.id(), upgrade, true)));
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
                      rules().activity(view.head(), watermarks),
                      monitor.votedHeight(kind),
                      watermarks.withheldHeight(view.head().chain()),
                      watermarks.bar(view.head().chain()),
                      state.isClosed() ? Liveness.IDLE : monitor.liveness(kind),
                      monitor.freshness(view, awaited(kind), rules().hasEnded(kind)),
                      monitor.clockAheadMillis(),
                      monitor.trouble(kind)),
                  environment.monotonic().millis());
              reports.progress(kind, view, state.hasLeft());
              if (environment.settings().clustered()) {
                monitor.reportDuty(
                    view.head(), rules().activity(view.head(), watermarks), awaited(kind));
              }
            });
  }
}
