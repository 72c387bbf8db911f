package org.alphadelta.chaos.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Scenario;

/**
 * Searches for scenarios that violate a property. A {@link Guide} chooses them, and their order
 * depends only on its seed.
 */
public final class Explorer implements AutoCloseable {
  /** Chooses the scenarios of a search, and learns from their runs. */
  @FunctionalInterface
  public interface Guide {
    /** Returns the next trials, which may run side by side. */
    List<Trial> plan();

    /** Returns how many of the latest trials may be unfinished when {@link #plan} is called. */
    default int lookahead() {
      return 0;
    }

    /**
     * Returns a phrase that says what the runs have reached, or "" if the guide does not keep
     * track.
     */
    default String coverage() {
      return "";
    }

    /** Returns a guide that tries consecutive seeds, and learns nothing. */
    static Guide ofSeeds(long first, LongFunction<Scenario> scenarios) {
      AtomicLong seed = new AtomicLong(first);
      return new Guide() {
        @Override
        public List<Trial> plan() {
          return List.of(new Trial(scenarios.apply(seed.getAndIncrement()), entry -> {}, () -> {}));
        }

        @Override
        public int lookahead() {
          return MOST_AHEAD;
        }
      };
    }
  }

  /**
   * A planned run.
   *
   * @param reader receives its history
   * @param completed is called after the run, unless that was cancelled
   */
  public record Trial(Scenario scenario, Consumer<Entry> reader, Runnable completed) {}

  /**
   * A run that counts.
   *
   * @param verdict is valid even if a rule never fired, and unknown if the run did not reach its
   *     end
   */
  public record Run(Trial trial, Result result, Verdict verdict, Optional<Failure> failure) {}

  /** The most runs that begin while an earlier one still runs. */
  static final int MOST_AHEAD = 15;

  private final Runner runner;
  private final Guide guide;
  private final Deque<Trial> planned = new ArrayDeque<>();
  private final Deque<CompletableFuture<Optional<Run>>> uncounted = new ArrayDeque<>();
  private final List<Scenario> inconclusive = new ArrayList<>();
  private Consumer<Run> listener = run -> {};
  private long runs;
  private long validInARow;
  private volatile boolean isClosed;

  public Explorer(Runner runner, Guide guide) {
    this.runner = runner;
    this.guide = guide;
  }

  /** Replaces the listener that receives each run, after it was counted. */
  public void setRunListener(Consumer<Run> listener) {
    this.listener = listener;
  }

  /** Returns the number of runs since the last one that was invalid or unknown. */
  public long validInARow() {
    return validInARow;
  }

  public long runCount() {
    return runs;
  }

  /** Returns the number of runs, including those that have begun and do not count yet. */
  public long startedRunCount() {
    return runs + uncounted.size();
  }

  /**
   * Returns the scenarios that violated nothing, but did not reach their end or could not be
   * checked.
   */
  public List<Scenario> inconclusive() {
    return List.copyOf(inconclusive);
  }

  /**
   * Searches until the next failure. Runs count in the order of their plan, whichever ends first.
   * Later runs may go on after a failure, until the next call or {@link #close}.
   *
   * @param cancelled also ends the present runs, which then do not count
   * @param goOn is asked before a run begins
   */
  public Optional<Failure> searchUntilFailure(BooleanSupplier cancelled, BooleanSupplier goOn) {
    while (!cancelled.getAsBoolean()) {
      CompletableFuture<?>[] running =
          uncounted.stream().filter(run -> !run.isDone()).toArray(CompletableFuture<?>[]::new);
      if (!uncounted.isEmpty() && uncounted.element().isDone()) {
        Optional<Failure> failure = uncounted.remove().join().flatMap(this::recordRun);
        if (failure.isPresent()) {
          return failure;
        }
      } else if (running.length < runner.atOnce()
          && (!planned.isEmpty() || uncounted.size() <= guide.lookahead())
          && goOn.getAsBoolean()) {
        beginNext(() -> isClosed || cancelled.getAsBoolean());
      } else if (uncounted.isEmpty()) {
        break;
      } else {
        // The run's own exception is thrown once, when that run is counted.
        CompletableFuture.anyOf(running).exceptionally(thrown -> Optional.empty()).join();
      }
    }
    awaitAndDiscardRuns();
    return Optional.empty();
  }

  private void beginNext(BooleanSupplier cancelled) {
    if (planned.isEmpty()) {
      planned.addAll(guide.plan());
    }
    Trial trial = planned.poll();
    if (trial != null) {
      uncounted.add(
          CompletableFuture.supplyAsync(
              () -> run(trial, cancelled), Thread.ofPlatform().name("explorer")::start));
    }
  }

  private void awaitAndDiscardRuns() {
    while (!uncounted.isEmpty()) {
      uncounted.remove().join();
    }
  }

  /** Cancels the runs that do not count yet, and waits for their end. */
  @Override
  public void close() {
    isClosed = true;
    awaitAndDiscardRuns();
  }

  private Optional<Failure> recordRun(Run run) {
    runs++;
    run.trial().completed().run();
    validInARow = run.verdict() == Verdict.VALID ? validInARow + 1 : 0;
    if (run.verdict() == Verdict.UNKNOWN) {
      inconclusive.add(run.trial().scenario());
    }
    listener.accept(run);
    return run.failure();
  }

  private Optional<Run> run(Trial trial, BooleanSupplier cancelled) {
    if (cancelled.getAsBoolean() || !runner.accepts(trial.scenario())) {
      return Optional.empty();
    }
    Failure.Watch watch = new Failure.Watch();
    Result result = runner.run(trial.scenario(), watch.andThen(trial.reader()), cancelled);
    return cancelled.getAsBoolean()
        ? Optional.empty()
        : Optional.of(
            new Run(
                trial,
                result,
                watch.verdict(trial.scenario(), result),
                watch.failure(trial.scenario(), result, any -> true)));
  }
}
