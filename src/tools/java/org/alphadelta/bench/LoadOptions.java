package org.alphadelta.bench;

import picocli.CommandLine.Option;

/** The command-line options that {@code adn bench agreement} and {@code adn bench floor} share. */
final class LoadOptions extends RunOptions {
  static final int MAX_VALIDATORS = 100;

  @Option(
      names = "--validators",
      description = "Number of validator processes (default: ${DEFAULT-VALUE}).")
  int validators = 4;

  @Override
  void checkOptions() {
    Benchmark.requireWithin("--validators", validators, 1, MAX_VALIDATORS);
    super.checkOptions();
  }

  /**
   * Returns a copy in which the warm-up and the measurement each last at most {@code mostSeconds}.
   */
  LoadOptions atMost(int mostSeconds) {
    LoadOptions shorter = new LoadOptions();
    shorter.validators = validators;
    shorter.javaOptions = javaOptions;
    shorter.warmUp = Math.min(warmUp, mostSeconds);
    shorter.seconds = Math.min(seconds, mostSeconds);
    return shorter;
  }
}
