package org.alphadelta.core;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;

/** An immutable byte sequence with value equality, ordered as unsigned bytes. */
public final class Bytes implements Comparable<Bytes> {
  public static final Bytes EMPTY = new Bytes(new byte[0]);

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private final byte[] content;

  private Bytes(byte[] content) {
    this.content = content;
  }

  public static Bytes of(byte... content) {
    return content.length == 0 ? EMPTY : new Bytes(content.clone());
  }

  /** Wraps an array without copying it. The caller must not keep a reference to the array. */
  static Bytes wrap(byte[] content) {
    return content.length == 0 ? EMPTY : new Bytes(content);
  }

  public static Bytes random(int length, RandomGenerator source) {
    byte[] drawn = new byte[length];
    source.nextBytes(drawn);
    return new Bytes(drawn);
  }

  public static Bytes utf8(String text) {
    return new Bytes(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Reads hexadecimal digits in either case, two per byte.
   *
   * @throws IllegalArgumentException when the text is not hexadecimal
   */
  public static Bytes ofHex(String hex) {
    return new Bytes(HexFormat.of().parseHex(hex));
  }

  public int length() {
    return content.length;
  }

  public boolean isEmpty() {
    return content.length == 0;
  }

  public byte at(int index) {
    return content[index];
  }

  /** Returns the eight bytes from {@code index} on, big endian. */
  public long longAt(int index) {
    return (long) LONGS.get(content, index);
  }

  public byte[] toArray() {
    return content.clone();
  }

  /** Returns a read-only view, which copies nothing. */
  public ByteBuffer asBuffer() {
    return ByteBuffer.wrap(content).asReadOnlyBuffer();
  }

  /** Adds all bytes to a checksum, without an intermediate copy. */
  public void addTo(CRC32C checksum) {
    checksum.update(content);
  }

  /** Copies all bytes into {@code target} from {@code at}, without an intermediate copy. */
  public void copyTo(byte[] target, int at) {
    System.arraycopy(content, 0, target, at, content.length);
  }

  /** Adds all bytes to a hash, without an intermediate copy. */
  void addToDigest(MessageDigest digest) {
    digest.update(content);
  }

  /** Copies the first {@code length} bytes of a buffer, so the caller may reuse the buffer. */
  public static Bytes copyOfPrefix(byte[] buffer, int length) {
    return length == 0 ? EMPTY : new Bytes(Arrays.copyOf(buffer, length));
  }

  /** Copies a range of a buffer ({@code to} is exclusive), so the caller may reuse the buffer. */
  public static Bytes copyOfRange(byte[] buffer, int from, int to) {
    return from == to ? EMPTY : new Bytes(Arrays.copyOfRange(buffer, from, to));
  }

  public static Bytes join(List<Bytes> parts) {
    int length = 0;
    for (Bytes part : parts) {
      length = Math.addExact(length, part.length());
    }
    byte[] all = new byte[length];
    int at = 0;
    for (Bytes part : parts) {
      part.copyTo(all, at);
      at += part.length();
    }
    return all.length == 0 ? EMPTY : new Bytes(all);
  }

  /** Returns the bytes from {@code from} (inclusive) to {@code to} (exclusive). */
  public Bytes slice(int from, int to) {
    return copyOfRange(content, from, to);
  }

  public String hex() {
    return HexFormat.of().formatHex(content);
  }

  public String utf8() {
    return utf8(0, content.length);
  }

  public String utf8(int from, int to) {
    return new String(content, from, to - from, StandardCharsets.UTF_8);
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(content, other.content);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes bytes && Arrays.equals(content, bytes.content);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(content);
  }

  @Override
  public String toString() {
    return hex();
  }
}
