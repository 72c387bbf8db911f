package org.alphadelta.node.swap;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.ChainSwapEvent.Activated;
import org.alphadelta.journal.ChainSwapEvent.AlphaGenesisVerified;
import org.alphadelta.journal.ChainSwapEvent.AlphaStable;
import org.alphadelta.journal.ChainSwapEvent.AlphaStarted;
import org.alphadelta.journal.ChainSwapEvent.Blocked;
import org.alphadelta.journal.ChainSwapEvent.Completed;
import org.alphadelta.journal.ChainSwapEvent.DeltaGenesisVerified;
import org.alphadelta.journal.ChainSwapEvent.DeltaStarted;
import org.alphadelta.journal.ChainSwapEvent.Dropped;
import org.alphadelta.journal.ChainSwapEvent.HandedOver;
import org.alphadelta.journal.ChainSwapEvent.Preflighted;
import org.alphadelta.journal.ChainSwapEvent.Resumed;
import org.alphadelta.journal.ChainSwapEvent.SourceClosed;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.journal.Occasion;
import org.alphadelta.node.config.Launcher;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.runtime.UpgradeProtocol.Activate;
import org.alphadelta.node.runtime.UpgradeProtocol.ChainAdvanced;
import org.alphadelta.node.runtime.UpgradeProtocol.ClockCompared;
import org.alphadelta.node.runtime.UpgradeProtocol.Command;
import org.alphadelta.node.runtime.UpgradeProtocol.DeltaClosed;
import org.alphadelta.node.runtime.UpgradeProtocol.FetchParameters;
import org.alphadelta.node.runtime.UpgradeProtocol.HandOver;
import org.alphadelta.node.runtime.UpgradeProtocol.NoUpgrade;
import org.alphadelta.node.runtime.UpgradeProtocol.Notification;
import org.alphadelta.node.runtime.UpgradeProtocol.Prepare;
import org.alphadelta.node.runtime.UpgradeProtocol.Progress;
import org.alphadelta.node.runtime.UpgradeProtocol.Recovered;
import org.alphadelta.node.runtime.UpgradeProtocol.RetireSource;
import org.alphadelta.node.runtime.UpgradeProtocol.Retry;
import org.alphadelta.node.runtime.UpgradeProtocol.StartAlpha;
import org.alphadelta.node.runtime.UpgradeProtocol.StartDelta;
import org.alphadelta.node.runtime.UpgradeProtocol.Supported;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Proposal;

/**
 * Does the I/O for the upgrade actor, {@link ChainSwap}. Before the actor decides which events to
 * persist, this class does the file work. After the events are persisted, it builds the
 * notifications for the node. It is not thread-safe.
 */
final class SwapWork {

  private final NodeEnvironment environment;
  private final SwapFiles files;

  /** Tests whether this build of adn can run a given network, such as testnet or mainnet. */
  private final Predicate<NetworkId> runs;

  /**
   * The upgrade proposals on which this validator has voted Yes and that it is preparing for, by
   * id. The map is not persisted, because the node sends the {@link Prepare} requests again after a
   * restart.
   */
  private final Map<Hash, Prepare> prepared = new TreeMap<>();

  /**
   * The ids of the proposals whose advance checks (the preflight) have already run since the last
   * retry. This limits the checks to one run per proposal and retry.
   */
  private final Set<Hash> checked = new TreeSet<>();

  private long clockAheadMillis;
  private final MonotonicClock clock = MonotonicClock.system();
  private Duration lastPreflight = Duration.ZERO;
  private Occasion occasion = Occasion.TIME;

  /**
   * At the end of an upgrade to mainnet, the node journals {@code HandedOver} and then writes the
   * last files for the mainnet build. This field holds the reason why that write failed, if it did.
   */
  private Optional<Obstacle> notHandedOver = Optional.empty();

  SwapWork(NodeEnvironment environment, Predicate<NetworkId> runs) {
    this.environment = environment;
    this.runs = runs;
    this.files = new SwapFiles(environment);
  }

