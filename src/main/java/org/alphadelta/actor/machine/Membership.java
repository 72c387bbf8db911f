package org.alphadelta.actor.machine;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import akka.actor.Address;
import akka.actor.BootstrapSetup;
import akka.actor.ExtendedActorSystem;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import akka.cluster.typed.JoinSeedNodes;
import akka.coordination.lease.javadsl.Lease;
import akka.coordination.lease.javadsl.LeaseProvider;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.alphadelta.log.LogCode;
import org.alphadelta.wire.ListenAddress;

/**
 * Keeps this machine in the Akka Cluster that connects the machines of one validator. Once Akka has
 * downed an actor system, that system cannot rejoin, so this class replaces it with a new one. The
 * node has a separate actor system and keeps running.
 *
 * <pre>
 * joining         -> joined   the coordinator replies to this machine's reports
 * joined          -> joining  the coordinator stops replying
 * joining, joined -> ended    Akka downs the system, or {@link MembershipHealth} gives it up
 * ended           -> joining  a new actor system starts (after a delay if there was an error)
 * any             -> closed   {@link #close} is called
 * </pre>
 */
public final class Membership implements AutoCloseable {
  private static final String SYSTEM = "adn-machines";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);
  private static final Duration LEAVING = Duration.ofSeconds(3);

  private static final Duration ENDING = Duration.ofSeconds(10);

  /**
   * The number of polls (about a minute) between tests of the split-brain resolver's database lock.
   * The tests reveal a fault before a network partition makes the lock necessary.
   */
  private static final int POLLS_BETWEEN_TRIALS = 120;

  private final MembershipSettings settings;
  private final MachinePort machine;
  private final HolderRoute route;

  private final ActorSystemSetup setup;
  private final Thread thread;
  private List<ListenAddress> asked = List.of();

  /**
   * Starts a background thread that joins the Akka Cluster of the validator's machines. {@code
   * setup} must contain the serializers and a {@link ClusterTls.Identity}.
   */
  public Membership(
      MembershipSettings settings, ActorSystemSetup setup, MachinePort machine, HolderRoute route) {
    this.settings = settings;
    this.machine = machine;
    this.route = route;

    this.setup = setup.and(new DatabaseLease.Access(machine));
    this.thread = Thread.ofPlatform().daemon().name("membership").start(this::run);
  }

  private void run() {
    try {
      while (true) {
        try {
          runActorSystem();
          LogCode.CLUSTER_MEMBERSHIP.log(
              "this machine has dropped out of its cluster and joins it again");
        } catch (RuntimeException | ExecutionException e) {
          LogCode.CLUSTER_MEMBERSHIP.log("cannot join the other machines: " + e.getMessage());
          Thread.sleep(AFTER_FAILURE);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void runActorSystem() throws InterruptedException, ExecutionException {
    MembershipHealth health = new MembershipHealth();
    ActorSystem<MachineAgent.Command> system =
        ActorSystem.create(
            MachineAgent.create(machine, route, health),
            SYSTEM,
            setup.and(BootstrapSetup.create(settings.akka())));
    try {
      monitor(system, health);
    } finally {
      machine.list(new MachinePort.Listed(address(system.address()), false));
      end(system, ENDING);
      route.leadTo(Optional.empty());
    }
  }

  /**
   * Terminates an actor system, by force after a timeout. Otherwise Akka may wait forever for its
   * connections to close and keep the port bound.
   */
  static void end(ActorSystem<?> system, Duration timeout)
      throws InterruptedException, ExecutionException {
    system.terminate();
    if (!ends(system, timeout)) {
      ((ExtendedActorSystem) system.classicSystem()).systemGuardian().stop();
      ends(system, timeout);
    }
  }

  private static boolean ends(ActorSystem<?> system, Duration timeout)
      throws InterruptedException, ExecutionException {
    try {
      system.getWhenTerminated().toCompletableFuture().get(timeout.toMillis(), MILLISECONDS);
      return true;
    } catch (TimeoutException stuck) {
      return false;
    }
  }

  private void monitor(ActorSystem<?> system, MembershipHealth health)
      throws InterruptedException, ExecutionException {
    Cluster cluster = Cluster.get(system);
    ListenAddress self = address(system.address());
    asked = List.of();
    for (long poll = 0; !cluster.isTerminated() && !health.isLost(); poll++) {
      machine.list(new MachinePort.Listed(self, health.isJoined()));
      JoinRule rule = new JoinRule(self, machine.listed());
      if (cluster.state().members().isEmpty()) {
        join(cluster, rule.seeds());
      }
      health.poll(rule);
      if (settings.needsLease() && poll % POLLS_BETWEEN_TRIALS == 0) {
        tryLease(system);
      }
      Thread.sleep(POLL_INTERVAL);
    }
    if (!cluster.isTerminated()) {
      // A graceful leave needs the consent of members that may have forgotten this machine.
      cluster.manager().tell(new Down(system.address()));
    }
  }

  private void join(Cluster cluster, List<ListenAddress> seeds) {
    if (!seeds.equals(asked)) {
      asked = seeds;
      cluster
          .manager()
          .tell(
              new JoinSeedNodes(
                  seeds.stream()
                      .map(
                          seed ->
                              new Address(
                                  "akka",
                                  SYSTEM,
                                  MembershipSettings.written(seed.host()),
                                  seed.port()))
                      .toList()));
    }
  }

  private void tryLease(ActorSystem<?> system) throws InterruptedException, ExecutionException {
    String name = machine.view().name();
    Lease lease = LeaseProvider.get(system).getLease("trial of " + name, "adn-lease", name);
    if (!lease.acquire().toCompletableFuture().get()) {
      LogCode.CLUSTER_MEMBERSHIP.log(
          "the database does not grant a test lease; if the two machines lose contact, "
              + "both will leave the cluster");
    }
  }

  static ListenAddress address(Address member) {
    return new ListenAddress(
        member.getHost().orElseThrow().replaceAll("[\\[\\]]", ""), member.getPort().orElseThrow());
  }

  /** Leaves the cluster, so that the other machines need not detect a failure. */
  @Override
  public void close() {
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread, LEAVING);
  }
}
