package org.alphadelta.actor.peer;

import java.time.Duration;
import java.util.Optional;
import org.alphadelta.wire.SignedEndpoint;

/**
 * A validator's newest signed endpoint, the peer that sent it, and the time of arrival.
 *
 * <p>The endpoint with the highest serial (its signing time) wins. To limit the harm of a wrong
 * clock, an endpoint expires unless it is renewed. Any other endpoint may then replace it, and it
 * is not accepted again.
 *
 * @param outdated the serial of the expired endpoint that was replaced
 */
record KnownEndpoint(
    SignedEndpoint signed, Object sender, long sinceMillis, Optional<Long> outdated) {
  static final Duration LIFE = Duration.ofHours(1);

  /** The interval at which a validator signs its endpoint again. */
  static final Duration RENEWAL = LIFE.dividedBy(3);

  static KnownEndpoint first(SignedEndpoint signed, Object sender, long nowMillis) {
    return new KnownEndpoint(signed, sender, nowMillis, Optional.empty());
  }

  boolean isCurrent(long nowMillis) {
    return nowMillis - sinceMillis < LIFE.toMillis();
  }

  boolean isReplacedBy(SignedEndpoint other, long nowMillis) {
    long serial = other.endpoint().serial();
    return !outdated.equals(Optional.of(serial))
        && (isCurrent(nowMillis) ? serial > serial() : serial != serial());
  }

  KnownEndpoint replacedBy(SignedEndpoint other, Object newSender, long nowMillis) {
    return new KnownEndpoint(
        other,
        newSender,
        nowMillis,
        other.endpoint().serial() < serial() ? Optional.of(serial()) : outdated);
  }

  private long serial() {
    return signed.endpoint().serial();
  }
}
