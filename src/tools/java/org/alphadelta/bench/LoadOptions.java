package org.alphadelta.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** What a network is measured with; the same for the bare round beside it. A mixin. */
final class LoadOptions {
  private static final int MOST_VALIDATORS = 100;
  static final int MOST_SECONDS = 3_600;

  @Option(names = "--validators", description = "Processes that agree (default: ${DEFAULT-VALUE}).")
  int validators = 4;

  @Option(
      names = "--seconds",
      description = "How long to measure, after the warm-up (default: ${DEFAULT-VALUE}).")
  int seconds = 30;

  @Option(
      names = "--warm-up",
      description =
          "Seconds of load before the measurement; with less the compiler takes processor time"
              + " (default: ${DEFAULT-VALUE}).")
  int warmUp = 45;

  @Option(
      names = "--java-option",
      description =
          "An option for the JVM of each validator, as -Xmx256m; may be repeated. Every one has"
              + " -Xmx512m.")
  List<String> javaOptions = new ArrayList<>();

  /** The first option that cannot be, in one line. */
  Optional<String> mistake() {
    if (validators < 1 || validators > MOST_VALIDATORS) {
      return wrong("--validators", validators, "1 to " + MOST_VALIDATORS);
    }
    if (seconds < 1 || seconds > MOST_SECONDS) {
      return wrong("--seconds", seconds, "1 to " + MOST_SECONDS);
    }
    return warmUp < 0 || warmUp > MOST_SECONDS
        ? wrong("--warm-up", warmUp, "0 to " + MOST_SECONDS)
        : Optional.empty();
  }

  static Optional<String> wrong(String option, Object found, String expected) {
    return Optional.of(option + ": found " + found + ", expected " + expected);
  }

  /** Options of every JVM that is measured: the same heap, and both compilers. */
  List<String> java() {
    List<String> all = new ArrayList<>(List.of("-Xmx512m", "-XX:TieredStopAtLevel=4"));
    all.addAll(javaOptions);
    return all;
  }

  /** The same, with warm-up and measurement no longer than this. */
  LoadOptions atMost(int mostSeconds) {
    LoadOptions shorter = new LoadOptions();
    shorter.validators = validators;
    shorter.javaOptions = javaOptions;
    shorter.warmUp = Math.min(warmUp, mostSeconds);
    shorter.seconds = Math.min(seconds, mostSeconds);
    return shorter;
  }
}
