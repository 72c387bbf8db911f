package org.alphadelta.node.api.admin;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Counts each token's requests outside its scope. They are not journaled, because a token that may
 * only read must not be able to fill the disk. Thread-safe.
 */
final class ScopeRefusals {
  private final Map<String, Long> total = new HashMap<>();
  private final Map<String, Long> unjournaled = new HashMap<>();

  synchronized void increment(String token) {
    total.merge(token, 1L, Long::sum);
    unjournaled.merge(token, 1L, Long::sum);
  }

  /** Returns the count since the process started. */
  synchronized long total(String token) {
    return total.getOrDefault(token, 0L);
  }

  /** Returns the count since the previous call, for the token's next outcome in the journal. */
  synchronized long takeUnjournaled(String token) {
    return Objects.requireNonNullElse(unjournaled.remove(token), 0L);
  }

  synchronized void forget(String token) {
    total.remove(token);
    unjournaled.remove(token);
  }
}
