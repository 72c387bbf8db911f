package org.alphadelta.node.p2p.socket;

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
import java.util.ArrayList;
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
 * A single-threaded Akka executor for actors that own sockets. It alternates between polling the
 * sockets and running the actors' mailboxes, which saves a thread switch for each frame.
 */
public final class SocketLoop extends AbstractExecutorService {
  /** The factory that {@code adn-akka.conf} names as a dispatcher's {@code executor}. */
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

  /**
   * The maximum number of tasks that the loop runs before it polls the sockets again. Each task
   * processes the mailbox of one actor.
   */
  private static final int MAX_TASKS = 32;

  private static final ThreadLocal<SocketLoop> OF_THREAD = new ThreadLocal<>();

  /** The loops that a thread will wake at the end of {@link #runWithDeferredWakeups}. */
  private static final ThreadLocal<List<SocketLoop>> TO_WAKE = new ThreadLocal<>();

  private final Selector selector;
  private final Thread thread;

  /**
   * Akka's pending tasks, each of which processes the mailbox of one actor. Akka submits at most
   * one task per actor at a time, so this queue needs no size limit.
   */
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
      throw new UncheckedIOException("Cannot open a selector for the peer sockets", e);
    }
  }

  /**
   * Registers a channel with the selector of the thread on which the calling actor runs. {@code
   * ready} is called repeatedly while the channel is ready for an operation in the returned key's
   * interest set. The callback must do nothing but send an actor message.
   */
  public static SelectionKey registerChannel(SelectableChannel channel, Runnable ready)
      throws ClosedChannelException {
    SocketLoop loop =
        Objects.requireNonNull(OF_THREAD.get(), "The caller is not running on a socket loop");
    return channel.register(loop.selector, 0, ready);
  }

  @Override
  public void execute(Runnable task) {
    if (ending) {
      throw new RejectedExecutionException(thread.getName() + " has been shut down");
    }
    tasks.add(task);
    List<SocketLoop> later = TO_WAKE.get();
    if (later == null) {
      wake();
    } else if (!later.contains(this)) {
      later.add(this);
    }
  }

  /**
   * Runs {@code sending}, which only sends messages to actors, and wakes their loops afterwards. On
   * a busy machine, a woken loop takes the sender's core, and would go back to sleep after each
   * message.
   */
  public static void runWithDeferredWakeups(Runnable sending) {
    List<SocketLoop> loops = new ArrayList<>();
    TO_WAKE.set(loops);
    try {
      sending.run();
    } finally {
      TO_WAKE.remove();
      loops.forEach(SocketLoop::wake);
    }
  }

  private void wake() {
    if (sleeping.compareAndSet(true, false)) {
      selector.wakeup();
    }
  }

  private void run() {
    OF_THREAD.set(this);
    try (selector) {
      while (!ending || !tasks.isEmpty()) {
        pollSockets();
        // Run only the tasks that are queued now. A task that requeues itself for each piece of a
        // long response must not delay votes on other sockets.
        for (int due = Math.min(tasks.size(), MAX_TASKS); due > 0; due--) {
          tasks.remove().run();
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot poll the peer sockets", e);
    }
  }

  private void pollSockets() throws IOException {
    // Set the flag first, so that a task added after the check below wakes the selector.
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
