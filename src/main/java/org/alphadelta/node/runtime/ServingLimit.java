package org.alphadelta.node.runtime;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The bytes of blocks that all of a node's block servers together may send to untrusted peers. It
 * turns bytes into time, which each server's queue then shares fairly among subnets. Thread-safe.
 */
public final class ServingLimit {
  private final long bytesPerSecond;

  /** When each server will have paid for what it has sent. */
  private final Map<Object, Long> paidAtNanos = new HashMap<>();

  public ServingLimit(long bytesPerSecond) {
    this.bytesPerSecond = bytesPerSecond;
  }

  /** Returns the time that a response costs. The servers that are in debt divide the rate. */
  public synchronized long chargeNanos(Object server, long bytes, long nowNanos) {
    paidAtNanos.values().removeIf(paidAt -> paidAt <= nowNanos);
    paidAtNanos.putIfAbsent(server, nowNanos);
    long cost = TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond * paidAtNanos.size();
    paidAtNanos.merge(server, cost, Long::sum);
    return cost;
  }
}
