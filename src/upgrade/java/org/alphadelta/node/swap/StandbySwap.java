package org.alphadelta.node.swap;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.runtime.UpgradeProtocol.Command;
import org.alphadelta.node.runtime.UpgradeProtocol.Notification;
import org.alphadelta.node.runtime.UpgradeProtocol.Occasion;
import org.alphadelta.node.runtime.UpgradeProtocol.Retry;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.governor.GovernorState;
import org.alphadelta.storage.chain.ChainPointer;

/**
 * A standby's upgrade actor. It repeats on this machine the steps that the holder's {@link
 * ChainSwap} has journaled, and never runs ahead of them. It has no keys and no journal of its own.
 *
 * <pre>
 * PREFLIGHTED    fetches the parameter files, and runs the preflight
 * ACTIVATED      ends the source chains at their splits, keeps the certificate, rebuilds the genesis
 * ALPHA_STARTED  creates the chains' directory, and opens Alpha
 * DELTA_STARTED  opens Delta
 * </pre>
 *
 * <p>A machine that has missed a whole upgrade fetches its genesis from peers instead, as a joiner
 * does. The files of a handover to mainnet are written only by a holder.
 */
public final class StandbySwap {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** Work that has met an obstacle is repeated after this many polls, or when a file arrives. */
  private static final int RETRY_POLLS = 20;

  private final ActorRef<Notification> node;
  private final NodeEnvironment environment;
  private final UpgradeProtocol.Holder holder;
  private final SwapWork work;
  private final SwapFiles files;
  private Optional<ChainSwapState> seen = Optional.empty();
  private int polls;
  private boolean isDone;

  private StandbySwap(
      ActorRef<Notification> node,
      NodeEnvironment environment,
      UpgradeProtocol.Holder holder,
      Predicate<NetworkId> runs) {
    this.node = node;
    this.environment = environment;
    this.holder = holder;
    this.work = new SwapWork(environment, runs);
    this.files = new SwapFiles(environment);
  }

  public static Behavior<Command> create(
      ActorRef<Notification> node,
      NodeEnvironment environment,
      UpgradeProtocol.Holder holder,
      Predicate<NetworkId> runs) {
    return Behaviors.withTimers(
        timers -> {
          StandbySwap swap = new StandbySwap(node, environment, holder, runs);
          swap.files.deleteProbeFiles();
          node.tell(new UpgradeProtocol.Recovered(Optional.empty()));
          swap.mirrorHoldersUpgradesIfDue(Occasion.TIME);
          timers.startTimerWithFixedDelay(new Retry(Occasion.TIME), POLL_INTERVAL);
          return Behaviors.receiveMessage(
              command -> {
                if (command instanceof Retry(Occasion occasion)) {
                  swap.mirrorHoldersUpgradesIfDue(occasion);
                }
                return Behaviors.same();
              });
        });
  }

  /** Returns whether a validator's journal has the whole upgrade to a pair. */
  public static boolean hasCompleted(List<Journaled<?, ?>> journal, GenesisPairId target) {
    return swapStateOf(journal).activatedUpgrades().stream()
        .anyMatch(one -> one.target().equals(target) && one.step() == UpgradeStep.COMPLETED);
  }

  private static ChainSwapState swapStateOf(List<Journaled<?, ?>> journal) {
    return Journaled.findState(journal, ChainSwapState.class).orElse(ChainSwapState.EMPTY);
  }

  private void mirrorHoldersUpgradesIfDue(Occasion occasion) {
    ChainSwapState state = swapStateOf(holder.journal().get());
    boolean isDue = !isDone && (occasion != Occasion.TIME || ++polls % RETRY_POLLS == 0);
    if (!isDue && seen.equals(Optional.of(state))) {
      return;
    }
    seen = Optional.of(state);
    isDone = true;
    Optional<String> unready = Optional.empty();
    for (Upgrade upgrade : state.knownUpgrades()) {
      Optional<Obstacle> obstacle = mirrorUpgradeStep(upgrade);
      obstacle
          .flatMap(Obstacle::missingFile)
          .ifPresent(cid -> node.tell(new UpgradeProtocol.FetchParameters(cid)));
      isDone &= obstacle.isEmpty();
      // What blocks the holder too is no reason to leave the seat to it.
      if (obstacle.isPresent() && upgrade.obstacle().isEmpty()) {
        unready = Optional.of("it could not carry out the upgrade: " + obstacle.get().sentence());
      }
    }
    holder.unready().accept(unready);
    node.tell(work.statusNotification(state));
  }

  private Optional<Obstacle> mirrorUpgradeStep(Upgrade upgrade) {
    if (!upgrade.step().isActivated()) {
      Optional<Proposal> proposal =
          Journaled.findState(holder.journal().get(), GovernorState.class).stream()
              .flatMap(governor -> governor.openOrApproved().stream())
              .filter(one -> one.id().equals(upgrade.proposal()))
              .findFirst();
      isDone &= proposal.isPresent();
      return proposal.flatMap(one -> obstacleOf(work.runPreflight(upgrade.source(), one)));
    }
    node.tell(new UpgradeProtocol.RetireSource(upgrade.source(), upgrade.activationHeight()));
    return upgrade.step().hasStartedTargetAlpha()
        ? openTargetChains(upgrade)
        : obstacleOf(work.storeCertificateAndRebuild(upgrade));
  }

  private Optional<Obstacle> openTargetChains(Upgrade upgrade) {
    ChainPointer pointer = new ChainPointer(environment.disk(), environment.home());
    GenesisPairId target = upgrade.target();
    boolean isMissed =
        upgrade.step() == UpgradeStep.COMPLETED
            && !environment.disk().exists(environment.home().genesis(target));
    Optional<Obstacle> obstacle =
        !isMissed && pointer.read().equals(Optional.of(upgrade.source()))
            ? obstacleOf(work.storeCertificateAndRebuild(upgrade))
                .or(() -> files.writeTargetFiles(upgrade))
            : Optional.empty();
    Optional<GenesisPairId> here = pointer.read();
    isDone &= here.filter(pair -> !target.isLaterThan(pair)).isPresent();
    if (here.equals(Optional.of(target))) {
      node.tell(
          new UpgradeProtocol.StartAlpha(files.readVerifiedGenesis(target), Optional.empty()));
      if (upgrade.step().compareTo(UpgradeStep.DELTA_STARTED) >= 0) {
        node.tell(new UpgradeProtocol.StartDelta(target));
      }
    }
    return obstacle;
  }

  private static Optional<Obstacle> obstacleOf(RebuiltPair check) {
    return check instanceof RebuiltPair.Obstructed(Obstacle found)
        ? Optional.of(found)
        : Optional.empty();
  }
}
