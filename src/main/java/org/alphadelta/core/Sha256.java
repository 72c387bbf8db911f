package org.alphadelta.core;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Computes SHA-256 hashes (FIPS 180-4) with the JDK, either plain or with a domain separation tag.
 */
public final class Sha256 {
  /**
   * One digest per thread. Creating a digest costs more than a short hash, and a state tree needs
   * millions of hashes.
   */
  private static final ThreadLocal<MessageDigest> OF_THREAD =
      ThreadLocal.withInitial(Sha256::newDigest);

  /** A plain hash whose input arrives in parts. Not thread-safe. */
  public static final class Running {
    private final MessageDigest digest = newDigest();

    public void add(Bytes part) {
      part.addToDigest(digest);
    }

    /** Returns the hash of the parts so far, and starts anew. */
    public Hash finish() {
      return new Hash(Bytes.wrap(digest.digest()));
    }
  }

  private Sha256() {}

  public static Hash plain(Bytes... parts) {
    MessageDigest digest = resetThreadDigest();
    for (Bytes part : parts) {
      part.addToDigest(digest);
    }
    return new Hash(Bytes.wrap(digest.digest()));
  }

  /**
   * Returns a domain-separated hash. The input is the tag's length (one byte), the tag, and each
   * part preceded by its length (8 bytes, big endian). Different tags or part boundaries therefore
   * never produce the same input.
   */
  public static Hash tagged(String tag, Bytes... parts) {
    byte[] name = tag.getBytes(StandardCharsets.US_ASCII);
    if (name.length > 255) {
      throw new UnsafeState("hash tag is longer than 255 bytes: " + tag);
    }
    MessageDigest digest = resetThreadDigest();
    digest.update((byte) name.length);
    digest.update(name);
    ByteBuffer length = ByteBuffer.allocate(Long.BYTES);
    for (Bytes part : parts) {
      digest.update(length.putLong(0, part.length()).array());
      part.addToDigest(digest);
    }
    return new Hash(Bytes.wrap(digest.digest()));
  }

  private static MessageDigest resetThreadDigest() {
    MessageDigest digest = OF_THREAD.get();
    digest.reset();
    return digest;
  }

  private static MessageDigest newDigest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new UnsafeState("this JDK does not provide SHA-256", e);
    }
  }
}
