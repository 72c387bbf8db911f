package org.alphadelta.node.chain.pair;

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
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.blocksync.BlockFetcher;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.monitor.Activity;
import org.alphadelta.node.chain.monitor.ChainLag;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.chain.monitor.Liveness;
import org.alphadelta.node.runtime.ChildFailures;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.Replies;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.Watchdog;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.consensus.signing.VoteGaps;
import org.alphadelta.protocol.genesis.FollowPolicy;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Runs an Alpha chain and its Delta chain. This actor opens their stores and starts their actors.
 * It starts consensus on each height whose committee has one of the validator's keys ({@link
 * PairSigning}). Otherwise it follows the chains.
 *
 * <p>A validator that voted for an approved upgrade leaves these chains. It stops signing on Alpha
 * at the upgrade's activation height, and on Delta after the Delta block that refers to that Alpha
 * height. {@link PairLifecycle} lists these transitions. Any other node that follows the upgrade
 * ends the chains at the same two splits ({@link FollowPolicy#stopsChainsAtUpgrade}).
 *
 * <p>Once the node runs later chains, a pair that has ended comes to rest. Only its block servers
 * remain, and its stores are open only while somebody reads them. {@link PairState} lists these
 * transitions.
 */
public final class ChainPair extends AbstractOnMessageBehavior<ChainPair.Command> {

  public sealed interface Command extends LocalMessage {}

  /** Opens the Delta chain in addition to Alpha. */
  public record StartDelta() implements Command {}

  /**
   * Makes this validator leave Alpha because of an upgrade. {@code height} is stored on disk as the
   * last Alpha height at which the validator may sign, even if this node has not reached that
   * height yet. {@link AlphaLastHeightStored} confirms the write.
   */
  public record LeaveAlpha(long height) implements Command {}

  /** The node has moved to other chains. */
  public record Moved(FollowPolicy followPolicy) implements Command {}

  /** Signs and submits a transaction. */
  public record Submit(
      ChainKind kind,
      Draft draft,
      RequestDeadline deadline,
      Optional<ActorRef<CommandResult>> replyTo)
      implements Command {
    /** Submits a decision that the validator has already journaled, and so has no deadline. */
    public Submit(ChainKind kind, Payload payload, Optional<ActorRef<CommandResult>> replyTo) {
      this(kind, Draft.of(payload), RequestDeadline.NEVER, replyTo);
    }
  }

  public record Broadcast(
      SignedTransaction transaction, Source source, ActorRef<CommandResult> replyTo)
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

  /** The consensus actor of a resting chain has stopped, and has closed its signing files. */
  private record EngineStopped(ChainKind kind) implements Command {}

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
   * @param disabled why the validator never signs on this chain again, if so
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
      Optional<DisabledReason> disabled,
      Liveness liveness,
      Freshness freshness,
      long clockAheadMillis,
      ChainLag lag)
      implements Notification {}

  /**
   * Confirms that this validator's signing limit on Alpha is stored on disk. The validator is
   * leaving the chain because of an upgrade, and will never sign above that height.
   */
  public record AlphaLastHeightStored(GenesisPairId pair) implements Notification {}

  /**
   * This node has ended both chains at their splits. If it is a validator, the files that guard its
   * signing forbid any later signature on either chain.
   */
  public record Closed(GenesisPairId pair) implements Notification {}

  /** A chain is about to run on inherited accounts. It waits for {@link Run}. */
  public record Inherited(GenesisPairId pair, Inheritance proof, ActorRef<Command> replyTo)
      implements Notification {}

  /**
   * Consensus has found heights without a vote. It follows the {@link Advanced} of their blocks.
   */
  public record Unvoted(GenesisPairId pair, ChainKind kind, VoteGaps.Gap gap)
      implements Notification {}

  /** Signing cannot go on. The node must stop. */
  public record Failed(GenesisPairId pair, Stop why) implements Notification {}

  public record Unsafe(GenesisPairId pair, String reason) implements Notification {}

  /** This build lacks the version of the rules for a chain's next block. The node must stop. */
  public record RulesUnknown(GenesisPairId pair, String reason) implements Notification {}

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * A left pair's store is released when it has not been read for this long, or at most twice that.
   */
  private static final Duration RELEASE_AFTER = Duration.ofSeconds(10);

  private final TimerScheduler<Command> timers;
  private final GenesisPair pair;

  /** Kept, because {@link GenesisPair#id} hashes both headers. */
  private final GenesisPairId id;

  private final ChainEnvironment environment;
  private final PairWiring links;
  private final PairChains chains;

  private final ChainViews views = new ChainViews();

  /** The chains whose consensus waits for a checkpoint or for the end of a dispute. */
  private final Set<ChainKind> unproven = EnumSet.noneOf(ChainKind.class);

  private final RoutineBlocks routine = new RoutineBlocks();
  private final SnapshotWriter.Alarm snapshotAlarm = new SnapshotWriter.Alarm();
  private final PairMonitor monitor;
  private final PairReports reports;
  private final PairSigning signing;
  private final Runnable unsubscribe;
  private final ActorRef<SnapshotWriter.Command> snapshots;

  private FollowPolicy followPolicy;

  private PairState state;

  /** The chains of a resting pair whose consensus actors still have their signing files open. */
  private final Set<ChainKind> stoppingEngines = EnumSet.noneOf(ChainKind.class);

  /** Whether last signable heights wait until there are no {@link #stoppingEngines}. */
  private boolean areLastHeightsDeferred;

  /**
   * The monotonic time of the last new block. A pair that has ended before this start rests at
   * once.
   */
  private long advancedMillis;

  /**
   * Creates the actor. {@code lastAlphaHeight} acts like a {@link LeaveAlpha} that precedes all
   * signing.
   */
  public static Behavior<Command> create(
      GenesisPair pair,
      FollowPolicy followPolicy,
      Optional<Long> lastAlphaHeight,
      ChainEnvironment environment,
      PairWiring links) {
    return Watchdog.watchActor(
        Command.class,
        "chain-pair",
        WithTimers.setup(
            (context, timers) ->
                new ChainPair(
                    context,
                    timers,
                    new Setup(pair, lastAlphaHeight, environment, links),
                    followPolicy)));
  }

  private record Setup(
      GenesisPair pair,
      Optional<Long> lastAlphaHeight,
      ChainEnvironment environment,
      PairWiring links) {}

  private ChainPair(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Setup setup,
      FollowPolicy followPolicy) {
    super(context);
    this.timers = timers;
    this.followPolicy = followPolicy;
    this.pair = setup.pair();
    this.id = pair.id();
    this.environment = setup.environment();
    this.links = setup.links();
    this.advancedMillis = environment.monotonicClock().millis() - PairState.IDLE_AFTER.toMillis();
    this.state = PairState.opened(setup.lastAlphaHeight());
    RaisedWatermarks watermarks = RaisedWatermarks.of(environment.node());
    this.monitor = new PairMonitor(environment, links, watermarks);
    this.reports =
        new PairReports(
            id,
            links.validator(),
            context.messageAdapter(
                Submission.class,
                s ->
                    new Submit(ChainKind.ALPHA, Draft.of(s.payload()), s.deadline(), s.replyTo())));
    OpenChain.Opener opener =
        new OpenChain.Opener(
            context,
            pair,
            environment,
            context.messageAdapter(Consensus.Notification.class, FromConsensus::new),
            context.messageAdapter(ChainLedger.Notification.class, FromLedger::new));

    this.snapshots =
        context.spawn(
            SnapshotWriter.create(id, environment, snapshotAlarm),
            "snapshots",
            DispatcherSelector.blocking());
    ActorRef<Command> self = context.getSelf();
    this.chains = new PairChains(opener, kind -> self.tell(new Loaded(kind)));
    this.signing =
        new PairSigning(
            chains, views, reports, watermarks, why -> links.node().tell(new Failed(id, why)));
    requestLastSignableHeights();
    links.registerChains(pair, chains.runningChains(), state.isClosed());
    timers.startTimerAtFixedRate(new PollDue(), POLL_INTERVAL);
    timers.startTimerWithFixedDelay(new ReleaseDue(), RELEASE_AFTER);
    // This comes last, because an actor whose constructor fails gets no PostStop.
    this.unsubscribe = environment.node().addKeyChangeListener(() -> self.tell(new KeysChanged()));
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
      case EngineStopped(ChainKind kind) -> {
        stoppingEngines.remove(kind);
        if (areLastHeightsDeferred) {
          requestLastSignableHeights();
        }
      }
      case StartDelta start -> chains.enableDelta();
      case AccountsReady ready -> chains.startLoadingNext();
      case ClosedElsewhere proven -> state = state.withClosedElsewhere();
      case Loaded(ChainKind kind) -> onStoreLoaded(kind);
      case Run(ChainKind kind) -> startChain(kind);
      case LeaveAlpha(long height) -> leaveAlpha(height);
      case Moved moved -> {
        followPolicy = moved.followPolicy();
        sendEndAtSplitToFetchers();
        closeIfBothChainsEnded();
      }
      case Submit submit -> chains.submitDraft(submit, state.isIdle());
      case Broadcast broadcast -> chains.submitSigned(broadcast);
      case AskView poll -> views.replyWithView(poll, chains.isStarted(poll.kind()));
      case Certify certify -> views.replyWithCertificate(certify);
      case FromLedger ledgers -> onLedger(ledgers.notification());
      case FromConsensus from -> onConsensus(from.notification());
      case KeysChanged changed -> {
        updateCurrentKey();
        sendEndAtSplitToFetchers();
        chains.runningChains().keySet().forEach(this::driveConsensus);
      }
      case PollDue due -> onPollDue();
      case ReleaseDue due -> {
        if (rules().isReplaced()) {
          chains.runningChains().values().forEach(chain -> chain.store().releaseIfUnused());
        }
      }
      case Polled polled ->
          views.get(polled.kind()).ifPresent(view -> onConsensusProgress(polled, view));
    }
    return this;
  }

  /** Goes on from a chain's head. */
  private void driveConsensusAndReport(ChainKind kind) {
    driveConsensus(kind);
    if (kind == ChainKind.ALPHA && signing.isReady(kind)) {
      views.get(kind).ifPresent(reports::reportGovernanceState);
    }
    reportStatusAndHead(kind);
  }

  private void onStoreLoaded(ChainKind kind) {
    ActorRef<Command> self = getContext().getSelf();
    chains
        .inheritanceProof(kind)
        .ifPresentOrElse(
            proof -> links.node().tell(new Inherited(id, proof, self)), () -> startChain(kind));
  }

  private void startChain(ChainKind kind) {
    chains.startActors(kind);
    signing.onProgress();
    requestLastSignableHeights();
    links.registerChains(pair, chains.runningChains(), state.isClosed());
  }

  private void leaveAlpha(long height) {
    state = state.withLastAlphaHeight(height);
    requestLastSignableHeights();
    sendEndAtSplitToFetchers();
    if (state.isIdle() || rules().hasSplit(ChainKind.DELTA)) { // no further block may come
      driveConsensusAndReport(ChainKind.DELTA);
    }
  }

  private void sendEndAtSplitToFetchers() {
    if (rules().hasSplit(ChainKind.ALPHA)) {
      BlockFetcher.Command end = new BlockFetcher.EndAtSplit(rules().endsAtSplit());
      chains.runningChains().values().forEach(chain -> chain.peerSide().fetcher().tell(end));
    }
  }

  private void requestLastSignableHeights() {
    areLastHeightsDeferred = !stoppingEngines.isEmpty();
    if (areLastHeightsDeferred) {
      return;
    }
    if (!chains.runningChains().isEmpty()) {
      signing.requestLastSignableHeights(rules());
    } else if (state.alphaLastSignableHeight().isPresent()) {
      // Alpha may never get its accounts. If it does, it gets the limit before any height.
      links.node().tell(new AlphaLastHeightStored(id));
    }
  }

  private void onLedger(ChainLedger.Notification notification) {
    switch (notification) {
      case ChainLedger.Advanced advanced ->
          links.relays().runThenPublishView(advanced.view(), () -> onChainAdvanced(advanced));
      case ChainLedger.ClockCompared(long aheadMillis) -> {
        monitor.onClockCompared(aheadMillis);
        reports.reportClockOffset(aheadMillis);
      }
      case ChainLedger.Reported reported -> monitor.onLagReport(reported);
      case ChainLedger.SyncHeld held -> monitor.onSyncHeld(held);
      case ChainLedger.Postponed(ChainKind kind, CertifiedBlock decided) ->
          chains.get(kind).peerSide().fetcher().tell(new BlockFetcher.Keep(decided));
      case ChainLedger.Contradicted contradicted ->
          stopNodeUnlessHarmless(
              contradicted.reason(), !rules().isFatal(contradicted), Unsafe::new);
      case ChainLedger.RulesUnknown(String reason) ->
          stopNodeUnlessHarmless(reason, rules().isReplaced(), RulesUnknown::new);
      case ChainLedger.Damaged(String reason) ->
          stopNodeUnlessHarmless(reason, rules().isReplacedAndDoneSigning(), Unsafe::new);
    }
  }

  private void stopNodeUnlessHarmless(
      String reason, boolean isHarmless, BiFunction<GenesisPairId, String, Notification> stop) {
    if (isHarmless) {
      PairMonitor.logIgnoredFault(id, reason);
    } else {
      links.node().tell(stop.apply(id, reason));
    }
  }

  private void onConsensus(Consensus.Notification notification) {
    switch (notification) {
      case Consensus.EvidenceFound(var kind, var evidence) ->
          reports.reportEvidence(
              id.chain(kind), evidence, rules().isReplaced(), environment.clock().millis());
      case Consensus.Unvoted(var kind, var gap) -> links.node().tell(new Unvoted(id, kind, gap));
      case Consensus.LastHeightStored mark -> onLastSignableHeightWritten(mark.kind());
      case Consensus.SafetyStop stop -> signing.onSafetyStop(stop, rules());
    }
  }

  /** Only an upgrade waits for last signable heights. A removed validator goes on as a follower. */
  private void onLastSignableHeightWritten(ChainKind kind) {
    if (state.hasLeft() || state.isLeaving(rules().facts())) {
      state = state.withLastSignableHeightWritten(kind);
      if (kind == ChainKind.ALPHA) {
        links.node().tell(new AlphaLastHeightStored(id));
      }
      closeIfBothChainsEnded();
    }
  }

  private void onChainAdvanced(ChainLedger.Advanced advanced) {
    ChainKind kind = advanced.kind();
    boolean isFirstHead = views.get(kind).isEmpty();
    if (!isFirstHead) {
      advancedMillis = environment.monotonicClock().millis();
    }
    views.storeAndRetryWaitingRequests(kind, advanced.view(), getContext().getSelf());
    if (kind == ChainKind.ALPHA) {
      updateCurrentKey();
    }
    sendEndAtSplitToFetchers();
    chains.get(kind).notifyNewHead(advanced);
    if (isFirstHead) {
      // Before it signs, the engine compares the newest own vote with the signing state.
      advanced
          .view()
          .signed()
          .forEach(vote -> chains.get(kind).consensus().tell(new Consensus.OwnSeen(vote)));
    }
    boolean isRoutine = routine.recordAndCheckRoutine(advanced.view().head()) && !isFirstHead;
    if (!isRoutine || snapshotAlarm.isDue(views)) {
      for (ChainKind each : ChainKind.values()) {
        views.get(each).ifPresent(view -> snapshots.tell(new SnapshotWriter.Advanced(each, view)));
      }
    }
    signing.onProgress();
    monitor.onChainAdvanced(advanced);
    if (kind == ChainKind.ALPHA) {
      chains.find(ChainKind.DELTA).ifPresent(OpenChain::notifyAlphaAdvanced);
      if (!isRoutine || unproven.contains(ChainKind.DELTA)) {
        driveConsensus(ChainKind.DELTA);
      }
      if (views.get(ChainKind.DELTA).filter(view -> view.height() == 0).isPresent()) {
        reportStatusAndHead(ChainKind.DELTA); // this block may have made Delta's first block due
      }
    }
    if (isRoutine) {
      driveConsensus(kind);
      reportStatus(kind, advanced.view());
    } else {
      driveConsensusAndReport(kind);
    }
    closeIfBothChainsEnded();
  }

  private void updateCurrentKey() {
    Optional<ValidatorKeys> ours = environment.node().keys();
    views
        .head(ChainKind.ALPHA)
        .ifPresent(at -> ours.ifPresent(keys -> keys.updateCurrentKey(at.committees())));
  }

  private void driveConsensus(ChainKind kind) {
    if (views.head(kind).filter(head -> !environment.isVotingAllowedByTrust(head)).isPresent()) {
      unproven.add(kind);
    } else {
      unproven.remove(kind);
    }
    if (!state.isIdle() && signing.isReady(kind)) {
      signing.driveConsensus(kind, rules(), !unproven.contains(kind));
    }
  }

  private PairRules rules() {
    PairLifecycle lifecycle =
        new PairLifecycle(
            environment.node().keys(),
            views.head(ChainKind.ALPHA),
            views.head(ChainKind.DELTA),
            state.hasLeft(),
            state.alphaLastSignableHeight().isPresent());
    return new PairRules(id, state, followPolicy, lifecycle);
  }

  private Committee expectedCommittee(ChainKind kind) {
    return unproven.contains(kind) ? Committee.EMPTY : rules().expectedCommittee(kind);
  }

  private void closeIfBothChainsEnded() {
    setStateAndReportClosed(state.closedIfBothChainsEnded(rules().facts()));
  }

  private void setStateAndReportClosed(PairState next) {
    PairState before = state;
    state = next;
    if (!next.equals(before)) {
      if (!before.isIdle()) {
        links.registerChains(pair, chains.runningChains(), true);
      }
      links.node().tell(new Closed(id));
      reportStatusAndHead(ChainKind.ALPHA);
      reportStatusAndHead(ChainKind.DELTA);
    }
  }

  /** Stops everything but the block servers. The node keeps the last status of each chain. */
  private void stopAllButBlockServers() {
    timers.cancel(new PollDue());
    for (ChainKind kind : ChainKind.values()) {
      OpenChain chain = chains.get(kind);
      chain.switchToServingOnly(getContext(), views.head(kind).orElseThrow());
      stoppingEngines.add(kind);
      getContext().watchWith(chain.consensus(), new EngineStopped(kind));
    }
    links.serveBlocksOnly(id, chains.runningChains());
  }

  private void onPollDue() {
    Duration quiet = Duration.ofMillis(environment.monotonicClock().millis() - advancedMillis);
    setStateAndReportClosed(state.idleIfReplacedAndUnused(rules().facts(), quiet));
    if (state.isIdle()) {
      stopAllButBlockServers();
      return;
    }
    state = signing.runPeriodicChecks(rules());
    List.copyOf(unproven).forEach(this::driveConsensus);
    for (ChainKind kind : chains.runningChains().keySet()) {
      Replies.<Consensus.Command, Consensus.Progress, Command>askAndPipeToSelf(
          getContext(),
          chains.get(kind).consensus(),
          Consensus.AskProgress::new,
          POLL_INTERVAL,
          now -> new Polled(kind, now));
    }
  }

  private void onConsensusProgress(Polled polled, ChainLedger.View view) {
    ChainKind kind = polled.kind();
    monitor.onConsensusProgress(polled.standing(), view, expectedCommittee(kind));
    if (kind == ChainKind.ALPHA && signing.isReady(kind)) {
      reports.repeatGovernanceIfDue(view);
    }
    reportStatusAndHead(kind);
  }

  private void reportStatus(ChainKind kind, ChainLedger.View view) {
    monitor.reportStatus(view, rules(), expectedCommittee(kind));
  }

  private void reportStatusAndHead(ChainKind kind) {
    if (views.get(kind).isPresent()) {
      ChainLedger.View view = views.get(kind).get();
      reportStatus(kind, view);
      if (signing.isReady(kind)) {
        reports.reportHeadToUpgradeActor(kind, view, state.hasLeft());
      }
    }
  }
}
