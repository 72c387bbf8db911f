package org.alphadelta.core.crypto;

import com.google.common.base.Throwables;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.alphadelta.core.ProcessLocal;

/**
 * The threads that help to verify signatures and to update state trees, one for each further core.
 * The JDK's common pool cannot serve, because libraries complete their futures there.
 */
public final class SpareCores {
  private static final int THREADS = Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
  private static final ProcessLocal<ThreadPoolExecutor> POOL =
      new ProcessLocal<>(
          () ->
              new ThreadPoolExecutor(
                  THREADS,
                  THREADS,
                  0,
                  TimeUnit.SECONDS,
                  new LinkedBlockingQueue<>(),
                  Thread.ofPlatform().name("adn-spare-core-", 1).daemon().factory()));

  private SpareCores() {}

  /** Runs a task in the background. The caller must limit the number of its waiting tasks. */
  public static void execute(Runnable task) {
    POOL.get().execute(task);
  }

  /**
   * Runs the tasks on the calling thread and on the free cores, and returns their results in order.
   * The caller gets the exception of the first task that fails.
   */
  public static <T> List<T> getAllInParallel(List<Supplier<T>> tasks) {
    if (tasks.size() == 1) {
      return List.of(tasks.getFirst().get());
    }
    List<FutureTask<T>> futures = tasks.stream().map(task -> new FutureTask<>(task::get)).toList();
    boolean unused =
        allMatchInParallel(
            futures,
            future -> {
              future.run();
              return future.state() == Future.State.SUCCESS;
            });
    return futures.stream().map(SpareCores::resultOf).toList();
  }

  private static <T> T resultOf(Future<T> done) {
    if (done.state() == Future.State.FAILED) {
      Throwables.throwIfUnchecked(done.exceptionNow());
    }
    return done.resultNow();
  }

  /**
   * Tests the items on the calling thread and on the free cores, and stops at the first that fails.
   * It never waits for a thread that has other work.
   */
  public static <T> boolean allMatchInParallel(List<T> items, Predicate<T> test) {
    AtomicInteger next = new AtomicInteger();
    AtomicInteger passed = new AtomicInteger();
    ReadWriteLock working = new ReentrantReadWriteLock();
    Runnable work =
        () -> {
          working.readLock().lock();
          try {
            int i = next.getAndIncrement();
            while (i < items.size() && test.test(items.get(i))) {
              passed.incrementAndGet();
              i = next.getAndIncrement();
            }
          } finally {
            next.set(items.size());
            working.readLock().unlock();
          }
        };
    for (int helper = 0; helper < Math.min(THREADS, items.size() - 1); helper++) {
      POOL.get().execute(work);
    }
    work.run();
    POOL.get().getQueue().removeIf(work::equals);
    working.writeLock().lock(); // waits for the items that helpers have begun
    try {
      return passed.get() == items.size();
    } finally {
      working.writeLock().unlock();
    }
  }
}
