package org.alphadelta.bench.measure;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;

/**
 * A snapshot of a benchmark network's CPU time, chain heights and work counters.
 *
 * @param syncs the disk syncs of all nodes; 0 if {@link SyncMeter} cannot count them
 * @param checks the signatures that all nodes have verified
 * @param diskBytes what all nodes have written to devices; 0 on other systems than Linux
 */
public record NetworkSample(
    ProcessorTime processor,
    long alpha,
    long delta,
    long syncs,
    long checks,
    long diskBytes,
    PeerTraffic traffic) {
  public static NetworkSample of(LiveNetwork network, List<LiveMember> members) throws IOException {
    LiveMember first = members.getFirst();
    ProcessorTime processor = ProcessorTime.of(members.stream().map(network::pid).toList());
    long syncs = 0;
    long checks = 0;
    long diskBytes = 0;
    for (LiveMember member : members) {
      syncs += new SyncMeter(member).readSyncCount();
      checks += MeteredNode.readVerificationCount(counterFile(member));
      diskBytes += Consumption.isAvailable() ? Consumption.of(network.pid(member)).diskBytes() : 0;
    }
    return new NetworkSample(
        processor,
        first.height(ChainKind.ALPHA),
        first.height(ChainKind.DELTA),
        syncs,
        checks,
        diskBytes,
        PeerTraffic.scrape(members));
  }

  /** Returns the number of blocks of both chains since the sample {@code before}, at least 1. */
  double blocksSince(NetworkSample before) {
    return (double) Math.max(1, alpha - before.alpha + delta - before.delta);
  }

  /** Returns the file in which a node publishes its number of signature verifications. */
  public static Path counterFile(LiveMember member) {
    return member.home().resolveSibling(member.name() + ".counts");
  }

  /**
   * Returns the mean number of disk syncs per node and block since the sample {@code before}, if
   * they are counted.
   */
  Optional<Double> syncsPerBlock(NetworkSample before, int nodes) {
    return syncs == 0
        ? Optional.empty()
        : Optional.of((syncs - before.syncs) / blocksSince(before) / nodes);
  }
}
