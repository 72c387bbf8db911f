package org.alphadelta.chaos.sim;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.cluster.SeatWatch;
import org.alphadelta.cluster.SharedHome;
import org.alphadelta.core.Labeled;
import org.alphadelta.store.disk.DiskFailure;

/**
 * A simulated validator that runs on two or three machines with a shared database. Only one machine
 * at a time has the right to sign.
 *
 * <p>A method that injects a fault returns what it did, or empty if it cannot act at the moment.
 */
final class SimCluster {
  private static final int POLL_MILLIS = 200;
  private static final int AWAY_MILLIS = 1_000;
  private static final int LOST_MILLIS = 10_000;

  /** A failing write is one of this many next writes, which are more than one height has. */
  private static final int SOON_WRITES = 12;

  private final World world;
  private final SimNode node;
  private final Draws draws;
  private final SimDatabase database;
  private final List<SimMachine> machines;

  /**
   * Whether the operator has declared that failovers lose no write. The faults keep that promise.
   */
  private final boolean synchronousFailover;

  private Optional<SimMachine.Taken> last = Optional.empty();
  private boolean restoring;
  private boolean rolledBack;

  SimCluster(World world, SimNode node) {
    this.world = world;
    this.node = node;
    this.draws = world.draws.of(node.name()).of("cluster");
    List<String> names = List.of("m1", "m2", "m3").subList(0, 2 + draws.of("size").below(2));
    this.database = new SimDatabase(world.time, names);
    this.machines =
        names.stream().map(name -> new SimMachine(world, node, database, name)).toList();
    this.synchronousFailover = draws.of("synchronous").below(3) == 0;
  }

  /** Returns whether the scenario declares a node as clustered, or strikes its database. */
  static boolean isClustered(Scenario scenario, String name) {
    return scenario.network().clustered().contains(name)
        || scenario.faults().stream()
            .filter(rule -> rule.node().equals(Optional.of(name)))
            .flatMap(rule -> Labeled.of(HostFault.class, rule.does()).stream())
            .anyMatch(HostFault::needsCluster);
  }

  void start() {
    machines.forEach(machine -> world.time.after(0, () -> tick(machine, 0)));
  }

  /** Returns the disk of the machine that signs, or that signed last. */
  SimulatedHome home() {
    return last.map(SimMachine.Taken::machine).orElse(machines.getFirst()).home();
  }

  SharedHome shared() {
    return last.orElseThrow().shared();
  }

  boolean holds() {
    return last.filter(taken -> taken.session().holds()).isPresent();
  }

  /** Returns whether the database has ever lost writes, so that a new holder may lack blocks. */
  boolean hasRolledBack() {
    return rolledBack;
  }

  void stored(ChainName chain, long height) {
    last.orElseThrow().machine().stores(chain, height);
  }

  private boolean signs(SimMachine machine) {
    return node.process().runs() && last.orElseThrow().machine().equals(machine);
  }

  private void tick(SimMachine machine, long count) {
    Draws now = draws.of(machine.name()).of(count);
    world.time.after(1 + now.below(POLL_MILLIS), () -> tick(machine, count + 1));
    if (node.process().runs() && !holds()) {
      int millis = now.of("notices").below(POLL_MILLIS);
      last.orElseThrow().machine().pause(millis + 1);
      world.time.after(millis, detach(Event.StopCause.DISK_FAULT, "it has lost the seat"));
    }
    if (machine.runs() && !node.isGone()) {
      guarded(machine, () -> work(machine, now));
    }
  }

  private void work(SimMachine machine, Draws now) throws IOException {
    Optional<SeatWatch.Call> call;
    try {
      call = machine.look(synchronousFailover);
    } catch (SQLException e) {
      throw new IllegalStateException("unexpected SQL error from the simulated database", e);
    }
    if (signs(machine)) {
      node.homes().forEach(this::forgetStored);
      return;
    }
    if (now.of("follows").chance(0.5)) {
      node.homes().forEach(chain -> machine.follow(chain, served(chain.name())));
    }
    Optional<SimMachine.Taken> taken =
        call.isPresent() ? machine.answer(call.get()) : Optional.empty();
    if (taken.isPresent()) {
      last = taken;
      node.run();
    }
  }

  private void guarded(SimMachine machine, SimProcess.Body body) {
    try {
      body.run();
    } catch (FaultyDisk.Crash | IOException | DiskFailure failure) {
      Event.StopCause cause = machine.home().takeCause().orElse(Event.StopCause.CRASHED);
      String detail = machine.name() + ": " + failure.getMessage();
      if (signs(machine)) {
        node.die(cause, detail);
        return;
      }
      if (cause == Event.StopCause.CRASHED) {
        world.record(new Event.NodeStopped(node.name(), cause, detail));
      }
      crash(machine, cause == Event.StopCause.POWER_LOSS);
    }
  }

  private void crash(SimMachine machine, boolean powerLoss) {
    machine.crash(powerLoss, 1 + draws.of(world.time.now()).below(AWAY_MILLIS));
  }

  /** Handles a crash of the signing machine. */
  void crashed(boolean powerLoss) {
    last.orElseThrow().session().close();
    crash(last.orElseThrow().machine(), powerLoss);
  }

