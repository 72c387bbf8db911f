package org.alphadelta.chaos.sim;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.alphadelta.cluster.SeatWatch;
import org.alphadelta.cluster.SharedHome;
import org.alphadelta.store.disk.DiskFailure;

/**
 * A simulated validator that runs on two or three machines with a shared database. Only one machine
 * at a time has the right to sign. This class also injects faults into the machines and the
 * database.
 */
final class OldSimCluster {
  private static final int POLL_MILLIS = 200;
  private static final int AWAY_MILLIS = 1_000;
  private static final int PAUSE_MILLIS = 600;
  private static final int LOST_MILLIS = 10_000;

  /**
   * A scheduled database fault occurs within this many database writes. The number is larger than
   * the writes of one height, so a fault can hit any write of a height.
   */
  private static final int SOON_WRITES = 12;

  private final SimWorld world;
  private final HonestNode node;
  private final OldSimDatabase database;
  private final List<OldSimMachine> machines;

  /**
   * Whether the operator has declared that failovers lose no write. The faults keep that promise.
   */
  private final boolean synchronousFailover;

  private boolean restoring;
  private Optional<OldSimMachine.Taken> last = Optional.empty();
  private int takeovers;

  OldSimCluster(SimWorld world, HonestNode node) {
    this.world = world;
    this.node = node;
    List<String> names = List.of("m1", "m2", "m3").subList(0, 2 + world.random.nextInt(2));
    this.database = new OldSimDatabase(world, names);
    this.machines =
        names.stream().map(name -> new OldSimMachine(world, node, database, name)).toList();
    this.synchronousFailover = world.random.nextInt(3) == 0;
  }

  void start() {
    machines.forEach(this::tick);
  }

  /**
   * Returns the disk of the validator's currently signing machine. If no machine is signing,
   * returns the disk of the machine that signed last.
   */
  OldNodeHome home() {
    return last.map(OldSimMachine.Taken::machine).orElse(machines.getFirst()).home();
  }

  SharedHome shared() {
    return last.orElseThrow().shared();
  }

  boolean holds() {
    return last.filter(taken -> taken.session().holds()).isPresent();
  }

  int takeovers() {
    return takeovers;
  }

  void stored(SimWorld chain, long height) {
    last.orElseThrow().machine().stores(chain, height);
  }

  private boolean signs(OldSimMachine machine) {
    return node.runs() && machine.home() == home();
  }

  private void tick(OldSimMachine machine) {
    world.time.after(1 + world.random.nextInt(POLL_MILLIS), () -> tick(machine));
    if (node.runs() && !holds()) {
      machine.note("notices that it has lost the seat");
      pause(world.random.nextInt(POLL_MILLIS));
    }
    if (machine.runs()) {
      guarded(machine, () -> work(machine));
    }
  }

  private void work(OldSimMachine machine) throws IOException {
    Optional<SeatWatch.Call> call;
    try {
      call = machine.look(synchronousFailover);
    } catch (SQLException e) {
      throw new IllegalStateException("unexpected SQL error from the simulated database", e);
    }
    if (signs(machine)) {
      node.chains().forEach(chain -> forgetStored(chain.world()));
      return;
    }
    if (world.random.nextBoolean()) {
      node.chains().forEach(chain -> machine.follow(chain, served(chain.world())));
    }
    if (call.isPresent()) {
      machine
          .answer(call.get())
          .ifPresent(
              taken -> {
                last = Optional.of(taken);
                takeovers++;
                node.run();
              });
    }
  }

  private void guarded(OldSimMachine machine, HonestNode.Body body) {
    try {
      body.run();
    } catch (FaultyDisk.Crash crash) {
      fail(machine, crash.isPowerLoss() || world.random.nextBoolean());
    } catch (IOException | DiskFailure failure) {
      if (!machine.home().mayHaveFailed()) {
        world.observer.violation("a machine of node " + node.index() + " stopped: " + failure);
      }
      fail(machine, false);
    }
  }

  private void fail(OldSimMachine machine, boolean powerLoss) {
    if (signs(machine)) {
      node.die(powerLoss);
    } else {
      machine.crash(powerLoss, 1 + world.random.nextInt(AWAY_MILLIS));
    }
  }

  /** Handles a crash of the clustered validator's currently signing machine. */
  void crashed(boolean powerLoss) {
    last.orElseThrow().session().close();
    fail(last.orElseThrow().machine(), powerLoss);
  }

