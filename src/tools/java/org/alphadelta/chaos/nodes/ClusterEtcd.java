package org.alphadelta.chaos.nodes;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.alphadelta.harness.Etcd;
import org.alphadelta.harness.EtcdCluster;
import org.alphadelta.harness.SimulatedEtcd;
import org.alphadelta.harness.simulator.ClusterCalls;
import org.alphadelta.harness.simulator.Simulation;
import org.alphadelta.signer.etcd.EtcdAccess;

/**
 * The etcd of one cluster. Three or more machines have a member on each of the first three hosts.
 * Two machines have one member, on a host of its own. All methods block.
 */
public final class ClusterEtcd {
  private static final int QUORUM_HOSTS = 3;
  private static final String OWN_HOST = "(own host)";

  private final List<String> hosts;
  private final Path folder;
  private final Etcd members;
  private final SetMultimap<Integer, String> heldDownBy = HashMultimap.create();
  private volatile boolean wasLost;

  /** Writes the settings, and starts all members. */
  ClusterEtcd(RunContext run, List<NodeHome> machines) {
    NodeHome first = machines.getFirst();
    this.hosts =
        machines.size() < QUORUM_HOSTS
            ? List.of(OWN_HOST)
            : machines.stream().limit(QUORUM_HOSTS).map(NodeHome::name).toList();
    this.folder = first.siblingPath("etcd");
    List<String> names =
        machines.stream().limit(hosts.size()).map(one -> nameMemberOn(one.name())).toList();
    EtcdCluster.writeSettings(run.terminal(), folder, names, first.member().p2pPort());
    if (Simulation.isActive()) {
      SigningTap tap = new SigningTap(run, first);
      SimulatedEtcd simulated = new SimulatedEtcd(names, tap::onStored);
      ClusterCalls.tapSigners(tap);
      EtcdAccess.read(folder).endpoints().forEach(one -> ClusterCalls.serveEtcd(one, simulated));
      this.members = simulated;
    } else {
      EtcdCluster real =
          new EtcdCluster(run.terminal(), run.processes(), folder, names, run::logFile);
      real.startAll();
      this.members = real;
    }
  }

  static String nameMemberOn(String host) {
    return host + "-etcd";
  }

  /** Returns the option that leads a command to this etcd. */
  List<String> option() {
    return List.of("--etcd", folder.toString());
  }

  /** Only faults that need the simulator may ask for this. */
  SimulatedEtcd simulated() {
    return (SimulatedEtcd) members;
  }

  /**
   * Kills the member on a machine's host, if it has one, and keeps it down until {@link #release}.
   */
  synchronized void killAndHoldDown(String host, String reason) {
    if (hosts.contains(host)) {
      heldDownBy.put(hosts.indexOf(host), reason);
      members.kill(hosts.indexOf(host));
    }
  }

  void killAllAndHoldDown(String reason) {
    hosts.forEach(host -> killAndHoldDown(host, reason));
  }

  synchronized void release(String reason) {
    for (int member = 0; member < hosts.size(); member++) {
      if (heldDownBy.remove(member, reason) && !heldDownBy.containsKey(member)) {
        members.start(member);
      }
    }
  }

  synchronized void setFrozen(String host, boolean frozen) {
    if (hosts.contains(host)) {
      members.setFrozen(hosts.indexOf(host), frozen);
    }
  }

  /** Strikes the member on a machine's host, or the only one. A delay of zero ends that. */
  synchronized void delaySyncs(String host, Duration by) {
    members.delaySyncs(Math.max(0, hosts.indexOf(host)), by);
  }

  /** Takes a snapshot, and returns how to restore it. */
  public Runnable takeSnapshot() {
    Runnable restore = members.takeSnapshot();
    return () -> {
      wasLost = true;
      restore.run();
    };
  }

  public void wipe() {
    wasLost = true;
    members.wipe();
  }

  /** Returns whether it was ever wiped or restored, after which its signers need a recovery. */
  public boolean wasLost() {
    return wasLost;
  }
}
