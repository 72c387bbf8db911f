package org.alphadelta.actor.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ExtendedActorSystem;
import akka.actor.SystemGuardian;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.crypto.NodeTls;
import org.alphadelta.harness.Ports;
import org.alphadelta.serial.AdnSerialization;
import org.alphadelta.wire.ListenAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Machines find each other over sockets, each at a loopback address of its own. */
@Tag("slow")
class MembershipTest {
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private final KeyPair key = KeyPair.generate(new SecureRandom());
  private final int port = Ports.free(1, 13 * (int) ProcessHandle.current().pid()).getFirst();
  private final List<Membership> running = new ArrayList<>();

  @AfterEach
  void leave() {
    running.parallelStream().forEach(Membership::close);
  }

  private static String host(int machine) {
    return "127.0.2." + machine;
  }

  /**
   * Starts a machine with its own tables, so that the database does not list the other machines.
   */
  private FakeMachine start(int machine, KeyPair own, MembershipSettings settings) {
    FakeMachine.Tables tables = new FakeMachine.Tables();
    if (machine
        == 3) { // It knows of a member that it cannot reach, and founds no cluster however slow its
      // seed is.
      tables.machines().put("m9", new MachinePort.Listed(new ListenAddress(host(9), port), true));
    }
    FakeMachine started = new FakeMachine("m" + machine, tables);
    running.add(
        new Membership(
            settings,
            ActorSystemSetup.create(
                AdnSerialization.ofMessages(),
                new ClusterTls.Identity(NodeTls.of(own), own.publicKey())),
            started,
            new HolderRoute()));
    return started;
  }

  private MembershipSettings seeded(int machine) {
    return new MembershipSettings(
        host(machine),
        port,
        0,
        3,
        List.of(new ListenAddress(host(1), port)),
        Optional.empty(),
        Optional.empty());
  }

  private static void awaitRoster(FakeMachine of, String... machines) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(of.knows()).containsExactly(machines));
  }

  @Test
  void admitsOnlyMachinesWithTheClusterKey() {
    FakeMachine first = start(1, key, seeded(1));
    awaitRoster(first, "m1");
    awaitRoster(start(2, KeyPair.generate(new SecureRandom()), seeded(2)), "m2");
    awaitRoster(start(3, key, seeded(3)), "m1", "m3");
  }

  /** Otherwise a broken lease would first be noticed during a partition. */
  @Test
  void oneOfTwoMachinesTriesALeaseAtItsStart() {
    FakeMachine first =
        start(
            1,
            key,
            new MembershipSettings(
                host(1), port, 0, 2, List.of(), Optional.empty(), Optional.empty()));

    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(first.leases()).containsKey("trial of m1"));
  }

  @Test
  void machinesFindEachOtherByDnsAndManagementHttpIsReadOnly() throws Exception {
    try (DatagramSocket dns = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        HttpClient http = HttpClient.newHttpClient()) {
      Thread.startVirtualThread(() -> answer(dns));
      MembershipSettings.Discovery name =
          new MembershipSettings.Dns(
              "machines.adn.test", List.of(new ListenAddress("127.0.0.1", dns.getLocalPort())));
      List<FakeMachine> both =
          Stream.of(2, 3)
              .map(
                  machine ->
                      start(
                          machine,
                          key,
                          new MembershipSettings(
                              host(machine),
                              0,
                              0,
                              3,
                              List.of(),
                              Optional.of(new ListenAddress(host(machine), port)),
                              Optional.of(name))))
              .toList();
      both.forEach(machine -> awaitRoster(machine, "m2", "m3"));
      HttpRequest.Builder seeds =
          HttpRequest.newBuilder(
              URI.create("http://" + host(2) + ":" + port + "/bootstrap/seed-nodes"));
      assertThat(http.send(seeds.build(), HttpResponse.BodyHandlers.ofString()).body())
          .contains(host(3));
      assertThat(
              http.send(seeds.DELETE().build(), HttpResponse.BodyHandlers.discarding())
                  .statusCode())
          .isEqualTo(405);
    }
  }

  /** Answers type A queries with three addresses, and other queries with none (RFC 1035, 4.1). */
  private static void answer(DatagramSocket dns) {
    try {
      while (true) {
        DatagramPacket packet = new DatagramPacket(new byte[512], 512);
        dns.receive(packet);
        ByteBuffer message = ByteBuffer.wrap(packet.getData()).position(packet.getLength());
        int count = message.getShort(packet.getLength() - 4) == 1 ? 3 : 0;
        message.putShort(2, (short) 0x8180).putShort(6, (short) count);
        for (int machine = 1; machine <= count; machine++) {
          message
              .put(HexFormat.of().parseHex("c00c00010001000000010004"))
              .put(InetAddress.getByName(host(machine)).getAddress());
        }
        dns.send(
            new DatagramPacket(message.array(), message.position(), packet.getSocketAddress()));
      }
    } catch (IOException closed) { // The test has ended.
    }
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

    Membership.end(system, Duration.ofMillis(500));

    assertThat(system.getWhenTerminated()).succeedsWithin(PATIENCE);
  }
}