  /**
   * Returns the highest block height that the validator's non-signing machines can fetch from other
   * nodes. Returns 0 while network faults are being injected, so that those machines fall behind.
   */
  private long served(SimWorld chain) {
    if (world.network.storming()) {
      return 0;
    }
    LongStream peers =
        IntStream.range(0, chain.peers.size())
            .filter(peer -> chain.peers.get(peer).runs())
            .mapToLong(chain.observer::height);
    return LongStream.concat(
            peers,
            machines.stream().filter(OldSimMachine::runs).mapToLong(other -> other.stored(chain)))
        .max()
        .orElse(0);
  }

  private void forgetStored(SimWorld chain) {
    long everywhere = machines.stream().mapToLong(machine -> machine.stored(chain)).min().orElse(0);
    database.tables().decided(chain.chain).headMap(everywhere, true).clear();
  }

  /**
   * Injects or schedules one random fault: a database restart, lost or failing database writes, a
   * pause of the signing machine, a disk fault on one machine, or a restore that only stale
   * machines see.
   */
  void strike() {
    switch (world.random.nextInt(9)) {
      case 0 -> database.restart(world.random.nextInt(AWAY_MILLIS), 0, false);
      case 1 -> forget(world.random.nextBoolean());
      case 2, 3 -> world.time.after(1, () -> pause(world.random.nextInt(PAUSE_MILLIS)));
      case 4 -> machines.get(world.random.nextInt(machines.size())).home().scheduleFault();
      case 5 -> restoreBehindStaleMachines();
      default -> database.strike(1 + world.random.nextInt(SOON_WRITES));
    }
  }

  private void forget(boolean failover) {
    // Without a new WAL timeline, only the last seat holder can notice that the latest writes were
    // lost.
    boolean witnessed = machines.stream().allMatch(OldSimMachine::runs);
    if (synchronousFailover && (failover || !witnessed)) {
      world.note(node.index(), () -> "has its database failed over without loss");
      database.restart(world.random.nextInt(POLL_MILLIS), 0, true);
      return;
    }
    int writes = 1 + world.random.nextInt(OldSimDatabase.HISTORY);
    world.note(node.index(), () -> "has its database rolled back by " + writes + " writes");
    database.restart(world.random.nextInt(POLL_MILLIS), writes, failover || !witnessed);
    node.chains().forEach(HonestChain::mayLackBlocks);
  }

  /**
   * Stops the standby machines and backs the database up. A little later the signing machine is
   * lost too, the backup is restored, and the standby machines start first.
   */
  private void restoreBehindStaleMachines() {
    if (restoring || world.random.nextBoolean() || !node.runs() || !holds()) {
      return;
    }
    restoring = true;
    OldSimMachine holder = last.orElseThrow().machine();
    int millis = 1 + world.random.nextInt(AWAY_MILLIS);
    List<OldSimMachine> stale = machines.stream().filter(other -> other != holder).toList();
    stale.forEach(machine -> machine.crash(false, millis + 1));
    OldSimDatabase.Tables backup = database.backup();
    world.time.after(
        millis,
        () -> {
          restoring = false;
          if (signs(holder)) {
            world.note(node.index(), () -> "has its database restored behind stale machines");
            node.die(true);
            holder.pause(1 + world.random.nextInt(LOST_MILLIS));
            stale.forEach(machine -> machine.crash(false, 1));
            database.restore(backup, synchronousFailover);
            node.chains().forEach(HonestChain::mayLackBlocks);
          }
        });
  }

  /**
   * Takes the validator's signing machine down for a long time. At the same moment, the shared
   * database fails over to a standby that lacks the latest writes, unless failovers are
   * synchronous.
   */
  void loseHolderAndPrimary() {
    node.die(true);
    last.orElseThrow().machine().pause(LOST_MILLIS);
    forget(true);
  }

  /**
   * Pauses the validator's signing machine. When the machine resumes, it tries to carry on signing,
   * although another of the validator's machines may have taken over.
   */
  private void pause(long millis) {
    if (!node.runs()) {
      return;
    }
    OldSimMachine.Taken paused = last.orElseThrow();
    List<HonestVoter> voters =
        node.chains().stream().flatMap(chain -> chain.voter().stream()).toList();
    node.end();
    paused.session().fallSilent();
    paused.machine().pause(millis + 1);
    world.time.after(
        millis,
        () -> {
          paused.machine().note("resumes after a pause");
          guarded(paused.machine(), () -> voters.forEach(HonestVoter::wakeUp));
          paused.session().close();
        });
  }

  void calm() {
    database.strike(0);
    machines.forEach(machine -> machine.home().calm());
  }
}
