package org.alphadelta.protocol.governance;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.crypto.Ed25519;

/**
 * A key's signed consent to join the committee of one Alpha chain. It proves that somebody holds
 * the key, so that the committee cannot gain a member that nobody can run.
 *
 * @param rotates the key that this key succeeds by a rotation; empty if governors are to admit it.
 *     Without it, a member could rotate to the key in a newcomer's application.
 * @param name the name that the validator asks for. A rotation has none, because nobody votes on
 *     it.
 */
public record Application(
    @Field(1) PublicKey key,
    @Field(2) Optional<PublicKey> rotates,
    @Field(3) Signature signature,
    @Field(4) Optional<DisplayName> name)
    implements Canonical {

  public Application {
    checkArgument(rotates.isEmpty() || name.isEmpty(), "a rotation cannot change a name");
  }

  public static Application sign(ChainId chain, Signer signer, Optional<PublicKey> rotates) {
    return sign(chain, signer, rotates, Optional.empty());
  }

  public static Application sign(
      ChainId chain, Signer signer, Optional<PublicKey> rotates, Optional<DisplayName> name) {
    PublicKey key = signer.publicKey();
    return new Application(
        key, rotates, signer.sign(signingBytes(chain, key, rotates, name)), name);
  }

  /**
   * Returns the bytes to sign. Their content is {@code key}, and then {@code rotates} or {@code
   * name}, if any. The length tells which, because a name is shorter than a key.
   */
  public static Bytes signingBytes(
      ChainId chain, PublicKey key, Optional<PublicKey> rotates, Optional<DisplayName> name) {
    Bytes content =
        Bytes.join(
            List.of(
                key.bytes(),
                rotates.map(PublicKey::bytes).orElse(Bytes.EMPTY),
                Bytes.utf8(name.map(DisplayName::text).orElse(""))));
    return Purpose.APPLICATION.signingBytes(chain, content);
  }

  /** Returns the applicant as a new validator. */
  public Member toMember(Role role) {
    return new Member(key, role).withName(name);
  }

  /** Returns whether the key signed this for the chain, and is acceptable as a validator key. */
  public boolean verify(ChainId chain, SignatureVerifier verifier) {
    return verifier.verify(key, signingBytes(chain, key, rotates, name), signature)
        && Ed25519.isValid(key);
  }
}