  /**
   * Called after the journal has been replayed at startup. Restores any missing files of past
   * upgrades, and returns the notifications that tell the node which chains to run. The node starts
   * no chain before it receives them.
   */
  List<Notification> restoreAfterReplay(ChainSwapState state) {
    Optional<Upgrade> running =
        state.findLatestStarted().filter(last -> !files.hasJoinedAfter(last));
    files.deleteProbeFiles();
    state.activatedUpgrades().forEach(files::writeAlphaLastSignableHeight);
    if (!state.isHandedOverToMainnet()) {
      running.ifPresent(files::restoreMissingFiles);
    }
    List<Notification> orders = new ArrayList<>();
    orders.add(new Recovered(running.map(Upgrade::target)));
    for (Upgrade upgrade : state.activatedUpgrades()) {
      orders.add(retireSourceNotification(upgrade));
      if (running.filter(upgrade::equals).isPresent()) {
        orders.add(startAlphaNotification(upgrade));
        if (upgrade.step().compareTo(UpgradeStep.DELTA_STARTED) >= 0) {
          orders.add(new StartDelta(upgrade.target()));
        }
      }
      if (upgrade.step() == UpgradeStep.HANDED_OVER) {
        tryWriteMainnetHandoverFiles(upgrade).ifPresent(orders::add);
      }
    }
    orders.add(statusNotification(state));
    return orders;
  }

  /**
   * Returns the notifications to resend to the node: instructions that have not taken effect yet,
   * and requests for missing files.
   */
  List<Notification> prepareNotificationsToResend(ChainSwapState state) {
    List<Notification> orders = new ArrayList<>();
    for (Upgrade upgrade : state.activatedUpgrades()) {
      if (!upgrade.sourceClosed()) {
        orders.add(retireSourceNotification(upgrade));
        prepareClosingBlockSearch(upgrade).ifPresent(orders::add);
      }
      if (upgrade.step() == UpgradeStep.ALPHA_STARTED) {
        orders.add(startAlphaNotification(upgrade));
      } else if (upgrade.step() == UpgradeStep.DELTA_STARTED) {
        orders.add(new StartDelta(upgrade.target()));
      } else if (upgrade.step() == UpgradeStep.HANDED_OVER) {
        tryWriteMainnetHandoverFiles(upgrade).ifPresent(orders::add);
      }
    }
    state.unfinishedUpgrades().forEach(u -> orders.addAll(missingFileRequests(u)));
    orders.add(statusNotification(state));
    return orders;
  }

  /**
   * Returns the reply to a repeated request to begin an upgrade. If the upgrade has already begun,
   * the reply tells the node again that this validator is leaving the old chains. Otherwise there
   * is no reply.
   */
  static Optional<Notification> replyForRepeatedActivation(
      ChainSwapState state, Activate repeated) {
    return state.findActivatedFrom(repeated.source()).map(SwapWork::retireSourceNotification);
  }

  Notification statusNotification(ChainSwapState state) {
    List<Progress> all =
        state.knownUpgrades().stream().map(upgrade -> toProgress(upgrade, List.of())).toList();
    return state
        .upgradeForStatus()
        .<Notification>map(upgrade -> toProgress(upgrade, all))
        .orElseGet(NoUpgrade::new);
  }

  /**
   * Returns the {@link Prepare} requests of the upgrades that are not approved yet. The actor sends
   * them to itself on each retry, to check again that this machine could carry out those upgrades.
   */
  List<Prepare> resetAndListPendingPreflights(ChainSwapState state) {
    checked.clear();
    return pendingPreparations(state);
  }

  private List<Prepare> pendingPreparations(ChainSwapState state) {
    return prepared.values().stream()
        .filter(p -> state.findActivatedFrom(p.source()).isEmpty())
        .toList();
  }

  /**
   * Returns what triggered the latest retry of an upgrade: the timer, the operator, or the arrival
   * of a parameter file.
   */
  Occasion lastRetryTrigger() {
    return occasion;
  }

  /**
   * Returns how long it last took to check whether this machine could carry out a proposed upgrade.
   * A slow check lengthens the delay before the next retry. Returns zero if no proposal is waiting
   * for approval, because the next retry then skips that check.
   */
  Duration lastPreflightDuration(ChainSwapState state) {
    return pendingPreparations(state).isEmpty() ? Duration.ZERO : lastPreflight;
  }

