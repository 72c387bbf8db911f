package org.alphadelta.core.crypto;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.alphadelta.core.PublicKey;

/**
 * Thrown when a key file or passphrase file cannot be used. The message is one line for the
 * operator, and never contains a secret.
 */
public final class KeyFileException extends Exception {
  private static final long serialVersionUID = 1;

  private final String code;

  private KeyFileException(Path file, String code, String found, String expected) {
    super(file + ": found " + found + ", expected " + expected);
    this.code = code;
  }

  public String code() {
    return code;
  }

  /** The file is missing, or cannot be read. Its cause lets a start be repeated later. */
  static KeyFileException unreadable(Path file, IOException cause, String expected) {
    KeyFileException failure =
        cause instanceof NoSuchFileException
            ? new KeyFileException(file, "key-file-missing", "no file", expected)
            : unusable(file, KeyFile.describeFailure(cause), expected);
    failure.initCause(cause);
    return failure;
  }

  /** The file cannot be read or written, for example because of its permissions or a full disk. */
  static KeyFileException unusable(Path file, String found, String expected) {
    return new KeyFileException(file, "key-file-unusable", found, expected);
  }

  static KeyFileException exists(Path file) {
    return new KeyFileException(
        file,
        "key-file-exists",
        "an existing file",
        "an unused file name, because a key file is never overwritten");
  }

  /** The file is not an encrypted PKCS#8 PEM with the supported algorithms. */
  static KeyFileException notEncryptedPem(Path file, String found) {
    return new KeyFileException(
        file,
        "key-file-not-pem",
        found,
        "an encrypted PKCS#8 PEM (PBES2, PBKDF2 with HMAC-SHA-256, AES-256-CBC)");
  }

  /**
   * The passphrase does not decrypt the file, or the encrypted content is damaged; the format
   * cannot tell these apart.
   */
  static KeyFileException wrongPassphrase(Path file) {
    return new KeyFileException(
        file,
        "key-file-wrong-passphrase",
        "a wrong passphrase (or damaged content)",
        "the passphrase this key was encrypted with");
  }

  static KeyFileException noPassphrase(Path file) {
    return new KeyFileException(
        file, "passphrase-missing", "an encrypted key", "its passphrase in --passphrase-file FILE");
  }

  static KeyFileException notEd25519(Path file, String found) {
    return new KeyFileException(
        file, "key-file-not-ed25519", found, "an Ed25519 private key (1.3.101.112)");
  }

  /**
   * The decrypted key does not match the public key in the file's first line, so the file is
   * damaged.
   */
  static KeyFileException publicKeyMismatch(Path file, PublicKey key, String named) {
    return new KeyFileException(
        file,
        "key-file-other-key",
        "the private key of " + key.hex(),
        "that of " + named + ", which its first line names");
  }

  /** The first line of a passphrase file is empty, too long or not UTF-8. */
  static KeyFileException badPassphrase(Path file, String found) {
    return new KeyFileException(
        file,
        "passphrase-malformed",
        found,
        "a passphrase of 1 to " + Passphrase.MAX_LENGTH + " UTF-8 characters in the first line");
  }
}
