package org.alphadelta.crypto;

import java.nio.file.Path;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;

/** The reason why a key file or passphrase file was rejected. It never contains a secret. */
public record KeyFileProblem(Path file, String code, String found, String expected)
    implements Rejection {
  /** Returns one line for the operator that starts with the file's path. */
  @Override
  public String sentence() {
    return file + ": found " + found + ", expected " + expected;
  }

  /** The file does not exist. */
  static KeyFileProblem missing(Path file, String expected) {
    return new KeyFileProblem(file, "key-file-missing", "no file", expected);
  }

  /** The file cannot be read or written, for example because of its permissions or a full disk. */
  static KeyFileProblem unusable(Path file, String found, String expected) {
    return new KeyFileProblem(file, "key-file-unusable", found, expected);
  }

  /** The file to be created already exists. */
  static KeyFileProblem exists(Path file) {
    return new KeyFileProblem(
        file,
        "key-file-exists",
        "an existing file",
        "an unused file name, because a key file is never overwritten");
  }

  /** The file is not an encrypted PKCS#8 PEM with the supported algorithms. */
  static KeyFileProblem notEncryptedPem(Path file, String found) {
    return new KeyFileProblem(
        file,
        "key-file-not-pem",
        found,
        "an encrypted PKCS#8 PEM (PBES2, PBKDF2 with HMAC-SHA-256, AES-256-CBC)");
  }

  /**
   * The passphrase does not decrypt the file, or the encrypted content is damaged; the format
   * cannot tell these apart.
   */
  static KeyFileProblem wrongPassphrase(Path file) {
    return new KeyFileProblem(
        file,
        "key-file-wrong-passphrase",
        "a wrong passphrase (or damaged content)",
        "the passphrase this key was encrypted with");
  }

  /** The key is encrypted, and the command was given no passphrase. */
  static KeyFileProblem noPassphrase(Path file) {
    return new KeyFileProblem(
        file, "passphrase-missing", "an encrypted key", "its passphrase in --passphrase-file FILE");
  }

  /** The file contains a key that is not an Ed25519 key. */
  static KeyFileProblem notEd25519(Path file, String found) {
    return new KeyFileProblem(
        file, "key-file-not-ed25519", found, "an Ed25519 private key (1.3.101.112)");
  }

  /**
   * The decrypted key does not match the public key in the file's first line, so the file is
   * damaged.
   */
  static KeyFileProblem otherKey(Path file, PublicKey key, String named) {
    return new KeyFileProblem(
        file,
        "key-file-other-key",
        "the private key of " + key.hex(),
        "that of " + named + ", which its first line names");
  }

  /** The first line of a passphrase file is empty, too long or not UTF-8. */
  static KeyFileProblem badPassphrase(Path file, String found) {
    return new KeyFileProblem(
        file,
        "passphrase-malformed",
        found,
        "a passphrase of 1 to " + Passphrase.MAX_LENGTH + " UTF-8 characters in the first line");
  }
}
