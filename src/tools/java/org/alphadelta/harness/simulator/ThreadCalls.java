package org.alphadelta.harness.simulator;

import java.util.Collection;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Every way to create a thread or a pool. The threads belong to the calling process, and those of a
 * pool never time out.
 */
public final class ThreadCalls {
  private ThreadCalls() {}

  @Replaces(value = Thread.class, name = Replaces.CONSTRUCTOR)
  public static Thread newThread(Runnable task) {
    return newThread(task, "thread");
  }

  @Replaces(value = Thread.class, name = Replaces.CONSTRUCTOR)
  public static Thread newThread(Runnable task, String name) {
    return SimulatedProcess.current().newThread(name, task);
  }

  @Replaces(value = Thread.class, name = Replaces.CONSTRUCTOR)
  public static Thread newThread(ThreadGroup group, Runnable task, String name) {
    return newThread(task, name);
  }

  @Replaces(value = Thread.class, name = Replaces.CONSTRUCTOR)
  public static Thread newThread(ThreadGroup group, Runnable task, String name, long stackBytes) {
    return newThread(task, name);
  }

  /**
   * Returns the thread itself, or for a subclass of {@link Thread} a simulated thread that runs its
   * code.
   */
  static Thread simulated(Thread thread) {
    return thread.isVirtual() ? thread : newThread(thread, thread.getName());
  }

  @Replaces(Thread.class)
  public static void start(Thread self) {
    simulated(self).start();
  }

  @Replaces(value = Thread.class, name = "yield")
  public static void letOthersRun() {
    SimulatedThread.current().yieldWithChance(1);
  }

  @Replaces(Thread.class)
  public static void setDaemon(Thread self, boolean daemon) {}

  @Replaces(Thread.class)
  public static Thread startVirtualThread(Runnable task) {
    return start(Thread.ofVirtual(), task);
  }

  @Replaces(Thread.class)
  public static void setDefaultUncaughtExceptionHandler(Thread.UncaughtExceptionHandler handler) {
    SimulatedProcess.current().uncaughtHandler = handler;
  }

  @Replaces(Thread.class)
  public static Thread.UncaughtExceptionHandler getDefaultUncaughtExceptionHandler() {
    return SimulatedProcess.current().uncaughtHandler;
  }

  @Replaces(Thread.Builder.class)
  public static Thread unstarted(Thread.Builder self, Runnable task) {
    Thread model = self.unstarted(task);
    Thread thread = newThread(task, model.getName());
    if (!(model.getUncaughtExceptionHandler() instanceof ThreadGroup)) {
      thread.setUncaughtExceptionHandler(model.getUncaughtExceptionHandler());
    }
    return thread;
  }

  @Replaces(Thread.Builder.class)
  public static Thread start(Thread.Builder self, Runnable task) {
    Thread thread = unstarted(self, task);
    thread.start();
    return thread;
  }

  @Replaces(Thread.Builder.class)
  public static ThreadFactory factory(Thread.Builder self) {
    return task -> unstarted(self, task);
  }

  @Replaces(Executors.class)
  public static ExecutorService newVirtualThreadPerTaskExecutor() {
    return Executors.newThreadPerTaskExecutor(ThreadCalls::newThread);
  }

  @Replaces(Executors.class)
  public static ExecutorService newFixedThreadPool(int threads) {
    return newPool(
        threads, threads, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), ThreadCalls::newThread);
  }

  /** The JDK's version is shut down by the garbage collector's thread. */
  @Replaces(Executors.class)
  public static ExecutorService newSingleThreadExecutor(ThreadFactory threads) {
    return Executors.newFixedThreadPool(1, threads);
  }

  @Replaces(value = ThreadPoolExecutor.class, name = Replaces.CONSTRUCTOR)
  public static ThreadPoolExecutor newPool(
      int least,
      int most,
      long idle,
      TimeUnit unit,
      BlockingQueue<Runnable> queue,
      ThreadFactory threads) {
    return new ThreadPoolExecutor(most, most, idle, unit, queue, threads);
  }

  @Replaces(ThreadPoolExecutor.class)
  public static void allowCoreThreadTimeOut(ThreadPoolExecutor self, boolean allowed) {}

  @Replaces(value = ForkJoinPool.class, name = Replaces.CONSTRUCTOR)
  public static ForkJoinPool newForkJoinPool(
      int threads,
      ForkJoinPool.ForkJoinWorkerThreadFactory factory,
      Thread.UncaughtExceptionHandler handler,
      boolean isFifo) {
    return new ForkJoinPool(1) {
      @Override
      public void execute(Runnable task) {
        SimulatedProcess.current().runOnNewThread(task);
      }
    };
  }

  /** Takes the place of the JDK's common pool. */
  public static Executor commonPool() {
    return SimulatedProcess.current()::runOnNewThread;
  }

  @Replaces(CompletableFuture.class)
  public static <T> CompletableFuture<T> supplyAsync(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, commonPool());
  }

  @Replaces(Collection.class)
  public static <T> Stream<T> parallelStream(Collection<T> self) {
    return self.stream();
  }
}
