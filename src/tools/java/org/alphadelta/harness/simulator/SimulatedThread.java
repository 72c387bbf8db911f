package org.alphadelta.harness.simulator;

import com.google.common.base.Throwables;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A virtual thread whose scheduler is the simulation's queue. The JDK's locks, queues and futures
 * therefore work unchanged, as long as they wait without a timeout.
 */
final class SimulatedThread {
  private static final long MIN_WAKE_NANOS = 2_000;
  private static final long MAX_WAKE_NANOS = 100_000;

  /** One wake-up in so many is slow, as on a busy machine. */
  private static final int SLOW_ONE_IN = 1_000;

  private static final long MAX_SLOW_WAKE_NANOS = 20_000_000;
  private static final long REAL_LOCK_SECONDS = 30;
  private static final long RELEASE_NANOS = 1_000_000_000;

  /**
   * Prints where each step ends. The first difference between two such traces shows why a seed does
   * not repeat.
   */
  private static final boolean TRACES = Boolean.getBoolean("adn.simulator.trace");

  private static final int TRACED_FRAMES = 3;

  // The JDK has no public way to give a virtual thread a scheduler, or to find a lock's owner.
  private static final Method NEW_THREAD =
      accessJdkMethod("java.lang.ThreadBuilders", "newVirtualThread");
  private static final Method LOCK_OWNER =
      accessJdkMethod(AbstractOwnableSynchronizer.class.getName(), "getExclusiveOwnerThread");

  private static @Nullable SimulatedThread running;

  /** A call that waits without a timeout, until it is interrupted. */
  interface Blocking<T, E extends Exception> {
    T call() throws InterruptedException, E;
  }

  final SimulatedProcess process;
  final Thread thread;
  private final SplittableRandom random;
  private final BlockingQueue<Runnable> wokenFromOutside = new LinkedTransferQueue<>();
  private @Nullable Runnable forCarrier;
  private boolean isScheduled;
  private boolean isUrgent;
  private boolean isMounted;
  private boolean isPreempted;
  private boolean hasTimedOut;

  /** Counts the waits that have ended, so that their timers do nothing. */
  private long waits;

  /** Creates a thread that has not been started. */
  SimulatedThread(SimulatedProcess process, SplittableRandom random, String name, Runnable task) {
    this.process = process;
    this.random = random;
    this.thread =
        (Thread)
            Objects.requireNonNull(
                invoke(NEW_THREAD, null, (Executor) this::schedule, name, 0, task));
    thread.setContextClassLoader(SimulatedThread.class.getClassLoader());
    thread.setUncaughtExceptionHandler(process::onUncaughtException);
  }

  private static Method accessJdkMethod(String type, String name) {
    Method method =
        Stream.of(Class.forName(Object.class.getModule(), type).getDeclaredMethods())
            .filter(one -> one.getName().equals(name))
            .findFirst()
            .orElseThrow();
    method.setAccessible(true);
    return method;
  }

