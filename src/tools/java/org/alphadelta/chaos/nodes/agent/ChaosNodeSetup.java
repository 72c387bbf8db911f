package org.alphadelta.chaos.nodes.agent;

import java.nio.file.Path;
import java.util.List;
import org.alphadelta.chaos.behavior.ProcessHost;
import org.alphadelta.chaos.scenario.Scenario;

/**
 * What a {@link ChaosNode} must know before it starts.
 *
 * @param name the node's name in the scenario, such as "v4" or "v4-twin"
 * @param contacts all nodes of the run. Peers are named after the node keys in this list.
 * @param jars the users' jars with further behaviours
 */
public record ChaosNodeSetup(
    String name,
    Path home,
    Scenario scenario,
    List<ProcessHost.Contact> contacts,
    List<Path> jars) {
  public ChaosNodeSetup {
    contacts = List.copyOf(contacts);
    jars = List.copyOf(jars);
  }
}
