package org.alphadelta.chaos.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.sim.Parallel;

/**
 * Searches for scenarios that violate a property. A {@link Guide} chooses them, and their order
 * depends only on its seed.
 */
public final class Explorer {
  /** Chooses the scenarios of a search, and learns from their runs. */
  @FunctionalInterface
  public interface Guide {
    /** Returns the next trials, which may run side by side. */
    List<Trial> plan();

    /**
     * Returns a phrase that says what the runs have reached, or "" if the guide does not keep
     * track.
     */
    default String coverage() {
      return "";
    }

    /** Returns a guide that tries consecutive seeds, so many at a time, and learns nothing. */
    static Guide ofSeeds(long first, int atOnce, LongFunction<Scenario> scenarios) {
      AtomicLong seed = new AtomicLong(first);
      return () ->
          LongStream.generate(seed::getAndIncrement)
              .limit(atOnce)
              .mapToObj(scenarios)
              .map(one -> new Trial(one, entry -> {}, () -> {}))
              .toList();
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

  private final Runner runner;
  private final Guide guide;
  private final Deque<Run> unread = new ArrayDeque<>();
  private final List<Scenario> inconclusive = new ArrayList<>();
  private Consumer<Run> listener = run -> {};
  private long runs;
  private long validInARow;

  public Explorer(Runner runner, Guide guide) {
    this.runner = runner;
    this.guide = guide;
  }

  /** Replaces the listener that receives each run, after it was counted. */
  public void onRun(Consumer<Run> listener) {
    this.listener = listener;
  }

  /** Returns the number of runs since the last one that was invalid or unknown. */
  public long validInARow() {
    return validInARow;
  }

  public long runs() {
    return runs;
  }

  /**
   * Returns the scenarios that violated nothing, but did not reach their end or could not be
   * checked.
   */
  public List<Scenario> inconclusive() {
    return List.copyOf(inconclusive);
  }

  /**
   * Searches until the next failure. A later call goes on from there.
   *
   * @param cancelled also ends the present runs, which then do not count
   * @param goOn is asked between runs
   */
  public Optional<Failure> explore(BooleanSupplier cancelled, BooleanSupplier goOn) {
    while (!cancelled.getAsBoolean() && goOn.getAsBoolean()) {
      if (unread.isEmpty()) {
        List<Trial> trials = guide.plan();
        Parallel.map(trials.size(), i -> run(trials.get(i), cancelled))
            .forEach(run -> run.ifPresent(unread::add));
      }
      Optional<Failure> failure = Optional.ofNullable(unread.poll()).flatMap(this::count);
      if (failure.isPresent()) {
        return failure;
      }
    }
    return Optional.empty();
  }

  private Optional<Failure> count(Run run) {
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
    return Optional.of(
            new Run(
                trial,
                result,
                watch.verdict(trial.scenario(), result),
                watch.failure(trial.scenario(), result, any -> true)))
        .filter(any -> !cancelled.getAsBoolean());
  }
}
