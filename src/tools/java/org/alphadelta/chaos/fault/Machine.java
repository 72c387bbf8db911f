package org.alphadelta.chaos.fault;

import java.time.Duration;
import java.util.List;

/**
 * What one occurrence of a {@link HostFault} can do to its victim. No method blocks. Each effect
 * lasts until the fault ends, and a process that it has stopped then starts again.
 */
public interface Machine {
  /** The calls of a disk that can fail. Creating a file counts as a write. */
  enum DiskCall {
    READ,
    WRITE,
    SYNC
  }

  void kill();

  /** Cuts the power at once, or at the moment that the fault's traits and parameters name. */
  void cutPower();

  void freeze();

  /** Kills the process whenever it has run for this long. */
  void killEvery(Duration interval);

  void shiftClock(Duration by);

  void fillDisk();

  void failDisk(List<DiskCall> calls);

  void delaySyncs(Duration by);

  void tearWrite();

  void killAndFlipBit();

  void copyDiskAndRestoreAtEnd();

  void killAndEraseDisk();

  /** Returns the further effects, for a fault that does not run in the engine simulator. */
  default Whole whole() {
    return (Whole) this;
  }

  /** The machine of a whole node, simulated or real. */
  interface Whole extends Machine {
    void shutDown();

    void suspend();

    /** Kills the process at its nth sync from now on, and lets it start again at once. */
    void killAtSync(long nth);

    void failSync(long nth);

    /** Holds back the syncs in a folder of the home, and optionally all other accesses too. */
    void hangDisk(String directory, boolean everyAccess);

    void cutLinkToSigner();

    void cutClusterLinks();

    void cutPeerLinks();

    void killHost();

    void freezeHost();

    void killEtcd();

    void delayEtcdSyncs(Duration by);

    void hangEtcdDisk();

    void delayEtcd(Duration by);

    void loseEtcdAnswers();

    void holdEtcdWrites();
  }
}
