package org.alphadelta.harness.simulator;

import java.lang.management.ThreadMXBean;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import org.alphadelta.node.runtime.Uptime;
import org.jspecify.annotations.Nullable;

/** The clocks, and every way to wait with a timeout, in virtual time. */
public final class TimeCalls {

  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

  private TimeCalls() {}

  @Replaces(System.class)
  public static long nanoTime() {
    return SimulatedProcess.current().nanos();
  }

  @Replaces(System.class)
  public static long currentTimeMillis() {
    return now().toEpochMilli();
  }

  @Replaces(Uptime.class)
  public static OptionalLong readUptimeMillis() {
    return OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(Simulation.current().nanos()));
  }

  @Replaces(Instant.class)
  public static Instant now() {
    return START.plusNanos(Simulation.current().nanos());
  }

  @Replaces(InstantSource.class)
  public static InstantSource system() {
    return TimeCalls::now;
  }

  @Replaces(Clock.class)
  public static Clock systemUTC() {
    return system().withZone(ZoneOffset.UTC);
  }

  @Replaces(ThreadMXBean.class)
  public static long getCurrentThreadCpuTime(ThreadMXBean self) {
    return 0;
  }

  @Replaces(Thread.class)
  public static void sleep(long millis) throws InterruptedException {
    sleep(TimeUnit.MILLISECONDS, millis);
  }

  @Replaces(Thread.class)
  public static void sleep(Duration time) throws InterruptedException {
    sleep(TimeUnit.NANOSECONDS, time.toNanos());
  }

  @Replaces(TimeUnit.class)
  public static void sleep(TimeUnit self, long time) throws InterruptedException {
    new WaitList().await(self.toNanos(time), () -> false);
  }

  @Replaces(LockSupport.class)
  public static void parkNanos(long nanos) {
    SimulatedThread.current().park(nanos);
  }

  private interface Wait {
    void run() throws InterruptedException;
  }

  private static boolean awaitWithTimeout(long timeout, TimeUnit unit, Wait wait)
      throws InterruptedException {
    return SimulatedThread.current()
        .callWithVirtualTimeout(
            unit.toNanos(timeout),
            () -> {
              wait.run();
              return true;
            })
        .isPresent();
  }

  @Replaces(Thread.class)
  public static boolean join(Thread self, Duration timeout) throws InterruptedException {
    return awaitWithTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS, self::join);
  }

  @Replaces(TimeUnit.class)
  public static void timedJoin(TimeUnit self, Thread thread, long timeout)
      throws InterruptedException {
    awaitWithTimeout(timeout, self, thread::join);
  }

  @Replaces(CountDownLatch.class)
  public static boolean await(CountDownLatch self, long timeout, TimeUnit unit)
      throws InterruptedException {
    return awaitWithTimeout(timeout, unit, self::await);
  }

  @Replaces(Semaphore.class)
  public static boolean tryAcquire(Semaphore self, long timeout, TimeUnit unit)
      throws InterruptedException {
    return tryAcquire(self, 1, timeout, unit);
  }

  @Replaces(Semaphore.class)
  public static boolean tryAcquire(Semaphore self, int permits, long timeout, TimeUnit unit)
      throws InterruptedException {
    return awaitWithTimeout(timeout, unit, () -> self.acquire(permits));
  }

  @Replaces(Lock.class)
  public static boolean tryLock(Lock self, long timeout, TimeUnit unit)
      throws InterruptedException {
    return self.tryLock() || awaitWithTimeout(timeout, unit, self::lockInterruptibly);
  }

  @Replaces(AbstractQueuedSynchronizer.class)
  public static boolean tryAcquireSharedNanos(
      AbstractQueuedSynchronizer self, int count, long nanos) throws InterruptedException {
    return awaitWithTimeout(
        nanos, TimeUnit.NANOSECONDS, () -> self.acquireSharedInterruptibly(count));
  }

  @Replaces(BlockingQueue.class)
  public static @Nullable Object poll(BlockingQueue<Object> self, long timeout, TimeUnit unit)
      throws InterruptedException {
    return self.isEmpty()
        ? SimulatedThread.current()
            .callWithVirtualTimeout(unit.toNanos(timeout), self::take)
            .orElse(null)
        : self.take();
  }

  @Replaces(BlockingDeque.class)
  public static @Nullable Object pollFirst(BlockingDeque<Object> self, long timeout, TimeUnit unit)
      throws InterruptedException {
    return poll(self, timeout, unit);
  }

  @Replaces(Future.class)
  public static Object get(Future<Object> self, long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (SimulatedThread.current()
        .callWithVirtualTimeout(unit.toNanos(timeout), () -> Optional.ofNullable(self.get()))
        .isEmpty()) {
      throw new TimeoutException();
    }
    return self.get();
  }

  @Replaces(ExecutorService.class)
  public static boolean awaitTermination(ExecutorService self, long timeout, TimeUnit unit)
      throws InterruptedException {
    long start = nanoTime();
    while (!self.isTerminated() && nanoTime() - start < unit.toNanos(timeout)) {
      sleep(1);
    }
    return self.isTerminated();
  }

  @Replaces(ExecutorService.class)
  public static void close(ExecutorService self) throws InterruptedException {
    self.shutdown();
    awaitTermination(self, WaitList.FOREVER, TimeUnit.NANOSECONDS);
  }

  @Replaces(CompletableFuture.class)
  public static <T> CompletableFuture<T> orTimeout(
      CompletableFuture<T> self, long timeout, TimeUnit unit) {
    return scheduleUnlessDone(
        self, unit.toNanos(timeout), () -> self.completeExceptionally(new TimeoutException()));
  }

  @Replaces(CompletableFuture.class)
  public static <T> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> self, T value, long timeout, TimeUnit unit) {
    return scheduleUnlessDone(self, unit.toNanos(timeout), () -> self.complete(value));
  }

  private static <T> CompletableFuture<T> scheduleUnlessDone(
      CompletableFuture<T> future, long nanos, Runnable completion) {
    SimulatedProcess process = SimulatedProcess.current();
    if (!future.isDone()) {
      process.simulation.scheduleAfter(
          nanos,
          process,
          () -> {
            if (!future.isDone()) {
              process.runOnNewThread(completion);
            }
          });
    }
    return future;
  }

  @Replaces(CompletableFuture.class)
  public static Executor delayedExecutor(long delay, TimeUnit unit, Executor executor) {
    return task ->
        scheduleUnlessDone(
            new CompletableFuture<>(), unit.toNanos(delay), () -> executor.execute(task));
  }
}
