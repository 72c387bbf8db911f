package org.alphadelta.chaos.nodes;

import java.nio.file.Files;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.fault.Machines;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Labeled;
import org.alphadelta.harness.PgBouncer;
import org.alphadelta.harness.SettableClock;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.harness.simulator.Simulation;
import org.alphadelta.node.api.json.NodeApi.SeatJson;

/**
 * The faults of clusters. It also records what their simulated databases hold. Only the loop's
 * thread may call it.
 */
public final class ClusterFaults implements Machines {
  private static final long READ_MILLIS = 500;

  /** A vote takes a few writes, to the log and to the signing state. */
  private static final int SPARED_WRITES = 4;

  /** The time in which a stale machine could take the seat of a restored database, and sign. */
  private static final long STALE_MILLIS = 8_000;

  private final RunContext run;
  private final Function<String, SupervisedNode> nodes;
  private final Services services;
  private final Map<Rule, Runnable> endings = new LinkedHashMap<>();

  /** The clusters whose server has a fault. It suffers one at a time. */
  private final Set<Cluster> occupied = new HashSet<>();

  private int unfinished;
  private boolean over;

  ClusterFaults(RunContext run, Function<String, SupervisedNode> nodes, Services services) {
    this.run = run;
    this.nodes = nodes;
    this.services = services;
  }

  /** Returns what this computer lacks for a fault, if anything. */
  public static Optional<String> findMissingPrerequisite(HostFault fault) {
    if (fault == HostFault.POOLER && !Files.exists(PgBouncer.PROGRAM)) {
      return Optional.of("the Debian package pgbouncer");
    }
    if (fault == HostFault.CLOCK && SettableClock.findLibrary().isEmpty()) {
      return Optional.of("the Debian package faketime");
    }
    if (fault == HostFault.SMALL_DISK && !SystemCommand.isRoot()) {
      return Optional.of("root, to mount a small disk");
    }
    return Optional.empty();
  }

  /** Starts the standbys, unless a scenario's operators do that. */
  public void startStandbysAndSeatPolling() {
    for (String node : run.scenario().network().clustered()) {
      if (!run.scenario().hasOperations()) {
        machines(node).forEach(one -> one.releaseStartHold(Nodes.UNBORN));
      }
      if (Simulation.isActive()) {
        pollSeat(services.cluster(node));
      }
    }
  }

  private void pollSeat(Cluster cluster) {
    if (!over) {
      cluster.readSeat().ifPresent(run::record);
      run.loop().schedule(READ_MILLIS, () -> pollSeat(cluster));
    }
  }

  /** Ends all faults, because the audit needs the databases. */
  void endAllFaults() {
    over = true;
    List.copyOf(endings.keySet()).forEach(this::endFault);
  }

  private void endFault(Rule rule) {
    Optional.ofNullable(endings.remove(rule)).ifPresent(Runnable::run);
  }

  boolean hasBackgroundWork() {
    return unfinished > 0;
  }

  /** Returns a fault with the machine that it strikes now, or empty if no machine has its role. */
  Optional<Rule> chooseTargetMachine(HostFault fault, Rule rule, Draws draws) {
    Optional<String> role = HostFault.targetRole(rule, run.scenario());
    if (role.isEmpty() || fault.has(Trait.NEEDS_SIGNER)) {
      return Optional.of(rule);
    }
    String node = run.scenario().nodeOf(rule.node().orElseThrow());
    return role.get().equals("holder")
        ? Optional.of(rule.withNode(findSeatHolder(node)))
        : Optional.of(standbys(node))
            .filter(some -> !some.isEmpty())
            .map(some -> rule.withNode(draws.of("machine").among(some).home().name()));
  }

  private List<SupervisedNode> machines(String node) {
    return run.scenario().deployment().machinesOf(node, run.scenario().network()).stream()
        .map(nodes)
        .toList();
  }

  private List<SupervisedNode> standbys(String node) {
    String holder = findSeatHolder(node);
    return machines(node).stream()
        .filter(one -> one.isRunning() && !one.home().name().equals(holder))
        .toList();
  }

