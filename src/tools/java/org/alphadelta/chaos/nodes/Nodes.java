package org.alphadelta.chaos.nodes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.Machines;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.StopCause;
import org.alphadelta.chaos.nodes.agent.NodeAgent;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.HostFault;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.simulator.SimulatedProcess;

/**
 * All nodes of a real run, and the faults of their machines. It also does what a service manager
 * and an operator would do when a node stops.
 */
public final class Nodes implements Machines {
  /** The id of the rule through which the operation {@code fail-over} injects its fault. */
  public static final String FAIL_OVER_RULE_ID = "(fail-over)";

  /** The hold on a node that has not had its first start yet. */
  public static final String UNBORN = "(unborn)";

  /** The hold on a node that will not start again. */
  private static final String GONE = "(gone)";

  /** Higher exit codes come from signals. Ctrl-C in a terminal also reaches the nodes. */
  private static final int SIGNALLED = 128;

  private static final String REPAIR = "(repair)";
  private static final Duration STORM_EVERY = Duration.ofSeconds(2);

  /** A Byzantine node is started again after this many exits that nothing explains. */
  private static final int MAX_BYZANTINE_CRASHES = 3;

  private final RunContext run;
  private final NodeLauncher launcher;
  private final Services services;
  private final PowerCuts power;
  private final ClusterFaults clusters;

  /** Each fault that is on, and the same fault with the machine that it has chosen. */
  private final Map<Rule, Rule> aimed = new LinkedHashMap<>();

  /** The hung disks that have held a call back. */
  private final Set<Rule> hanging = new HashSet<>();

  private final Map<String, SupervisedNode> nodes = new LinkedHashMap<>();
  private final Map<Rule, HostFault> active = new LinkedHashMap<>();
  private final Map<Rule, CompletableFuture<Path>> images = new HashMap<>();
  private final Map<String, Integer> crashes = new HashMap<>();

  /**
   * For each node, the number of the last start during which its disk has refused or held back a
   * call.
   */
  private final Map<String, Integer> troubledStart = new HashMap<>();

  /** The nodes whose disk is damaged or rolled back, and has not been repaired. */
  private final Set<String> damaged = new HashSet<>();

  /** For each fault that waits for a sync, the number of syncs until it strikes. */
  private final Map<Rule, Long> syncsLeft = new LinkedHashMap<>();

  private boolean over;

  public Nodes(RunContext run, NodeLauncher launcher, Services services) {
    this.services = services;
    this.run = run;
    this.launcher = launcher;
    this.power = new PowerCuts(run, this::get, services);
    this.clusters = new ClusterFaults(run, this::get, services);
    for (NodeHome home : run.homes().nodes()) {
      SupervisedNode node = new SupervisedNode(run, home, launcher, this::onUnexpectedExit);
      node.addStartHold(UNBORN);
      nodes.put(home.name(), node);
    }
    run.subscribe(this::onEvent);
  }

  public SupervisedNode get(String name) {
    return Optional.ofNullable(nodes.get(name)).orElseThrow();
  }

  public ClusterFaults clusters() {
    return clusters;
  }

  boolean isResponsive(String machine) {
    SupervisedNode node = get(machine);
    return node.isUp()
        && !node.isFrozen()
        && activeFaultsOf(node).stream().noneMatch(hanging::contains);
  }

  /**
   * Returns whether a cluster still suffers from a timed fault of the operations up to this one.
   */
  boolean hasActiveClusterFault(int operation) {
    return clusters.hasBackgroundWork()
        || aimed.keySet().stream()
            .anyMatch(
                rule ->
                    rule.duration().isPresent()
                        && rule.at().filter(Trigger::repeats).isEmpty()
                        && rule.during().orElse(Span.ALL).last() <= operation
                        && rule.node().filter(run.scenario()::isInCluster).isPresent());
  }

  public List<SupervisedNode> all() {
    return List.copyOf(nodes.values());
  }

  /** Returns the host faults that are on for a node. */
  public List<Rule> activeFaultsOf(SupervisedNode node) {
    return active.keySet().stream()
        .filter(rule -> rule.node().equals(Optional.of(node.home().name())))
        .toList();
  }

  public boolean isGone(SupervisedNode node) {
    return node.isHeldDownBy(GONE);
  }

  /** Keeps all nodes from starting again, and ignores the faults that start or end from now on. */
  public void disableFaultsAndRestarts() {
    over = true;
    syncsLeft.clear();
    power.cancelWaitingCuts();
    clusters.endAllFaults();
    all().forEach(node -> node.addStartHold(GONE));
  }

