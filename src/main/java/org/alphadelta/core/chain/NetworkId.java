package org.alphadelta.core.chain;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/**
 * The networks that adn knows. Each has a number, which every signature covers. A network with a
 * lower number is closer to production, so mainnet is 0.
 */
public enum NetworkId implements Numbered, Labeled {
  MAINNET(0, "ax"),
  TESTNET(1, "axtest"),
  DEVNET(2, "axdev");

  public static final FieldType<NetworkId> TYPE = Numbered.type("network", NetworkId.class);

  private final int number;
  private final String addressPrefix;

  NetworkId(int number, String addressPrefix) {
    this.number = number;
    this.addressPrefix = addressPrefix;
  }

  @Override
  public int number() {
    return number;
  }

  /** Returns the human-readable prefix of this network's bech32m addresses. */
  public String addressPrefix() {
    return addressPrefix;
  }

  /** Returns whether upgrades lead from {@code other} towards this network. */
  public boolean isLaterThan(NetworkId other) {
    return number < other.number;
  }

  public static Optional<NetworkId> ofLabel(String label) {
    return Labeled.of(NetworkId.class, label);
  }

  /** Returns "mainnet, testnet, devnet", for error messages. */
  public static String labels() {
    return Arrays.stream(values()).map(NetworkId::label).collect(Collectors.joining(", "));
  }

  @Override
  public String toString() {
    return label();
  }
}
