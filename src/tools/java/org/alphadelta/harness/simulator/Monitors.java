package org.alphadelta.harness.simulator;

import java.util.IdentityHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of {@code synchronized}, whose waiters the JVM wakes from a thread of its own.
 * Each process has its own monitors, so a static lock does not couple two nodes, and a kill leaves
 * none held.
 */
public final class Monitors {
  /** Exists only while a thread holds it or waits for it. */
  private static final class Monitor {
    final WaitList released = new WaitList();
    final WaitList notified = new WaitList();
    @Nullable Thread owner;
    int depth;
    int users;
    long notifications;

    void acquire(int times) {
      if (owner != null && owner != Thread.currentThread()) {
        released.awaitUninterruptibly(WaitList.FOREVER, () -> owner == null);
      }
      owner = Thread.currentThread();
      depth += times;
    }

    void release(int times) {
      depth -= times;
      if (depth == 0) {
        owner = null;
        released.wakeAll();
      }
    }
  }

  private final IdentityHashMap<Object, Monitor> inUse = new IdentityHashMap<>();

  Monitors() {}

  private static Monitor of(Object lock) {
    return SimulatedProcess.current().monitors.inUse.computeIfAbsent(lock, first -> new Monitor());
  }

  public static void enter(Object lock) {
    Monitor monitor = of(lock);
    monitor.users++;
    monitor.acquire(1);
  }

  public static void exit(Object lock) {
    Monitor monitor = of(lock);
    monitor.release(1);
    if (--monitor.users == 0) {
      SimulatedProcess.current().monitors.inUse.remove(lock);
    }
  }

  @Replaces(Object.class)
  public static void wait(Object self) throws InterruptedException {
    wait(self, 0, 0);
  }

  @Replaces(Object.class)
  public static void wait(Object self, long millis) throws InterruptedException {
    wait(self, millis, 0);
  }

  @Replaces(Object.class)
  public static void wait(Object self, long millis, int nanos) throws InterruptedException {
    timedWait(
        TimeUnit.NANOSECONDS,
        self,
        millis == 0 && nanos == 0
            ? WaitList.FOREVER
            : TimeUnit.MILLISECONDS.toNanos(millis) + nanos);
  }

  @Replaces(TimeUnit.class)
  public static void timedWait(TimeUnit self, Object lock, long timeout)
      throws InterruptedException {
    Monitor monitor = of(lock);
    int depth = monitor.depth;
    long before = monitor.notifications;
    monitor.release(depth);
    try {
      monitor.notified.await(self.toNanos(timeout), () -> monitor.notifications != before);
    } finally {
      monitor.acquire(depth);
    }
  }

  /** Wakes all waiters, which Java allows. */
  @Replaces(Object.class)
  public static void notify(Object self) {
    notifyAll(self);
  }

  @Replaces(Object.class)
  public static void notifyAll(Object self) {
    Monitor monitor = of(self);
    monitor.notifications++;
    monitor.notified.wakeAll();
  }
}