  private void onEvent(Event event) {
    if (event instanceof Event.NodeStarted(String name)) {
      get(name)
          .simulatedProcess()
          .ifPresent(
              process -> {
                process.setSyncListener(file -> injectSyncFaultIfDue(get(name), process, file));
                process.setSyncsHanging(file -> tryHangSync(get(name), file));
                process.setAllFileAccessHanging(
                    () -> !active.isEmpty() && tryHangAccess(get(name)));
              });
    }
    if (event instanceof Event.RuleFired fired
        && run.scenario().faults().stream()
            .anyMatch(rule -> rule.id().equals(fired.rule()) && breaksDisk(rule))) {
      troubledStart.put(fired.node(), get(fired.node()).startCount());
    }
  }

  private static boolean breaksDisk(Rule rule) {
    return HostFault.of(rule).filter(HostFault::breaksDisk).isPresent();
  }

  @Override
  public void inject(HostFault fault, Rule rule, Draws draws) {
    if (!over) {
      clusters
          .chooseTargetMachine(fault, rule, draws)
          .ifPresent(own -> injectOnChosenMachine(fault, rule, own, draws));
    }
  }

  /** Starts a fault on the machine that {@code rule} names. {@link #lift} takes {@code given}. */
  void injectOnChosenMachine(HostFault fault, Rule given, Rule rule, Draws draws) {
    aimed.put(given, rule);
    if (fault.cutsPower()) {
      power.inject(fault, rule, draws);
      return;
    }
    SupervisedNode node = get(rule.node().orElseThrow());
    active.put(rule, fault);
    switch (fault) {
      case POWER_LOSS,
          POWER_LOSS_AT_SYNC,
          SIGNER_POWER_LOSS_AT_SYNC,
          COMMAND_POWER_LOSS,
          TOTAL_POWER_LOSS,
          STANDBY_POWER_LOSS,
          LOST_DISK,
          SIGNER_POWER_LOSS ->
          throw new IllegalStateException(fault.label() + " is no fault of a process");
      case KILL -> {
        node.addStartHold(rule.id());
        node.kill();
        recordFiredUnlessNodeOff(node, rule, "kills the process");
      }
      case SHUTDOWN -> {
        node.addStartHold(rule.id());
        node.stop();
        recordFiredUnlessNodeOff(node, rule, "stops the process");
      }
      case SUSPEND -> {
        node.suspend(rule.id());
        recordFiredUnlessNodeOff(node, rule, "suspends the machine");
      }
      case PAUSE -> {
        node.freeze(rule.id());
        recordFiredUnlessNodeOff(node, rule, "freezes the process");
      }
      case SIGNER_KILL -> {
        services.runInBackground(
            () -> services.signer(node.home().name()).orElseThrow().killAndHoldDown(rule.id()));
        recordRuleFired(rule, "kills the signer");
      }
      case SIGNER_CUT -> {
        services.runInBackground(services.signer(node.home().name()).orElseThrow()::cutLinks);
        recordRuleFired(rule, "cuts the link to the signer");
      }
      case DATABASE_RESTART,
          DATABASE_KILL,
          DATABASE_ROLLBACK,
          DATABASE_RESTORE,
          DATABASE_FAILOVER,
          DISK_SNAPSHOT,
          HOLDER_AND_PRIMARY,
          STANDBY_LOST,
          TWO_PRIMARIES,
          POOLER,
          SECOND_START,
          CLOCK,
          SMALL_DISK,
          DATABASE_WRITE_ERROR,
          DATABASE_CLOCK_JUMP,
          DATABASE_CUT,
          MACHINES_CUT,
          PEERS_CUT,
          SEAT_MOVE ->
          clusters.inject(fault, rule, draws);
      case HUNG_DISK -> {} // each access asks for the active faults

      case KILL_AT_SYNC, FAIL_AT_SYNC ->
          syncsLeft.put(rule, rule.arguments().number("sync").orElse(1));
      case RESTART_STORM -> killRepeatedly(rule, node);
      case FLIPPED_BIT -> killAndFlipSigningBit(rule, node, draws);
      case RESTORED_DISK -> copyDisk(rule, node);
      case CLOCK_JUMP, FULL_DISK, IO_ERROR, FAILED_FSYNC, SLOW_FSYNC, TORN_WRITE ->
          launcher.agent(node.home().name()).orElseThrow().inject(fault, rule);
    }
  }

