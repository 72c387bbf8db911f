package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ExtendedActorSystem;
import akka.actor.SystemGuardian;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.harness.Ports;
import org.alphadelta.node.metrics.RecentVotes;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.serial.AdnSerialization;
import org.alphadelta.protocol.wire.ListenAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Machines find each other over sockets, each at a loopback address of its own. */
@Tag("campaign")
class MembershipTest {
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private final KeyPair key = KeyPair.generate(new SecureRandom());
  private final int port = Ports.free(1, 13 * (int) ProcessHandle.current().pid()).getFirst();
  private final List<Machines> running = new ArrayList<>();

  @AfterEach
  void leave() {
    running.parallelStream().forEach(Machines::close);
  }

  private ListenAddress address(int host) {
    return new ListenAddress("127.0.2." + host, port);
  }

  private FakeMachine start(
      String name, int host, KeyPair own, Map<String, MachineDirectory.Listed> database) {
    FakeMachine started = new FakeMachine(name, database);
    running.add(
        new Machines(
            new Membership(
                new MembershipSettings(address(host).host(), port, 0),
                ActorSystemSetup.create(
                    AdnSerialization.ofMessages(),
                    new ClusterTls.Identity(NodeTls.of(own), Set.of(own.publicKey()))),
                started),
            started,
            new RecentVotes(),
            MonotonicClock.system()));
    return started;
  }

  private static void awaitRoster(FakeMachine of, String... machines) {
    await().atMost(PATIENCE).until(of::hasJoined);
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(of.knows()).containsExactly(machines));
  }

  @Test
  void machinesWithTheClusterKeyFindEachOtherAtAnyAddress() {
    Map<String, MachineDirectory.Listed> database = new ConcurrentHashMap<>();
    FakeMachine first = start("m1", 2, key, database);
    FakeMachine second = start("m2", 3, key, database);
    awaitRoster(first, "m2");
    awaitRoster(second, "m1");
    running
        .getFirst()
        .serveAdminRequests(1, () -> true, (request, deadline) -> MachinesTest.ACCEPTED);
    assertThat(
            running
                .getLast()
                .holderPort()
                .forward(MachinesTest.LARGE, RequestDeadline.after(Duration.ofSeconds(10))))
        .isEqualTo(MachinesTest.ACCEPTED);

    running.removeLast().close();
    FakeMachine moved = start("m2", 4, key, database);
    // Its address is the lowest, so it founds a cluster of its own when m1 does not admit it.
    Map<String, MachineDirectory.Listed> guessed = new ConcurrentHashMap<>();
    guessed.put("m1", new MachineDirectory.Listed(address(2), false));
    FakeMachine outsider = start("m3", 1, KeyPair.generate(new SecureRandom()), guessed);

    awaitRoster(moved, "m1");
    awaitRoster(outsider);
    awaitRoster(first, "m2");
  }

  @Test
  void aSystemWhoseTransportNeverEndsIsEndedByForce() throws Exception {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "stuck");
    ExtendedActorSystem classic = (ExtendedActorSystem) system.classicSystem();
    // Register a termination hook like Akka remoting does, but never complete it.
    classic
        .systemGuardian()
        .tell(
            SystemGuardian.RegisterTerminationHook$.MODULE$,
            Adapter.toClassic(
                system.systemActorOf(Behaviors.ignore(), "transport", Props.empty())));

    Membership.terminate(system, Duration.ofMillis(500));

    assertThat(system.getWhenTerminated()).succeedsWithin(PATIENCE);
  }
}
