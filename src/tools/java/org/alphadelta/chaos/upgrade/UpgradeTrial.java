package org.alphadelta.chaos.upgrade;

import static com.google.common.base.Preconditions.checkState;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Runs upgrade fault tests on one node. Each test restores the node's home directory from a
 * snapshot, starts the node and injects one fault. The test then removes the cause of the fault and
 * checks that the node reaches the expected state ({@link TrialGoal}).
 */
final class UpgradeTrial {
  private static final Duration PATIENCE = Duration.ofSeconds(180);
  private static final Duration LATE_POINTS = Duration.ofSeconds(5);
  private static final Duration ENDING = Duration.ofSeconds(30);

  /**
   * The interval at which the test polls the node. It is long because each poll makes the node read
   * its journal, which slows down a node that is starting.
   */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private static final String BLOCKED = "blocked";

  private final LiveNetwork network;
  private final LiveMember node;
  private final Path firstHome;
  private final TrialGoal goal;

  /**
   * The file through which the node communicates with the test. In a run without faults, the node
   * lists its {@link FaultPoint}s in this file. In a run with a fault, the file exists while the
   * fault is active.
   */
  private final Path file;

  /**
   * The points at which a fault can be injected, in the order in which the node passed them during
   * a run without faults.
   */
  private List<FaultPoint> passed = List.of();

  /**
   * The outcome of one fault test. The test passed if {@code problem} is empty.
   *
   * @param reached whether the node got to the point at which the fault is injected
   * @param fromFirstHome whether the node started from its initial home directory instead of a
   *     later snapshot
   */
  record Outcome(
      boolean reached,
      boolean fromFirstHome,
      boolean blocked,
      Optional<String> problem,
      double seconds) {}

  UpgradeTrial(LiveNetwork network, LiveMember node, TrialGoal goal) {
    this.network = network;
    this.node = node;
    this.goal = goal;
    this.firstHome = network.directory().resolve(node.name() + ".saved");
    Directories.copy(node.home(), firstHome);
    this.file = network.directory().resolve(node.name() + ".fault");
  }

