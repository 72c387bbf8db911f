package org.alphadelta.node.runtime;

import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.MonitorableThreadFactory;
import com.google.common.util.concurrent.ForwardingBlockingQueue;
import com.typesafe.config.Config;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The queue of a thread pool whose actors mostly answer each other. A task that one of the pool's
 * own threads submits is a follow-up. It wakes nobody, because that thread is about to be free. One
 * thread therefore takes a small block through the relay, the mempool, the ledger and consensus.
 *
 * <p>A large block or a disk may hold that thread up. The next task from outside then wakes a
 * thread for each waiting task. A message for an actor that waits here already is no new task, so
 * one sleeping thread also looks once a second.
 */
public final class FollowUpQueue extends ForwardingBlockingQueue<Runnable> {

  /** The factory that {@code adn-akka.conf} names as a dispatcher's {@code executor}. */
  public static final class Configurator extends ExecutorServiceConfigurator {
    private final int size;

    public Configurator(Config config, DispatcherPrerequisites prerequisites) {
      super(config, prerequisites);
      this.size = config.getInt("threads");
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
      ThreadFactory named =
          threads instanceof MonitorableThreadFactory own
              ? own.withName(own.name() + "-" + id)
              : threads;
      return () -> createPool(size, named);
    }
  }

  /** Akka submits at most one task per actor at a time, so this queue needs no size limit. */
  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

  private final Set<Thread> ownThreads = ConcurrentHashMap.newKeySet();

  /** The sleeping threads. The one that has worked last, and has the warmest caches, is first. */
  private final Deque<Semaphore> idle = new ArrayDeque<>();

  private FollowUpQueue() {}

  static ExecutorService createPool(int size, ThreadFactory threads) {
    var pool =
        new ThreadPoolExecutor(size, size, 0, TimeUnit.SECONDS, new FollowUpQueue(), threads);
    pool.prestartAllCoreThreads();
    return pool;
  }

  @Override
  protected BlockingQueue<Runnable> delegate() {
    return tasks;
  }

  @Override
  public boolean offer(@Nullable Runnable task) {
    tasks.add(Objects.requireNonNull(task));
    if (!ownThreads.contains(Thread.currentThread())) {
      wakeForTasks();
    }
    return true;
  }

  @Override
  public Runnable take() throws InterruptedException {
    ownThreads.add(Thread.currentThread());
    while (true) {
      Semaphore woken;
      boolean watches;
      synchronized (idle) {
        Runnable task = tasks.poll();
        if (task != null) {
          return task;
        }
        watches = idle.isEmpty(); // The thread that would be woken last keeps watch.
        woken = new Semaphore(0);
        idle.push(woken);
      }
      try {
        awaitWakeUp(woken, watches);
      } finally {
        synchronized (idle) {
          idle.remove(woken);
        }
      }
    }
  }

  private void awaitWakeUp(Semaphore woken, boolean watches) throws InterruptedException {
    if (!watches) {
      woken.acquire();
      return;
    }
    while (!woken.tryAcquire(1, TimeUnit.SECONDS)) {
      wakeForTasks();
    }
  }

  /** A woken thread may take this one's core at once, so it must not find the lock held. */
  private void wakeForTasks() {
    List<Semaphore> due = new ArrayList<>();
    synchronized (idle) {
      while (due.size() < tasks.size() && !idle.isEmpty()) {
        due.add(idle.pop());
      }
    }
    due.forEach(Semaphore::release);
  }
}
