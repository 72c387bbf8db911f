package org.alphadelta.node.p2p;

import java.time.Duration;
import java.util.Optional;
import org.alphadelta.protocol.wire.SignedEndpoint;

/**
 * A machine's newest signed endpoint (address and node key), with the peer that sent it and its
 * time of arrival.
 *
 * <p>An endpoint of a higher rank ({@code Endpoint#outranks}) replaces the stored one. This node's
 * clock may be wrong too. So a stored endpoint expires after an hour, and then any other replaces
 * it.
 *
 * @param outdated the serial number of an endpoint that was replaced by one with a lower number;
 *     the outdated number is not accepted again
 */
public record KnownEndpoint(
    SignedEndpoint signed, Object sender, long sinceMillis, Optional<Long> outdated) {
  public static final Duration OPERATIONS = Duration.ofHours(1);

  /**
   * The interval at which a validator signs and gossips its endpoint again, so that the endpoint
   * does not expire in its peers' address books.
   */
  public static final Duration RENEWAL = OPERATIONS.dividedBy(3);

  public static KnownEndpoint first(SignedEndpoint signed, Object sender, long nowMillis) {
    return new KnownEndpoint(signed, sender, nowMillis, Optional.empty());
  }

  public boolean isUnexpired(long nowMillis) {
    return nowMillis - sinceMillis < OPERATIONS.toMillis();
  }

  /** {@code nowMillis} is monotonic, and {@code clockMillis} counts from 1970. */
  public boolean canBeReplacedBy(SignedEndpoint other, long nowMillis, long clockMillis) {
    long serial = other.endpoint().serial();
    return !outdated.equals(Optional.of(serial))
        && (isUnexpired(nowMillis)
            ? other.endpoint().outranks(signed.endpoint(), clockMillis)
            : serial != serial());
  }

  public KnownEndpoint withReplacement(SignedEndpoint other, Object newSender, long nowMillis) {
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
