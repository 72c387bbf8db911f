package org.alphadelta.bench;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The command-line options that {@code adn bench agreement} and {@code adn bench floor} share. */
final class LoadOptions {
  private static final int MOST_VALIDATORS = 100;
  static final int MOST_SECONDS = 3_600;

  @Option(
      names = "--validators",
      description = "Number of validator processes (default: ${DEFAULT-VALUE}).")
  int validators = 4;

  @Option(
      names = "--seconds",
      description = "Seconds to measure, after the warm-up (default: ${DEFAULT-VALUE}).")
  int seconds = 30;

  @Option(
      names = "--warm-up",
      description =
          "Seconds of load before the measurement. If this is too short, JIT "
              + "compilation distorts the result (default: ${DEFAULT-VALUE}).")
  int warmUp = 45;

  @Option(
      names = "--java-option",
      description =
          "An extra JVM option for each validator, such as -Xmx256m. May be repeated. "
              + "The default heap is -Xmx512m.")
  List<String> javaOptions = new ArrayList<>();

  /** Throws a usage error for the first invalid option, if there is one. */
  void checkOptions() {
    Benchmark.requireWithin("--validators", validators, 1, MOST_VALIDATORS);
    Benchmark.requireWithin("--seconds", seconds, 1, MOST_SECONDS);
    Benchmark.requireWithin("--warm-up", warmUp, 0, MOST_SECONDS);
  }

  /**
   * Returns the JVM options for every measured process: a fixed heap, full JIT compilation, and the
   * user's options.
   */
  List<String> java() {
    List<String> all = new ArrayList<>(List.of("-Xmx512m", "-XX:TieredStopAtLevel=4"));
    all.addAll(javaOptions);
    return all;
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
