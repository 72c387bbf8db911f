package org.alphadelta.node.p2p;

import java.util.Comparator;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.wire.SignedEndpoint;

/**
 * The author of an endpoint, which is the signed address and node key of one of its machines. The
 * endpoint is gossiped only to peers of {@code network}, such as testnet. This node may still dial
 * the address for the chains of another network.
 */
public record EndpointKey(NetworkId network, PublicKey validator)
    implements Comparable<EndpointKey> {
  private static final Comparator<EndpointKey> ORDER =
      Comparator.comparing(EndpointKey::network).thenComparing(EndpointKey::validator);

  public static EndpointKey of(SignedEndpoint signed) {
    return new EndpointKey(signed.endpoint().network(), signed.endpoint().validator());
  }

  @Override
  public int compareTo(EndpointKey other) {
    return ORDER.compare(this, other);
  }
}
