package org.alphadelta.node.api.admin;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.runtime.RateLimiter;

/**
 * Counts each token's requests since the process started, and limits the rate at which they fill
 * the journal. Each token has an allowance for each operation, so a flood shuts out neither another
 * token nor another operation of its own. The owner has no limit. Thread-safe.
 */
final class TokenUsage {
  /** People vote, propose and make backups far more seldom than this. */
  private static final int BURST = 100;

  private static final Duration INTERVAL = Duration.ofMinutes(1);

  /** A large payout must run at full speed, also when it is repeated. */
  private static final int PAYMENT_BURST = 1_000_000;

  private static final Duration PAYMENT_INTERVAL = Duration.ofMillis(100);

  private static final class Counts {
    private final RateLimiter<String> operations = new RateLimiter<>(INTERVAL, BURST);
    private final RateLimiter<String> payments = new RateLimiter<>(PAYMENT_INTERVAL, PAYMENT_BURST);
    private long outOfScope;
    private long unjournaled;
  }

  private final MonotonicClock clock;
  private final Map<String, Counts> byToken = new HashMap<>();

  TokenUsage(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Returns whether a request may be journaled. Otherwise it is counted, and must be refused. */
  synchronized boolean tryAdmit(String token, String operation, boolean isPayment) {
    Counts counts = countsOf(token);
    RateLimiter<String> allowances = isPayment ? counts.payments : counts.operations;
    boolean isAdmitted =
        token.equals(AdminTokens.OWNER) || allowances.tryAcquire(operation, clock.millis());
    counts.unjournaled += isAdmitted ? 0 : 1;
    return isAdmitted;
  }

  /**
   * Counts a forbidden request, and returns whether it may be journaled. All share one allowance.
   */
  synchronized boolean countOutOfScope(String token) {
    countsOf(token).outOfScope++;
    return tryAdmit(token, "out-of-scope", false);
  }

  synchronized long outOfScope(String token) {
    return Optional.ofNullable(byToken.get(token)).map(counts -> counts.outOfScope).orElse(0L);
  }

  /** Returns the count since the previous call, for the token's next outcome in the journal. */
  synchronized long takeUnjournaled(String token) {
    Counts counts = byToken.getOrDefault(token, new Counts());
    long taken = counts.unjournaled;
    counts.unjournaled = 0;
    return taken;
  }

  synchronized void forget(String token) {
    byToken.remove(token);
  }

  private Counts countsOf(String token) {
    return byToken.computeIfAbsent(token, first -> new Counts());
  }
}
