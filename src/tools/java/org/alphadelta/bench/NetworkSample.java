package org.alphadelta.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;

/**
 * A snapshot of a benchmark network's CPU time, chain heights and work counters.
 *
 * @param syncs the disk syncs of all nodes, excluding LevelDB's
 * @param checks the signatures that all nodes have verified
 * @param diskBytes what all nodes have written to devices; 0 on other systems than Linux
 */
record NetworkSample(
    ProcessorTime processor,
    long alpha,
    long delta,
    long syncs,
    long checks,
    long diskBytes,
    PeerTraffic traffic) {
  static NetworkSample of(LiveNetwork network, List<LiveMember> members) throws IOException {
    LiveMember first = members.getFirst();
    List<MeteredNode.Counts> counts = new ArrayList<>();
    long diskBytes = 0;
    for (LiveMember member : members) {
      counts.add(MeteredNode.read(counts(member)));
      diskBytes += Consumption.isAvailable() ? Consumption.of(network.pid(member)).diskBytes() : 0;
    }
    return new NetworkSample(
        ProcessorTime.of(members.stream().map(network::pid).toList()),
        first.height(ChainKind.ALPHA),
        first.height(ChainKind.DELTA),
        counts.stream().mapToLong(MeteredNode.Counts::syncs).sum(),
        counts.stream().mapToLong(MeteredNode.Counts::checks).sum(),
        diskBytes,
        PeerTraffic.of(members));
  }

  /** Returns the number of blocks of both chains since the sample {@code before}, at least 1. */
  double blocks(NetworkSample before) {
    return (double) Math.max(1, alpha - before.alpha + delta - before.delta);
  }

  /**
   * Returns the file in which a node publishes its numbers of disk syncs and signature
   * verifications.
   */
  static Path counts(LiveMember member) {
    return member.home().resolveSibling(member.name() + ".counts");
  }

  /**
   * Returns the mean number of disk syncs per node and block since the sample {@code before}. The
   * result includes one sync per block by LevelDB, which the nodes' counters miss.
   */
  double syncsPerBlock(NetworkSample before, int nodes) {

    return 1 + (syncs - before.syncs) / blocks(before) / nodes;
  }
}
