package org.alphadelta.chaos.nodes.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.behavior.ProcessHost;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.BlockTrigger;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two validators, so that every commit certificate needs the signatures of both. Such a committee
 * tolerates no fault, so v2 may forget its votes only between two heights. If it forgot a prevote
 * for its own block, v1 would stay locked on a polka that v2 never accepts. The chain therefore
 * makes blocks only on demand.
 */
@Tag("full")
class ChaosNodeIT {
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final Scenario SCENARIO =
      ScenarioReader.read(
          "two",
          """
          network.governors = [v1, v2]
          byzantine.v2 = [{ does = outdated }]
          calm = never
          """,
          new Catalog(Behaviors.consensusAttacks().entries()));

  private final Set<String> fired = ConcurrentHashMap.newKeySet();
  private final Map<LiveMember, Process> processes = new HashMap<>();
  private final List<NodeAgent> agents = new ArrayList<>();

  @TempDir private Path directory;

  private LiveNetwork network;
  private LiveMember v1;
  private LiveMember v2;

  @BeforeEach
  void found() throws IOException {
    network = LiveNetwork.found(directory, 2, ChainTiming.ON_DEMAND);
    v1 = network.members().getFirst();
    v2 = network.members().getLast();
  }

  @AfterEach
  void end() {
    agents.forEach(NodeAgent::close);
    processes.values().forEach(process -> process.destroyForcibly().onExit().join());
    network.close();
  }

  @Test
  void aByzantineNodeGoesOnAfterMeetingSignaturesThatItDidNotMake() throws IOException {
    Path empty = directory.resolve("empty");
    Directories.copy(v2.home(), empty);
    network.members().forEach(network::start);
    advanceBothTo(8);
    network.kill(v2);
    Directories.delete(v2.home());
    Directories.copy(empty, v2.home());

    NodeAgent agent = agent(v2);
    start(v2, agent);
    advanceBothTo(16);
    await().atMost(PATIENCE).until(() -> fired.contains("v2/outdated"));

    processes.get(v2).destroyForcibly().onExit().join();
    HomeLayout home = new HomeLayout(v2.home());
    for (ChainKind kind : ChainKind.values()) {
      SignRecord forgetful =
          SignRecord.initial(network.pair().chain(kind), new ValidatorId(v2.key()));
      FileSignState.overwrite(new FileDisk(), home, forgetful);
      Files.deleteIfExists(home.consensusLog(network.pair(), kind));
    }
    start(v2, agent);
    advanceBothTo(24);

    agent.close();
    assertThat(exitCode(v2)).isEqualTo(ExitCode.FAILURE);
  }

  private NodeAgent agent(LiveMember member) throws IOException {
    List<ProcessHost.Contact> contacts = new ArrayList<>();
    List<Roster.Node> nodes = new ArrayList<>();
    for (LiveMember one : network.members()) {
      ListenAddress p2p = new ListenAddress("127.0.0.1", one.p2pPort());
      contacts.add(
          new ProcessHost.Contact(one.name(), one.nodeKeys().publicKey(), p2p, Optional.empty()));
      nodes.add(new Roster.Node(one.name(), Roster.Part.GOVERNOR, one.key(), one.equals(v2)));
    }
    NodeAgent agent =
        NodeAgent.open(
            new ChaosNodeSetup(member.name(), member.home(), SCENARIO, contacts, List.of()),
            event -> fired.add(((Event.RuleFired) event).rule()));
    agents.add(agent);
    agent.onEvent(new Event.RunStarted(Mode.REAL, new Roster(nodes)));
    agent.onEvent(new Event.GenesisCreated(PairName.SOURCE, network.genesis()));
    return agent;
  }

  private void start(LiveMember member, NodeAgent agent) {
    processes.put(
        member,
        Launch.start(
            agent.command(Launch.ofBuiltJar()),
            OperatorCommands.withoutNodeVariables(System.getenv()),
            network.log(member)));
  }

  private int exitCode(LiveMember member) {
    await().atMost(PATIENCE).until(() -> !processes.get(member).isAlive());
    return processes.get(member).exitValue();
  }

  /** Returns when both nodes have stored this block of Alpha, and nobody proposes the next. */
  private void advanceBothTo(long height) {
    BlockTrigger trigger = network.trigger(network.pair().chain(ChainKind.ALPHA));
    trigger.runTo(height);
    await()
        .atMost(PATIENCE)
        .failFast(
            () -> {
              for (var started : processes.entrySet()) {
                assertThat(started.getValue().isAlive())
                    .as(network.logTail(started.getKey()))
                    .isTrue();
              }
            })
        .until(() -> v1.height(ChainKind.ALPHA) >= height && v2.height(ChainKind.ALPHA) >= height);
    trigger.runTo(0);
  }
}
