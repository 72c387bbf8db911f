package org.alphadelta.chaos.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.alphadelta.harness.Waiting;

/** Collects the problems that {@code adn chaos cluster} finds, one sentence each. Thread-safe. */
final class ClusterFindings {
  private static final Duration SELDOM = Duration.ofMillis(500);

  private final Duration patience;
  private final List<String> all = new ArrayList<>();

  /**
   * Creates an empty list of problems. {@code patience} is the timeout of each call of {@link
   * #await}.
   */
  ClusterFindings(Duration patience) {
    this.patience = patience;
  }

  synchronized void add(String sentence) {
    all.add(sentence);
  }

  synchronized List<String> all() {
    return List.copyOf(all);
  }

  boolean isEmpty() {
    return all().isEmpty();
  }

  /**
   * Waits for a condition. On timeout, records a problem that contains the description {@code
   * what}.
   */
  boolean await(String what, BooleanSupplier condition) {
    return found(what, Waiting.until(patience, condition));
  }

  /**
   * Waits like {@link #await} but polls less often. Use it when checking the condition takes CPU
   * time away from the nodes.
   */
  boolean awaitSeldom(String what, BooleanSupplier condition) {
    return found(what, Waiting.until(patience, SELDOM, condition));
  }

  private boolean found(String what, boolean became) {
    if (!became) {
      add("timed out waiting for: " + what + " (after " + patience.toSeconds() + " s)");
    }
    return became;
  }
}
