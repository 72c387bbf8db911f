package org.alphadelta.chaos.upgrade;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.VictimHome;
import org.alphadelta.harness.Waiting;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Lets a node take its way to a goal again and again: its home is restored as it was one step
 * before, one fault is injected, its cause is removed, and the node must reach the same goal.
 */
final class UpgradeTrial {
  private static final Duration PATIENCE = Duration.ofSeconds(180);
  private static final Duration LATE_POINTS = Duration.ofSeconds(5);
  private static final Duration ENDING = Duration.ofSeconds(30);

  /** A look reads pages of the journal, which costs a node that has just started its processor. */
  private static final Duration LOOK_AGAIN = Duration.ofMillis(200);

  private static final String BLOCKED = "blocked";

  private final LiveNetwork network;
  private final LiveMember node;
  private final Path firstHome;
  private final TrialGoal goal;

  /** Where the node writes the points that it passes, or that its fault was injected. */
  private final Path file;

  /** The points of the run without faults, in their order. */
  private List<FaultPoint> passed = List.of();

  /**
   * How a case ended; no problem means that it is ok.
   *
   * @param reached whether the node came to the point; a late one may lie behind the goal
   * @param fromFirstHome whether it had to come the whole way for that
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
    VictimHome.copy(node.home(), firstHome);
    this.file = network.directory().resolve(node.name() + ".fault");
  }

  /** The points that the node passes when nothing fails; its home is saved before each step. */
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

  /** One case at a time: all run in the same place. */
  synchronized Outcome run(UpgradeCase one) {
    Outcome outcome = run(one, StepHomes.beside(file).before(one.point(), passed));
    // What a node does only on its way, and not after a restart, has to fail too.
    return outcome.reached() || outcome.problem().isPresent()
        ? outcome
        : run(one, new StepHomes.Entry(firstHome, one.point()));
  }

  private Outcome run(UpgradeCase one, StepHomes.Entry entry) {
    long began = System.nanoTime();
    boolean reached = true;
    boolean blocked = false;
    Optional<String> problem = Optional.empty();
    try {
      begin(entry.home(), FaultyNode.options(one.fault(), entry.point(), file));
      reached = comesToThePoint();
      if (!reached) {
        // The point may still come, in the middle of the checks.
        return new Outcome(
            false,
            entry.home().equals(firstHome),
            false,
            Optional.empty(),
            (System.nanoTime() - began) / 1e9);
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
    return new Outcome(
        reached,
        entry.home().equals(firstHome),
        blocked,
        problem.or(goal::wrongOnDisk).map(what -> one + ": " + what),
        (System.nanoTime() - began) / 1e9);
  }

  /** Whether each file that a fault has taken is back; {@code journal verify} reads them later. */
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
    VictimHome.delete(node.home());
    VictimHome.copy(saved, node.home());
    VictimHome.delete(FaultInjector.backup(file));
    VictimHome.delete(file);
    goal.begin();
    // Without a launcher, so that a mainnet build which is not installed blocks no handover.
    network.start(
        node,
        FaultyNode.class,
        Stream.concat(options.stream(), Stream.of("-Dadn.launcher=")).toList());
  }

  private boolean comesToThePoint() {
    require("node that reaches the point", () -> Files.exists(file) || goal.isReached() || ended());
    if (ended() && !Files.exists(file)) {
      throw new IllegalStateException("found a node that ended before it came to the point");
    }
    Waiting.until(LATE_POINTS, () -> Files.exists(file) || isGone());
    return Files.exists(file);
  }

  /** Removes the cause of the fault once it shows; whether the upgrade was blocked by it. */
  private boolean fail(UpgradeCase one) {
    require("end, blocked upgrade or goal", () -> ended() || blocked() || goal.isReached());
    if (one.endsTheNode() && !blocked()) {
      // A node may show its goal in the moment before the fault ends it.
      Waiting.until(ENDING, () -> isGone() || blocked());
    }
    boolean blocked = !ended() && blocked();
    if (blocked && goal.leavesOldChains()) {
      resumeBesideOldChains();
      return true;
    }
    VictimHome.delete(file);
    if (ended()) {
      requireExitCode(one.fault());
      network.start(node);
    } else if (blocked) {
      retry();
    }
    return blocked;
  }

  /**
   * Blocks up to H and D arrive while an upgrade is blocked. After them no byte may change, neither
   * when the step fails again nor when it succeeds.
   */
  private void resumeBesideOldChains() {
    require("end of the old chains", () -> node.has("succession", "source-closed"));
    // A restored journal has that event before Delta is open, and LevelDB writes when it opens.
    require("archived Delta", this::hasArchivedDelta);
    OldChainFiles files = OldChainFiles.of(new HomeLayout(node.home()).pair(network.pair()));
    retry();
    VictimHome.delete(file);
    retry();
    require("node that reaches its goal", goal::isReached);
    List<Path> changed = files.changed();
    if (!changed.isEmpty()) {
      throw new IllegalStateException("found changed files of the old chains: " + changed);
    }
  }

  private boolean hasArchivedDelta() {
    return node.status()
        .flatMap(status -> LiveMember.chain(status, ChainKind.DELTA))
        .filter(delta -> delta.path("activity").asText().equals("archived"))
        .isPresent();
  }

  /** Refused until the admin port is open, and when the upgrade has gone on by itself. */
  private void retry() {
    require("retry that the node takes", () -> isRetried() || !blocked());
  }

  private boolean isRetried() {
    try {
      OperatorCommands.run(List.of("upgrade", "retry", "--home", node.home().toString()));
      return true;
    } catch (IllegalStateException refused) {
      return false;
    }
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
    if (code != expected) {
      throw new IllegalStateException("found exit code " + code + ", expected " + expected);
    }
  }

  private void require(String what, BooleanSupplier condition) {
    if (!Waiting.until(PATIENCE, LOOK_AGAIN, () -> pursued(condition))) {
      throw new IllegalStateException(
          "found no "
              + what
              + " in "
              + PATIENCE.toSeconds()
              + " s; the upgrade is '"
              + node.upgradeStep()
              + "', see "
              + network.log(node));
    }
  }

  private boolean pursued(BooleanSupplier condition) {
    goal.pursue();
    return condition.getAsBoolean();
  }

  private boolean isGone() {
    return network.exitCode(node).isPresent();
  }

  /** Before its goal; that of a handover is an end. */
  private boolean ended() {
    return network.exitCode(node).filter(code -> code != ExitCode.OTHER_BUILD).isPresent();
  }

  private boolean blocked() {
    return node.upgradeStep().equals(BLOCKED);
  }
}
