package org.alphadelta.core.crypto;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;

/**
 * An earlier key of a validator whose file is gone. The node still recognizes the key's votes,
 * attestations and signing states as its own, but every request to sign fails with {@link
 * SignerRefused}.
 */
public record MissingKey(PublicKey publicKey) implements Signer {
  @Override
  public Signature sign(Bytes message) {
    throw new SignerRefused(reasonUnableToSign().orElseThrow());
  }

  @Override
  public Optional<Rejection> reasonUnableToSign() {
    return Optional.of(
        Rejection.of(
            SignerRefused.UNKNOWN_KEY,
            "The file of the validator key "
                + publicKey.brief()
                + " is missing. Restore it into keys/ and restart the node."));
  }
}
