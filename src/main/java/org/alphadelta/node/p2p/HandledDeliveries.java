package org.alphadelta.node.p2p;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects the numbers of handled messages while a connection waits only for its socket. A {@link
 * Peer.Handled} would wake the socket's thread a second time for each vote. Thread-safe.
 */
final class HandledDeliveries {
  private final List<Long> numbers = new ArrayList<>();
  private boolean collecting;

  synchronized void startCollecting() {
    collecting = true;
  }

  /** Notes a delivery, or returns false if the connection must be told at once. */
  synchronized boolean addIfCollecting(long delivery) {
    return collecting && numbers.add(delivery);
  }

  /** Stops collecting, and removes the collected numbers. */
  synchronized List<Long> stopAndDrain() {
    collecting = false;
    List<Long> collected = List.copyOf(numbers);
    numbers.clear();
    return collected;
  }
}
