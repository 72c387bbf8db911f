package org.alphadelta.bench;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The command-line options that say how long a benchmark runs its validators, and on what JVM. */
final class RunOptions {
  static final int MAX_SECONDS = 3_600;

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

    Benchmark.requireWithin("--seconds", seconds, 1, MAX_SECONDS);
    Benchmark.requireWithin("--warm-up", warmUp, 0, MAX_SECONDS);
  }

  /**
   * Returns the JVM options for every measured process: a fixed heap, full JIT compilation, and the
   * user's options.
   */
  List<String> jvmOptions() {
    List<String> all = new ArrayList<>(List.of("-Xmx512m", "-XX:TieredStopAtLevel=4"));
    all.addAll(javaOptions);
    return all;
  }
}
