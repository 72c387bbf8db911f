package org.alphadelta.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.cli.ExitCodes;
import org.alphadelta.store.HomeLayout;

/**
 * Lets a node take its way to a goal again and again: its home is restored, one fault is injected,
 * its cause is removed, and the node must reach the same goal.
 */
final class UpgradeTrial {
  private static final Duration PATIENCE = Duration.ofSeconds(180);
  private static final Duration LATE_POINTS = Duration.ofSeconds(5);
  private static final String BLOCKED = "blocked";

  private final LiveNetwork network;
  private final LiveMember node;
  private final VictimHome home;
  private final TrialGoal goal;

  /** Where the node writes the points that it passes, or that its fault was injected. */
  private final Path file;

  /**
   * How a case ended; no problem means that it is ok.
   *
   * @param reached whether the node came to the point; a late one may lie behind the goal
   */
  record Outcome(boolean reached, boolean blocked, Optional<String> problem, double seconds) {}

  UpgradeTrial(LiveNetwork network, LiveMember node, TrialGoal goal) {
    this.network = network;
    this.node = node;
    this.goal = goal;
    this.home = VictimHome.save(node.home(), network.directory().resolve(node.name() + ".saved"));
    this.file = network.directory().resolve(node.name() + ".fault");
  }

  /** The points that the node passes when nothing fails. */
  List<FaultPoint> points() {
    begin(List.of());
    require("node that reaches its goal", goal::isReached);
    network.kill(node);
    try {
      return Files.readAllLines(file).stream().map(FaultPoint::parse).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** One case at a time: all have the same home. */
  synchronized Outcome run(UpgradeCase one) {
    long began = System.nanoTime();
    boolean reached = true;
    boolean blocked = false;
    Optional<String> problem = Optional.empty();
    try {
      begin(
          List.of(
              "-D" + FaultyNode.FAULT + "=" + one.fault(),
              "-D" + FaultyNode.POINT + "=" + one.point()));
      reached = comesToThePoint();
      blocked = reached && fail(one.fault());
      require("node that reaches its goal", goal::isReached);
      problem = goal.wrong();
    } catch (IllegalStateException e) {
      problem = Optional.of(String.valueOf(e.getMessage()));
    } finally {
      network.kill(node);
    }
    returnParameters();
    return new Outcome(
        reached,
        blocked,
        problem.or(goal::wrongOnDisk).map(what -> one + ": " + what),
        (System.nanoTime() - began) / 1e9);
  }

  /**
   * A node fetches again only what it needs. One that reached its goal without the files gets them
   * back from its operator, to whom {@code journal verify} rightly reports them as lost.
   */
  private void returnParameters() {
    Path backup = FaultInjector.backup(file);
    if (!Files.isDirectory(backup)) {
      return;
    }
    try (Stream<Path> lost = Files.list(backup)) {
      Path folder = new HomeLayout(node.home()).parameters();
      for (Path one : lost.toList()) {
        Files.move(one, folder.resolve(one.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void begin(List<String> options) {
    network.kill(node);
    home.restore();
    VictimHome.delete(FaultInjector.backup(file));
    VictimHome.delete(file);
    List<String> all = new ArrayList<>(options);
    all.add("-D" + FaultyNode.FILE + "=" + file);
    network.start(node, FaultyNode.class, all);
  }

  private boolean comesToThePoint() {
    require("node that reaches the point", () -> Files.exists(file) || goal.isReached() || ended());
    if (ended() && !Files.exists(file)) {
      throw new IllegalStateException("found a node that ended before it came to the point");
    }
    return Waiting.until(LATE_POINTS, () -> Files.exists(file));
  }

  /** Removes the cause of the fault once it shows; whether the upgrade was blocked by it. */
  private boolean fail(InjectedFault fault) {
    require("end, blocked upgrade or goal", () -> ended() || blocked() || goal.isReached());
    boolean blocked = !ended() && blocked();
    VictimHome.delete(file);
    if (ended()) {
      requireExitCode(fault);
      network.start(node);
    } else if (blocked) {
      OperatorCommands.run(List.of("upgrade", "retry", "--home", node.home().toString()));
    }
    return blocked;
  }

  private void requireExitCode(InjectedFault fault) {
    int code = network.exitCode(node).orElseThrow();
    int expected =
        switch (fault) {
          case KILLED_BEFORE, KILLED_AFTER -> FaultInjector.KILLED;
          case DISK_FULL -> ExitCodes.NO_ROOM;
          case PERMISSION_DENIED, SYNC_FAILED, PARAMETERS_GONE, PARAMETERS_DAMAGED ->
              ExitCodes.SAFETY_STOP;
        };
    if (code != expected) {
      throw new IllegalStateException("found exit code " + code + ", expected " + expected);
    }
  }

  private void require(String what, BooleanSupplier condition) {
    if (!Waiting.until(PATIENCE, () -> pursued(condition))) {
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

  private boolean ended() {
    return network.exitCode(node).isPresent();
  }

  private boolean blocked() {
    return node.upgradeStep().equals(BLOCKED);
  }
}
