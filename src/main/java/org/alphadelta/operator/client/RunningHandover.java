package org.alphadelta.operator.client;

import java.time.Duration;
import java.time.InstantSource;
import org.alphadelta.node.home.MainnetHandover;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.ReadOnlyDisk;

/** Tells a node that is becoming the mainnet build from one that has stopped. */
public final class RunningHandover {
  /** How long a process id counts. It may be that of a container, or be used again. */
  private static final Duration MAX_GAP = Duration.ofMinutes(5);

  private RunningHandover() {}

  /**
   * Returns whether a process is at work on a home that points to mainnet and still has its old
   * chains. That process keeps its id, but holds no lock while it changes its program. An archive
   * or a command that holds such a home counts too.
   */
  public static boolean isUnderWay(HomeLayout home) {
    Disk disk = new ReadOnlyDisk();
    long pointedMillis = home.currentPairFile().toFile().lastModified();
    boolean isRecent =
        Math.abs(InstantSource.system().millis() - pointedMillis) < MAX_GAP.toMillis();
    return MainnetHandover.findMainnetPair(disk, home).isPresent()
        && hasOldChains(disk, home)
        && (HomeLock.findHolder(home).isPresent()
            || (isRecent && HomeLock.isLastHolderAlive(home)));
  }

  /** A folder without a genesis, such as a mount point, stays behind after the handover. */
  private static boolean hasOldChains(Disk disk, HomeLayout home) {
    return home.pairNames(disk).stream()
        .filter(name -> name.matches("(dev|test)net-g.*"))
        .anyMatch(name -> disk.exists(home.chains().resolve(name).resolve(home.genesisFileName())));
  }
}
