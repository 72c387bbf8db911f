package org.alphadelta.actor.peer;

import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.MonitorableThreadFactory;
import com.typesafe.config.Config;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The one thread of a dispatcher whose actors own sockets. It runs their mailboxes and waits for
 * their sockets in turn, so a frame wakes no other thread between its socket and its recipient.
 */
public final class SocketLoop extends AbstractExecutorService {
  /** Named as {@code executor} of a dispatcher in {@code adn-akka.conf}. */
  public static final class Configurator extends ExecutorServiceConfigurator {
    public Configurator(Config config, DispatcherPrerequisites prerequisites) {
      super(config, prerequisites);
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
      ThreadFactory named =
          threads instanceof MonitorableThreadFactory own
              ? own.withName(own.name() + "-" + id)
              : threads;
      return () -> start(named);
    }
  }

  /** Most runs of mailboxes between two looks at the sockets. */
  private static final int MOST_TASKS = 32;

  private static final ThreadLocal<SocketLoop> OF_THREAD = new ThreadLocal<>();

  private final Selector selector;
  private final Thread thread;

  /** A mailbox is here once at most. */
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  private final AtomicBoolean sleeping = new AtomicBoolean();
  private volatile boolean ending;

  private SocketLoop(Selector selector, ThreadFactory threads) {
    this.selector = selector;
    this.thread = threads.newThread(this::run);
  }

  private static SocketLoop start(ThreadFactory threads) {
    try {
      SocketLoop loop = new SocketLoop(Selector.open(), threads);
      loop.thread.start();
      return loop;
    } catch (IOException e) {
      throw new UncheckedIOException("no selector for the sockets of peers", e);
    }
  }

  /**
   * Has the loop of the calling actor watch a channel. {@code ready} runs again and again while an
   * operation of interest to the key is possible, and only sends a message.
   */
  static SelectionKey watch(SelectableChannel channel, Runnable ready)
      throws ClosedChannelException {
    SocketLoop loop = Objects.requireNonNull(OF_THREAD.get(), "not the thread of a socket loop");
    return channel.register(loop.selector, 0, ready);
  }

  @Override
  public void execute(Runnable task) {
    if (ending) {
      throw new RejectedExecutionException(thread.getName() + " has ended");
    }
    tasks.add(task);
    if (sleeping.compareAndSet(true, false)) {
      selector.wakeup();
    }
  }

  private void run() {
    OF_THREAD.set(this);
    try (selector) {
      while (!ending || !tasks.isEmpty()) {
        select();
        // Only those that wait now: one that comes again with each piece of a long answer would
        // keep the votes in other sockets waiting.
        for (int due = Math.min(tasks.size(), MOST_TASKS); due > 0; due--) {
          tasks.remove().run();
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the sockets of peers cannot be watched", e);
    }
  }

  private void select() throws IOException {
    // Set first: whoever adds a task after the look below finds it set.
    sleeping.set(true);
    if (tasks.isEmpty()) {
      selector.select();
    } else {
      selector.selectNow();
    }
    sleeping.set(false);
    for (SelectionKey key : selector.selectedKeys()) {
      ((Runnable) key.attachment()).run();
    }
    selector.selectedKeys().clear();
  }

  @Override
  public void shutdown() {
    ending = true;
    selector.wakeup();
  }

  @Override
  public List<Runnable> shutdownNow() {
    shutdown();
    return List.of();
  }

  @Override
  public boolean isShutdown() {
    return ending;
  }

  @Override
  public boolean isTerminated() {
    return !thread.isAlive();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return thread.join(Duration.ofNanos(unit.toNanos(timeout)));
  }
}
