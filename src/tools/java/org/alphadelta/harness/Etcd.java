package org.alphadelta.harness;

import java.time.Duration;

/** The members of one etcd, real or simulated. They are numbered from 0, and all methods block. */
public interface Etcd {
  /** The delay of a disk that hangs. */
  Duration HUNG = Duration.ofHours(1);

  /** Starts a member, unless it runs. */
  void start(int member);

  void kill(int member);

  void setFrozen(int member, boolean frozen);

  /**
   * Delays each sync of a member's disk, until the delay is set to zero or the member is killed.
   */
  void delaySyncs(int member, Duration by);

  /** Takes a snapshot, and returns how to put all members back to it. */
  Runnable takeSnapshot();

  /** Gives all members empty disks. */
  void wipe();
}
