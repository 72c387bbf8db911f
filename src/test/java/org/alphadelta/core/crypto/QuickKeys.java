package org.alphadelta.core.crypto;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;

/**
 * Writes key files that decrypt quickly, for tests that are not about encryption. Normal key
 * stretching takes about 0.1 s.
 */
public final class QuickKeys {
  private QuickKeys() {}

  /** Encrypts the keys of a home again. */
  public static void in(Path home) {
    Path keys = home.resolve("keys");
    try {
      Passphrase passphrase = Passphrase.read(keys.resolve("passphrase"));
      for (String name : List.of("node.key", "validator.key")) {
        Path file = keys.resolve(name);
        write(file, KeyFile.read(file, passphrase), passphrase);
      }
    } catch (KeyFileException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Gives a home without keys this node key, and a passphrase. */
  public static void nodeKey(Path home, KeyPair key) throws IOException {
    Path keys = Files.createDirectory(home.resolve("keys"));
    Path passphrase = Files.writeString(keys.resolve("passphrase"), "a passphrase\n");
    Files.setPosixFilePermissions(passphrase, PosixFilePermissions.fromString("rw-------"));
    write(keys.resolve("node.key"), key, Passphrase.of("a passphrase"));
  }

  /** Writes a key file, replacing any existing one. */
  public static void write(Path file, KeyPair key, Passphrase passphrase) {
    byte[] content =
        Pkcs8Encryption.encrypt(
            Pkcs8Encryption.encodeUnencrypted(key), passphrase, 1, new SecureRandom());
    String text =
        "Ed25519 public key: "
            + key.publicKey().hex()
            + "\n"
            + pem("ENCRYPTED PRIVATE KEY", content);
    try {
      Files.writeString(file, text, StandardCharsets.US_ASCII);
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String pem(String type, byte[] content) {
    String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(type, body, type);
  }
}
