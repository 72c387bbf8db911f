package org.alphadelta.core.crypto;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.bouncycastle.math.ec.rfc8032.Ed25519.PublicPoint;
import org.jspecify.annotations.Nullable;

/**
 * Verifies Ed25519 signatures (RFC 8032, 5.1.7). Implementations disagree on edge cases, so all
 * nodes must use this class. Tests pin its results.
 *
 * <p>BouncyCastle defines which signatures are valid. After {@link #loadNative}, native code is
 * asked first. It can only accept signatures that BouncyCastle accepts too, and BouncyCastle
 * decides all others, so the verdict does not depend on the platform (docs/design.md#ed25519).
 */
public final class Ed25519 {
  /** The number of decoded public keys that a verifier caches (about 1 MB). */
  private static final int MAX_POINTS = 4_096;

  /** The y coordinates of the eight points of small order, in little-endian order. */
  private static final List<byte[]> SMALL_ORDER =
      Stream.of(
              "0100000000000000000000000000000000000000000000000000000000000000", // order 1
              "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f", // order 2
              "0000000000000000000000000000000000000000000000000000000000000000", // order 4
              "26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05", // order 8
              "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a") // order 8
          .map(HexFormat.of()::parseHex)
          .toList();

  private Ed25519() {}

  /**
   * Loads the native library, which all verifiers and key pairs of this process then use. Loading
   * takes longer than a few signatures, so short commands do not call this method.
   *
   * @param folder a private directory from which programs may run; the library is unpacked there,
   *     and the caller deletes the directory afterwards. If it already holds the library, it must
   *     be {@code java.library.path}, and nothing is written.
   * @return false if the library cannot be loaded, as on any platform but Linux on x86-64 with
   *     glibc
   */
  public static boolean loadNative(Path folder) {
    return NativeEd25519.load(folder);
  }

  /**
   * Returns a thread-safe verifier. It returns {@code false} for malformed input and never throws.
   *
   * <p>A signature is valid if {@code [8][s]B = [8]R + [8][k]A} (the cofactored equation), the key
   * and R are canonically encoded, s is below the group order, and the key is not of small order. A
   * cofactorless verifier, such as the JDK's, rejects some of these signatures. Only the holder of
   * the private key can craft such a signature.
   */
  public static SignatureVerifier verifier() {
    SignatureVerifier judge = javaVerifier();
    return (key, message, signature) ->
        acceptsNatively(key, message, signature) || judge.verify(key, message, signature);
  }

  /**
   * Returns a verifier that uses only BouncyCastle, and caches decoded keys. Its verdicts are those
   * of {@link #verifier}.
   */
  public static SignatureVerifier javaVerifier() {
    Map<PublicKey, PublicPoint> points = new ConcurrentHashMap<>();
    return (key, message, signature) -> verify(points, key, message, signature);
  }

  /**
   * Returns whether a key is acceptable as a validator key. It must canonically encode a point of
   * the prime-order subgroup other than the identity. This check does not prove that anybody has
   * the private key.
   */
  public static boolean isValid(PublicKey key) {
    return org.bouncycastle.math.ec.rfc8032.Ed25519.validatePublicKeyFull(key.bytes().toArray(), 0);
  }

  /**
   * The fast path. The cofactorless equation implies the cofactored one, and both libraries demand
   * a key on the curve, a canonical R and a reduced s. BouncyCastle's only other rules concern the
   * key, and are checked here.
   */
  static boolean acceptsNatively(PublicKey key, Bytes message, Signature signature) {
    byte[] encoded = key.bytes().toArray();
    return isCanonicalAndOfLargeOrder(encoded)
        && NativeEd25519.accepts(encoded, message.toArray(), signature.bytes().toArray());
  }

  /**
   * Checks the encoding of a point without computing its x coordinate, which takes a square root.
   * An encoding is non-canonical if y is not below p = 2^255 - 19, or if x = 0 has a sign. The
   * latter concerns only y = 1 and y = -1, which have small order.
   */
  static boolean isCanonicalAndOfLargeOrder(byte[] point) {
    byte[] y = point.clone();
    y[31] &= 0x7f;
    boolean reduced = y[31] != 0x7f || Byte.toUnsignedInt(y[0]) < 0xed;
    for (int i = 1; i < 31 && !reduced; i++) {
      reduced = y[i] != (byte) 0xff;
    }
    for (byte[] small : SMALL_ORDER) {
      if (Arrays.equals(small, y)) {
        return false;
      }
    }
    return reduced;
  }

  private static boolean verify(
      Map<PublicKey, PublicPoint> points, PublicKey key, Bytes message, Signature signature) {
    PublicPoint point = points.get(key);
    if (point == null) {
      point = decodePoint(key);
      if (point == null) {
        return false;
      }
      if (points.size() >= MAX_POINTS) {
        points.clear(); // keys that are in use are soon cached again
      }
      points.put(key, point);
    }
    byte[] content = message.toArray();
    return org.bouncycastle.math.ec.rfc8032.Ed25519.verify(
        signature.bytes().toArray(), 0, point, content, 0, content.length);
  }

  /** Decodes a key. Returns null if it is not canonically encoded or has small order. */
  private static @Nullable PublicPoint decodePoint(PublicKey key) {
    return org.bouncycastle.math.ec.rfc8032.Ed25519.validatePublicKeyPartialExport(
        key.bytes().toArray(), 0);
  }
}
