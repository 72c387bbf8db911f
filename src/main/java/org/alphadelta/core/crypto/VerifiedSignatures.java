package org.alphadelta.core.crypto;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;

/**
 * A thread-safe verifier that caches valid signatures. A node verifies a signature when it arrives,
 * and not again when the block is built, validated and executed. Concurrent calls for the same
 * signature share one verification.
 *
 * <p>The cache key is the SHA-256 of key, message and signature. If the cache key omitted the
 * signature, a forged signature could pass on some nodes and fail on others. Only valid signatures
 * are cached, so filling the cache requires the key of a committee member or a funded account.
 *
 * <p>The cache consists of a young and an old set. New and reused entries go into the young set.
 * When the young set is full, the old set is dropped and the young set becomes the old one.
 */
public final class VerifiedSignatures implements SignatureVerifier {
  /**
   * The capacity of each of the two sets (young and old) that make up the signature cache. One set
   * holds the signatures of three full blocks (1.3 MB).
   */
  public static final int GENERATION = 32_768;

  /**
   * The minimum batch size for verifying in parallel. Smaller batches are not worth waking other
   * threads for.
   */
  private static final int MANY = 8;

  private final SignatureVerifier verifier;
  private final int most;

  /** A signature is verified under the lock that the first byte of its cache key selects. */
  private final Object[] locks = Stream.generate(Object::new).limit(1 << Byte.SIZE).toArray();

  private PackedHashes young = new PackedHashes();
  private PackedHashes old = new PackedHashes();

  public VerifiedSignatures(SignatureVerifier verifier) {
    this(verifier, GENERATION);
  }

  VerifiedSignatures(SignatureVerifier verifier, int most) {
    this.verifier = verifier;
    this.most = most;
  }

  @Override
  public boolean verify(PublicKey key, Bytes message, Signature signature) {
    Hash cacheKey = Sha256.tagged("adn/verified", key.bytes(), message, signature.bytes());
    synchronized (locks[Byte.toUnsignedInt(cacheKey.bytes().at(0))]) {
      if (renewIfCached(cacheKey)) {
        return true;
      }
      boolean isValid = verifier.verify(key, message, signature);
      if (isValid) {
        addToCache(cacheKey);
      }
      return isValid;
    }
  }

  /**
   * Verifies the items' signatures in parallel and caches the valid ones. It stops at the first
   * invalid signature, so a batch of many forgeries costs about as much as one forgery.
   */
  @Override
  public <T> void preverify(List<T> claims, BiPredicate<T, SignatureVerifier> rule) {
    if (claims.size() >= MANY) {
      boolean unused = SpareCores.allMatchInParallel(claims, claim -> rule.test(claim, this));
    }
  }

  private synchronized boolean renewIfCached(Hash cacheKey) {
    if (young.contains(cacheKey)) {
      return true;
    }
    boolean isOld = old.contains(cacheKey);
    if (isOld) {
      addToCache(cacheKey);
    }
    return isOld;
  }

  private synchronized void addToCache(Hash cacheKey) {
    young.add(cacheKey);
    if (young.size() >= most) {
      PackedHashes dropped = old;
      dropped.clear();
      old = young;
      young = dropped;
    }
  }
}
