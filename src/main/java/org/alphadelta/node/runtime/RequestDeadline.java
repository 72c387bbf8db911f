package org.alphadelta.node.runtime;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Rejection;

/**
 * The time after which an operator's request must not be begun. It travels with the request through
 * every queue, so that a request whose caller has given up cannot take effect much later.
 *
 * <p>Check it just before the first lasting step, such as a signature or a journal write. Work that
 * has begun is finished, however long that takes.
 *
 * @param atMillis a time of {@code clock}
 */
public record RequestDeadline(MonotonicClock clock, long atMillis) {

  /** For work that the node does by itself, or has already begun. */
  public static final RequestDeadline NEVER = new RequestDeadline(() -> 0, Long.MAX_VALUE);

  /** The reason for which a request is refused after its deadline. */
  public static final Rejection PASSED =
      Rejection.of(
          "deadline-passed",
          "The node could not begin the request in time, so nothing was done. See 'adn status', and try again.");

  /** Returns the deadline that is {@code time} from now. */
  public static RequestDeadline after(Duration time) {
    return new RequestDeadline(startStopwatch(MonotonicClock.system()), time.toMillis());
  }

  /**
   * Returns a clock for deadlines, which begins at 0 and also counts the time for which the machine
   * is suspended. The monotonic clock stands still meanwhile, but the caller's does not.
   *
   * <p>Only the wall clock shows a suspension, so the faster of the two counts. If somebody sets
   * the wall clock forwards, the requests that wait at that moment are refused, and can be
   * repeated.
   */
  public static MonotonicClock startStopwatch(MonotonicClock monotonic) {
    long startNanos = monotonic.nanos();
    long startMillis = System.currentTimeMillis();
    return () ->
        Math.max(
            monotonic.nanos() - startNanos,
            TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() - startMillis));
  }

  public boolean hasPassed() {
    return clock.millis() >= atMillis;
  }

  /** Returns the time until the deadline, or zero if it has passed. */
  public Duration remaining() {
    return Duration.ofMillis(Math.max(0, atMillis - clock.millis()));
  }

  /** Returns this deadline, or the one that is {@code time} from now if that is earlier. */
  public RequestDeadline atMost(Duration time) {
    return remaining().compareTo(time) <= 0 ? this : after(time);
  }
}
