package org.alphadelta.node.api.http;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.node.runtime.GroupedQueue;

/**
 * Bounds the submissions or queries that wait inside the node, whose queues cannot tell one client
 * from another. Free slots go round-robin, first by subnet and then by address. Thread-safe.
 */
final class SubmissionSlots {
  static final int SLOTS = 4;

  private final GroupedQueue<CountDownLatch> waiting = new GroupedQueue<>();
  private int free = SLOTS;

  /** Returns false if the client gets no slot in time. */
  boolean tryAcquire(Client client, long timeoutNanos) throws InterruptedException {
    CostAccount account = client.range().costAccount();
    CountDownLatch granted = new CountDownLatch(1);
    synchronized (this) {
      if (free > 0) {
        free--;
        return true;
      }
      waiting.add(account, granted);
    }
    boolean isGranted = false;
    try {
      isGranted = granted.await(timeoutNanos, TimeUnit.NANOSECONDS);
      return isGranted;
    } finally {
      if (!isGranted) {
        cancelWait(account, granted);
      }
    }
  }

  private synchronized void cancelWait(CostAccount account, CountDownLatch granted) {
    if (granted.getCount() == 0) {
      release();
    } else {
      waiting.remove(account, granted);
    }
  }

  synchronized void release() {
    if (waiting.isEmpty()) {
      free++;
    } else {
      waiting.removeNext().countDown();
    }
  }
}
