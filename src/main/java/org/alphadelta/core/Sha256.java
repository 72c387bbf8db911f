package org.alphadelta.core;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Iterator;

/** SHA-256 by the JDK (FIPS 180-4), plain and with a length-prefixed purpose tag. */
public final class Sha256 {
  /** A new digest costs more than a short hash, and a state tree takes millions of those. */
  private static final ThreadLocal<MessageDigest> OF_THREAD =
      ThreadLocal.withInitial(Sha256::lookUp);

  private Sha256() {}

  /** The plain hash of the concatenated parts. */
  public static Hash plain(Bytes... parts) {
    MessageDigest digest = digest();
    for (Bytes part : parts) {
      part.update(digest);
    }
    return new Hash(Bytes.owned(digest.digest()));
  }

  /** The plain hash of parts that are not in memory together. */
  public static Hash plain(Iterator<Bytes> parts) {
    MessageDigest digest = lookUp(); // the iterator may hash, too

    parts.forEachRemaining(part -> part.update(digest));
    return new Hash(Bytes.owned(digest.digest()));
  }

  /**
   * {@code SHA-256(len(tag) as one byte || tag || for each part: len as 8 bytes big endian ||
   * part)}: no two purposes and no two splits into parts share an input.
   */
  public static Hash tagged(String tag, Bytes... parts) {
    byte[] name = tag.getBytes(StandardCharsets.US_ASCII);
    if (name.length > 255) {
      throw new IllegalStateException("a tag has at most 255 bytes: " + tag);
    }
    MessageDigest digest = digest();
    digest.update((byte) name.length);
    digest.update(name);
    ByteBuffer length = ByteBuffer.allocate(Long.BYTES);
    for (Bytes part : parts) {
      digest.update(length.putLong(0, part.length()).array());
      part.update(digest);
    }
    return new Hash(Bytes.owned(digest.digest()));
  }

  private static MessageDigest digest() {
    MessageDigest digest = OF_THREAD.get();
    digest.reset();
    return digest;
  }

  private static MessageDigest lookUp() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
