package org.alphadelta.wire;

import static com.google.common.base.Preconditions.checkArgument;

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
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * A validator's announcement of its node key and address. Its signature is bound to the network and
 * not to one chain, so the announcement stays valid across upgrades. An announcement replaces any
 * announcement of the same validator with a lower {@code serial}.
 *
 * @param address empty if the validator stands behind sentries
 * @param sentries the nodes to dial in its place, which share its budget
 */
public record Endpoint(
    NetworkId network,
    PublicKey validator,
    PublicKey nodeKey,
    Optional<ListenAddress> address,
    long serial,
    List<Sentry> sentries)
    implements Canonical {

  public static final int MAX_SENTRIES = 4;

  /** Enough for the longest host name of each sentry, and a signature. */
  static final int MAX_BYTES = 2 * Codec.SMALL_BYTES;

  /** A sentry's node key, and the address that it advertises. */
  public record Sentry(PublicKey nodeKey, ListenAddress address) implements Canonical {
    public static final Codec<Sentry> CODEC =
        Codec.of(
            "sentry",
            Codec.SMALL_BYTES,
            Field.of(1, "node_key", FieldType.PUBLIC_KEY, Sentry::nodeKey),
            Field.of(2, "address", ListenAddress.CODEC, Sentry::address),
            Sentry::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  public static final Codec<Endpoint> CODEC =
      Codec.of(
          "endpoint",
          MAX_BYTES,
          Field.of(1, "network", NetworkId.TYPE, Endpoint::network),
          Field.of(2, "validator", FieldType.PUBLIC_KEY, Endpoint::validator),
          Field.of(3, "node_key", FieldType.PUBLIC_KEY, Endpoint::nodeKey),
          Field.optional(4, "address", ListenAddress.CODEC, Endpoint::address),
          Field.of(5, "serial", FieldType.UINT64, Endpoint::serial),
          Field.list(6, "sentries", MAX_SENTRIES, Sentry.CODEC, Endpoint::sentries),
          Endpoint::new);

  public Endpoint {
    checkArgument(serial >= 0, "a serial number must not be negative, found %s", serial);
    sentries = Bounds.limited(sentries, MAX_SENTRIES);
  }

  /**
   * Returns the addresses at which to reach the validator, each with the node key that should
   * answer.
   */
  public Map<ListenAddress, PublicKey> nodes() {
    Map<ListenAddress, PublicKey> nodes = new LinkedHashMap<>();
    address.ifPresent(own -> nodes.put(own, nodeKey));
    sentries.forEach(sentry -> nodes.put(sentry.address(), sentry.nodeKey()));
    return nodes;
  }

  public Bytes signingBytes() {
    return Purpose.ENDPOINT.signingBytes(new Wanted.Unknown(network, 0).chain(), canonical());
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
