package org.alphadelta.chaos.nodes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.fault.Machine;
import org.alphadelta.chaos.fault.Machines;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.StopCause;
import org.alphadelta.chaos.nodes.agent.NodeAgent;
import org.alphadelta.chaos.nodes.agent.Signal;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Etcd;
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
  private static final String IO_ERROR = "Input/output error";

  /** A Byzantine node is started again after this many exits that nothing explains. */
  private static final int MAX_BYZANTINE_CRASHES = 3;

  private final RunContext run;
  private final NodeLauncher launcher;
  private final Services services;
  private final PowerCuts power;

  /** The faults that are on. */
  private final Map<Rule, Occurrence> faults = new LinkedHashMap<>();

  private final Map<String, SupervisedNode> nodes = new LinkedHashMap<>();
  private final Map<String, Integer> crashes = new HashMap<>();

  /**
   * For each node, the number of the last start during which its disk has refused or held back a
   * call.
   */
  private final Map<String, Integer> troubledStart = new HashMap<>();

  /** The nodes whose disk is damaged or rolled back, and has not been repaired. */
  private final Set<String> damaged = new HashSet<>();

  private boolean over;

  public Nodes(RunContext run, NodeLauncher launcher, Services services) {
    this.services = services;
    this.run = run;
    this.launcher = launcher;
    this.power = new PowerCuts(run, this::get, services);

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

  boolean isResponsive(String machine) {
    SupervisedNode node = get(machine);
    return node.isUp()
        && !node.isFrozen()
        && occurrencesOn(node).stream().noneMatch(one -> one.isHanging);
  }

  public List<SupervisedNode> all() {
    return List.copyOf(nodes.values());
  }

  /** Returns the host faults that are on for a node. */
  public List<Rule> activeFaultsOf(SupervisedNode node) {
    return occurrencesOn(node).stream().map(one -> one.rule).toList();
  }

  /** Leaves out the power cuts, and the faults that have struck their one sync. */
  private List<Occurrence> occurrencesOn(SupervisedNode node) {
    return faults.values().stream()
        .filter(one -> !one.isOver && !one.fault.has(Trait.CUTS_POWER))
        .filter(one -> one.rule.node().equals(Optional.of(node.home().name())))
        .toList();
  }

  public boolean isGone(SupervisedNode node) {
    return node.isHeldDownBy(GONE);
  }

  /** Keeps all nodes from starting again, and ignores the faults that start or end from now on. */
  public void disableFaultsAndRestarts() {
    over = true;

    power.cancelWaitingCuts();

    all().forEach(node -> node.addStartHold(GONE));
  }

  private void onEvent(Event event) {
    if (event instanceof Event.NodeStarted(String name)) {
      get(name)
          .simulatedProcess()
          .ifPresent(
              process -> {
                process.setSyncListener(
                    file -> {
                      for (Occurrence one : occurrencesOn(get(name))) {
                        one.onSync(process, file);
                      }
                    });
                process.setSyncsHanging(
                    file ->
                        occurrencesOn(get(name)).stream().anyMatch(one -> one.tryHangSync(file)));
                process.setAllFileAccessHanging(
                    () ->
                        !faults.isEmpty()
                            && occurrencesOn(get(name)).stream()
                                .anyMatch(Occurrence::tryHangAccess));
              });
    }
    if (event instanceof Event.RuleFired fired
        && run.scenario().faults().stream()
            .anyMatch(
                rule -> rule.id().equals(fired.rule()) && HostFault.has(rule, Trait.BREAKS_DISK))) {
      troubledStart.put(fired.node(), get(fired.node()).startCount());
    }
  }

  @Override
  public void inject(HostFault fault, Rule rule, Draws draws) {
    if (!over) {
      Occurrence occurrence = new Occurrence(fault, rule, draws);
      faults.put(rule, occurrence);
      fault.strike(occurrence, rule);
    }
  }

  @Override
  public void lift(HostFault fault, Rule rule) {
    if (!over) {
      Optional.ofNullable(faults.remove(rule)).ifPresent(Occurrence::end);
    }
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
    List<Occurrence> causes =
        occurrencesOn(node).stream()
            .filter(
                one -> one.isHanging || (one.fault.has(Trait.BREAKS_DISK) && one.syncsLeft == 0))
            .toList();
    if (!causes.isEmpty() || troubledStart.getOrDefault(name, 0) == node.startCount()) {
      causes.forEach(one -> node.addStartHold(one.rule.id()));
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

  /**
   * One occurrence of a fault, from its injection to its end. A simulated node asks it about syncs
   * on a thread of its own. That is safe, because the simulator runs one thread at a time.
   */
  private final class Occurrence implements Machine.Whole {
    private final HostFault fault;
    private final Rule rule;
    private final Draws draws;
    private final List<Runnable> endings = new ArrayList<>();
    private long syncsLeft;
    private boolean failsSync;
    private Optional<Path> hungFolder = Optional.empty();
    private boolean hangsEveryAccess;

    /** Whether the hung disk has held a call back. */
    private boolean isHanging;

    private boolean isOver;

    Occurrence(HostFault fault, Rule rule, Draws draws) {
      this.fault = fault;
      this.rule = rule;
      this.draws = draws;
    }

    private SupervisedNode node() {
      return get(rule.node().orElseThrow());
    }

    private String host() {
      return node().home().name();
    }

    private String validator() {
      return run.scenario().nodeOf(host());
    }

    private SignerHost signer() {
      return services.signer(validator()).orElseThrow();
    }

    private ClusterEtcd etcd() {
      return services.etcd(validator()).orElseThrow();
    }

    void end() {
      isOver = true;
      if (isHanging) {
        troubledStart.put(node().home().name(), node().startCount());
      }
      endings.forEach(Runnable::run);
      if (!fault.has(Trait.CUTS_POWER)) {
        node().thaw(rule.id());
        node().releaseStartHold(rule.id());
      }
    }

    private void record(String action) {
      recordFired(run, rule, action);
    }

    /** A fault misses its operation if the operators do not run its node at that time. */
    private void recordUnlessNodeOff(String action) {
      if (rule.during().isEmpty()
          || Stream.of(UNBORN, OperatorDriver.OPERATOR).noneMatch(node()::isHeldDownBy)) {
        record(action);
      }
    }

    private void recordDamage(String action) {
      damaged.add(node().home().name());
      record(action);
      run.record(new Event.DiskDamaged(node().home().name()));
    }

    @Override
    public void kill() {
      if (fault.has(Trait.ON_SIGNER)) {
        services.runInBackground(() -> signer().killAndHoldDown(host(), rule.id()));
        record("kills the signer");
        endings.add(() -> services.runInBackground(() -> signer().release(host(), rule.id())));
      } else {
        node().addStartHold(rule.id());
        node().kill();
        recordUnlessNodeOff("kills the process");
      }
    }

    @Override
    public void shutDown() {
      node().addStartHold(rule.id());
      node().stop();
      recordUnlessNodeOff("stops the process");
    }

    @Override
    public void freeze() {
      node().freeze(rule.id());
      recordUnlessNodeOff("freezes the process");
    }

    @Override
    public void suspend() {
      node().suspend(rule.id());
      recordUnlessNodeOff("suspends the machine");
    }

    @Override
    public void killEvery(Duration interval) {
      if (!isOver && !isGone(node())) {
        if (node().isRunning()) {
          node().kill();
          record("kills the process");
        }
        run.loop().schedule(Math.max(1, interval.toMillis()), () -> killEvery(interval));
      }
    }

    @Override
    public void cutPower() {
      power.inject(fault, rule, draws);
      endings.add(() -> power.lift(fault, rule));
    }

    @Override
    public void cutLinkToSigner() {
      services.runInBackground(() -> signer().cutLink(node().home()));
      record("cuts the link to the signer");
      endings.add(() -> services.runInBackground(() -> signer().reconnect(node().home())));
    }

    @Override
    public void cutClusterLinks() {
      NodeHome machine = node().home();
      ClusterPorts ports = services.clusterPorts(run.scenario().nodeOf(machine.name()));
      ports.setCutOff(machine, true);
      record("cuts the links to the other machines");
      endings.add(() -> ports.setCutOff(machine, false));
    }

    @Override
    public void cutPeerLinks() {
      node().setCutOffFromPeers(true);
      record("cuts the links to the peers");
      endings.add(() -> node().setCutOffFromPeers(false));
    }

    @Override
    public void killHost() {
      kill();
      strikeServices(
          () -> {
            etcd().killAndHoldDown(host(), rule.id());
            services.signer(validator()).ifPresent(own -> own.killAndHoldDown(host(), rule.id()));
          },
          () -> {
            etcd().release(rule.id());
            services.signer(validator()).ifPresent(own -> own.release(host(), rule.id()));
          });
    }

    @Override
    public void freezeHost() {
      freeze();
      strikeServices(() -> setHostFrozen(true), () -> setHostFrozen(false));
    }

    private void setHostFrozen(boolean frozen) {
      etcd().setFrozen(host(), frozen);
      services.signer(validator()).ifPresent(own -> own.setFrozen(host(), frozen));
    }

    @Override
    public void killEtcd() {
      strikeServices(() -> etcd().killAllAndHoldDown(rule.id()), () -> etcd().release(rule.id()));
      record("kills etcd");
    }

    @Override
    public void delayEtcdSyncs(Duration by) {
      strikeServices(
          () -> etcd().delaySyncs(host(), by), () -> etcd().delaySyncs(host(), Duration.ZERO));
      record("holds back the syncs of a member of etcd");
    }

    @Override
    public void hangEtcdDisk() {
      delayEtcdSyncs(Etcd.HUNG);
    }

    private void strikeServices(Runnable start, Runnable end) {
      services.runInBackground(start);
      endings.add(() -> services.runInBackground(end));
    }

    @Override
    public void delayEtcd(Duration by) {
      endings.add(etcd().simulated().delayCalls(by));
      record("delays the calls to etcd");
    }

    @Override
    public void loseEtcdAnswers() {
      endings.add(etcd().simulated().loseAnswers(draws.state()));
      record("loses answers of etcd");
    }

    @Override
    public void holdEtcdWrites() {
      endings.add(etcd().simulated().holdWrites(draws.state()));
      record("holds back writes to etcd");
    }

    @Override
    public void killAndEraseDisk() {
      SupervisedNode node = node();
      node.addStartHold(rule.id());
      node.kill();
      recordUnlessNodeOff("kills the process, and wipes its disk");
      node.runWhenDown(
          () -> {
            services.killArchive(node.home().name());
            disk(node).deleteData();
            run.homes().markRebuilt(node.home());
            run.loop().execute(node.record()::onRebuilt);
          });
    }

    @Override
    public void shiftClock(Duration by) {
      injectInProcess(new Signal.ShiftClock(rule.id(), by.toMillis()));
    }

    @Override
    public void fillDisk() {
      injectInProcess(
          new Signal.FailDisk(rule.id(), List.of(DiskCall.WRITE), "No space left on device"));
    }

    @Override
    public void failDisk(List<DiskCall> calls) {
      injectInProcess(new Signal.FailDisk(rule.id(), calls, IO_ERROR));
    }

    @Override
    public void delaySyncs(Duration by) {
      injectInProcess(new Signal.DelaySyncs(rule.id(), by.toMillis()));
    }

    @Override
    public void tearWrite() {
      injectInProcess(new Signal.TearWrite(rule.id()));
    }

    private void injectInProcess(Signal effect) {
      NodeAgent agent = launcher.agent(node().home().name()).orElseThrow();
      agent.inject(rule.id(), effect);
      endings.add(() -> agent.lift(rule.id()));
    }

    @Override
    public void killAtSync(long nth) {
      syncsLeft = Math.max(1, nth);
    }

    @Override
    public void failSync(long nth) {
      syncsLeft = Math.max(1, nth);
      failsSync = true;
    }

    void onSync(SimulatedProcess process, Path file) throws IOException {
      if (over || syncsLeft == 0 || --syncsLeft > 0) {
        return;
      }
      isOver = true;
      if (failsSync) {
        run.loop().execute(() -> record("fails to sync " + file.getFileName()));
        throw new IOException(IO_ERROR);
      }
      run.loop()
          .execute(
              () -> {
                node().kill();
                record("kills the process at a sync of " + file.getFileName());
              });
      process.pause(true);
    }

    @Override
    public void hangDisk(String directory, boolean everyAccess) {
      hungFolder = Optional.of(node().home().path().resolve(directory).normalize());
      hangsEveryAccess = everyAccess;
    }

    boolean tryHangSync(Path file) {
      return hungFolder.filter(file.normalize()::startsWith).isPresent()
          && tryHang(() -> "a sync of " + run.computers().stableFileName(file));
    }

    boolean tryHangAccess() {
      return hangsEveryAccess && tryHang(() -> "every access to the disk");
    }

    private boolean tryHang(Supplier<String> call) {
      if (!over && !isHanging) {
        isHanging = true;
        run.loop().execute(() -> record("holds back " + call.get()));
      }
      return !over;
    }

    @Override
    public void killAndFlipBit() {
      SupervisedNode node = node();
      ChainName chain = ChainName.of(node.record().newestPair(), ChainKind.ALPHA);
      node.addStartHold(rule.id());
      node.kill();
      node.runWhenDown(
          () -> {
            if (disk(node).flipSigningStateBit(rule.window().chain().orElse(chain), draws)) {
              run.loop().execute(() -> recordDamage("flips a bit in the signing state"));
            }
          });
    }

    @Override
    public void copyDiskAndRestoreAtEnd() {
      SupervisedNode node = node();
      String copying = "copying for " + rule.id();
      Path folder =
          run.homes().scratchDirectory("image " + run.loop().nowMillis() + " " + faults.size());
      CompletableFuture<Path> image = new CompletableFuture<>();
      node.freeze(copying);
      run.loop()
          .runInBackground(
              "image of " + node.home().name(),
              () -> {
                disk(node).copyHomeTo(folder);
                image.complete(folder);
                run.loop().execute(() -> node.thaw(copying));
              });
      endings.add(() -> restoreDisk(image));
    }

    private void restoreDisk(CompletableFuture<Path> image) {
      SupervisedNode node = node();
      node.kill();
      node.runWhenDown(
          () -> {
            disk(node).restoreHomeFrom(image.join());
            run.loop().execute(() -> recordDamage("restores an old copy of the disk"));
          });
    }
  }
}