  /**
   * Does the file work and signature checks for an actor command. Returns the results as a {@link
   * SwapCommand} for {@link ChainSwapState} to decide, or empty if there is nothing to decide.
   */
  Optional<SwapCommand> performIoForCommand(ChainSwapState state, Command command) {
    return switch (command) {
      case Prepare c -> runPreflightIfDue(state, c);
      case Supported c -> {
        prepared
            .values()
            .removeIf(
                p -> p.source().equals(c.source()) && !c.proposals().contains(p.proposal().id()));
        yield Optional.of(new SwapCommand.KeepSupported(c.source(), c.proposals()));
      }
      case Activate c ->
          state.isActivatedBy(c.source(), c.certificate())
                  // Retired keys cannot dispute an upgrade that this validator has carried out.
                  || (environment.pins().isBeforePinnedGeneration(c.source())
                      && state.findActivatedFrom(c.source()).isPresent())
              ? Optional.empty()
              : Optional.of(
                  new SwapCommand.Activate(
                      c.source(),
                      c.certificate(),
                      files.verifyCertificate(c.source(), c.certificate()),
                      environment
                          .validatorIn(c.certificate().committee())
                          .or(environment::validator)
                          .map(Signer::publicKey),
                      c.chosen()));
      case ChainAdvanced c ->
          Optional.of(new SwapCommand.Advance(c.pair(), c.kind(), c.height(), c.head()));
      case DeltaClosed c ->
          Optional.of(new SwapCommand.CloseSource(c.source(), c.height(), c.block()));
      case ClockCompared c -> {
        clockAheadMillis = c.aheadMillis();
        yield Optional.empty();
      }
      case Retry c -> {
        occasion = c.occasion();
        yield state.findUpgradeReadyForNextStep().map(this::performNextStep);
      }
    };
  }

  /**
   * Returns the notifications to send after {@code events} were persisted. {@code state} already
   * includes these events.
   */
  List<Notification> onEventsPersisted(ChainSwapState state, List<ChainSwapEvent> events) {
    List<Notification> orders = new ArrayList<>();
    for (ChainSwapEvent event : events) {
      if (event instanceof Dropped) {
        orders.add(statusNotification(state));
        continue;
      }
      Upgrade upgrade = state.findUpgrade(event.proposal()).orElseThrow();
      switch (event) {
        case Activated e -> orders.add(retireSourceNotification(upgrade));
        case AlphaStarted e -> orders.add(startAlphaNotification(upgrade));
        case DeltaStarted e -> orders.add(new StartDelta(e.target()));
        case HandedOver e -> tryWriteMainnetHandoverFiles(upgrade).ifPresent(orders::add);
        case Preflighted e -> {}
        case AlphaGenesisVerified e -> {}
        case AlphaStable e -> {}
        case DeltaGenesisVerified e -> {}
        case Completed e -> {}
        case SourceClosed e -> {}
        case Blocked e -> orders.addAll(missingFileRequests(upgrade));
        case Resumed e -> {}
        case Dropped e -> {}
      }
      orders.add(statusNotification(state));
    }
    return orders;
  }

  /**
   * Returns whether the next step of an upgrade should be taken immediately after {@code events}.
   * It should not if the events say that the upgrade is blocked, or if the step must wait for a
   * block or a message.
   */
  static boolean canContinueImmediately(ChainSwapState state, List<ChainSwapEvent> events) {
    return state.findUpgradeReadyForNextStep().isPresent()
        && events.stream().noneMatch(e -> e instanceof Blocked);
  }

  /**
   * Stores an upgrade certificate that contradicts one accepted earlier for the same chain.
   * Together the two are evidence of a fork.
   */
  void storeContradictingCertificate(SwapDecision.Contradicted contradicted) {
    files.storeCertificate(contradicted.second());
  }

