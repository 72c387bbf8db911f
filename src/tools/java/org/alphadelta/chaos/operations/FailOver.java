package org.alphadelta.chaos.operations;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.nodes.Cluster;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.Nodes;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.SettableClock;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.simulator.Simulation;

/**
 * Strikes a clustered validator with one {@link HostFault}, waits until it signs again, and lifts
 * the fault. {@link Nodes} injects it, as for a rule. This class knows only what to wait for.
 */
final class FailOver {

  private static final long BLOCKS = 3;

  /** A validator that signs nothing for this long is silent, even if the chains wait for it. */
  private static final long SILENCE_MILLIS = 15_000;

  private final Operator operator;
  private final RunContext run;
  private final OperatorDriver driver;
  private final String node;
  private final Cluster cluster;
  private final NodeHome holder;
  private final List<NodeHome> standbys;

  FailOver(Operator operator, String node) {
    this.operator = operator;
    this.run = operator.run();
    this.driver = operator.driver();
    this.node = node;
    this.cluster = driver.services().cluster(node);
    driver.await(
        "a machine of " + node + " to take the seat",
        () -> driver.machines(node).stream().anyMatch(Cluster::holdsSeat));
    this.holder = driver.seatHolder(node);
    this.standbys = driver.machines(node).stream().filter(one -> !one.equals(holder)).toList();
  }

  /** A kill may come at any time. All other faults begin and end with a complete Akka cluster. */
  void perform(OperationCall operation) {
    HostFault fault = HostFault.of(operation).orElseThrow();
    NodeHome standby = standbys.getFirst();
    Runnable settle = fault == HostFault.KILL ? () -> {} : this::awaitAllMachinesJoined;
    settle.run();
    switch (fault) {
      case KILL, SHUTDOWN, DATABASE_CUT, PEERS_CUT ->
          runWithFault(fault, holder, this::awaitTakeover);
      case PAUSE, SUSPEND ->
          freezeHolderUntilTakeover(
              fault, operation.arguments().duration("pause").orElse(Duration.ZERO));
      case SEAT_MOVE -> {
        // The operator repeats the command if the standby was not ready.
        runWithFault(fault, standby, () -> driver.moveSeatTo(standby));
        awaitTakeover();
      }
      case MACHINES_CUT -> isolateHolderUntilDropOut();
      case DATABASE_RESTART -> runWithFault(fault, holder, this::awaitSignatures);
      case DATABASE_ROLLBACK, DISK_SNAPSHOT -> {
        // The copy must lack signatures.
        runWithFault(
            fault,
            holder,
            Arguments.NONE.with(
                "by", new Arguments.Text(operation.arguments().text("by").orElse("snapshot"))),
            this::awaitSignatures);
        awaitSignatures();
      }
      case HOLDER_AND_PRIMARY -> loseHolderAndPrimary(standby);
      case STANDBY_LOST -> {
        runWithFault(fault, holder, this::awaitSilence);
        awaitSignatures();
      }
      case TWO_PRIMARIES -> {
        runWithFault(
            fault,
            standby,
            () -> {
              driver.machines(node).forEach(this::awaitWarningOfTwoPrimaries);
              awaitSilence();
            });
        awaitSignatures();
      }
      case POOLER ->
          runWithFault(
              fault,
              holder,
              () -> {
                awaitTakeover();
                // The public status does not say why the database is refused.
                driver.await(
                    holder.name() + " to refuse the pooler",
                    () -> run.readLog(holder.name()).contains("connection pooler"));
              });
      case CLOCK -> exerciseClockJumps(standby);
      case SMALL_DISK -> exerciseFullDisk(standby);
      case SECOND_START -> runWithFault(fault, holder, this::checkDuplicateMachineRefused);
      default -> throw new IllegalArgumentException(fault.label() + " is no fault of a fail-over");
    }
    settle.run();
  }

  private void runWithFault(HostFault fault, NodeHome machine, Runnable meanwhile) {
    runWithFault(fault, machine, Arguments.NONE, meanwhile);
  }

  /** Keeps a fault on for as long as {@code meanwhile} takes. */
  private void runWithFault(
      HostFault fault, NodeHome machine, Arguments arguments, Runnable meanwhile) {
    Rule rule =
        new Rule(
                Nodes.FAIL_OVER_RULE_ID,
                fault.label(),
                Optional.empty(),
                Window.EVERYWHERE,
                Optional.empty(),
                Optional.empty(),
                1,
                arguments)
            .withNode(machine.name());
    driver.inject(fault, rule);
    meanwhile.run();
    driver.lift(fault, rule);
  }

  private void freezeHolderUntilTakeover(HostFault fault, Duration least) {
    long wakeMillis = run.loop().nowMillis() + least.toMillis();
    runWithFault(
        fault,
        holder,
        () -> {
          awaitTakeover();
          Waiting.until(least, () -> run.loop().nowMillis() >= wakeMillis);
        });
  }

