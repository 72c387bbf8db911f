package org.alphadelta.bench;

import com.google.common.base.Splitter;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code adn bench agreement} that can change while its network runs. */
final class Phase {
  private static final int MAX_WINDOW = 50_000;
  private static final int MAX_SYNC_DELAY_MILLIS = 1_000;

  @Mixin final RunOptions run = new RunOptions();

  @Option(
      names = "--window",
      description = "Number of transfers in flight at once (default: ${DEFAULT-VALUE}).")
  int window = 50;

  @Option(
      names = "--via",
      description =
          "How transfers reach the validators: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  Via via = Via.REST;

  @Option(
      names = "--sync-delay-ms",
      description =
          "Make each disk sync of a validator this much slower, but not those of the baseline. "
              + "Delaying and counting syncs need Linux and a C compiler (default: ${DEFAULT-VALUE}).")
  int syncDelayMillis;

  /** Parses a value of {@code --then}. */
  static Phase parse(String text) {
    Phase phase = new Phase();
    String expected =
        "values of window, via, sync-delay-ms, warm-up or seconds, such as window=1,seconds=5";
    try {
      new CommandLine(phase)
          .parseArgs(
              Splitter.on(',').splitToStream(text).map(one -> "--" + one).toArray(String[]::new));
    } catch (CommandLine.ParameterException invalid) {
      throw Benchmark.wrong("--then", text, expected);
    }
    if (!phase.run.javaOptions.isEmpty()) {
      throw Benchmark.wrong("--then", text, expected);
    }
    return phase;
  }

  /** Throws a usage error for the first invalid option, if there is one. */
  void checkOptions() {
    run.checkOptions();
    Benchmark.requireWithin("--window", window, 1, MAX_WINDOW);
    Benchmark.requireWithin("--sync-delay-ms", syncDelayMillis, 0, MAX_SYNC_DELAY_MILLIS);
  }
}