  @Override
  public void lift(HostFault fault, Rule given) {
    Rule rule = aimed.remove(given);
    if (over || rule == null) {
      return;
    }
    if (fault.cutsPower()) {
      power.lift(fault, rule);
      return;
    }
    SupervisedNode node = get(rule.node().orElseThrow());
    active.remove(rule);
    syncsLeft.remove(rule);
    if (hanging.remove(rule)) {
      troubledStart.put(node.home().name(), node.startCount());
    }
    if (fault.needsCluster()) {
      clusters.lift(fault, rule);
    } else if (NodeAgent.FAULTS.contains(fault)) {
      launcher.agent(node.home().name()).orElseThrow().lift(fault, rule);
    } else if (fault == HostFault.RESTORED_DISK) {
      restoreDisk(rule, node);
    } else if (fault == HostFault.SIGNER_CUT) {
      services.runInBackground(services.signer(node.home().name()).orElseThrow()::reconnect);
    } else if (fault == HostFault.SIGNER_KILL) {
      services.runInBackground(
          () -> services.signer(node.home().name()).orElseThrow().release(rule.id()));
    }
    node.thaw(rule.id());
    node.releaseStartHold(rule.id());
  }

  /** A fault misses its operation if the operators do not run its node at that time. */
  private void recordFiredUnlessNodeOff(SupervisedNode node, Rule rule, String action) {
    if (rule.during().isEmpty()
        || Stream.of(UNBORN, OperatorDriver.OPERATOR).noneMatch(node::isHeldDownBy)) {
      recordRuleFired(rule, action);
    }
  }

  private void recordRuleFired(Rule rule, String action) {
    recordFired(run, rule, action);
  }

  /**
   * The fault of a {@code fail-over} is no rule of the scenario. Its operation is in the history.
   */
  static void recordFired(RunContext run, Rule rule, String action) {
    if (!rule.id().equals(FAIL_OVER_RULE_ID)) {
      run.record(
          new Event.RuleFired(rule.id(), rule.node().orElseThrow(), action, Optional.empty()));
    }
  }

  /**
   * Runs on a thread of the node. That is safe, because the simulator runs one thread at a time.
   */
  private void injectSyncFaultIfDue(SupervisedNode node, SimulatedProcess process, Path file)
      throws IOException {
    for (Rule rule : activeFaultsOf(node)) {
      if (syncsLeft.containsKey(rule) && syncsLeft.merge(rule, -1L, Long::sum) <= 0) {
        syncsLeft.remove(rule);
        if (active.remove(rule) == HostFault.FAIL_AT_SYNC) {
          run.loop().execute(() -> recordRuleFired(rule, "fails to sync " + file.getFileName()));
          throw new IOException("Input/output error");
        }
        run.loop()
            .execute(
                () -> {
                  node.kill();
                  recordRuleFired(rule, "kills the process at a sync of " + file.getFileName());
                });
        process.pause(true);
      }
    }
  }

  /** Runs on a thread of the node, like {@link #injectSyncFaultIfDue}. */
  private boolean tryHangSync(SupervisedNode node, Path file) {
    for (Rule rule : activeFaultsOf(node)) {
      if (!over
          && active.get(rule) == HostFault.HUNG_DISK
          && file.normalize()
              .startsWith(
                  node.home()
                      .path()
                      .resolve(rule.arguments().text("directory").orElse(""))
                      .normalize())) {
        if (hanging.add(rule)) {
          run.loop()
              .execute(
                  () ->
                      recordRuleFired(
                          rule, "holds back a sync of " + run.computers().stableFileName(file)));
        }
        return true;
      }
    }
    return false;
  }

  /** Runs on a thread of the node, like {@link #injectSyncFaultIfDue}. */
  private boolean tryHangAccess(SupervisedNode node) {
    for (Rule rule : activeFaultsOf(node)) {
      if (!over && rule.arguments().flag("every-access")) {
        if (hanging.add(rule)) {
          run.loop().execute(() -> recordRuleFired(rule, "holds back every access to the disk"));
        }
        return true;
      }
    }
    return false;
  }

  private void killRepeatedly(Rule rule, SupervisedNode node) {
    if (active.containsKey(rule) && !isGone(node)) {
      if (node.isRunning()) {
        node.kill();
        recordRuleFired(rule, "kills the process");
      }
      Duration every = rule.arguments().duration("every").orElse(STORM_EVERY);
      run.loop().schedule(Math.max(1, every.toMillis()), () -> killRepeatedly(rule, node));
    }
  }

