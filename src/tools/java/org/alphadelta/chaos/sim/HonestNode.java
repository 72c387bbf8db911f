package org.alphadelta.chaos.sim;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.cluster.SeatLost;
import org.alphadelta.store.disk.DiskFailure;

/**
 * A simulated honest node. It is one process that runs all of a validator's chains and keeps their
 * files on one disk. A crash destroys everything except the disk.
 */
final class HonestNode {
  private static final int RESTART_MILLIS = 2_000;
  private static final int TICK_MILLIS = 150;
  private static final int RESTORE_MILLIS = 3 * SimNetwork.CALM_DELAY_MILLIS;

  private final SimWorld world;
  private final Listener simulation;
  private final int index;
  private final OldNodeHome home;
  private final Optional<OldSimCluster> cluster;
  private final List<HonestChain> chains = new ArrayList<>();
  private int incarnation;
  private boolean running;
  private boolean restored;
  private boolean gone;

  /** Creates a node that runs only Alpha. {@link #add} adds more chains. */
  HonestNode(SimWorld world, Listener simulation, int index) {
    this.world = world;
    this.simulation = simulation;
    this.index = index;
    this.home = new OldNodeHome(world);
    this.cluster =
        world.plan.clustered() ? Optional.of(new OldSimCluster(world, this)) : Optional.empty();
    add(world, Optional.empty(), node -> true);
  }

  /**
   * Adds a chain to this node and registers the node as a peer on that chain.
   *
   * @param alpha if the added chain is a Delta chain, the Alpha chain that its blocks refer to
   * @param due tests whether it is time for the node to start the chain; it is checked whenever the
   *     node starts and after every block
   */
  HonestChain add(SimWorld of, Optional<HonestChain> alpha, Predicate<HonestNode> due) {
    OldChainHome place = new OldChainHome(this, of);
    HonestChain chain = new HonestChain(of, this, place, alpha, due);
    chains.add(chain);
    of.peers.add(chain);
    return chain;
  }

  int index() {
    return index;
  }

  OldNodeHome home() {
    return cluster.map(OldSimCluster::home).orElse(home);
  }

  /** Returns the machines on which this validator runs, or empty if it runs on a single machine. */
  Optional<OldSimCluster> cluster() {
    return cluster;
  }

  List<HonestChain> chains() {
    return chains;
  }

  int takeovers() {
    return cluster.map(OldSimCluster::takeovers).orElse(0);
  }

  /** Cancels all scheduled disk and database faults. */
  void calm() {
    cluster.ifPresentOrElse(OldSimCluster::calm, home::calm);
  }

  /** Returns this node's instance of the given chain, if it has one. */
  Optional<HonestChain> chain(SimWorld of) {
    return chains.stream().filter(c -> c.world() == of).findFirst();
  }

  long height() {
    return chains.getFirst().height();
  }

  /**
   * Returns the node's consensus round at this height of its original Alpha chain, or -1 if the
   * node is at another height.
   */
  int round(long height) {
    return chains.getFirst().round(height);
  }

  boolean runs() {
    return running;
  }

  /** Starts the node. If the validator runs on several machines, starts all of them. */
  void boot() {
    cluster.ifPresentOrElse(OldSimCluster::start, this::run);
  }

  /**
   * Starts the validator process. It opens each chain whose start condition, given to {@link #add},
   * is already met.
   */
  void run() {
    incarnation++;
    running = true;
    guarded(
        () -> {
          openDue();
          later(TICK_MILLIS, this::tick);
        });
  }

  private void openDue() throws IOException {
    for (HonestChain chain : chains) {
      if (running && !chain.runs() && chain.due()) {
        chain.boot();
      }
    }
  }

  private void tick() {
    chains.forEach(c -> guarded(c::tick));
    later(TICK_MILLIS, this::tick);
  }

  /**
   * Called when {@code chain} has advanced. Wakes the node's other chains, which may have been
   * waiting for one of its blocks.
   */
  void advanced(HonestChain chain) {
    chains.stream().filter(c -> c.isAnchoredTo(chain)).forEach(HonestChain::alphaAdvanced);
    later(1, () -> guarded(this::openDue));
  }

  /** Notifies the other chains and the simulation that a block was stored. */
  void stored(HonestChain chain, StoredBlock block) {
    advanced(chain);
    simulation.decided(this, chain.world(), block.certificate());
  }

  /**
   * Stops the node and restarts it from an old disk backup. The node may detect the rollback and
   * refuse to continue.
   *
   * <p>A validator on several machines suffers a different fault instead: its signing machine goes
   * down, and its database loses the latest writes.
   */
  void restore() {
    if (running && cluster.isPresent()) {
      cluster.get().loseHolderAndPrimary();
    } else if (running && !world.network.storming() && home.restore()) {
      world.trace.add(world.time.now(), 4, index, height(), SimValue.GENESIS);
      world.note(index, () -> "is restarted from an old disk backup");
      end();
      restored = true;
      chains.forEach(HonestChain::restored);
      restartAfter(RESTORE_MILLIS);
    }
  }

  /** Returns whether this node stopped permanently after it was restored from a backup. */
  boolean gone() {
    return gone;
  }

  boolean wasRestored() {
    return restored;
  }

  /** Schedules a disk or database fault, unless this node was restored from a backup. */
  void scheduleFault() {
    if (!restored) {
      cluster.ifPresentOrElse(OldSimCluster::strike, home::scheduleFault);
    }
  }

  /**
   * Code that runs inside the simulated process. An injected fault may crash the process while this
   * code runs.
   */
  interface Body {
    void run() throws IOException;
  }

  void guarded(Body body) {
    try {
      body.run();
    } catch (FaultyDisk.Crash crash) {
      die(crash.isPowerLoss() || world.random.nextBoolean());
    } catch (IOException | DiskFailure | SeatLost failure) {
      stop("a read or write failed: " + failure.getMessage());
    }
  }

  void end() {
    running = false;
    chains.forEach(HonestChain::end);
  }

  /** Kills the process and restarts it after a random delay. */
  void die(boolean powerLoss) {
    world.trace.add(world.time.now(), 3, index, powerLoss ? 1 : 0, SimValue.GENESIS);
    world.note(index, () -> powerLoss ? "loses power" : "is killed");
    end();
    if (cluster.isPresent()) {
      cluster.get().crashed(powerLoss);
      return;
    }
    home.crash(powerLoss);
    restartAfter(1 + world.random.nextInt(RESTART_MILLIS));
  }

  private void restartAfter(long millis) {
    int dead = incarnation;
    world.time.after(
        millis,
        () -> {
          if (incarnation == dead) {
            if (world.network.storming() && world.random.nextInt(100) < world.plan.crashPercent()) {
              scheduleFault();
            }
            boot();
          }
        });
  }

  /**
   * Stops the node's process because one of its chains cannot continue. The simulation reports a
   * violation unless an injected fault explains the stop.
   */
  void stop(String reason) {
    world.note(index, () -> "stops: " + reason);
    if (restored) {
      gone = true;
      incarnation++;
      end();
      world.trace.add(world.time.now(), 5, index, height(), SimValue.GENESIS);
      return;
    }
    if (cluster.filter(machines -> !machines.holds()).isPresent()) {
      end();
      return;
    }
    if (!home().mayHaveFailed()) {
      world.observer.violation("node " + index + " stopped: " + reason);
    }
    die(false);
  }

  /** Schedules an action. It is dropped if the process crashes first. */
  void later(long millis, Runnable action) {
    int mine = incarnation;
    world.time.after(
        millis,
        () -> {
          if (incarnation == mine && running) {
            action.run();
          }
        });
  }
}
