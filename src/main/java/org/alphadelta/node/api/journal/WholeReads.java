package org.alphadelta.node.api.journal;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.journal.inspect.read.RecordSource;

/**
 * Runs the tasks that read a whole journal, one at a time on a background thread. On a node, that
 * thread pauses for three times as long as it has worked. Clients therefore cannot occupy more than
 * a quarter of a core, however many tasks they request.
 */
final class WholeReads {
  static final int MAX_QUEUED = 8;
  private static final int PAUSE_FACTOR = 3;
  private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** How long the request that starts a task waits for it. A small journal needs less. */
  private static final long WAIT_MILLIS = 100;

  private final ServedJournal journal;
  private final MonotonicClock clock;

  private final Executor worker = createReader("journal-reader", MAX_QUEUED);

  WholeReads(ServedJournal journal, MonotonicClock clock) {
    this.journal = journal;
    this.clock = clock;
  }

  /** Returns an executor with one thread. That ends when it is idle, so it needs no shutdown. */
  static Executor createReader(String name, int maxQueued) {
    ThreadFactory threads = Thread.ofPlatform().name(name).daemon().factory();
    return new ThreadPoolExecutor(
        0, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(maxQueued), threads);
  }

  /** The value of one run, which has read each stream at least up to {@code ends}. */
  record Result<T>(T value, Map<String, Long> ends, long endedNanos) {}

  /**
   * The state of a task.
   *
   * @param result the newest result, which is outdated unless {@code isDone}
   * @param read the number of events that the newest run has read
   */
  record Progress<T>(boolean isDone, Optional<Result<T>> result, long read) {
    String state() {
      return isDone ? "done" : "running";
    }
  }

  /** A computation that is repeated only if a client finds its result outdated. */
  final class Task<T> {
    private final Function<RecordSource, T> work;
    private final AtomicLong read = new AtomicLong();
    private Optional<CompletableFuture<Result<T>>> run = Optional.empty();
    private Optional<Result<T>> result = Optional.empty();

    Task(Function<RecordSource, T> work) {
      this.work = work;
    }

    /**
     * Returns the state, and starts a run if there is no current result.
     *
     * @throws java.util.concurrent.CompletionException once for each run that has failed
     */
    Progress<T> pollAndRerunIfOutdated(Predicate<Result<T>> isCurrent) {
      startIfOutdated(isCurrent)
          .ifPresent(
              started ->
                  started
                      .handle((value, failure) -> true)
                      .completeOnTimeout(false, WAIT_MILLIS, TimeUnit.MILLISECONDS)
                      .join());
      synchronized (this) {
        boolean isDone = collectResult() || result.filter(isCurrent).isPresent();
        return new Progress<>(isDone, result, read.get());
      }
    }

    private synchronized Optional<CompletableFuture<Result<T>>> startIfOutdated(
        Predicate<Result<T>> isCurrent) {
      collectResult();
      if (run.isPresent() || result.filter(isCurrent).isPresent()) {
        return Optional.empty();
      }
      try {
        read.set(0);
        run = Optional.of(CompletableFuture.supplyAsync(this::compute, worker));
      } catch (RejectedExecutionException full) {
        // The client is told to ask again.
      }
      return run;
    }

    /** Takes the result of a run that has ended. Returns whether there was one. */
    private boolean collectResult() {
      Optional<CompletableFuture<Result<T>>> ended = run.filter(CompletableFuture::isDone);
      if (ended.isPresent()) {
        run = Optional.empty();
        result = Optional.of(ended.get().join());
      }
      return ended.isPresent();
    }

    private Result<T> compute() {
      Map<String, Long> ends = journal.lastSequences();
      Pace pace = new Pace();
      RecordSource records =
          journal
              .records()
              .withEntryCallback(
                  () -> {
                    read.incrementAndGet();
                    pace.pauseIfDue();
                  });
      try {
        return new Result<>(work.apply(records), ends, clock.nanos());
      } finally {
        pace.pause();
      }
    }
  }

  /** Makes a task pause between its slices of work. */
  private final class Pace {
    private long workingSinceNanos = clock.nanos();

    private void pauseIfDue() {
      if (clock.nanos() - workingSinceNanos > SLICE_NANOS) {
        pause();
      }
    }

    private void pause() {
      long now = clock.nanos();
      long until = now + (journal.isLive() ? PAUSE_FACTOR * (now - workingSinceNanos) : 0);
      for (; until - now > 0; now = clock.nanos()) {
        LockSupport.parkNanos(until - now);
      }
      workingSinceNanos = now;
    }
  }
}
