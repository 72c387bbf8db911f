package org.alphadelta.chaos.run;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.simulator.StepTimeout;

/** Gives up a simulation in which a user's behaviour or property does not return. */
final class Watchdog {
  private static final Pattern NOT_THE_USERS =
      Pattern.compile("(java|jdk|sun|com\\.google|org\\.alphadelta)\\..*");

  private Watchdog() {}

  /**
   * Does the work on a daemon thread, which is abandoned if it is stuck.
   *
   * @param work must run its argument after each step
   * @throws OperatorError if a step computes or blocks for longer than {@code patience}
   */
  static <T> T runWithStepTimeout(Duration patience, Function<Runnable, T> work) {
    AtomicLong steps = new AtomicLong();
    FutureTask<T> task = new FutureTask<>(() -> work.apply(steps::incrementAndGet));
    Thread thread = Thread.ofPlatform().daemon().name("simulation").start(task);
    StepTimeout timeout = new StepTimeout(thread, steps::get, patience);
    while (true) {
      try {
        return Objects.requireNonNull(
            Uninterruptibles.getUninterruptibly(task, timeout.pollInterval()));
      } catch (ExecutionException e) {
        Throwables.throwIfUnchecked(Objects.requireNonNullElse(e.getCause(), e));
        throw new IllegalStateException(e);
      } catch (TimeoutException e) {
        timeout.chargeInterval();
        if (timeout.hasExpired()) {
          throw stuckError(thread, patience);
        }
      }
    }
  }

  private static OperatorError stuckError(Thread thread, Duration patience) {
    String code =
        Arrays.stream(thread.getStackTrace())
            .filter(frame -> !NOT_THE_USERS.matcher(frame.getClassName()).matches())
            .findFirst()
            .map(StackTraceElement::toString)
            .orElse("A behaviour or property");
    return OperatorError.usage(
        code
            + " has not returned for "
            + patience.toSeconds()
            + " s. It must not block or loop; a behaviour can wait with Context.after.");
  }
}