  /**
   * Returns the highest block that the standby machines can fetch from other nodes. It is 0 while a
   * network fault is on, so that they fall behind.
   */
  private long served(ChainName chain) {
    if (world.scenario.faults().stream()
        .anyMatch(
            rule ->
                rule.node().isEmpty()
                    && world.plan.schedule().isOn(rule)
                    && rule.duration().isPresent())) {
      return 0;
    }
    LongStream peers =
        world.nodes().stream()
            .filter(peer -> peer.chain(chain).isPresent())
            .mapToLong(peer -> peer.height(chain));
    return LongStream.concat(
            peers,
            machines.stream().filter(SimMachine::runs).mapToLong(other -> other.stored(chain)))
        .max()
        .orElse(0);
  }

  private void forgetStored(ChainHome chain) {
    long everywhere =
        machines.stream().mapToLong(machine -> machine.stored(chain.name())).min().orElse(0);
    database.tables().decided(chain.chain()).headMap(everywhere, true).clear();
  }

  Optional<String> restartDatabase(Draws fault) {
    database.restart(fault.below(AWAY_MILLIS), 0, false);
    return Optional.of("restarts the database");
  }

  /** Makes one of the next writes fail. Returns the action that cancels the fault. */
  Runnable failWrite(Draws fault, Consumer<String> fired) {
    SimDatabase.Fault kind = fault.of("kind").among(List.of(SimDatabase.Fault.values()));
    database.strike(
        1 + fault.below(SOON_WRITES), kind, () -> fired.accept("fails a write: " + kind.label()));
    world.time.after(POLL_MILLIS, database::strikeNextWrite);
    return () -> database.strike(0, kind, () -> {});
  }

  /** Makes the database lose its latest writes. Sometimes the signing machine is lost with them. */
  Optional<String> rollBack(Draws fault) {
    boolean withHolder = fault.of("holder").below(4) == 0 && node.process().runs();
    if (withHolder) {
      node.die(Event.StopCause.POWER_LOSS, "the signing machine is lost with the database");
      last.orElseThrow().machine().pause(LOST_MILLIS);
    }
    // Without a new WAL timeline, only the last seat holder can notice that writes were lost.
    boolean failover =
        withHolder
            || fault.of("failover").chance(0.5)
            || !machines.stream().allMatch(SimMachine::runs);
    int writes =
        synchronousFailover && failover ? 0 : 1 + fault.of("writes").below(SimDatabase.HISTORY);
    database.restart(fault.below(POLL_MILLIS), writes, failover);
    rolledBack |= writes > 0;
    return Optional.of(
        (failover ? "fails over" : "restarts")
            + " the database, which loses "
            + writes
            + " writes");
  }

  /**
   * Stops the standby machines and backs the database up. A little later the signing machine is
   * lost too, the backup is restored, and the standby machines start first.
   */
  Optional<String> restoreBehindStaleMachines(Draws fault) {
    if (restoring || !node.process().runs() || !holds()) {
      return Optional.empty();
    }
    restoring = true;
    SimMachine holder = last.orElseThrow().machine();
    int millis = 1 + fault.below(AWAY_MILLIS);
    List<SimMachine> stale = machines.stream().filter(other -> !other.equals(holder)).toList();
    stale.forEach(machine -> machine.crash(false, millis + 1));
    SimDatabase.Tables backup = database.backup();
    world.time.after(
        millis,
        () -> {
          restoring = false;
          if (signs(holder)) {
            node.die(Event.StopCause.POWER_LOSS, "the signing machine is lost with the database");
            holder.pause(1 + fault.of("lost").below(LOST_MILLIS));
            stale.forEach(machine -> machine.crash(false, 1));
            database.restore(backup, synchronousFailover);
            rolledBack = true;
          }
        });
    return Optional.of("stops the standby machines, and restores the database behind them");
  }

  Optional<String> losePowerOnStandby(Draws fault) {
    SimMachine standby = fault.among(machines.stream().filter(machine -> !signs(machine)).toList());
    crash(standby, true);
    return Optional.of("cuts the power of " + standby.name());
  }

  /**
   * Pauses the signing machine, so that another may take over. Returns the action that resumes it.
   */
  Runnable pause() {
    return node.process().runs()
        ? detach(Event.StopCause.KILLED, "the signing machine is paused")
        : () -> {};
  }

  /**
   * Takes the signing machine out of the validator without telling it. The returned action lets it
   * try to carry on signing, although another machine may have taken over.
   */
  private Runnable detach(Event.StopCause cause, String detail) {
    SimMachine.Taken paused = last.orElseThrow();
    FaultyDisk disk = paused.machine().home().disk();
    List<SimVoter> voters =
        node.chains().stream().flatMap(chain -> chain.voter().stream()).toList();
    node.end(cause, detail);
    paused.session().fallSilent();
    return () -> {
      if (paused.machine().home().disk().equals(disk)) {
        guarded(paused.machine(), () -> voters.forEach(SimVoter::wakeUp));
      }
      paused.session().close();
    };
  }
}
