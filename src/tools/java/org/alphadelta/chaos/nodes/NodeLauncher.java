package org.alphadelta.chaos.nodes;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.behavior.ProcessHost;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.nodes.agent.ChaosNodeSetup;
import org.alphadelta.chaos.nodes.agent.NodeAgent;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.simulator.Simulation;

/**
 * Starts the processes of nodes. An honest node is the unchanged jar. A Byzantine node, and a node
 * with a fault that acts inside the process, start through a {@link NodeAgent}.
 */
public final class NodeLauncher implements AutoCloseable {
  private final Launch launch = Launch.ofBuiltJar();

  private final Map<String, NodeAgent> agents = new HashMap<>();
  private final RunContext run;

  /** The node that writes the class-data archive when it exits, which speeds up later runs. */
  private final Optional<NodeHome> archiveWriter;

  public NodeLauncher(RunContext run) {
    this.run = run;
    List<NodeHome> nodes = run.homes().nodes();
    List<ProcessHost.Contact> contacts = nodes.stream().map(NodeHome::contact).toList();
    for (NodeHome node : nodes) {
      if (node.node().byzantine() || hasFaultRule(run.scenario(), node.name(), Trait.IN_PROCESS)) {
        NodeAgent agent =
            NodeAgent.open(
                new ChaosNodeSetup(
                    node.name(), node.member().home(), run.scenario(), contacts, run.jars()),
                event -> run.loop().execute(() -> run.record(event)));
        agents.put(node.name(), agent);
        run.subscribe(agent::onEvent);
      }
    }
    archiveWriter =
        nodes.stream()
            .filter(node -> !agents.containsKey(node.name()))
            .filter(node -> run.installations().launcher(node.name()).isEmpty())
            // A damaged disk can end a start early, which would leave too few classes.
            .filter(node -> !hasFaultRule(run.scenario(), node.name(), Trait.DAMAGES_DISK))
            .findFirst();
  }

  public static boolean hasFaultRule(Scenario scenario, String node, Trait trait) {
    return scenario.faults().stream()
        .filter(rule -> rule.node().equals(Optional.of(node)))
        .anyMatch(rule -> HostFault.has(rule, trait));
  }

  Optional<NodeAgent> agent(String node) {
    return Optional.ofNullable(agents.get(node));
  }

  Process start(NodeHome node) {
    List<String> words = List.of("start", "--home", node.path().toString());
    if (node.requiredBuildNetwork() == NetworkId.MAINNET
        || run.installations().launcher(node.name()).isPresent()) {
      // The real mainnet jar takes no tools, so only a simulated node can lie there.
      Optional<NodeAgent> inside = Simulation.isActive() ? agent(node.name()) : Optional.empty();
      if (inside.isPresent()) {
        run.terminal().withBuildFor(NetworkId.MAINNET).logBackgroundStart(words, logFile(node));
        return run.processes()
            .start(
                node.name(),
                Terminal.words("env ADN_BUILD=mainnet %s", inside.get().command(launch)),
                logFile(node));
      }
      return run.terminal()
          .withBuildFor(node.requiredBuildNetwork())
          .start(run.processes(), node.name(), logFile(node), "%s", words);
    }
    List<String> command =
        agent(node.name())
            .map(agent -> agent.command(launch))
            .orElseGet(
                () -> launch.node(node.member().home(), archiveWriter.equals(Optional.of(node))));
    run.terminal().logBackgroundStart(words, logFile(node));
    return run.processes().start(node.name(), command, logFile(node));
  }

  private Path logFile(NodeHome node) {
    return run.logFile(node.name());
  }

  /** Returns the node's reason for stopping, or else the last line of its log. */
  String readExitReason(NodeHome node) {
    return Processes.readExitReason(logFile(node));
  }

  @Override
  public void close() {
    agents.values().forEach(NodeAgent::close);
  }
}
