package org.alphadelta.node.health;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import org.alphadelta.node.health.HealthSnapshot.Usage;
import org.alphadelta.node.p2p.socket.AcceptPause;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Volumes;

/** Measures the resources of this machine and process. */
public final class MachineGauges {
  private static final long MIB = 1L << 20;

  private MachineGauges() {}

  public static List<HealthSnapshot.Volume> measureVolumes(HomeLayout home, FreeSpaceCheck room) {
    return room.folders().stream()
        .map(
            at ->
                new HealthSnapshot.Volume(
                    home.relativePathForDisplay(at).toString(),
                    Volumes.freeBytes(at) / MIB,
                    room.warnBelowMib()))
        .toList();
  }

  /**
   * Returns the MiB of long-lived objects that the last collection has left. Of the heap's pools,
   * only the one for such objects supports a usage threshold.
   */
  public static Usage measureHeap() {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported()) {
        MemoryUsage now = pool.getUsage();
        MemoryUsage collected = pool.getCollectionUsage();
        if (now != null && collected != null && now.getMax() > 0) {
          return new Usage(Math.min(now.getUsed(), collected.getUsed()) / MIB, now.getMax() / MIB);
        }
      }
    }
    return Usage.UNKNOWN;
  }

  public static Usage measureDescriptors() {
    return AcceptPause.Descriptors.ofProcess()
        .map(now -> new Usage(now.open(), now.most()))
        .orElse(Usage.UNKNOWN);
  }
}
