package org.alphadelta.chaos.operations;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.Liveness;
import org.alphadelta.chaos.clients.Clients;
import org.alphadelta.chaos.clients.Trading;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.Narrator;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.NotDone;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.Scene;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.simulator.Simulation;
import org.alphadelta.node.api.json.NodeApi.StatusJson;

/**
 * Carries out the operations of a scenario, one after the other, on a thread of its own. An
 * operation is over when the nodes that it concerns work again.
 */
public final class OperationRunner {

  private static final Duration ALARM_DELAY = Duration.ofSeconds(8);
  private static final Duration ALARM_POLL = Duration.ofSeconds(1);
  private static final int TRACE_FRAMES = 3;
  private final RunContext run;
  private final OperatorDriver driver;
  private final GovernanceOperations governance;
  private final Narrator narrator;
  private final Scene scene;
  private final Clients clients;
  private final Trading trading;
  private final Operator operator;

  /** The stage for which the operators have last done the work that follows an upgrade. */
  private Stage attended;

  private volatile boolean cancelled;

  public OperationRunner(
      RunContext run, OperatorDriver driver, Clients clients, Narrator narrator) {
    this.run = run;
    this.driver = driver;
    this.operator = new Operator(run, driver, clients, narrator);
    this.governance = operator.governance();
    this.scene = new Scene(run, driver);
    this.clients = clients;
    this.trading = operator.trading();
    this.narrator = narrator;
    this.attended = driver.stage();
  }

  /**
   * Returns whether no operation has failed, and all nodes have worked in the calm period, which
   * {@code calm} begins.
   */
  public boolean runOperations(Runnable calm) {
    try (trading) {
      for (int number = 1; number <= run.scenario().operations().size(); number++) {
        Event.OperationEnded ended = runOperation(number);
        driver.record(ended);
        if (ended.failure().isPresent()) {
          return false;
        }
      }
    }
    run.loop().execute(calm);
    return runCatchingOutcome(0, this::awaitWorkingWithoutAlarms).failure().isEmpty();
  }

  /**
   * Gives critical conditions the time to end. Where time is virtual, they also get some to begin.
   */
  private void awaitWorkingWithoutAlarms() {
    driver.awaitNewBlocksOn(driver.stage().running());
    if (Simulation.isActive()) {
      clients.setAlphaTransfersPaused(true);
      Waiting.until(ALARM_DELAY, ALARM_POLL, driver::hasAlarm);
    }
    Waiting.until(Liveness.PATIENCE.plus(ALARM_DELAY), ALARM_POLL, () -> !driver.hasAlarm());
    Stage now = driver.stage();
    now.running().stream()
        .filter(
            node ->
                run.scenario().hasSiblings(node)
                    && driver.isMember(node)
                    && driver.hasQuorumWithout(now.pairOf(node), ""))
        .flatMap(node -> driver.machines(node).stream())
        .forEach(this::checkClusterIsWhole);
  }

  private void checkClusterIsWhole(NodeHome machine) {
    Supplier<Terminal.Outcome> status = () -> driver.type(machine, "cluster status");
    if (scene.callOnHistoryThread(() -> run.facts().liveness().owesProgress(machine.name()))) {
      boolean isWhole =
          Waiting.until(
              Liveness.PATIENCE,
              ALARM_POLL,
              () ->
                  machine
                          .member()
                          .status()
                          .flatMap(StatusJson::cluster)
                          .filter(
                              health ->
                                  health.machines().stream()
                                          .filter(one -> one.state().equals("ready"))
                                          .count()
                                      == run.scenario().deployment().machines())
                          .isPresent()
                      && status.get().exitCode() == ExitCode.DONE);
      operator.check(
          machine.name(),
          "cluster.whole",
          isWhole,
          isWhole
              ? ""
              : "it does not see all its machines ready: "
                  + status.get().out().strip().replaceAll("\\s+", " "));
    }
  }

