package org.alphadelta.core;

/** Hashes for tests, derived from a name. */
public final class Hashes {
  /** A hash that no valid value has. */
  public static final Hash OTHER = hash("other");

  private Hashes() {}

  public static Hash hash(String name) {
    return Sha256.plain(Bytes.utf8(name));
  }
}