  /** A real database would block the loop, so there the newest status decides. */
  private String findSeatHolder(String node) {
    Cluster cluster = services.cluster(node);
    Optional<Event.SeatRead> seat = Simulation.isActive() ? cluster.readSeat() : Optional.empty();
    return seat.flatMap(Event.SeatRead::holder)
        .or(
            () ->
                machines(node).stream()
                    .filter(SupervisedNode::isRunning)
                    .flatMap(
                        one -> Stream.ofNullable(run.logbook().statuses().get(one.home().name())))
                    .flatMap(status -> status.seat().stream())
                    .max(Comparator.comparingLong(SeatJson::epoch))
                    .flatMap(SeatJson::holder))
        .orElse(node);
  }

  @Override
  public void inject(HostFault fault, Rule rule, Draws draws) {
    SupervisedNode process = nodes.apply(rule.node().orElseThrow());
    NodeHome machine = process.home();
    Cluster cluster = cluster(rule);
    UnaryOperator<String> word =
        name ->
            rule.arguments().text(name).orElseGet(() -> draws.of(name).among(fault.choices(name)));
    Supplier<Cluster.Copy> copy =
        () -> Labeled.of(Cluster.Copy.class, word.apply("by")).orElseThrow();
    String node = run.scenario().nodeOf(machine.name());
    if (fault.has(Trait.SERVER) && !occupied.add(cluster)) {
      return;
    }
    switch (fault) {
      case DATABASE_RESTART -> {
        recordFired(rule, "restarts the database");
        runInBackground(cluster::restartDatabase, () -> occupied.remove(cluster));
      }
      case DATABASE_KILL ->
          startServerFault(
              rule,
              "kills the database",
              on -> {
                if (on) {
                  cluster.killDatabase();
                } else {
                  cluster.startDatabase();
                }
              });
      case DATABASE_ROLLBACK ->
          saveDatabaseForLaterRollback(rule, copy.get(), List.of(), List.of());
      case DATABASE_RESTORE ->
          saveDatabaseForLaterRollback(rule, copy.get(), standbys(node), machines(node));
      case DISK_SNAPSHOT ->
          saveDatabaseForLaterRollback(rule, Cluster.Copy.DISK, List.of(), List.of());
      case HOLDER_AND_PRIMARY ->
          saveDatabaseForLaterRollback(rule, Cluster.Copy.PROMOTION, List.of(), List.of(process));
      case STANDBY_LOST ->
          startServerFault(
              rule,
              "lets commits wait for a lost standby",
              on -> cluster.database().setSynchronousStandby(on ? "lost" : ""));
      case TWO_PRIMARIES ->
          startServerFault(
              rule,
              "leads the machine to a second primary",
              on -> cluster.setRoutedToSecondPrimary(machine, on));
      case POOLER ->
          enableUntilRuleEnds(
              rule,
              "leads the machine through a pooler",
              on -> runInBackground(() -> cluster.setPooled(machine, on), () -> {}));
      case SECOND_START -> startDuplicateMachine(rule, process);
      case CLOCK -> {
        Duration by = rule.arguments().duration("by").orElseThrow();
        enableUntilRuleEnds(
            rule, "sets the clock", on -> Cluster.clock(machine).set(on ? by : Duration.ZERO));
      }
      case SMALL_DISK -> {
        process.expectExit(ExitCode.NO_ROOM);
        process.addStartHold(rule.id());
        recordFired(rule, "fills the disk");
        runInBackground(cluster::fillDisk, () -> {});
      }
      case DATABASE_WRITE_ERROR -> {
        String outcome = word.apply("outcome");
        endings.put(
            rule,
            cluster.armWriteFailure(
                machine,
                outcome,
                draws.of("write").below(SPARED_WRITES),
                () ->
                    run.loop()
                        .execute(() -> recordFired(rule, "breaks a write, which is " + outcome))));
      }
      case DATABASE_CLOCK_JUMP -> {
        Duration by = rule.arguments().duration("by").orElse(Duration.ofHours(1));
        enableUntilRuleEnds(
            rule,
            "shifts the database's clock",
            on ->
                runInBackground(
                    () -> cluster.database().setClock(on ? by : Duration.ZERO), () -> {}));
      }
      case DATABASE_CUT ->
          enableUntilRuleEnds(
              rule, "cuts the link to the database", on -> cluster.cutDatabase(machine, on));

      case SEAT_MOVE -> moveSeat(rule, machine);
      default -> throw new IllegalArgumentException(fault.label() + " is no fault of a cluster");
    }
  }