  /**
   * Runs the node without faults, and returns the points at which a fault could be injected. The
   * node's home directory is saved before each step of the upgrade.
   */
  synchronized List<FaultPoint> points() {
    begin(firstHome, List.of("-D" + FaultyNode.FILE + "=" + file));
    require("node that reaches its goal", goal::isReached);
    network.kill(node);
    try {
      passed = Files.readAllLines(file).stream().map(FaultPoint::parse).toList();
      return passed;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Runs one fault test. Tests run one at a time, because they all use the same node and home
   * directory.
   */
  synchronized Outcome run(UpgradeCase one) {
    Outcome outcome = run(one, StepHomes.beside(file).before(one.point(), passed));
    // Some points are not passed after a restart, so try again from the initial home.
    return outcome.reached() || outcome.problem().isPresent()
        ? outcome
        : run(one, new StepHomes.Entry(firstHome, one.point()));
  }

  private Outcome run(UpgradeCase one, StepHomes.Entry entry) {
    long began = System.nanoTime();
    boolean fromFirstHome = entry.home().equals(firstHome);
    boolean blocked = false;
    Optional<String> problem = Optional.empty();
    try {
      begin(entry.home(), FaultyNode.options(one.fault(), entry.point(), file));
      if (!comesToThePoint()) {
        // Skip the checks, because the fault could still strike during them.
        return new Outcome(false, fromFirstHome, false, problem, (System.nanoTime() - began) / 1e9);
      }
      blocked = fail(one);
      require("node that reaches its goal", goal::isReached);
      require("parameter files from peers", this::hasItsParameters);
      problem = goal.wrong();
    } catch (IllegalStateException e) {
      problem = Optional.of(String.valueOf(e.getMessage()));
    } finally {
      network.kill(node);
    }
    problem = problem.or(goal::wrongOnDisk).map(what -> one + ": " + what);
    return new Outcome(true, fromFirstHome, blocked, problem, (System.nanoTime() - began) / 1e9);
  }

  /**
   * Returns whether the node has fetched again every genesis parameter file that the injected fault
   * removed. Only file sizes are compared here. {@code adn journal verify} checks the content
   * later.
   */
  private boolean hasItsParameters() {
    Path taken = FaultInjector.backup(file);
    Path folder = new HomeLayout(node.home()).parameters();
    return new FileDisk()
        .list(taken).stream()
            .allMatch(
                name ->
                    folder.resolve(name).toFile().length()
                        == taken.resolve(name).toFile().length());
  }

  private void begin(Path saved, List<String> options) {
    network.kill(node);
    Directories.delete(node.home());
    Directories.copy(saved, node.home());
    Directories.delete(FaultInjector.backup(file));
    Directories.delete(file);
    goal.begin();
    // Without a launcher, so that a mainnet build which is not installed blocks no handover.
    network.start(node, FaultyNode.class, Terminal.words("%s -Dadn.launcher=", options));
  }

  private boolean comesToThePoint() {
    require("node that reaches the point", () -> Files.exists(file) || goal.isReached() || ended());
    if (ended() && !Files.exists(file)) {
      throw new IllegalStateException("the node exited before it reached the fault point");
    }
    Waiting.until(LATE_POINTS, () -> Files.exists(file) || isGone());
    return Files.exists(file);
  }

  /**
   * Waits until the injected fault takes effect, removes its cause, and restarts the node or
   * retries the upgrade if necessary. Returns whether the fault had blocked the upgrade.
   */
  private boolean fail(UpgradeCase one) {
    require("exit, blocked upgrade or goal", () -> ended() || blocked() || goal.isReached());
    if (one.endsTheNode() && !blocked()) {
      // A node may report its goal just before the fault stops it.
      Waiting.until(ENDING, () -> isGone() || blocked());
    }
    boolean blocked = !ended() && blocked();
    if (blocked && goal.leavesOldChains()) {
      resumeBesideOldChains();
      return true;
    }
    Directories.delete(file);
    if (ended()) {
      requireExitCode(one.fault());
      network.start(node);
    } else if (blocked) {
      retry();
    }
    return blocked;
  }

  /**
   * Tests that retrying a blocked upgrade leaves the old chains untouched. Waits until the node has
   * closed the old chains. Then retries the upgrade twice, first with the injected fault still
   * active and then without it. Fails if a file of the old chains has changed.
   */
  private void resumeBesideOldChains() {
    require("close of the source chains", () -> node.has("succession", "source-closed"));
    // A restored journal has that event before Delta is open, and LevelDB writes when it opens.
    require("archived Delta", this::hasArchivedDelta);
    OldChainFiles files = OldChainFiles.of(new HomeLayout(node.home()).pair(network.pair()));
    retry();
    Directories.delete(file);
    retry();
    require("node that reaches its goal", goal::isReached);
    List<Path> changed = files.changed();
    checkState(changed.isEmpty(), "files of the closed source chains have changed: %s", changed);
  }

  private boolean hasArchivedDelta() {
    return node.status()
        .flatMap(status -> LiveMember.chain(status, ChainKind.DELTA))
        .filter(delta -> delta.activity().equals("archived"))
        .isPresent();
  }

  /**
   * Resumes an upgrade that a fault has blocked. Repeats {@code adn upgrade retry} until the node
   * accepts the command or the upgrade is no longer blocked.
   */
  private void retry() {
    require(
        "accepted retry",
        () -> OperatorCommands.succeeds("upgrade retry --home %s", node.home()) || !blocked());
  }

  private void requireExitCode(InjectedFault fault) {
    int code = network.exitCode(node).orElseThrow();
    int expected =
        switch (fault) {
          case KILLED_BEFORE, KILLED_AFTER -> FaultInjector.KILLED;
          case DISK_FULL -> ExitCode.NO_ROOM;
          case PERMISSION_DENIED, SYNC_FAILED -> ExitCode.SAFETY_STOP;
          case PARAMETERS_GONE, PARAMETERS_DAMAGED ->
              throw new IllegalStateException(
                  "found exit code " + code + ", expected a node that runs");
        };
    checkState(code == expected, "found exit code %s, expected %s", code, expected);
  }

  private void require(String what, BooleanSupplier condition) {
    if (!Waiting.until(PATIENCE, POLL_INTERVAL, () -> pursued(condition))) {
      throw new IllegalStateException(
          "timed out waiting for: %s (after %s s); the upgrade step is '%s', see %s"
              .formatted(what, PATIENCE.toSeconds(), node.upgradeStep(), network.log(node)));
    }
  }

  private boolean pursued(BooleanSupplier condition) {
    goal.pursue();
    return condition.getAsBoolean();
  }

  private boolean isGone() {
    return network.exitCode(node).isPresent();
  }

  /**
   * Returns whether the node has exited. The planned exit at the end of an upgrade to mainnet does
   * not count.
   */
  private boolean ended() {
    return network.exitCode(node).filter(code -> code != ExitCode.OTHER_BUILD).isPresent();
  }

  private boolean blocked() {
    return node.upgradeStep().equals(BLOCKED);
  }
}
