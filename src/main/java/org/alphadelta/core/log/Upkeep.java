package org.alphadelta.core.log;

import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.Stopping;
import org.alphadelta.core.condition.Expiry;

/**
 * Collects what a node needs from its operator while it keeps running: the {@link UpkeepTask}s that
 * fail, and the credentials that expire. Any thread may report, and no call blocks. The rules of
 * the conditions read the result.
 *
 * <p>A task can fail in several <em>places</em>, such as the stores of two chains. It fails for as
 * long as it does so in any of them. Only the log names a place, which may be a path.
 */
public final class Upkeep {
  /** How long {@link #reportFailedAttempt} counts. */
  static final Duration ATTEMPT_MEMORY = Duration.ofMinutes(1);

  /** A task that fails, and the kind of its failure. */
  public record Failure(UpkeepTask task, PublicText reason) {}

  private record Key(UpkeepTask task, Object place) {}

  private record Report(Failure failure, BooleanSupplier lasts) {}

  private final MonotonicClock clock;
  private final Map<Key, Report> reports = new ConcurrentHashMap<>();
  private final List<Supplier<List<Expiry>>> expiries = new CopyOnWriteArrayList<>();

  public Upkeep() {
    this(MonotonicClock.system());
  }

  public Upkeep(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Logs a failure, which counts until {@link #clear} is called for the same place. */
  public void reportFailure(UpkeepTask task, Object place, PublicText reason) {
    task.logCode().log("{}: {} ({})", place, task.trouble(), reason.detailed());
    reports.put(new Key(task, place), new Report(new Failure(task, reason), () -> true));
  }

  public void reportFailure(UpkeepTask task, Object place, RuntimeException failure) {
    reportFailure(task, place, describe(failure));
  }

  /** Ends a failure, because the task has succeeded or is no longer needed in this place. */
  public void clear(UpkeepTask task, Object place) {
    reports.remove(new Key(task, place));
  }

  /**
   * Logs a failure of work that is repeated within seconds for as long as it is needed. It counts
   * for a minute, so the caller need not know when the need has ended.
   */
  public void reportFailedAttempt(UpkeepTask task, RuntimeException failure) {
    task.logCode().log("{} ({})", task.trouble(), failure.getMessage());
    long endMillis = clock.millis() + ATTEMPT_MEMORY.toMillis();
    watch(new Failure(task, describe(failure)), () -> clock.millis() < endMillis);
  }

  /**
   * Counts a failure, which its finder logs, for as long as {@code lasts} holds. That must not
   * block.
   */
  public void watch(Failure failure, BooleanSupplier lasts) {
    reports.put(new Key(failure.task(), failure.task()), new Report(failure, lasts));
  }

  private static PublicText describe(RuntimeException failure) {
    return (failure instanceof Stopping known
            ? known.kind()
            : PublicText.of("an unexpected failure"))
        .withDetails(failure);
  }

  /** Returns one failure for each task that fails. */
  public List<Failure> failures() {
    Map<UpkeepTask, Failure> byTask = new EnumMap<>(UpkeepTask.class);
    reports.values().stream()
        .filter(report -> report.lasts().getAsBoolean())
        .map(Report::failure)
        .sorted(Comparator.comparing(failure -> failure.reason().toString()))
        .forEach(failure -> byTask.putIfAbsent(failure.task(), failure));
    return List.copyOf(byTask.values());
  }

  /** Adds a source of {@link #expiries}, which must not block. */
  public void watchExpiries(Supplier<List<Expiry>> source) {
    expiries.add(source);
  }

  public List<Expiry> expiries() {
    return expiries.stream().flatMap(source -> source.get().stream()).toList();
  }
}