  @Override
  public void lift(HostFault fault, Rule rule) {
    endFault(rule);
  }

  private Cluster cluster(Rule rule) {
    return services.cluster(run.scenario().nodeOf(rule.node().orElseThrow()));
  }

  /** Switches a fault on, and off when its last rule on that machine ends. */
  private void enableUntilRuleEnds(Rule rule, String action, Consumer<Boolean> fault) {
    BooleanSupplier isAlone =
        () ->
            endings.keySet().stream()
                .noneMatch(
                    other -> other.does().equals(rule.does()) && other.node().equals(rule.node()));
    if (isAlone.getAsBoolean()) {
      fault.accept(true);
    }
    endings.put(
        rule,
        () -> {
          if (isAlone.getAsBoolean()) {
            fault.accept(false);
          }
        });
    recordFired(rule, action);
  }

  /** Switches a fault of the server on and off. That may block. */
  private void startServerFault(Rule rule, String action, Consumer<Boolean> fault) {
    recordFired(rule, action);
    runInBackground(() -> fault.accept(true), () -> {});
    endings.put(
        rule,
        () -> runInBackground(() -> fault.accept(false), () -> occupied.remove(cluster(rule))));
  }

  private void startDuplicateMachine(Rule rule, SupervisedNode original) {
    Cluster cluster = cluster(rule);
    String copying = "copying for " + rule.id();
    original.freeze(copying);
    runInBackground(() -> cluster.copyHome(original.home()), () -> original.thaw(copying));
    runInBackground(
        () -> cluster.startCopiedHome(original.home()),
        () -> recordFired(rule, "starts a copy of the home"));
    endings.put(
        rule,
        () ->
            runInBackground(
                () -> cluster.copiedHomeProcess().ifPresent(Process::destroyForcibly), () -> {}));
  }

  private void moveSeat(Rule rule, NodeHome machine) {
    unfinished++;
    recordFired(rule, "asks for the seat");
    run.loop()
        .runInBackground(
            "move of the seat",
            () -> {
              run.terminal()
                  .withBuildFor(machine.requiredBuildNetwork())
                  .type("cluster seat move %s --home %s", machine.name(), machine.path());
              run.loop().execute(() -> unfinished--);
            });
  }

  /**
   * Copies the database, and returns to that copy when the rule ends.
   *
   * @param stale the machines that are down from the copy until the restore
   * @param dying the machines that die at the restore. Unless stale, they start 8 s after it.
   */
  private void saveDatabaseForLaterRollback(
      Rule rule, Cluster.Copy copy, List<SupervisedNode> stale, List<SupervisedNode> dying) {
    Cluster cluster = cluster(rule);
    String reason = "the restore of " + rule.id();
    Consumer<SupervisedNode> kill =
        one -> {
          one.addStartHold(reason);
          one.kill();
        };
    stale.forEach(kill);
    recordFired(rule, "copies the database for a " + copy.label());
    runInBackground(() -> cluster.saveDatabase(copy), () -> {});
    Runnable restored =
        () -> {
          if (Simulation.isActive()) {
            cluster.readSeat().ifPresent(run::record);
          }
          stale.forEach(one -> one.releaseStartHold(reason));
          unfinished++;
          run.loop()
              .schedule(
                  dying.isEmpty() ? 0 : STALE_MILLIS,
                  () -> {
                    dying.forEach(one -> one.releaseStartHold(reason));
                    occupied.remove(cluster);
                    unfinished--;
                  });
        };
    endings.put(
        rule,
        () -> {
          if (!over) {
            dying.forEach(kill);
            runInBackground(() -> cluster.restoreDatabase(copy), restored);
          }
        });
  }

  /** Does blocking work on another thread, and {@code then} on this one. */
  private void runInBackground(Runnable work, Runnable then) {
    unfinished++;
    services.runInBackground(
        () -> {
          work.run();
          run.loop()
              .execute(
                  () -> {
                    unfinished--;
                    then.run();
                  });
        });
  }

  private void recordFired(Rule rule, String action) {
    run.terminal().comment(rule.node().orElseThrow() + ": " + rule.id() + " " + action);
    Nodes.recordFired(run, rule, action);
  }
}
