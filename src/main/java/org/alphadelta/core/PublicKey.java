package org.alphadelta.core;

/**
 * A raw Ed25519 public key of 32 bytes (RFC 8032, 5.1.5). This record does not check that it is a
 * point on the curve; the {@code crypto} package does.
 */
public record PublicKey(Bytes bytes) implements Comparable<PublicKey> {
  public static final int LENGTH = 32;

  public PublicKey {
    if (bytes.length() != LENGTH) {
      throw new IllegalArgumentException(
          "a public key must have " + LENGTH + " bytes, found " + bytes.length());
    }
  }

  public static PublicKey of(byte[] bytes) {
    return new PublicKey(Bytes.of(bytes));
  }

  public static PublicKey ofHex(String hex) {
    return new PublicKey(Bytes.ofHex(hex));
  }

  public String hex() {
    return bytes.hex();
  }

  public String brief() {
    return bytes.hex().substring(0, 8);
  }

  @Override
  public int compareTo(PublicKey other) {
    return bytes.compareTo(other.bytes);
  }

  // Written out, because the generated methods are slow with the launcher's limits on inlining.
  @Override
  public boolean equals(Object other) {
    return other instanceof PublicKey that && bytes.equals(that.bytes);
  }

  @Override
  public int hashCode() {
    return bytes.hashCode();
  }

  @Override
  public String toString() {
    return hex();
  }
}
