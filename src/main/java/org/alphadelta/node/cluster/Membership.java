package org.alphadelta.node.cluster;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.BootstrapSetup;
import akka.actor.ExtendedActorSystem;
import akka.actor.RootActorPath;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import akka.cluster.typed.JoinSeedNodes;
import com.google.common.collect.Streams;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Keeps this machine in the Akka Cluster that connects the machines of one validator. Once Akka has
 * downed an actor system, that system cannot rejoin, so this class replaces it with a new one. The
 * node has a separate actor system and keeps running.
 *
 * <pre>
 * joining         -> joined   this machine is Up, and all members are reachable
 * joined          -> joining  a member is unreachable
 * joining, joined -> ended    Akka downs the system, or {@link MembershipHealth} gives it up
 * ended           -> joining  a new actor system starts (after a delay if there was an error)
 * any             -> closed   {@link #close} is called
 * </pre>
 *
 * <p>Messages go to an address, whether or not it is a member's.
 */
public final class Membership implements MachineLink {
  private static final String SYSTEM = "adn-machines";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);
  private static final Duration LEAVING = Duration.ofSeconds(3);

  private static final Duration ENDING = Duration.ofSeconds(10);

  private final MembershipSettings settings;
  private final MachineDirectory machine;
  private final ActorSystemSetup setup;
  private Optional<Thread> thread = Optional.empty();
  private volatile Optional<ActorSystem<MachineMessage>> current = Optional.empty();
  private List<ListenAddress> asked = List.of();

  Membership(MembershipSettings settings, ActorSystemSetup setup, MachineDirectory machine) {
    this.settings = settings;
    this.machine = machine;
    this.setup = setup;
  }

  /** {@code setup} must contain the serializers and a {@link ClusterTls.Identity}. */
  public static MachineLink createLink(
      MembershipSettings settings, ActorSystemSetup setup, MachineDirectory machine) {
    return new Membership(settings, setup, machine);
  }

  @Override
  public synchronized void open(Consumer<MachineMessage> receiver) {
    thread =
        Optional.of(Thread.ofPlatform().daemon().name("membership").start(() -> run(receiver)));
  }

  @Override
  public void send(ListenAddress to, MachineMessage.Content content) {
    current.ifPresent(
        system ->
            system
                .classicSystem()
                .actorSelection(new RootActorPath(toAkkaAddress(to), "/").child("user"))
                .tell(
                    new MachineMessage(toListenAddress(system.address()), content),
                    ActorRef.noSender()));
  }

  private void run(Consumer<MachineMessage> receiver) {
    try {
      while (true) {
        try {
          runActorSystem(receiver);
          LogCode.CLUSTER_MEMBERSHIP.log(
              "this machine has dropped out of its cluster and joins it again. That is usual after another machine has failed, and does not affect signing");
        } catch (InterruptedException closed) {
          throw closed;
        } catch (Exception e) { // Akka also throws checked exceptions that it does not declare
          LogCode.CLUSTER_MEMBERSHIP.log(
              "cannot join the other machines, which does not affect signing: " + e.getMessage());
          Thread.sleep(AFTER_FAILURE);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void runActorSystem(Consumer<MachineMessage> receiver)
      throws InterruptedException, ExecutionException {
    ActorSystem<MachineMessage> system =
        ActorSystem.create(
            Behaviors.<MachineMessage>receiveMessage(
                message -> {
                  receiver.accept(message);
                  return Behaviors.same();
                }),
            SYSTEM,
            setup.and(BootstrapSetup.create(settings.toAkkaConfig())));
    try {
      current = Optional.of(system);
      maintainMembership(system);
    } finally {
      current = Optional.empty();
      machine.publishOwnEntry(
          new MachineDirectory.Listed(toListenAddress(system.address()), false));
      terminate(system, ENDING);
    }
  }

  /**
   * Terminates an actor system, by force after a timeout. Otherwise Akka may wait forever for its
   * connections to close and keep the port bound.
   */
  static void terminate(ActorSystem<?> system, Duration timeout)
      throws InterruptedException, ExecutionException {
    system.terminate();
    if (!awaitTermination(system, timeout)) {
      ((ExtendedActorSystem) system.classicSystem()).systemGuardian().stop();
      awaitTermination(system, timeout);
    }
  }

  private static boolean awaitTermination(ActorSystem<?> system, Duration timeout)
      throws InterruptedException, ExecutionException {
    try {
      system.getWhenTerminated().toCompletableFuture().get(timeout.toMillis(), MILLISECONDS);
      return true;
    } catch (TimeoutException stuck) {
      return false;
    }
  }

  private void maintainMembership(ActorSystem<?> system) throws InterruptedException {
    MembershipHealth health = new MembershipHealth();
    Cluster cluster = Cluster.get(system);
    ListenAddress self = toListenAddress(system.address());
    asked = List.of();
    while (!cluster.isTerminated() && !health.mustRejoin()) {
      Set<ListenAddress> members = members();
      machine.publishOwnEntry(new MachineDirectory.Listed(self, !members.isEmpty()));
      JoinRule rule = new JoinRule(self, machine.runningMachines());
      if (cluster.state().members().isEmpty()) {
        joinIfSeedsChanged(cluster, rule.seeds());
      }
      health.recordPoll(rule, members);
      Thread.sleep(POLL_INTERVAL);
    }
    if (!cluster.isTerminated()) {
      // A graceful leave needs the consent of members that may have forgotten this machine.
      cluster.manager().tell(new Down(system.address()));
    }
  }

  private void joinIfSeedsChanged(Cluster cluster, List<ListenAddress> seeds) {
    if (!seeds.equals(asked)) {
      asked = seeds;
      cluster
          .manager()
          .tell(new JoinSeedNodes(seeds.stream().map(Membership::toAkkaAddress).toList()));
    }
  }

  /** Returns the members of this machine's Akka cluster, or none unless it reaches them all. */
  Set<ListenAddress> members() {
    return current.map(system -> joinedMembers(Cluster.get(system))).orElse(Set.of());
  }

  /** A machine that was removed during a pause still thinks itself Up, but reaches nobody. */
  private static Set<ListenAddress> joinedMembers(Cluster cluster) {
    return cluster.selfMember().status().equals(MemberStatus.up())
            && cluster.state().getUnreachable().isEmpty()
        ? Streams.stream(cluster.state().getMembers())
            .map(member -> toListenAddress(member.address()))
            .collect(Collectors.toSet())
        : Set.of();
  }

  private static Address toAkkaAddress(ListenAddress machine) {
    return new Address(
        "akka", SYSTEM, MembershipSettings.formatHost(machine.host()), machine.port());
  }

  private static ListenAddress toListenAddress(Address member) {
    return new ListenAddress(
        member.getHost().orElseThrow().replaceAll("[\\[\\]]", ""), member.getPort().orElseThrow());
  }

  /** Leaves the cluster, so that the other machines need not detect a failure. */
  @Override
  public synchronized void close() {
    thread.ifPresent(
        running -> {
          running.interrupt();
          Uninterruptibles.joinUninterruptibly(running, LEAVING);
        });
  }
}
