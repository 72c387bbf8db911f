package org.alphadelta.actor.peer;

import java.time.Duration;
import java.util.Optional;
import org.alphadelta.wire.SignedEndpoint;

/**
 * A validator's newest signed endpoint (address and node key), with the peer that sent it and its
 * time of arrival.
 *
 * <p>Each endpoint has a serial number, which is the time at which it was signed. An endpoint with
 * a higher number replaces the stored one. A validator with a wrong clock could sign a number far
 * in the future, which would block its later updates. So a stored endpoint expires after an hour,
 * and then even a lower number can replace it.
 *
 * @param outdated the serial number of an expired endpoint that was replaced by one with a lower
 *     number; the outdated number is not accepted again
 */
public record KnownEndpoint(
    SignedEndpoint signed, Object sender, long sinceMillis, Optional<Long> outdated) {
  public static final Duration LIFE = Duration.ofHours(1);

  /**
   * The interval at which a validator signs and gossips its endpoint again, so that the endpoint
   * does not expire in its peers' address books.
   */
  public static final Duration RENEWAL = LIFE.dividedBy(3);

  public static KnownEndpoint first(SignedEndpoint signed, Object sender, long nowMillis) {
    return new KnownEndpoint(signed, sender, nowMillis, Optional.empty());
  }

  public boolean isCurrent(long nowMillis) {
    return nowMillis - sinceMillis < LIFE.toMillis();
  }

  public boolean isReplacedBy(SignedEndpoint other, long nowMillis) {
    long serial = other.endpoint().serial();
    return !outdated.equals(Optional.of(serial))
        && (isCurrent(nowMillis) ? serial > serial() : serial != serial());
  }

  public KnownEndpoint replacedBy(SignedEndpoint other, Object newSender, long nowMillis) {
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
