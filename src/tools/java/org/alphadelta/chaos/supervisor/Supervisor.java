package org.alphadelta.chaos.supervisor;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.alphadelta.chaos.clients.Clients;
import org.alphadelta.chaos.fault.FaultPlan;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.EndCause;
import org.alphadelta.chaos.history.MergedLog;
import org.alphadelta.chaos.nodes.EventLoop;
import org.alphadelta.chaos.nodes.Link;
import org.alphadelta.chaos.nodes.Logbook;
import org.alphadelta.chaos.nodes.Narrator;
import org.alphadelta.chaos.nodes.NodeLauncher;
import org.alphadelta.chaos.nodes.Nodes;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.Scene;
import org.alphadelta.chaos.nodes.Services;
import org.alphadelta.chaos.nodes.SupervisedNode;
import org.alphadelta.chaos.operations.OperationRunner;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.simulator.Simulation;

/**
 * Takes a real network through one run: the start, the scenario, the stop and the reading of the
 * disks.
 */
final class Supervisor implements AutoCloseable {
  private static final Duration STOP_PATIENCE = Processes.PATIENCE;
  private static final long TICK_MILLIS = 25;
  private static final int TICKS_PER_ARCHIVE_CHECK = 8;

  /** The time in which a node sends the newest records of its journal. */
  private static final Duration JOURNAL_LAG = Duration.ofMillis(500);

  private final RunContext run;
  private final EventLoop loop;
  private final Nodes nodes;
  private final FaultPlan plan;
  private final HeightBarrier barrier = new HeightBarrier();
  private final Traffic traffic;
  private final Arrivals arrivals;
  private final FinishLine finishLine;
  private final Overload overload;
  private final Clients clients;
  private final OperatorDriver driver;
  private final OperationRunner runner;
  private final Narrator narrator;
  private final Scene scene;

  /**
   * The time in which the chain was held, a node was starting or the machine was overloaded. It
   * does not count as run time.
   */
  private long waitedMillis;

  private long tickedMillis;
  private long ticks;

  /** Whether the scenario is over, and only the last transfers of the clients are left. */
  private boolean isFinishing;

  /** Whether a scenario cannot go on, because an operation or its calm period has failed. */
  private boolean hasGivenUp;

  private Optional<EndCause> end = Optional.empty();

  Supervisor(RunContext run, NodeLauncher launcher, Services services, NetworkRun.Options options) {
    this.run = run;
    this.loop = run.loop();
    this.nodes = new Nodes(run, launcher, services);
    this.plan = new FaultPlan(run.scenario(), loop, run.history(), nodes);
    this.traffic = new Traffic(run, plan, barrier, nodes);
    this.arrivals = new Arrivals(run, nodes, barrier, plan.ruleSchedule());
    this.overload = new Overload(run);
    this.clients = new Clients(run, nodes, options.facts(), options.workload());
    this.driver = new OperatorDriver(run, nodes, services);

    this.narrator = options.narrator();
    this.scene = new Scene(run, driver);
    this.runner = new OperationRunner(run, driver, clients, narrator);

    this.finishLine = new FinishLine(run, nodes);
    if (Simulation.isActive()) {
      run.subscribe(new TallyReader(run)::onEvent);
    }
    run.subscribe(new SlowStarters(run, barrier, plan.ruleSchedule())::onEvent);
  }

  Link.Listener traffic() {
    return traffic;
  }

  /** Runs the scenario to its end, or until {@code stop} becomes true. */
  void run(BooleanSupplier stop) throws InterruptedException {
    narrator.onHomesPrepared(scene);

    run.record(
        new Event.RunStarted(Simulation.isActive() ? Mode.SIM : Mode.REAL, run.homes().roster()));
    run.homes()
        .pairs()
        .forEach((pair, genesis) -> run.record(new Event.GenesisCreated(pair, genesis)));
    startNodes(stop);
    if (stop.getAsBoolean()) {
      recordScenarioEnd();
    } else {
      runScenario(stop);
    }
    EndCause cause = end.orElseThrow();
    traffic.dropFurtherFrames();
    nodes.disableFaultsAndRestarts();
    List<Thread> readers =
        nodes.all().stream()
            .filter(node -> node.isUp() && !node.isFrozen() && !node.home().node().byzantine())
            .map(clients::startBalanceReader)
            .toList();
    loop.runUntil(JOURNAL_LAG, () -> false);
    loop.runUntil(STOP_PATIENCE, () -> readers.stream().noneMatch(Thread::isAlive));
    runNarratorHookAndWait(narrator::onRunEnding);
    loop.stopClock();
    NodeFiles files = new NodeFiles(run, driver);
    if (narrator.keepsNetwork()) {
      close();
      driver.services().leaveRunning();
    } else {
      stopNodes();
      recordHonestNodesStoredData();
      files.verifyBackups();
    }
    if (cause == EndCause.FINISHED && run.scenario().hasOperations()) {
      files.verifyHomes();
      runNarratorHookAndWait(narrator::onRunFinished);
    }

    run.record(new Event.RunEnded(cause));
  }

  private void recordScenarioEnd() {
    EndCause cause =
        end.orElse(run.history().isInterrupted() ? EndCause.INTERRUPTED : EndCause.VIOLATION);
    end = Optional.of(cause);
    run.record(new Event.ShutdownStarted(cause));
    run.logbook().onScenarioEnded();
  }

