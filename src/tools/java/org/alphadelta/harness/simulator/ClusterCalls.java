package org.alphadelta.harness.simulator;

import akka.actor.setup.ActorSystemSetup;
import org.alphadelta.node.cluster.MachineDirectory;
import org.alphadelta.node.cluster.MachineLink;
import org.alphadelta.node.cluster.Membership;
import org.alphadelta.node.cluster.MembershipSettings;

/** What the machines of a cluster need. */
public final class ClusterCalls {
  private ClusterCalls() {}

  @Replaces(Membership.class)
  public static MachineLink createLink(
      MembershipSettings settings, ActorSystemSetup setup, MachineDirectory machine) {
    return new SimulatedLink(settings, machine);
  }
}
