package org.alphadelta.chaos.supervisor;

import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.RunContext;

/**
 * Measures how long messages wait for the run's thread. On a busy machine that is a network fault
 * which no rule has asked for, and the nodes must not be blamed for it.
 */
final class Overload {
  private static final long PAUSE_MILLIS = 500;
  private static final long TOLERATED_MILLIS = 500;

  /** Excused time extends a run by at most this many times its limit. */
  private static final int MAX_LIMITS = 2;

  private final RunContext run;
  private boolean overloaded;
  private long excusedMillis;

  Overload(RunContext run) {
    this.run = run;
  }

  /** Queues behind the waiting messages, now and again and again. */
  void measureLagRepeatedly() {
    long queued = run.loop().nowMillis();
    run.loop().execute(() -> onLagMeasured(run.loop().nowMillis() - queued));
  }

  private void onLagMeasured(long lagMillis) {
    overloaded = lagMillis > TOLERATED_MILLIS;
    if (overloaded) {
      run.record(new Event.Overloaded(lagMillis));
    }
    run.loop().schedule(overloaded ? 0 : PAUSE_MILLIS, this::measureLagRepeatedly);
  }

  /** Returns how much of the time that has just passed does not count as run time. */
  long takeExcusedMillis(long millis) {
    if (!overloaded || excusedMillis >= MAX_LIMITS * run.scenario().end().atMost().toMillis()) {
      return 0;
    }
    excusedMillis += millis;
    return millis;
  }
}
