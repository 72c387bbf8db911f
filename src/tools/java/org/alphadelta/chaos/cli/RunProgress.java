package org.alphadelta.chaos.cli;

import com.google.common.base.Ascii;
import com.google.common.base.Stopwatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.search.Runner;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.core.Printable;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.ChainKind;

/**
 * Shows on stderr how far the present runs have come. A terminal gets one line that is rewritten
 * every second, and a pipe a new line every ten seconds. A thread of its own keeps the time, so a
 * run that records nothing for a while is still shown. Thread-safe.
 */
final class RunProgress implements AutoCloseable {
  private static final Duration TICK = Duration.ofMillis(500);
  private static final Duration PLAIN_INTERVAL = Duration.ofSeconds(10);

  /** A line that wraps cannot be erased. */
  private static final int TERMINAL_COLUMNS = 79;

  private static final int MAX_SHOWN_RUNS = 4;
  private static final String STARTING = "starting the nodes";

  private final ProgressLine line;
  private final Consumer<String> printer;
  private final Duration plainInterval;
  private final Stopwatch watch = Stopwatch.createStarted();
  private final List<Watch> runs = new ArrayList<>();
  private final Thread timer =
      Thread.ofPlatform().daemon().name("progress").unstarted(this::refreshUntilClosed);
  private Supplier<String> activity = () -> "";
  private Duration plainDue;
  private boolean isClosed;

  /** {@code printer} prints a line on stderr, and flushes it. */
  RunProgress(ProgressLine line, Consumer<String> printer) {
    this(line, printer, PLAIN_INTERVAL);
  }

  RunProgress(ProgressLine line, Consumer<String> printer, Duration plainInterval) {
    this.line = line;
    this.printer = printer;
    this.plainInterval = plainInterval;
    this.plainDue = plainInterval.dividedBy(2);
    timer.start();
  }

  /** Follows the history of one run, until it is closed. */
  final class Watch implements Consumer<Entry>, AutoCloseable {
    private final String name;
    private final Scenario scenario;
    private volatile String stage = "setting up";
    private volatile String position = "";
    private ChainName chain = ChainName.ALPHA;
    private long height;
    private boolean isCalm;

    private Watch(String name, Scenario scenario) {
      this.name = name;
      this.scenario = scenario;
    }

    @Override
    public void accept(Entry entry) {
      if (entry.millis() > 0 && stage.equals(STARTING)) {
        stage = "running";
      }
      switch (entry.event()) {
        case Event.RunStarted e -> stage = STARTING;
        case Event.BlockStored e -> updateHeight(e.chain(), e.block().block().height());
        case Event.OperationStarted e ->
            stage = "operation " + e.number() + " of " + scenario.operations().size();
        case Event.CalmStarted e -> {
          isCalm = true;
          stage = "calm period";
        }
        case Event.NodeStopped e when isCalm && e.cause() == Event.StopCause.PLANNED ->
            stage = "closing";
        case Event.RunEnded e -> stage = "writing the results";
        default -> {}
      }
    }

    private void updateHeight(ChainName stored, long storedHeight) {
      if (stored.kind() != ChainKind.ALPHA
          || stored.compareTo(chain) < 0
          || (stored == chain && storedHeight <= height)) {
        return;
      }

      chain = stored;
      height = storedHeight;
      position = ", height " + height;
    }

    @Override
    public void close() {
      synchronized (RunProgress.this) {
        runs.remove(this);
      }
    }
  }

  /** Begins to show a run under a name. */
  synchronized Watch startShowingRun(String name, Scenario scenario) {
    Watch run = new Watch(name, scenario);
    runs.add(run);
    return run;
  }

  /**
   * Returns a runner whose runs are shown, after an activity such as "Shrinking" and their count.
   */
  Runner wrapWithProgress(String activity, Runner runner) {
    AtomicLong done = new AtomicLong();
    setActivityText(() -> activity + ", " + Quantities.formatCount(done.get(), "run") + " done");
    return new Runner() {
      @Override
      public Result run(Scenario scenario, Consumer<Entry> reader, BooleanSupplier cancelled) {
        try (Watch run = startShowingRun("seed " + scenario.seed(), scenario)) {
          return runner.run(scenario, reader.andThen(run), cancelled);
        } finally {
          done.incrementAndGet();
        }
      }

      @Override
      public boolean accepts(Scenario scenario) {
        return runner.accepts(scenario);
      }

      @Override
      public int atOnce() {
        return runner.atOnce();
      }
    };
  }

  /** Sets the text that stands before the runs. */
  synchronized void setActivityText(Supplier<String> next) {
    activity = next;
  }

  /** Prints a line that stays. */
  synchronized void printNote(String note) {
    line.erase();
    printer.accept(note);
  }

  private void refreshUntilClosed() {
    try {
      while (redrawUnlessClosed()) {
        Thread.sleep(TICK);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized boolean redrawUnlessClosed() {
    if (isClosed) {
      return false;
    }
    if (line.hasCapableTerminal()) {
      line.show(() -> Ascii.truncate(Printable.escapeLine(describe()), TERMINAL_COLUMNS, "..."));
    } else if (watch.elapsed().compareTo(plainDue) >= 0) {
      plainDue = watch.elapsed().plus(plainInterval);
      printer.accept(describe());
    }
    return true;
  }

  private String describe() {
    return Stream.concat(
            Stream.of(activity.get()),
            runs.stream()
                .limit(MAX_SHOWN_RUNS)
                .map(run -> run.name + ": " + run.stage + run.position))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("; ", "[" + watch.elapsed().toSeconds() + " s] ", ""));
  }

  /** Erases the line, so that the result can be printed. */
  @Override
  public synchronized void close() {
    isClosed = true;
    timer.interrupt();
    line.erase();
  }
}
