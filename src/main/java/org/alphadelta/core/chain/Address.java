package org.alphadelta.core.chain;

import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bech32m;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;

/**
 * The address of a validator or an account: its 32-byte public key in bech32m, with the network's
 * prefix.
 */
public record Address(NetworkId network, PublicKey key) {
  /**
   * Parses an address of the given network.
   *
   * @throws IllegalArgumentException if the text is malformed or belongs to another network
   */
  public static Address parse(NetworkId network, String text) {
    Bech32m.Decoded decoded =
        Bech32m.decode(text)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "found '" + text + "', expected a bech32m address"));
    if (!decoded.prefix().equals(network.addressPrefix())) {
      throw new IllegalArgumentException(
          "found an address with prefix '"
              + decoded.prefix()
              + "', expected '"
              + network.addressPrefix()
              + "' ("
              + network
              + ")");
    }
    Bytes key =
        decoded
            .toBytes()
            .filter(b -> b.length() == PublicKey.LENGTH)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "found '" + text + "', expected an address of a 32-byte key"));
    return new Address(network, new PublicKey(key));
  }

  /** Parses an address whose prefix names its network. Returns empty if the text is malformed. */
  public static Optional<Address> ofAnyNetwork(String text) {
    Optional<Bech32m.Decoded> decoded = Bech32m.decode(text);
    Optional<PublicKey> key =
        decoded
            .flatMap(Bech32m.Decoded::toBytes)
            .filter(bytes -> bytes.length() == PublicKey.LENGTH)
            .map(PublicKey::new);
    return Stream.of(NetworkId.values())
        .filter(
            network ->
                key.isPresent() && network.addressPrefix().equals(decoded.orElseThrow().prefix()))
        .findFirst()
        .map(network -> new Address(network, key.orElseThrow()));
  }

  /**
   * Returns both ends of the address. Others can find a key with the same ends, so it proves
   * nothing.
   */
  public String brief() {
    String whole = toString();
    return whole.substring(0, 12) + "..." + whole.substring(whole.length() - 4);
  }

  @Override
  public String toString() {
    return Bech32m.encode(network.addressPrefix(), key.bytes());
  }
}
