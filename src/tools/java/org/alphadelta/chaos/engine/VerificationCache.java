package org.alphadelta.chaos.engine;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.block.Block;

/**
 * Caches signatures, decoded blocks and executed chain heads for all validators of one simulation,
 * to save time.
 *
 * <p>A verification result is keyed by public key, message and signature together (rule 17 in
 * docs/reference/consensus-rules.md). A simulation must behave identically with the cache disabled.
 */
public final class VerificationCache implements SignatureVerifier {
  private record Verification(PublicKey key, Bytes message, Signature signature) {}

  private record SigningRequest(PublicKey key, Bytes message) {}

  private final boolean caching;
  private final SignatureVerifier verifier = Ed25519.verifier();
  private final Map<Verification, Boolean> verdicts = new HashMap<>();
  private final Map<SigningRequest, Signature> signatures = new HashMap<>();
  private final Map<Bytes, Optional<Block>> blocks = new HashMap<>();
  private final Map<Hash, ChainHead> heads = new HashMap<>();

  public VerificationCache(boolean caching) {
    this.caching = caching;
  }

  @Override
  public boolean verify(PublicKey key, Bytes message, Signature signature) {
    return caching
        ? verdicts.computeIfAbsent(
            new Verification(key, message, signature),
            q -> verifier.verify(key, message, signature))
        : verifier.verify(key, message, signature);
  }

  public Signer cachingSigner(Signer real) {
    return new Signer() {
      @Override
      public PublicKey publicKey() {
        return real.publicKey();
      }

      @Override
      public Signature sign(Bytes message) {
        return caching ? signAndCache(real, message) : real.sign(message);
      }
    };
  }

  private Signature signAndCache(Signer real, Bytes message) {
    Signature signature =
        signatures.computeIfAbsent(
            new SigningRequest(real.publicKey(), message), w -> real.sign(message));
    verdicts.put(new Verification(real.publicKey(), message, signature), true);
    return signature;
  }

  /** Decodes a block, or returns empty if the bytes are malformed. */
  Optional<Block> decodeBlock(Bytes body) {
    return caching
        ? blocks.computeIfAbsent(body, VerificationCache::decodeUncached)
        : decodeUncached(body);
  }

  private static Optional<Block> decodeUncached(Bytes body) {
    return Block.CODEC.decode(body).toOptional();
  }

  /** Returns whether the bytes encode the block with this hash. */
  boolean isBodyOf(Hash value, Bytes body) {
    return decodeBlock(body).filter(b -> b.hash().equals(value)).isPresent();
  }

  void putHead(ChainHead head) {
    if (caching) {
      heads.put(head.hash(), head);
    }
  }

  /** Returns the chain head after the block with this hash, if any node has executed it. */
  Optional<ChainHead> findHead(Hash block) {
    return Optional.ofNullable(heads.get(block));
  }
}
