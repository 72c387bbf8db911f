package org.alphadelta.node.swap;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.javadsl.Effect;
import java.util.List;
import java.util.function.Predicate;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.Occasion;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.JournaledBehavior;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.UpgradeProtocol.Activate;
import org.alphadelta.node.runtime.UpgradeProtocol.ChainAdvanced;
import org.alphadelta.node.runtime.UpgradeProtocol.ClockCompared;
import org.alphadelta.node.runtime.UpgradeProtocol.Command;
import org.alphadelta.node.runtime.UpgradeProtocol.DeltaClosed;
import org.alphadelta.node.runtime.UpgradeProtocol.Foreseen;
import org.alphadelta.node.runtime.UpgradeProtocol.Notification;
import org.alphadelta.node.runtime.UpgradeProtocol.Prepare;
import org.alphadelta.node.runtime.UpgradeProtocol.Retry;
import org.alphadelta.node.runtime.UpgradeProtocol.Supported;
import org.alphadelta.node.runtime.WithTimers;

/**
 * The actor that carries out an upgrade, which moves this validator from its current chains to new
 * ones. For each step, {@link SwapWork} does the file work and {@link ChainSwapState} decides which
 * event to write to the journal. The node is notified only after that event is persisted.
 *
 * <p>While an upgrade is unfinished, the actor keeps sending itself {@link Retry}; the operator can
 * send one too. On each retry the actor attempts the next step and repeats the checks that precede
 * an upgrade. It also resends any instruction that the node has not carried out yet.
 *
 * <p>The actor needs a dispatcher for blocking I/O. It throws an exception if a signing state file
 * is lost, if a disk sync fails, or if two upgrade certificates contradict each other.
 */
public final class ChainSwap extends JournaledBehavior<Command, ChainSwapEvent, ChainSwapState> {
  /** The name of the journal stream, which is also the persistence id. */
  public static final String STREAM = Streams.SUCCESSION;

  private final ActorContext<Command> context;
  private final ActorRef<Notification> node;
  private final SwapWork work;
  private final EarlyPreflight earlyPreflight;
  private final TimerScheduler<Command> timers;
  private final RetryBackoff backoff = new RetryBackoff();

  /** Returns the actor's initial, empty state, onto which its journal events are replayed. */
  public static Journaled<ChainSwapEvent, ChainSwapState> initialState() {
    return Journaled.initialState(STREAM, ChainSwapState.EMPTY, ChainSwapState::withEvent);
  }

  public static Behavior<Command> create(
      ActorRef<Notification> node,
      NodeEnvironment environment,
      Journaling journaling,
      Predicate<NetworkId> runs) {
    return WithTimers.setup(
        (context, timers) ->
            new ChainSwap(context, timers, node, new SwapWork(environment, runs), journaling));
  }

  private ChainSwap(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ActorRef<Notification> node,
      SwapWork work,
      Journaling journaling) {
    super(initialState(), journaling);
    this.context = context;
    this.timers = timers;
    this.node = node;
    this.work = work;
    this.earlyPreflight = new EarlyPreflight(work::runPreflight, MonotonicClock.system());
  }

  @Override
  protected void onRecovered(ChainSwapState state) {
    work.restoreAfterReplay(state).forEach(node::tell);
    scheduleNextStep(state, List.of());
  }

  @Override
  protected Effect<HashLinked<ChainSwapEvent>, Journaled<ChainSwapEvent, ChainSwapState>> onCommand(
      Journaled<ChainSwapEvent, ChainSwapState> journal, Command command) {
    ChainSwapState state = journal.state();
    SwapDecision decision =
        work.performIoForCommand(state, command)
            .map(toDecide -> state.decide(toDecide, work.lastRetryTrigger()))
            .orElseGet(SwapDecision::nothing);
    return switch (decision) {
      case SwapDecision.Refused(Rejection rejection) -> {
        logRefusal(rejection);
        yield Effect().none();
      }
      case SwapDecision.Contradicted contradicted -> {
        logRefusal(contradicted);
        work.storeContradictingCertificate(contradicted);
        throw new UnsafeState(contradicted.sentence());
      }
      case SwapDecision.Decided(List<ChainSwapEvent> events) when events.isEmpty() -> {
        onCommandWithoutEvents(state, command);
        yield Effect().none();
      }
      case SwapDecision.Decided(List<ChainSwapEvent> events) ->
          persist(journal, events, after -> onEventsPersisted(after, events));
    };
  }

  private void onEventsPersisted(ChainSwapState state, List<ChainSwapEvent> events) {
    work.onEventsPersisted(state, events).forEach(node::tell);
    scheduleNextStep(state, events);
  }

  /**
   * Handles a command that produced no new events. The notifications that belong to the command are
   * sent to the node again, because it may have missed them.
   */
  private void onCommandWithoutEvents(ChainSwapState state, Command command) {
    switch (command) {
      case Retry retry -> {
        work.prepareNotificationsToResend(state).forEach(node::tell);
        work.resetAndListPendingPreflights(state).forEach(context.getSelf()::tell);
        scheduleRetry(state);
      }
      case Activate activate ->
          SwapWork.replyForRepeatedActivation(state, activate).ifPresent(node::tell);
      case Prepare prepare -> {}
      case Supported supported -> {
        node.tell(work.statusNotification(state));
        earlyPreflight.runDueCheck(supported).ifPresent(this::reportObstacles);
      }
      case ChainAdvanced advanced -> {}
      case DeltaClosed closed -> {}
      case ClockCompared compared -> {}
    }
  }

  private void reportObstacles(Foreseen found) {
    found.obstacles().forEach(LogCode.UPGRADE_OBSTACLE::log);
    node.tell(found);
  }

  private void scheduleNextStep(ChainSwapState state, List<ChainSwapEvent> events) {
    backoff.reset();
    if (SwapWork.canContinueImmediately(state, events)) {
      context.getSelf().tell(new Retry(Occasion.TIME));
    } else {
      scheduleRetry(state);
    }
  }

  private void scheduleRetry(ChainSwapState state) {
    if (!state.unfinishedUpgrades().isEmpty()) {
      timers.startSingleTimer(
          new Retry(Occasion.TIME), backoff.nextDelay(work.lastPreflightDuration(state)));
    }
  }

  private void logRefusal(Rejection rejection) {
    LogCode.UPGRADE_REFUSED.log("activation refused: {}", rejection.sentence());
  }
}
