package org.alphadelta.chaos.history;

/**
 * The time of a run: virtual in the simulator, real otherwise. All actions run on one thread, and
 * so does all other code that handles a run's events.
 */
public interface Scheduler {
  /** Returns the milliseconds since the run began. */
  long nowMillis();

  /** Runs an action after this many milliseconds. It never runs before this call returns. */
  void schedule(long millis, Runnable action);
}