  private void killAndFlipSigningBit(Rule rule, SupervisedNode node, Draws draws) {
    ChainName chain = ChainName.of(node.record().newestPair(), ChainKind.ALPHA);
    node.addStartHold(rule.id());
    node.kill();
    node.runWhenDown(
        () -> {
          if (disk(node).flipSigningStateBit(rule.window().chain().orElse(chain), draws)) {
            run.loop().execute(() -> recordDamage(rule, "flips a bit in the signing state"));
          }
        });
  }

  private void copyDisk(Rule rule, SupervisedNode node) {
    String copying = "copying for " + rule.id();
    Path folder =
        run.homes().scratchDirectory("image " + run.loop().nowMillis() + " " + images.size());
    CompletableFuture<Path> image = new CompletableFuture<>();
    images.put(rule, image);
    node.freeze(copying);
    run.loop()
        .runInBackground(
            "image of " + node.home().name(),
            () -> {
              disk(node).copyHomeTo(folder);
              image.complete(folder);
              run.loop().execute(() -> node.thaw(copying));
            });
  }

  private void restoreDisk(Rule rule, SupervisedNode node) {
    CompletableFuture<Path> image = Optional.ofNullable(images.remove(rule)).orElseThrow();
    node.kill();
    node.runWhenDown(
        () -> {
          disk(node).restoreHomeFrom(image.join());
          run.loop().execute(() -> recordDamage(rule, "restores an old copy of the disk"));
        });
  }

  private void recordDamage(Rule rule, String action) {
    String name = rule.node().orElseThrow();
    damaged.add(name);
    recordRuleFired(rule, action);
    run.record(new Event.DiskDamaged(name));
  }

  /**
   * Says what the run had done to a process that has exited by itself, and decides whether it
   * starts again. Whether the node was right to exit is for {@code chaos/check/node/NoCrash} to
   * judge.
   */
  private StopCause onUnexpectedExit(SupervisedNode node, int exitCode) {
    if (exitCode == ExitCode.OTHER_BUILD
        && run.scenario().hasOperations()
        && node.home().requiredBuildNetwork() == NetworkId.MAINNET) {
      return StopCause.PLANNED;
    }
    if (over && (exitCode == ExitCode.DONE || exitCode > SIGNALLED)) {
      return StopCause.PLANNED;
    }
    String name = node.home().name();
    List<Rule> faults =
        activeFaultsOf(node).stream()
            .filter(rule -> breaksDisk(rule) || hanging.contains(rule))
            .filter(rule -> !syncsLeft.containsKey(rule))
            .toList();
    if (!faults.isEmpty() || troubledStart.getOrDefault(name, 0) == node.startCount()) {
      faults.forEach(rule -> node.addStartHold(rule.id()));
      return StopCause.DISK_FAULT;
    }
    if (exitCode == ExitCode.SAFETY_STOP && damaged.contains(name)) {
      recoverSigningStateAndRestart(node);
      return StopCause.DISK_FAULT;
    }
    if (!node.home().node().byzantine()
        || crashes.merge(name, 1, Integer::sum) > MAX_BYZANTINE_CRASHES) {
      node.addStartHold(GONE);
    }
    return StopCause.CRASHED;
  }

  /** Follows the runbook after a safety stop. The node stays down if the runbook cannot help. */
  private void recoverSigningStateAndRestart(SupervisedNode node) {
    String name = node.home().name();
    List<NodeHome> others =
        all().stream()
            .filter(other -> other.isUp() && !other.home().node().byzantine())
            .map(SupervisedNode::home)
            .toList();
    damaged.remove(name);
    node.addStartHold(REPAIR);
    node.runWhenDown(
        () -> {
          Optional<String> refusal = disk(node).raiseWatermarks(others);
          run.loop()
              .execute(
                  () -> {
                    refusal.ifPresent(why -> node.addStartHold(GONE));
                    node.releaseStartHold(REPAIR);
                    run.reportProgress(
                        refusal
                            .map(why -> name + " stays down: " + why)
                            .orElse("the operator of " + name + " has raised its watermarks"));
                  });
        });
  }

  private DiskDamage disk(SupervisedNode node) {
    return new DiskDamage(run.homes(), node.home());
  }
}
