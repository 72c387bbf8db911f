package org.alphadelta.crypto;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.bouncycastle.math.ec.rfc8032.Ed25519.PublicPoint;
import org.jspecify.annotations.Nullable;

/**
 * Verifies Ed25519 signatures (RFC 8032, 5.1.7) with BouncyCastle's low-level API. Implementations
 * disagree on edge cases, so all nodes must use this class. Tests pin its results.
 */
public final class Ed25519 {
  /** The number of decoded public keys that a verifier caches (about 1 MB). */
  private static final int MOST_POINTS = 4_096;

  private Ed25519() {}

  /**
   * Returns a thread-safe verifier that caches decoded keys. It returns {@code false} for malformed
   * input and never throws.
   *
   * <p>A signature is valid if {@code [8][s]B = [8]R + [8][k]A} (the cofactored equation), the key
   * and R are canonically encoded, s is below the group order, and the key is not of small order. A
   * cofactorless verifier, such as the JDK's, rejects some of these signatures. Only the holder of
   * the private key can craft such a signature.
   */
  public static SignatureVerifier verifier() {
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

  private static boolean verify(
      Map<PublicKey, PublicPoint> points, PublicKey key, Bytes message, Signature signature) {
    PublicPoint point = points.get(key);
    if (point == null) {
      point = point(key);
      if (point == null) {
        return false;
      }
      if (points.size() >= MOST_POINTS) {
        points.clear(); // keys that are in use are soon cached again
      }
      points.put(key, point);
    }
    byte[] content = message.toArray();
    return org.bouncycastle.math.ec.rfc8032.Ed25519.verify(
        signature.bytes().toArray(), 0, point, content, 0, content.length);
  }

  /** Decodes a key. Returns null if it is not canonically encoded or has small order. */
  private static @Nullable PublicPoint point(PublicKey key) {
    return org.bouncycastle.math.ec.rfc8032.Ed25519.validatePublicKeyPartialExport(
        key.bytes().toArray(), 0);
  }
}
