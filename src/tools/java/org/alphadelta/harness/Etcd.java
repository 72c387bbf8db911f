package org.alphadelta.harness;

/** The members of one etcd, real or simulated. They are numbered from 0, and all methods block. */
public interface Etcd {
  /** Starts a member, unless it runs. */
  void start(int member);

  void kill(int member);

  void setFrozen(int member, boolean frozen);

  /** Takes a snapshot, and returns how to put all members back to it. */
  Runnable takeSnapshot();

  /** Gives all members empty disks. */
  void wipe();
}
