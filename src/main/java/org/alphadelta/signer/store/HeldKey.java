package org.alphadelta.signer.store;

import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.TokenUri;

/** One of the validator's keys, and the place of its private key. */
public record HeldKey(PublicKey publicKey, HeldKey.Source source) {
  /** The place of a private key. A relative path starts at the signer's directory. */
  public sealed interface Source {}

  /** A PKCS#8 file, which needs a passphrase if it is encrypted. */
  public record InFile(Path file, Optional<Path> passphraseFile) implements Source {}

  /**
   * A key in a PKCS#11 token. Without a PIN file, the PIN comes from the environment or a prompt.
   */
  public record InToken(TokenUri uri) implements Source {}
}
