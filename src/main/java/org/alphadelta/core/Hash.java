package org.alphadelta.core;

/** A SHA-256 hash: 32 bytes. {@link Sha256} computes it. */
public record Hash(Bytes bytes) implements Comparable<Hash> {
  public static final int LENGTH = 32;

  public Hash {
    if (bytes.length() != LENGTH) {
      throw new IllegalArgumentException(
          "a hash must have " + LENGTH + " bytes, found " + bytes.length());
    }
  }

  public static Hash of(byte[] bytes) {
    return new Hash(Bytes.of(bytes));
  }

  /**
   * Parses 64 hexadecimal digits.
   *
   * @throws IllegalArgumentException if the text is anything else
   */
  public static Hash ofHex(String hex) {
    return new Hash(Bytes.ofHex(hex));
  }

  public String hex() {
    return bytes.hex();
  }

  /**
   * Returns the first eight hexadecimal digits, for display and directory names. Never compare
   * hashes by this prefix.
   */
  public String brief() {
    return bytes.hex().substring(0, 8);
  }

  @Override
  public int compareTo(Hash other) {
    return bytes.compareTo(other.bytes);
  }

  // Written out, because the generated methods are slow with the launcher's limits on inlining.
  @Override
  public boolean equals(Object other) {
    return other instanceof Hash that && bytes.equals(that.bytes);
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
