package org.alphadelta.chaos.nodes;

import com.google.common.collect.Comparators;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.StopCause;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.simulator.JournalCalls;
import org.alphadelta.harness.simulator.SimulatedProcess;
import org.alphadelta.harness.simulator.Simulation;
import org.alphadelta.operator.access.FailedSync;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Follows one node across its processes. It runs whenever nothing holds it down.
 *
 * <pre>
 * DOWN      -> PREPARING  nothing holds the node down; its disk is changed, if due, and read
 * PREPARING -> STARTING   the process is started (or back to DOWN, if it is held down again)
 * STARTING  -> UP         the node greets a peer or responds to a request
 * STARTING, UP -> DYING   the run kills or stops the process
 * STARTING, UP, DYING -> DOWN   the process has exited
 * </pre>
 */
public final class SupervisedNode {
  public static final Duration START_PATIENCE = Duration.ofMinutes(5);
  private static final Duration SIGNAL_DELAY = Duration.ofSeconds(5);

  /** The exit codes after SIGHUP, SIGINT and SIGTERM. */
  private static final Set<Integer> EXITS_BY_SIGNAL = Set.of(129, 130, 143);

  private enum State {
    DOWN,
    PREPARING,
    STARTING,
    UP,
    DYING
  }

  /** Explains an exit that the run has not ordered, and may hold the node down. */
  interface Coroner {
    StopCause onUnexpectedExit(SupervisedNode node, int exitCode);
  }

  private final RunContext run;
  private final NodeHome home;
  private final NodeLauncher launcher;
  private final Coroner coroner;
  private final NodeRecord record;
  private final JournalClaims journal;
  private final Set<String> heldDownBy = new HashSet<>();
  private final Set<String> frozenBy = new HashSet<>();
  private final Set<String> suspendedBy = new HashSet<>();
  private final Queue<Runnable> diskWork = new ArrayDeque<>();
  private final Map<ChainName, Position> lastSigned = new EnumMap<>(ChainName.class);
  private State state = State.DOWN;
  private StopCause orderedCause = StopCause.PLANNED;
  private Optional<Process> process = Optional.empty();
  private Optional<NodeWatcher> watcher = Optional.empty();
  private List<StoppedChain> onDisk = List.of();

  private int cuts;
  private int starts;
  private long sinceMillis;

  SupervisedNode(RunContext run, NodeHome home, NodeLauncher launcher, Coroner coroner) {
    this.run = run;
    this.home = home;
    this.launcher = launcher;
    this.coroner = coroner;
    this.journal = new JournalClaims(run, home);
    this.record = new NodeRecord(run, home.name());
  }

  public NodeHome home() {
    return home;
  }

  public NodeRecord record() {
    return record;
  }

  /** Returns the current process, if it runs in the simulator. */
  public Optional<SimulatedProcess> simulatedProcess() {
    return process.filter(SimulatedProcess.class::isInstance).map(SimulatedProcess.class::cast);
  }

  public boolean isRunning() {
    return state == State.STARTING || state == State.UP;
  }

  public boolean isUp() {
    return state == State.UP;
  }

  public boolean isDown() {
    return state == State.DOWN;
  }

  public boolean isFrozen() {
    return !frozenBy.isEmpty();
  }

  public boolean isHeldDownBy(String reason) {
    return heldDownBy.contains(reason);
  }

  /** Returns whether the node is on its way up, and nothing holds it down. */
  public boolean isStarting() {
    return heldDownBy.isEmpty() && state != State.UP && state != State.DOWN;
  }

  /** Returns whether the node is starting, and has not used up {@link #START_PATIENCE}. */
  public boolean isStartingWithinTimeLimit() {
    return isStarting() && timeInStateMillis() < START_PATIENCE.toMillis();
  }

  /** Returns whether the current process has sent a proposal or vote of its own. */
  public boolean hasSigned() {
    return !lastSigned.isEmpty();
  }

  /** Returns the newest proposal or vote that the current process has sent on a chain. */
  public Position lastSigned(ChainName chain) {
    return lastSigned.getOrDefault(chain, Position.NONE);
  }

  /** Returns the number of processes that were started. */
  public int startCount() {
    return starts;
  }

  /** Returns how long the node has been in its current state. */
  public long timeInStateMillis() {
    return run.loop().nowMillis() - sinceMillis;
  }

  /** Keeps the node from starting. A running process is not affected. */
  public void addStartHold(String reason) {
    heldDownBy.add(reason);
  }