  private static @Nullable Object invoke(
      Method method, @Nullable Object receiver, Object... arguments) {
    try {
      return method.invoke(receiver, arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("The simulator does not know this JDK. Use Java 25.", e);
    }
  }

  static SimulatedThread current() {
    SimulatedThread now = running;
    if (now == null || now.thread != Thread.currentThread()) {
      IllegalStateException escape =
          new IllegalStateException(
              "The real thread " + Thread.currentThread() + " runs simulated code.");
      if (now != null) {
        now.process.simulation.fail(escape);
      }
      throw escape;
    }
    return now;
  }

  /** Returns an exception with the stack of the thread that ran last. */
  static IllegalStateException stuckException(String predicate) {
    Thread last = Objects.requireNonNull(running).thread;
    IllegalStateException stuck =
        new IllegalStateException(
            "The simulated thread '" + last.getName() + "' " + predicate + ".");
    stuck.setStackTrace(last.getStackTrace());
    return stuck;
  }

  private void schedule(Runnable continuation) {
    Thread caller = Thread.currentThread();
    SimulatedThread now = running;
    boolean isCarrier = caller == process.simulation.carrier;
    if (isUrgent || (isCarrier ? wasWokenWhileUnmounting() : now == null || caller != now.thread)) {
      wokenFromOutside.add(continuation);
      if (now != this) {
        process.simulation.fail(
            new IllegalStateException("The real thread " + caller + " has woken a simulated one."));
      }
      return;
    }
    isScheduled = true;
    long longest = random.nextInt(SLOW_ONE_IN) == 0 ? MAX_SLOW_WAKE_NANOS : MAX_WAKE_NANOS;
    process.simulation.scheduleAfter(
        hasTimedOut ? 0 : random.nextLong(MIN_WAKE_NANOS, longest),
        process,
        () -> resume(continuation));
  }

  /**
   * Returns whether the carrier submits this thread again although it has not asked to let others
   * run. A real thread has then released a lock just as this one began to wait for it. That must
   * take no virtual time, like any other wait for a real thread.
   */
  private boolean wasWokenWhileUnmounting() {
    return isMounted && !isPreempted;
  }

  private void mount(Runnable continuation) {
    isMounted = true;
    continuation.run();
    isMounted = false;
  }

  private void resume(Runnable continuation) {
    isScheduled = false;
    running = this;
    mount(continuation);
    while (!isScheduled && (isWaitingForRealThread() || !wokenFromOutside.isEmpty())) {
      Runnable work = forCarrier;
      forCarrier = null;
      isUrgent = false;
      if (work != null) {
        work.run();
      }
      mount(awaitRealWakeUp());
    }
    if (TRACES) {
      System.err.println(
          process.simulation.nanos()
              + " "
              + process.pid()
              + " "
              + thread.getName()
              + " "
              + Stream.of(thread.getStackTrace())
                  .filter(
                      frame ->
                          frame.getModuleName() == null
                              && !frame.getClassName().contains(".simulator."))
                  .limit(TRACED_FRAMES)
                  .toList());
    }
  }

  /**
   * Returns whether the thread waits for a lock that a real thread holds, such as the JDK's
   * cleaner. That must take no virtual time.
   */
  private boolean isWaitingForRealThread() {
    Object blocker = LockSupport.getBlocker(thread);
    if (blocker != null && blocker.getClass().getName().endsWith("ReentrantLock$NonfairSync")) {
      Thread owner = (Thread) invoke(LOCK_OWNER, blocker);
      if (owner != null && !Sandbox.isSimulatedThread(owner)) {
        return true;
      }
      // A lock without an owner has just been released, most likely by a real thread.
      long end = System.nanoTime() + RELEASE_NANOS;
      while (owner == null && wokenFromOutside.isEmpty() && System.nanoTime() - end < 0) {
        Thread.yield();
      }
    }
    return switch (thread.getState()) {
      case NEW, WAITING, TERMINATED -> false;
      case RUNNABLE, BLOCKED -> true;
      case TIMED_WAITING ->
          throw stuckException("waits in real time. Replace this call in TimeCalls");
    };
  }

  private Runnable awaitRealWakeUp() {
    try {
      return Optional.ofNullable(wokenFromOutside.poll(REAL_LOCK_SECONDS, TimeUnit.SECONDS))
          .orElseThrow(() -> stuckException("waits for a monitor of the JDK"));
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Runs work on the real thread below this one. No event is scheduled, so the rest of the run does
   * not depend on how often that happens.
   */
  <T> T callOnCarrierThread(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    forCarrier = task;
    isUrgent = true;
    Thread.yield();
    if (task.state() == Future.State.FAILED) {
      Throwables.throwIfUnchecked(task.exceptionNow());
      throw new IllegalStateException(task.exceptionNow());
    }
    return task.resultNow();
  }

  /** Lets other threads run first, with a chance of one in {@code oneIn}. */
  void yieldWithChance(int oneIn) {
    if (random.nextInt(oneIn) == 0) {
      isPreempted = true;
      Thread.yield();
      isPreempted = false;
    }
  }

  /** Does what {@link LockSupport#parkNanos} does, in virtual time. */
  void park(long nanos) {
    long wait = waits;
    process.simulation.scheduleAfter(
        nanos,
        process,
        () -> {
          if (waits == wait) {
            LockSupport.unpark(thread);
          }
        });
    LockSupport.park();
    waits++;
  }

  /** Gives a call a timeout in virtual time, by interrupting it. Returns empty after a timeout. */
  <T, E extends Exception> Optional<T> callWithVirtualTimeout(long nanos, Blocking<T, E> call)
      throws InterruptedException, E {
    interruptAfter(nanos, waits);
    try {
      return Optional.of(call.call());
    } catch (InterruptedException e) {
      if (!hasTimedOut) {
        throw e;
      }
      return Optional.empty();
    } finally {
      waits++;
      if (hasTimedOut) {
        hasTimedOut = false;
        Thread.interrupted();
      }
    }
  }

  private void interruptAfter(long nanos, long wait) {
    process.simulation.scheduleAfter(
        nanos,
        process,
        () -> {
          if (waits == wait && isScheduled) {
            interruptAfter(MAX_WAKE_NANOS, wait); // it may have its result, or a true interrupt
          } else if (waits == wait) {
            hasTimedOut = true;
            thread.interrupt();
          }
        });
  }
}
