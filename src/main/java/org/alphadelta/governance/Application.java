package org.alphadelta.governance;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.crypto.Ed25519;

/**
 * A key's signed consent to join the committee of one Alpha chain. It proves that somebody holds
 * the key, so that the committee cannot gain a member that nobody can run.
 *
 * @param rotates the key that this key succeeds by a rotation; empty if governors are to admit it.
 *     Without it, a member could rotate to the key in a newcomer's application.
 */
public record Application(PublicKey key, Optional<PublicKey> rotates, Signature signature)
    implements Canonical {
  public static final Codec<Application> CODEC =
      Codec.of(
          "application",
          Codec.SMALL_BYTES,
          Field.of(1, "key", FieldType.PUBLIC_KEY, Application::key),
          Field.optional(2, "rotates", FieldType.PUBLIC_KEY, Application::rotates),
          Field.of(3, "signature", FieldType.SIGNATURE, Application::signature),
          Application::new);

  public static Application sign(ChainId chain, Signer signer, Optional<PublicKey> rotates) {
    PublicKey key = signer.publicKey();
    return new Application(key, rotates, signer.sign(signingBytes(chain, key, rotates)));
  }

  /** Returns the bytes to sign. Their content is {@code key} and then {@code rotates}, if any. */
  public static Bytes signingBytes(ChainId chain, PublicKey key, Optional<PublicKey> rotates) {
    Bytes content =
        Bytes.join(List.of(key.bytes(), rotates.map(PublicKey::bytes).orElse(Bytes.EMPTY)));
    return Purpose.APPLICATION.signingBytes(chain, content);
  }

  /** Returns whether the key signed this for the chain, and is acceptable as a validator key. */
  public boolean verify(ChainId chain, SignatureVerifier verifier) {
    return verifier.verify(key, signingBytes(chain, key, rotates), signature)
        && Ed25519.isValid(key);
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