  /** Akka's split-brain resolver removes one side from the cluster. Signing goes on. */
  private void isolateHolderUntilDropOut() {
    long before = countDropOuts();
    long endMillis = run.loop().nowMillis() + SILENCE_MILLIS;
    // Simulated machines have no membership.
    BooleanSupplier hasDroppedOut =
        () -> Simulation.isActive() ? run.loop().nowMillis() > endMillis : countDropOuts() > before;
    runWithFault(
        HostFault.MACHINES_CUT,
        holder,
        () -> {
          driver.await("a machine of " + node + " to drop out", hasDroppedOut);
          awaitSignatures();
        });
  }

  private long countDropOuts() {
    return driver.machines(node).stream()
        .flatMap(one -> run.readLog(one.name()).lines())
        .filter(line -> line.contains("has dropped out of its cluster"))
        .count();
  }

  /** The holder stays down until another machine signs, so it cannot vouch for the database. */
  private void loseHolderAndPrimary(NodeHome survivor) {
    runWithFault(
        HostFault.HOLDER_AND_PRIMARY,
        holder,
        () -> {
          awaitSignatures();
          driver.actOnProcess(holder, one -> one.addStartHold(OperatorDriver.OPERATOR));
        });
    // A signer has every signature, so nothing needs to be recovered.
    if (!driver.stage().hasSigner(node)) {
      new Maintenance(run, driver, survivor).recoverSigningState();
    }
    awaitTakeover();
    driver.start(holder);
  }

  /**
   * Only a stopped machine can get another clock or disk. So a standby does, and then gets the
   * seat.
   */
  private void startAndTakeSeat(NodeHome machine) {
    driver.start(machine);
    driver.awaitNewBlocksOn(List.of(node));
    driver.moveSeatTo(machine);
    awaitSignatures();
  }

  private void exerciseClockJumps(NodeHome machine) {
    driver.stop(machine);
    run.processes().setVariables(machine.name(), Cluster.clock(machine).environment());
    startAndTakeSeat(machine);
    Runnable signWithNewTime =
        () -> {
          Waiting.until(SettableClock.LAG, () -> false);
          awaitSignatures();
        };
    for (int hours : List.of(1, -1)) {
      Arguments by = Arguments.NONE.with("by", new Arguments.Time(Duration.ofHours(hours)));
      runWithFault(HostFault.CLOCK, machine, by, signWithNewTime);
    }
    signWithNewTime.run();
    run.processes().setVariables(machine.name(), Map.of());
  }

  private void exerciseFullDisk(NodeHome machine) {
    driver.stop(machine);
    cluster.mountSmallDisk(machine);
    startAndTakeSeat(machine);
    runWithFault(
        HostFault.SMALL_DISK,
        machine,
        () -> {
          driver.signalAndAwaitExit(machine, any -> {}); // it must exit by itself
          awaitSignatures();
          cluster.unmountSmallDisk();
        });
    driver.start(machine);
  }

  private void checkDuplicateMachineRefused() {
    Process again = cluster.copiedHomeProcess().orElseThrow();
    String name = Cluster.copyName(holder);
    driver.await("the exit of " + name, () -> !again.isAlive());
    awaitSignatures();
    String words = Processes.readExitReason(run.logFile(name));
    operator.check(
        holder.name(),
        "cluster.second-start-refused",
        again.exitValue() == ExitCode.USAGE,
        "exit code " + again.exitValue() + ": " + words);
  }

  private void awaitTakeover() {
    driver.await(
        "another machine of " + node + " to take the seat",
        () -> standbys.stream().anyMatch(Cluster::holdsSeat));
    awaitSignatures();
  }

  private void awaitWarningOfTwoPrimaries(NodeHome machine) {
    driver.await(
        machine.name() + " to warn of two primaries",
        () -> machine.member().status().toString().contains("two database servers"));
  }

  private void awaitAllMachinesJoined() {
    List<NodeHome> all = driver.machines(node);
    driver.await(
        "the machines of " + node + " to form a cluster",
        () ->
            all.stream().allMatch(one -> one.member().status().isPresent())
                && cluster.database().joined() == all.size());
  }

  private ChainName alpha() {
    return ChainName.of(driver.pairOf(node), ChainKind.ALPHA);
  }

  private void awaitSignatures() {
    Map<ChainName, Long> due = Map.of(alpha(), driver.chains().height(alpha()) + BLOCKS);
    driver.await(
        node + " to sign",
        () ->
            !driver.isMember(node)
                || !driver.hasQuorumWithout(driver.pairOf(node), "")
                || driver.lastSignedHeight(alpha(), node) >= due.getOrDefault(alpha(), 1L));
  }

  private void awaitSilence() {
    Map<Long, Long> firstSeenMillis = new HashMap<>();
    driver.await(
        node + " to stop signing",
        () -> {
          long signed = driver.lastSignedHeight(alpha(), node);
          long now = run.loop().nowMillis();
          return driver.chains().height(alpha()) > signed + BLOCKS
              || now - firstSeenMillis.computeIfAbsent(signed, any -> now) > SILENCE_MILLIS;
        });
  }
}
