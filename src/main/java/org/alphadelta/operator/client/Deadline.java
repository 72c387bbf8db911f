package org.alphadelta.operator.client;

import static com.google.common.base.Strings.lenientFormat;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;

/** The time limit of a command that polls a node. Not thread-safe. */
public final class Deadline {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** A walk through a chain may read this many blocks whatever the time. */
  private static final int FREE_BLOCKS = 100;

  private final MonotonicClock clock = MonotonicClock.system();
  private final long beganMillis = clock.millis();
  private final long seconds;
  private String trouble = "";

  /** Starts the time. */
  public Deadline(long seconds) {
    this.seconds = seconds;
  }

  private boolean hasPassed() {
    return clock.millis() - beganMillis >= Duration.ofSeconds(seconds).toMillis();
  }

  /** Returns the whole seconds that are left, or 0. */
  public long remainingSeconds() {
    return Math.max(
        0, Duration.ofSeconds(seconds).minusMillis(clock.millis() - beganMillis).toSeconds());
  }

  /** Sleeps until the next poll. Returns false at once if the time is over. */
  public boolean awaitNextPoll() throws InterruptedException {
    if (hasPassed()) {
      return false;
    }
    Thread.sleep(POLL_INTERVAL);
    return true;
  }

  /** Makes a request. A failure gives an empty result, because the node may restart or catch up. */
  public <T> Optional<T> tryRequest(Supplier<Optional<T>> request) {
    try {
      return request.get();
    } catch (OperatorError failure) {
      recordFailure(failure);
      return Optional.empty();
    }
  }

  /** Keeps the newest failure for the message of {@link #timeoutError}. */
  public void recordFailure(OperatorError failure) {
    trouble = " The last problem was: " + failure.lines().getFirst();
  }

  /** Returns the error, with exit code 4, that ends a wait. */
  public OperatorError timeoutError(String awaited, String advice) {
    return OperatorError.cannotTell(
        lenientFormat(
            "Gave up waiting for %s after %s s.%s %s", awaited, seconds, trouble, advice));
  }

  /** Fails with exit code 4 if a walk that has read so many blocks may not read another. */
  public void requireTimeForAnotherBlock(long blocksRead) {
    if (blocksRead >= FREE_BLOCKS && hasPassed()) {
      throw OperatorError.cannotTell(
          "The proof needs more than the "
              + blocksRead
              + " blocks that were read in time. Raise --timeout.");
    }
  }
}