  /** Ends a hold, and starts the node unless another hold remains. */
  public void releaseStartHold(String reason) {
    heldDownBy.remove(reason);
    prepareStartIfDue();
  }

  /** Sends SIGKILL, if the node runs. It starts again at once unless something holds it down. */
  public void kill() {
    signalProcess(StopCause.KILLED, Process::destroyForcibly);
  }

  /** Like {@link #kill}. A start that is being prepared reads the disk again. */
  void losePower() {
    signalProcess(StopCause.POWER_LOSS, Process::destroyForcibly);
    if (state == State.PREPARING) {
      runWhenDown(() -> {});
    }
  }

  /** Sends SIGTERM. A node that is still starting is killed, so it writes no class-data archive. */
  public void stop() {
    List.copyOf(frozenBy).forEach(this::thaw);
    signalProcess(StopCause.PLANNED, isUp() ? Process::destroy : Process::destroyForcibly);
  }

  private void signalProcess(StopCause cause, Consumer<Process> signal) {
    if (isRunning()) {
      orderedCause = cause;
      enterState(State.DYING);
    }
    process.ifPresent(
        running ->
            run.terminal()
                .logWithoutRunning(
                    (cause != StopCause.PLANNED ? "kill -9 " : "kill ")
                        + running.pid()
                        + "   # "
                        + home.name()));
    process.ifPresent(signal);
  }

  /** Makes the relays lose all messages from and to this node, or ends that. */
  public void setCutOffFromPeers(boolean cut) {
    cuts += cut ? 1 : -1;
  }

  public boolean isCutOff() {
    return cuts > 0;
  }

  void freeze(String reason) {
    frozenBy.add(reason);
    process.ifPresent(running -> run.processes().freeze(running, true));
  }

  /** Freezes a simulated process together with its monotonic clock, until {@link #thaw}. */
  void suspend(String reason) {
    suspendedBy.add(reason);
    simulatedProcess().ifPresent(SimulatedProcess::suspend);
    freeze(reason);
  }

  void thaw(String reason) {
    if (suspendedBy.remove(reason) && suspendedBy.isEmpty()) {
      simulatedProcess().ifPresent(SimulatedProcess::wake);
    }
    if (frozenBy.remove(reason) && frozenBy.isEmpty()) {
      process.ifPresent(running -> run.processes().freeze(running, false));
      recordFreezes();
    }
  }

  /** The process knows its freezes best, because breakpoints and syncs pause it too. */
  private void recordFreezes() {
    for (SimulatedProcess.Freeze one :
        simulatedProcess().map(SimulatedProcess::takeFreezes).orElse(List.of())) {
      run.record(
          new Event.NodeThawed(home.name(), one.pausedMillis(), one.suspendedMillis(), isUp()));
    }
  }

  /** Changes the node's files on another thread, as soon as no process of the node runs. */
  void runWhenDown(Runnable work) {
    diskWork.add(work);
    prepareStartIfDue();
  }

  /** Reports that the process has begun a handshake, which it does only with open chains. */
  public void onResponsive() {
    if (state == State.STARTING) {
      enterState(State.UP);
      onDisk.forEach(
          stored -> record.onChainOpened(stored.chain(), stored.height(), stored.lastSigned()));
      if (starts > 1) {
        run.reportProgress(home.name() + " is up again");
      }
    }
  }

  public void onSigned(ChainName chain, Position position) {
    lastSigned.merge(chain, position, Comparators::max);
    long height = position.height() - (position.step() == SigningStep.PRECOMMIT ? 0 : 1);
    watcher.ifPresent(current -> current.requestBlockFetch(chain, height));
  }

  private void prepareStartIfDue() {
    if (state != State.DOWN || (diskWork.isEmpty() && !heldDownBy.isEmpty())) {
      return;
    }
    enterState(State.PREPARING);
    List<Runnable> work = List.copyOf(diskWork);
    diskWork.clear();
    Map<ChainName, Long> from = record.heights();
    from.replaceAll((chain, height) -> height + 1);
    run.loop()
        .runInBackground(
            "disk of " + home.name(),
            () -> {
              work.forEach(Runnable::run);
              List<StoppedChain> chains = readDiskAndRecordBlocks(from);
              run.loop().execute(() -> launchProcessUnlessHeld(chains));
            });
  }

