package org.alphadelta.chaos.run;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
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

/** Gives up a simulation in which a user's behaviour or property does not return. */
final class Watchdog {
  private static final Pattern NOT_THE_USERS =
      Pattern.compile("(java|jdk|sun|com\\.google|org\\.alphadelta)\\..*");

  /** The patience is spent in so many polls, so that a pause of the whole JVM costs only one. */
  private static final int POLLS = 20;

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
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    Duration poll = patience.dividedBy(POLLS);
    Duration spent = Duration.ZERO;
    while (true) {
      long before = steps.get();
      long cpuNanos = threads.getThreadCpuTime(thread.threadId());
      try {
        return Objects.requireNonNull(Uninterruptibles.getUninterruptibly(task, poll));
      } catch (ExecutionException e) {
        Throwables.throwIfUnchecked(Objects.requireNonNullElse(e.getCause(), e));
        throw new IllegalStateException(e);
      } catch (TimeoutException e) {
        spent =
            steps.get() == before
                ? spent.plus(measureSpentTime(threads, thread, cpuNanos, poll))
                : Duration.ZERO;
        if (spent.compareTo(patience) >= 0) {
          throw stuckError(thread, patience);
        }
      }
    }
  }

  /** A thread that computes is charged only its CPU time, because the machine may be overloaded. */
  private static Duration measureSpentTime(
      ThreadMXBean threads, Thread thread, long earlierCpuNanos, Duration poll) {
    ThreadInfo info = threads.getThreadInfo(thread.threadId());
    long usedNanos = threads.getThreadCpuTime(thread.threadId()) - earlierCpuNanos;
    boolean computes =
        info != null && info.getThreadState() == Thread.State.RUNNABLE && !info.isInNative();
    return computes && usedNanos > 0 ? Duration.ofNanos(usedNanos) : poll;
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
