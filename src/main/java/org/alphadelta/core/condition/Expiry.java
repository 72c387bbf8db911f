package org.alphadelta.core.condition;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The end of a credential that only the operator can renew.
 *
 * @param credential a public name, such as "token alice"
 */
public record Expiry(String credential, Instant time) {
  private static final Duration NOTICE = Duration.ofDays(7);

  /** Returns a sentence without a full stop, from a week before the end. */
  public Optional<String> describeIfNear(Instant now) {
    return now.plus(NOTICE).isBefore(time)
        ? Optional.empty()
        : Optional.of(
            "the " + credential + (now.isBefore(time) ? " expires at " : " expired at ") + time);
  }
}
