package org.alphadelta.wire;

import static com.google.common.base.Preconditions.checkArgument;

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
 */
public record Endpoint(
    NetworkId network, PublicKey validator, PublicKey nodeKey, ListenAddress address, long serial)
    implements Canonical {
  public static final Codec<Endpoint> CODEC =
      Codec.of(
          "endpoint",
          Codec.SMALL_BYTES,
          Field.of(1, "network", NetworkId.TYPE, Endpoint::network),
          Field.of(2, "validator", FieldType.PUBLIC_KEY, Endpoint::validator),
          Field.of(3, "node_key", FieldType.PUBLIC_KEY, Endpoint::nodeKey),
          Field.of(4, "address", ListenAddress.CODEC, Endpoint::address),
          Field.of(5, "serial", FieldType.UINT64, Endpoint::serial),
          Endpoint::new);

  public Endpoint {
    checkArgument(serial >= 0, "a serial number must not be negative, found %s", serial);
  }

  public Bytes signingBytes() {
    return Purpose.ENDPOINT.signingBytes(new Wanted.Unknown(network, 0).chain(), canonical());
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
