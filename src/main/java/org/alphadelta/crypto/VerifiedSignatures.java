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
 * A verifier that remembers which signatures are valid, so that a node checks each once: when it
 * arrives, and not again when its block is built, validated and executed. Any thread may use it;
 * one that asks while another checks the same signature waits for that result.
 *
 * <p>A signature is known by the SHA-256 of key, message and signature together. An id that leaves
 * out the signature would let one valid signature vouch for another one, and nodes would judge one
 * block differently. Only valid ones are kept: whoever wants to fill the memory needs signatures of
 * keys that the callers care about, which are those of members and of funded accounts.
 *
 * <p>There are two generations. A full young one becomes the old one, whose entries are forgotten
 * unless they were used since.
 */
public final class VerifiedSignatures implements SignatureVerifier {
  /** Has room for three full blocks; about 4 MB in each generation. */
  public static final int GENERATION = 32_768;

  /** Fewer signatures are checked before another thread has woken. */
  private static final int MANY = 8;

  private final SignatureVerifier verifier;
  private final int most;
  private volatile Generations known = new Generations(fresh(), fresh());

  /** Sets of questions; the values are always true. */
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
    Hash question = Sha256.tagged("adn/verified", key.bytes(), message, signature.bytes());
    Generations now = known;
    if (now.young().containsKey(question)) {
      return true;
    }
    @Nullable Boolean valid =
        now.young()
            .computeIfAbsent(
                question,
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

  /** Checks on all processors; each stops at a forged claim, so many of those cost no more. */
  @Override
  public <T> void expect(List<T> claims, BiPredicate<T, SignatureVerifier> rule) {
    if (claims.size() >= MANY) {
      boolean unused = claims.parallelStream().allMatch(claim -> rule.test(claim, this));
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
