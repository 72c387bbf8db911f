package org.alphadelta.chaos.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.alphadelta.harness.Waiting;

/** What a run found wrong, as sentences. Safe for many threads. */
final class ClusterFindings {
  private static final Duration SELDOM = Duration.ofMillis(500);

  private final Duration patience;
  private final List<String> all = new ArrayList<>();

  /** {@code patience}: for everything that has to become true. */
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

  /** Waits; {@code what} completes "found no ...". */
  boolean await(String what, BooleanSupplier condition) {
    return found(what, Waiting.until(patience, condition));
  }

  /** For a question that takes the processors from the nodes that are measured. */
  boolean awaitSeldom(String what, BooleanSupplier condition) {
    return found(what, Waiting.until(patience, SELDOM, condition));
  }

  private boolean found(String what, boolean became) {
    if (!became) {
      add("found no " + what + " in " + patience.toSeconds() + " s");
    }
    return became;
  }
}