  private void runNarratorHookAndWait(Consumer<Scene> part) throws InterruptedException {
    AtomicBoolean told = new AtomicBoolean();
    loop.runInBackground(
        "narrator",
        () -> {
          part.accept(scene);
          told.set(true);
        });
    loop.runUntil(told::get);
  }

  private void runScenario(BooleanSupplier stop) throws InterruptedException {
    try (clients) {
      loop.startClock();
      narrator.onRunStarted(scene);
      run.logbook().log(MergedLog.CLOCK_STARTED);
      plan.begin(() -> waitedMillis);

      traffic.startForwarding();
      overload.measureLagRepeatedly();
      clients.sendPeriodically();

      pollProgressAndEndConditions();
      Thread operators = loop.runInBackground(Logbook.OPERATORS, this::runScenario);
      try {
        loop.runUntil(() -> end.isPresent() || stop.getAsBoolean());
        recordScenarioEnd();
      } finally {
        runner.markCancelled();
        operators.interrupt();
      }
      loop.runUntil(STOP_PATIENCE, () -> !operators.isAlive());
    }
  }

  private void runScenario() {
    try {
      if (run.scenario().hasOperations()) {
        loop.execute(
            runner.runOperations(plan::beginCalm)
                ? () -> isFinishing = true
                : () -> hasGivenUp = true);
      }
    } catch (CancellationException runIsOver) {
      // A violation, the time limit or the user has ended the scenario.
    }
  }

  private void startNodes(BooleanSupplier cancelled) throws InterruptedException {
    List<SupervisedNode> first =
        nodes.all().stream().filter(node -> run.homes().startsWithRun(node.home().name())).toList();

    first.forEach(node -> node.releaseStartHold(Nodes.UNBORN));
    loop.runUntil(
        SupervisedNode.START_PATIENCE,
        () ->
            cancelled.getAsBoolean()
                || first.stream().anyMatch(nodes::isGone)
                || first.stream().allMatch(Supervisor::isReady));
    for (SupervisedNode node : first) {
      if (!isReady(node)
          && !cancelled.getAsBoolean()
          && (nodes.isGone(node) || first.stream().noneMatch(nodes::isGone))) {
        String name = node.home().name();
        // A simulated machine is never too slow, and has no port in use.
        if (!Simulation.isActive() || node.home().node().byzantine()) {
          throw new OperatorError(
              ExitCode.CANNOT_TELL, name + " did not start: " + node.readExitReason());
        }
        run.record(new Event.StartTimedOut(name, run.relativizePaths(node.readExitReason())));
      }
    }
  }

  private static boolean isReady(SupervisedNode node) {
    return node.isUp() && node.record().heights().containsKey(ChainName.ALPHA);
  }

  private void pollProgressAndEndConditions() {
    if (end.isPresent()) {
      return;
    }
    long now = loop.nowMillis();
    boolean starting =
        nodes.all().stream()
            .anyMatch(
                node -> node.isStartingWithinTimeLimit() && nodes.activeFaultsOf(node).isEmpty());
    waitedMillis +=
        starting || barrier.isHoldingChainBack()
            ? now - tickedMillis
            : overload.takeExcusedMillis(now - tickedMillis);
    tickedMillis = now;
    arrivals.startJoinersAndUpdateHolds();
    if (starting
        || run.scenario().rules().stream()
            .anyMatch(rule -> rule.duration().isPresent() && plan.ruleSchedule().isOn(rule))) {
      driver.resetDeadline();
    }
    if (ticks++ % TICKS_PER_ARCHIVE_CHECK == 0) {
      nodes.all().stream()
          .filter(node -> node.isUp() && !node.home().node().byzantine())
          .forEach(node -> driver.services().startArchiveIfNeeded(node.home()));
    }
    isFinishing = isFinishing || (!run.scenario().hasOperations() && finishLine.isReached());
    boolean hasTime = now - waitedMillis < run.scenario().end().atMost().toMillis();
    if (isFinishing) {
      if (clients.tryFinishLastTransfers()
          && !(hasTime && run.facts().liveness().hasDebtsNotYetOverdue())) {
        end = Optional.of(EndCause.FINISHED);
      }
    } else if (!hasTime || (hasGivenUp && !run.facts().liveness().hasDebtsNotYetOverdue())) {
      end = Optional.of(EndCause.TIME_LIMIT);
    }
    loop.schedule(TICK_MILLIS, this::pollProgressAndEndConditions);
  }

  private void stopNodes() throws InterruptedException {
    BooleanSupplier allDown = () -> nodes.all().stream().allMatch(SupervisedNode::isDown);
    nodes.all().forEach(SupervisedNode::stop);
    if (!loop.runUntil(STOP_PATIENCE, allDown)) {
      nodes.all().forEach(SupervisedNode::kill);
      loop.runUntil(STOP_PATIENCE, allDown);
    }
  }

  /** Reads all blocks and signing states from the disks of the honest nodes. */
  private void recordHonestNodesStoredData() throws InterruptedException {
    nodes.all().stream()
        .filter(node -> node.isDown() && !node.home().node().byzantine())
        .filter(
            node -> Files.exists(node.home().layout().config())) // else an operation was cut short
        .forEach(SupervisedNode::recordAllStoredBlocks);

    AtomicBoolean recorded = new AtomicBoolean();
    loop.execute(() -> recorded.set(true));
    loop.runUntil(recorded::get);
    Directories.delete(run.homes().scratchDirectory(""));
  }

  @Override
  public void close() {
    nodes.all().forEach(SupervisedNode::stopWatching);
  }
}
