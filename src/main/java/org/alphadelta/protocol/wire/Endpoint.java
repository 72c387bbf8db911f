package org.alphadelta.protocol.wire;

import static com.google.common.base.Preconditions.checkArgument;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * A validator's announcement of its node key and address. Its signature is bound to the network and
 * not to one chain, so the announcement stays valid across upgrades. An announcement replaces any
 * announcement of the same validator and node key with a lower {@code serial}, unless it is
 * {@linkplain #isDatedInFuture dated in the future}.
 *
 * @param serial the time of signing, in milliseconds since 1970
 * @param address empty if the validator stands behind sentries
 * @param sentries the nodes to dial in its place, which share its budget
 */
@Encoded(maxBytes = Endpoint.MAX_BYTES)
public record Endpoint(
    @Field(1) NetworkId network,
    @Field(2) PublicKey validator,
    @Field(3) PublicKey nodeKey,
    @Field(4) Optional<ListenAddress> address,
    @Field(5) long serial,
    @Field(value = 6, max = MAX_SENTRIES) List<Sentry> sentries)
    implements Canonical {

  public static final int MAX_SENTRIES = 4;

  /** The most by which a serial number may be ahead of the reader's clock. */
  public static final Duration MAX_AHEAD = Duration.ofMinutes(10);

  /** Enough for the longest host name of each sentry, and a signature. */
  static final int MAX_BYTES = 2 * Codec.SMALL_BYTES;

  /** A sentry's node key, and the address that it advertises. */
  public record Sentry(@Field(1) PublicKey nodeKey, @Field(2) ListenAddress address)
      implements Canonical {}

  public static final Codec<Endpoint> CODEC = Codec.of(Endpoint.class);

  public Endpoint {
    checkArgument(serial >= 0, "a serial number must not be negative, found %s", serial);
    sentries = Bounds.requireAtMost(sentries, MAX_SENTRIES);
  }

  /** Returns whether this is dated in the future, for a clock in milliseconds since 1970. */
  public boolean isDatedInFuture(long clockMillis) {
    return serial > clockMillis + MAX_AHEAD.toMillis();
  }

  /**
   * Returns whether this replaces another announcement of its validator. One that is dated in the
   * future ranks below all that are not, because it would outrank its honest successors.
   */
  public boolean outranks(Endpoint other, long clockMillis) {
    return isDatedInFuture(clockMillis) == other.isDatedInFuture(clockMillis)
        ? serial > other.serial
        : other.isDatedInFuture(clockMillis);
  }

  /**
   * Returns the addresses at which to reach the validator, each with the node key that should
   * answer.
   */
  public Map<ListenAddress, PublicKey> nodeKeysByAddress() {
    Map<ListenAddress, PublicKey> nodes = new LinkedHashMap<>();
    address.ifPresent(own -> nodes.put(own, nodeKey));
    sentries.forEach(sentry -> nodes.put(sentry.address(), sentry.nodeKey()));
    return nodes;
  }

  public Bytes signingBytes() {
    return Purpose.ENDPOINT.signingBytes(new Wanted.Unknown(network, 0).chain(), canonical());
  }
}
