package org.alphadelta.chaos.engine;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * The thread of a simulated node. It runs the node's code, drops its timers when it exits, and
 * holds its work back while it is paused or waits for a slow disk.
 */
final class SimProcess {
  /** Code that runs inside the process. A fault may end the process while it runs. */
  interface Body {
    void run() throws IOException;
  }

  /** Unwinds the process. It is an Error, so that the node's own code does not catch it. */
  static final class Exit extends Error {
    Exit(String reason) {
      super(reason, null, false, false);
    }
  }

  private final VirtualTime time;
  private final Consumer<String> failed;
  private final Deque<Runnable> interrupts = new ArrayDeque<>();
  private final Deque<Runnable> afterStall = new ArrayDeque<>();
  private final Deque<Runnable> backlog = new ArrayDeque<>();
  private final Set<String> pauses = new HashSet<>();
  private long stalledUntilMillis;
  private int incarnation;
  private boolean running;
  private boolean busy;

  /**
   * Creates a process that is not running yet.
   *
   * @param failed is told why the node's code cannot continue, and must call {@link #end}
   */
  SimProcess(VirtualTime time, Consumer<String> failed) {
    this.time = time;
    this.failed = failed;
  }

  boolean isRunning() {
    return running;
  }

  /** Returns whether the node's code is running at this very moment. */
  boolean isExecutingNodeCode() {
    return busy;
  }

  void start() {
    running = true;
  }

  void end() {
    running = false;
    incarnation++;
    pauses.clear();
    stalledUntilMillis = 0;
    afterStall.clear();
    time.schedule(0, this::runBacklog);
  }

  /** Runs code now, or as soon as the process is no longer frozen. */
  void execute(Body body) {
    execute(incarnation, body);
  }

  /** Schedules code. It is dropped if the process exits first. */
  void schedule(long millis, Body body) {
    int mine = incarnation;
    time.schedule(millis, () -> execute(mine, body));
  }

  private void execute(int mine, Body body) {
    runKillActions();
    if (!running || mine != incarnation) {
      return;
    }
    if (isFrozen()) {
      backlog.add(() -> execute(mine, body));
      return;
    }
    busy = true;
    try {
      body.run();
      busy = false;
    } catch (Exit | FaultyDisk.Crash | IOException | DiskFailure | StoreDamage end) {
      busy = false;
      if (!(end instanceof Exit) || interrupts.isEmpty()) {
        failed.accept(String.valueOf(end.getMessage()));
      }
      runKillActions();
    }
  }

  /**
   * Returns an action that schedules this code, and that does nothing once the process has exited.
   */
  Runnable toCallback(Body body) {
    int mine = incarnation;
    return () -> time.schedule(0, () -> execute(mine, body));
  }

  /** Runs an action that ends the process, at its next {@link #exitIfKillPending} if it is busy. */
  void queueKillAction(Runnable action) {
    interrupts.add(action);
    time.schedule(0, this::runKillActions);
  }

  /** Marks a place between two actions of the node at which a fault may kill it. */
  void exitIfKillPending() {
    if (!interrupts.isEmpty()) {
      throw new Exit("interrupted");
    }
  }

  private void runKillActions() {
    while (!interrupts.isEmpty()) {
      interrupts.remove().run();
    }
  }

  boolean isFrozen() {
    return !pauses.isEmpty() || isStalled();
  }

  boolean isStalled() {
    return time.now() < stalledUntilMillis;
  }

  /** Returns how much longer the process is blocked in a slow system call, or 0. */
  long remainingStallMillis() {
    return Math.max(0, stalledUntilMillis - time.now());
  }

  /** Runs an action outside the node's code, as soon as the process is not frozen. */
  void runWhenUnfrozen(Runnable action) {
    if (isFrozen()) {
      backlog.add(action);
    } else {
      action.run();
    }
  }

  void pause(String rule) {
    pauses.add(rule);
  }

  void resume(String rule) {
    pauses.remove(rule);
    time.schedule(0, this::runBacklog);
  }

  /** Blocks the process for this much longer, as a slow system call does. */
  void stall(long millis) {
    stalledUntilMillis = Math.max(stalledUntilMillis, time.now()) + millis;
    time.schedule(stalledUntilMillis - time.now(), this::runBacklog);
  }

  /** Continues with this code when the blocking call returns, before any other work. */
  void runAfterStall(Body body) {
    afterStall.add(() -> execute(body));
  }

  private void runBacklog() {
    while (!isFrozen() && !(afterStall.isEmpty() && backlog.isEmpty())) {
      (afterStall.isEmpty() ? backlog : afterStall).remove().run();
    }
  }
}