  /**
   * Checks whether this machine could carry out a proposed upgrade. The upgrade actor retries on a
   * timer, and the check runs at most once per retry. It is repeated because files can be lost and
   * the disk can fill up before the upgrade is approved.
   */
  private Optional<SwapCommand> runPreflightIfDue(ChainSwapState state, Prepare c) {
    Hash proposal = c.proposal().id();
    prepared.put(proposal, c);
    if (state.findActivatedFrom(c.source()).isPresent() || !checked.add(proposal)) {
      return Optional.empty();
    }
    long began = clock.nanos();
    RebuiltPair check = runPreflight(c.source(), c.proposal());
    lastPreflight = Duration.ofNanos(clock.nanos() - began);
    return Optional.of(new SwapCommand.Prepare(c.source(), proposal, c.proposal().terms(), check));
  }

  /** Checks whether this machine could carry out a proposal. */
  RebuiltPair runPreflight(GenesisPairId source, Proposal proposal) {
    return Obstacles.checkInstalledBuilds(
            runs, Launcher.ofProcess(), UpgradeCertificates.successor(proposal.terms()))
        .or(() -> Obstacles.checkClock(clockAheadMillis))
        .<RebuiltPair>map(RebuiltPair.Obstructed::new)
        .orElseGet(() -> files.runPreflight(source, proposal.terms()));
  }

  private SwapCommand performNextStep(Upgrade due) {
    return switch (due.step()) {
      case ACTIVATED ->
          new SwapCommand.CheckGenesis(due.proposal(), storeCertificateAndRebuild(due));
      case ALPHA_GENESIS_VERIFIED ->
          new SwapCommand.Place(due.proposal(), files.writeTargetFiles(due));
      case ALPHA_STABLE ->
          new SwapCommand.VerifyDelta(due.proposal(), files.readDeltaGenesisHash(due));
      case DELTA_GENESIS_VERIFIED -> new SwapCommand.StartDelta(due.proposal());
      case ANNOUNCED, PREFLIGHTED, ALPHA_STARTED, DELTA_STARTED, COMPLETED, HANDED_OVER ->
          throw new UnsafeState("no action is due in step " + due.step());
    };
  }

  /**
   * Stores the certificate and rebuilds the target genesis. A build that can neither run the target
   * nor hand over to it stores nothing, and returns that obstacle.
   */
  private RebuiltPair storeCertificateAndRebuild(Upgrade due) {
    return Obstacles.checkRunningBuild(runs, due.target())
        .<RebuiltPair>map(RebuiltPair.Obstructed::new)
        .orElseGet(() -> files.storeCertificateAndRebuild(due));
  }

  private Notification startAlphaNotification(Upgrade upgrade) {
    return new StartAlpha(
        files.readVerifiedGenesis(upgrade.target()), files.readAttestation(upgrade));
  }

  private Optional<Notification> prepareClosingBlockSearch(Upgrade upgrade) {
    return upgrade.isMainnetHandover()
            && upgrade.step() == UpgradeStep.ALPHA_GENESIS_VERIFIED
            && upgrade.terms().alphaHeader().inheritsAccounts()
            && storeCertificateAndRebuild(upgrade) instanceof RebuiltPair.Ready ready
        ? Optional.of(new UpgradeProtocol.FindClosing(ready.pair()))
        : Optional.empty();
  }

  private Optional<Notification> tryWriteMainnetHandoverFiles(Upgrade upgrade) {
    notHandedOver = files.writeMainnetHandoverFiles(upgrade);
    return notHandedOver.isPresent()
        ? Optional.empty()
        : Optional.of(new HandOver(upgrade.proposal()));
  }

  private static Notification retireSourceNotification(Upgrade upgrade) {
    return new RetireSource(upgrade.source(), upgrade.activationHeight());
  }

  private static List<Notification> missingFileRequests(Upgrade upgrade) {
    return upgrade.obstacle().flatMap(Obstacles::findMissingFile).stream()
        .<Notification>map(FetchParameters::new)
        .toList();
  }

  private Progress toProgress(Upgrade upgrade, List<Progress> all) {
    return new Progress(
        upgrade.proposal(),
        upgrade.step(),
        Optional.of(upgrade.target()),
        upgrade
            .obstacle()
            .or(() -> upgrade.step() == UpgradeStep.HANDED_OVER ? notHandedOver : Optional.empty())
            .map(Rejection.class::cast),
        UpgradeStatusText.describe(upgrade),
        all.stream().filter(other -> !other.proposal().equals(upgrade.proposal())).toList());
  }
}
