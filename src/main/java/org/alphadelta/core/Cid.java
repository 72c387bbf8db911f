package org.alphadelta.core;

import java.util.Optional;

/**
 * An IPFS content id: CIDv1 with the raw codec (0x55) and sha2-256, for a single block. Its text
 * form is multibase base32 ("b...").
 */
public record Cid(Hash digest) implements Comparable<Cid> {
  private static final Bytes PREFIX = Bytes.of((byte) 0x01, (byte) 0x55, (byte) 0x12, (byte) 0x20);
  private static final int TEXT_LENGTH = 59;

  public static Cid ofContent(Bytes content) {
    return new Cid(Sha256.plain(content));
  }

  public boolean matches(Bytes content) {
    return ofContent(content).equals(this);
  }

  /**
   * Parses the text form.
   *
   * @throws IllegalArgumentException if the text is not a content id of this kind
   */
  public static Cid parse(String text) {
    return Optional.of(text)
        .filter(t -> t.length() == TEXT_LENGTH)
        .flatMap(Base32::decode)
        .filter(bytes -> bytes.slice(0, PREFIX.length()).equals(PREFIX))
        .map(bytes -> new Cid(new Hash(bytes.slice(PREFIX.length(), bytes.length()))))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "found '" + text + "', expected a CIDv1 (raw codec, sha2-256, base32)"));
  }

  @Override
  public int compareTo(Cid other) {
    return digest.compareTo(other.digest);
  }

  @Override
  public String toString() {
    return Base32.encode(PREFIX, digest.bytes());
  }
}
