package org.alphadelta.harness.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** The simulated threads that wait for a change of one object. Timeouts are in virtual time. */
final class WaitList {
  static final long FOREVER = Long.MAX_VALUE;

  private final List<Thread> waiting = new ArrayList<>();

  /** Returns whether the condition has come true in time. */
  boolean await(long nanos, BooleanSupplier condition) throws InterruptedException {
    if (!awaitUnlessInterrupted(nanos, condition) && Thread.interrupted()) {
      throw new InterruptedException();
    }
    return condition.getAsBoolean();
  }

  /** Keeps an interrupt for later. */
  boolean awaitUninterruptibly(long nanos, BooleanSupplier condition) {
    SimulatedProcess clock = SimulatedThread.current().process;
    long start = clock.nanos();
    boolean interrupted = false;
    while (!awaitUnlessInterrupted(nanos - (clock.nanos() - start), condition)
        && Thread.interrupted()) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return condition.getAsBoolean();
  }

  boolean awaitUnlessInterrupted(long nanos, BooleanSupplier condition) {
    SimulatedThread self = SimulatedThread.current();
    SimulatedProcess clock = self.process;
    long start = clock.nanos();
    while (!condition.getAsBoolean()) {
      long left = nanos - (clock.nanos() - start);
      if (left <= 0 || self.thread.isInterrupted()) {
        return false;
      }
      waiting.add(self.thread);
      self.park(left);
      waiting.remove(self.thread);
    }
    return true;
  }

  void wakeAll() {
    waiting.forEach(LockSupport::unpark);
    waiting.clear();
  }
}