  /** Only a {@link MissionFailed} of a command or a wait can be a node's fault. */
  private Event.OperationEnded runCatchingOutcome(int number, Runnable work) {
    OperationOutcome outcome = OperationOutcome.DONE;
    String reason = "";
    try {
      work.run();
    } catch (RuntimeException e) {
      if (e instanceof CancellationException || cancelled) {
        throw new CancellationException();
      }
      outcome =
          switch (e) {
            case NotDone end -> end.outcome();
            case MissionFailed.InShell shell -> OperationOutcome.MISTAKEN;
            case MissionFailed failed -> OperationOutcome.FAILED;
            default -> OperationOutcome.MISTAKEN;
          };
      reason =
          e instanceof NotDone || e instanceof MissionFailed
              ? String.valueOf(e.getMessage())
              : e + " at " + Stream.of(e.getStackTrace()).limit(TRACE_FRAMES).toList();
      run.reportProgress(outcome.label() + ": " + reason);
    }
    return new Event.OperationEnded(
        number, outcome, reason, driver.lastAwaitedNode(), governance.takeLastProposalId());
  }

  /** Call this before interrupting the scenario, so that an interrupted command is not blamed. */
  public void markCancelled() {
    cancelled = true;
  }

  /** Whatever the chains have decided, the nodes must work afterwards. */
  private Event.OperationEnded runOperation(int number) {
    OperationCall operation = run.scenario().operations().get(number - 1);
    Event.OperationEnded ended =
        runCatchingOutcome(number, () -> announceAndPerform(operation, number));
    if (ended.failure().isPresent()) {
      return ended;
    }
    Event.OperationEnded checked = runCatchingOutcome(number, () -> repairAndAwaitNodes(operation));
    return checked.failure().isPresent() ? checked : ended;
  }

  private void announceAndPerform(OperationCall operation, int number) {
    if (number == 1) {
      driver.stage().running().forEach(node -> operator.maintenance(node).saveKeysAndStart());
      driver.awaitNewBlocksOn(driver.stage().running());
    }
    narrator.beforeOperation(operation, scene);
    run.reportProgress(
        number + "/" + run.scenario().operations().size() + " " + operation.describe());
    run.terminal().comment(operation.describe());
    Optional<String> obstacle = operation.findObstacle(driver.stage());
    driver.record(new Event.OperationStarted(number));
    if (obstacle.isPresent()) {
      throw new NotDone(OperationOutcome.SKIPPED, obstacle.get());
    }
    if (needsNewBlocks(operation)) {
      driver.runOrStallWithoutQuorum(driver.stage().pair(), () -> operator.perform(number));
    } else {
      operator.perform(number);
    }
  }

  /** Without a running quorum, such an operation ends as stalled after a short try. */
  private static boolean needsNewBlocks(OperationCall operation) {
    return operation.change().isPresent()
        || operation.upgrade().isPresent()
        || operation.is("activate", "set-parameters", "wait", "pay", "exchange", "settle");
  }

  /** An upgrade may activate or fail during any operation. */
  private void repairAndAwaitNodes(OperationCall operation) {
    driver.awaitClustersRecovered();
    governance.awaitLeftoversAndSaveKeys();
    Stage before = attended;
    attended = driver.stage();
    if (attended.pair() != before.pair()) {
      attended.signing().stream()
          .filter(before.signing()::contains)
          .forEach(
              node ->
                  operator
                      .maintenance(node)
                      .recoverSigningIfDisabledOnTarget(
                          before.pair(),
                          attended.pair(),
                          before.committee().members().size() == 1));
    }
    new Sentries(run).replaceForMainnetHandover(driver);
    new Sentries(run).reconfigureToStayOrFollow(driver);
    if (!operation.runsUntilSettle() && !operation.is("backup", "propose", "settle")) {
      driver.awaitNewBlocksOn(
          driver.stage().running().stream()
              .filter(node -> !trading.isLagging(node))
              .filter(
                  node ->
                      operation.node().isEmpty()
                          || attended.pair() != before.pair()
                          || operation.node().equals(node)
                          || operation.newcomers().contains(node))
              .toList());
    }
    new Sentries(run).recordLinks(driver);
    driver.awaitClustersRecovered(); // a late step of an upgrade may have started one
    narrator.afterOperation(operation, scene);
  }
}