  /**
   * Reads all blocks from the stopped node's disk, and records those that are new or differ. The
   * chains are recorded as opened, so that the checker sees what a restart would find.
   */
  public void recordAllStoredBlocks() {
    Map<ChainName, Long> from = record.heights();
    from.replaceAll((chain, height) -> 1L);
    List<StoppedChain> found = readDiskAndRecordBlocks(from);
    run.loop()
        .execute(
            () -> {
              found.forEach(
                  stored ->
                      record.onChainOpened(stored.chain(), stored.height(), stored.lastSigned()));
              from.keySet().forEach(lost -> record.onChainOpened(lost, 0, Optional.empty()));
            });
  }

  /** Stops following the node, because the run is over. */
  public void stopWatching() {
    watcher.ifPresent(NodeWatcher::close);
    home.member().node().shutdown();
  }

  public String readExitReason() {
    return launcher.readExitReason(home);
  }

  /** Reads these chains from the node's disk, and records their blocks from these heights on. */
  private List<StoppedChain> readDiskAndRecordBlocks(Map<ChainName, Long> from) {
    List<StoppedChain> chains = new ArrayList<>();
    from.forEach(
        (chain, height) ->
            StoppedChain.read(
                    run.homes(),
                    home,
                    chain,
                    height,
                    block -> run.loop().execute(() -> record.onBlockStored(chain, block)))
                .ifPresent(chains::add));
    return chains;
  }

  private void launchProcessUnlessHeld(List<StoppedChain> chains) {
    if (!heldDownBy.isEmpty() || !diskWork.isEmpty()) {
      enterState(State.DOWN);
      prepareStartIfDue();
      return;
    }
    onDisk = chains;
    starts++;
    lastSigned.clear();
    repairFailedSync();
    Process started = launcher.start(home);
    run.computers().attachProcessToHomeComputer(home.path(), started);
    process = Optional.of(started);
    enterState(State.STARTING);
    if (isFrozen()) {
      run.processes().freeze(started, true);
    }
    if (!suspendedBy.isEmpty()) {
      simulatedProcess().ifPresent(SimulatedProcess::suspend);
    }
    var unused = started.onExit().thenRun(() -> run.loop().execute(() -> onExited(started)));
    watcher = Optional.of(new NodeWatcher(run, home, record, this::onResponsive));
    watcher.get().start(chains);
    simulatedProcess()
        .ifPresent(node -> JournalCalls.tapJournal(node, watcher.orElseThrow()::onJournaled));
    run.record(new Event.NodeStarted(home.name()));
  }

  /** Follows the runbook. A disk's fault holds its node down, so it is over by now. */
  private void repairFailedSync() {
    try {
      Files.deleteIfExists(FailedSync.markerOfThisBoot(new HomeLayout(home.path())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Ctrl-C, or the SIGTERM of a CI's timeout, reaches all processes of the group, and a starting
   * node may die of it before the runner has noticed.
   */
  private void awaitRunnerInterruptIfSignalled(int exitCode) {
    if (!Simulation.isActive() && EXITS_BY_SIGNAL.contains(exitCode)) {
      Waiting.until(SIGNAL_DELAY, run.history()::isInterrupted);
    }
  }

  private void onExited(Process ended) {
    boolean ordered = state == State.DYING;
    if (!ordered) {
      awaitRunnerInterruptIfSignalled(ended.exitValue());
    }
    recordFreezes();
    process = Optional.empty();
    watcher.ifPresent(NodeWatcher::close);
    record.onStopped();
    enterState(State.DYING);
    StopCause cause = ordered ? orderedCause : coroner.onUnexpectedExit(this, ended.exitValue());

    String detail = "exit code " + ended.exitValue() + (ordered ? "" : ": " + readExitReason());
    run.record(new Event.NodeStopped(home.name(), cause, detail));
    if (ended instanceof SimulatedProcess counted) {
      run.record(
          new Event.TrafficCounted(
              home.name(), counted.peerBytesSent(), counted.peerBytesReceived()));
    }
    if (!home.node().byzantine()) {
      journal.recordClaimsFromHomeJournal();
    }
    if (!ordered && cause != StopCause.PLANNED) {
      run.reportProgress(home.name() + " has stopped with " + detail);
    }
    enterState(State.DOWN);
    prepareStartIfDue();
  }

  private void enterState(State next) {
    recordFreezes();
    state = next;
    sinceMillis = run.loop().nowMillis();
  }
}
