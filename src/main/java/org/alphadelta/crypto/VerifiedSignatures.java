package org.alphadelta.crypto;

import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.jspecify.annotations.Nullable;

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
   * holds the signatures of three full blocks (about 4 MB).
   */
  public static final int GENERATION = 32_768;

  /**
   * The minimum batch size for verifying in parallel. Smaller batches are not worth waking other
   * threads for.
   */
  private static final int MANY = 8;

  private final SignatureVerifier verifier;
  private final int most;
  private volatile Generations known = new Generations(fresh(), fresh());

  /**
   * The cached signatures, as two sets of hashes. When {@code young} is full, it replaces {@code
   * old}. The maps serve as sets, so their values are always true.
   */
  private record Generations(
      ConcurrentHashMap<Hash, Boolean> young, ConcurrentHashMap<Hash, Boolean> old) {}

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
    Generations now = known;
    if (now.young().containsKey(cacheKey)) {
      return true;
    }
    @Nullable Boolean valid =
        now.young()
            .computeIfAbsent(
                cacheKey,
                asked ->
                    now.old().containsKey(asked) || verifier.verify(key, message, signature)
                        ? true
                        : null);
    if (valid == null) {
      return false;
    }
    if (now.young().size() >= most) {
      age(now);
    }
    return true;
  }

  /**
   * Verifies the items' signatures in parallel and caches the valid ones. It stops at the first
   * invalid signature, so a batch of many forgeries costs about as much as one forgery.
   */
  @Override
  public <T> void expect(List<T> claims, BiPredicate<T, SignatureVerifier> rule) {
    if (claims.size() >= MANY) {
      boolean unused = SpareCores.allMatch(claims, claim -> rule.test(claim, this));
    }
  }

  private synchronized void age(Generations full) {
    if (known == full) {
      known = new Generations(fresh(), full.young());
    }
  }

  private static ConcurrentHashMap<Hash, Boolean> fresh() {
    return new ConcurrentHashMap<>();
  }
}
