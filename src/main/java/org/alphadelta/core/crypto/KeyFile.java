package org.alphadelta.core.crypto;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.text.UserText;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;

/**
 * Reads and writes a private key as encrypted PKCS#8 PEM (RFC 5958, RFC 8018), compatible with
 * OpenSSL. A key file is created atomically, is readable only by its owner, and is never
 * overwritten.
 *
 * <p>The first line names the public key (RFC 7468, 5.2). PBES2 has no integrity check, so without
 * this line a flipped bit could decrypt to a different key. Files from other programs may omit the
 * line.
 */
public final class KeyFile {
  private static final String PEM_TYPE = "ENCRYPTED PRIVATE KEY";
  private static final String PLAIN_PEM_TYPE = "PRIVATE KEY";
  static final String PUBLIC_KEY_LINE = "Ed25519 public key: ";
  private static final int MAX_FILE_BYTES = 16 * 1024;

  private KeyFile() {}

  /**
   * Writes a key durably into an existing directory. Both the file and the directory are synced.
   *
   * @throws KeyFileException with code {@code key-file-exists} if the file exists, or {@code
   *     key-file-unusable} if it cannot be written
   */
  public static void write(Path file, KeyPair key, Passphrase passphrase, SecureRandom random)
      throws KeyFileException {
    Path directory = requireCreatable(file);
    String text =
        PUBLIC_KEY_LINE
            + key.publicKey().hex()
            + "\n"
            + encodePem(PEM_TYPE, Pkcs8Encryption.encrypt(key, passphrase, random));

    Path temporary =
        directory.resolve("." + file.getFileName() + "." + Bytes.random(8, random).hex());
    try {
      try {
        SyncedFiles.create(temporary, Bytes.utf8(text).toArray(), true);
        linkWithoutOverwriting(temporary, file);
      } finally {
        Files.deleteIfExists(temporary);
      }
      SyncedFiles.sync(directory);
    } catch (FileAlreadyExistsException e) {
      throw KeyFileException.exists(file);
    } catch (IOException e) {
      throw KeyFileException.unusable(
          file, describeFailure(e), "a file that can be written and synced");
    }
  }

  /**
   * Checks that a key file could be created, and returns its directory.
   *
   * @throws KeyFileException if the file exists, or its directory does not
   */
  public static Path requireCreatable(Path file) throws KeyFileException {
    if (Files.exists(file)) {
      throw KeyFileException.exists(file);
    }
    Path directory = file.toAbsolutePath().getParent();
    if (directory == null || !Files.isDirectory(directory)) {
      throw KeyFileException.unusable(file, "no directory " + directory, "an existing directory");
    }
    return directory;
  }

  /**
   * Reads and decrypts a key.
   *
   * @throws KeyFileException if the file is missing, malformed or accessible to other users, or the
   *     passphrase is wrong
   */
  public static KeyPair read(Path file, Passphrase passphrase) throws KeyFileException {
    String text = readText(file);
    return requireMatchesPublicKeyLine(
        file, text, Pkcs8Encryption.decrypt(file, decodePem(file, text, PEM_TYPE), passphrase));
  }

  /**
   * Reads a wallet's key, which may also be an unencrypted PKCS#8 PEM, as {@code openssl genpkey}
   * writes it. A node's keys must be encrypted.
   *
   * @throws KeyFileException like {@link #read}, or if an encrypted key has no passphrase file
   */
  public static KeyPair readPlainOrEncrypted(Path file, Optional<Path> passphraseFile)
      throws KeyFileException {
    String text = readText(file);
    if (text.contains("-----BEGIN " + PLAIN_PEM_TYPE + "-----")) {
      return requireMatchesPublicKeyLine(
          file,
          text,
          Pkcs8Encryption.parseUnencrypted(file, decodePem(file, text, PLAIN_PEM_TYPE)));
    }
    byte[] content = decodePem(file, text, PEM_TYPE);
    if (passphraseFile.isEmpty()) {
      throw KeyFileException.noPassphrase(file);
    }
    Passphrase passphrase = Passphrase.read(passphraseFile.get());
    return requireMatchesPublicKeyLine(
        file, text, Pkcs8Encryption.decrypt(file, content, passphrase));
  }

  private static KeyPair requireMatchesPublicKeyLine(Path file, String text, KeyPair key)
      throws KeyFileException {
    Optional<String> named = findPublicKeyLineHex(text);
    if (named.isPresent() && !named.get().equals(key.publicKey().hex())) {
      throw KeyFileException.publicKeyMismatch(file, key.publicKey(), named.get());
    }
    return key;
  }

  /**
   * Returns the public key that a key file states in plain text on its first line, or empty if
   * there is none. This needs no passphrase, so the result is not checked against the encrypted
   * private key. Without the key file, returns the first key of its {@link PublicKeyFile}.
   */
  public static Optional<PublicKey> readPublicKey(Path file) {
    try {
      if (Files.notExists(file)) {
        return new ValidatorKeyFiles(file).readListedKeys().stream().findFirst();
      }
      return findPublicKeyLineHex(readText(file)).map(PublicKey::ofHex);
    } catch (KeyFileException | IllegalArgumentException unreadable) {
      return Optional.empty(); // read() reports the error
    }
  }

  /** Unlike a rename, a hard link fails if another process has created the file meanwhile. */
  private static void linkWithoutOverwriting(Path temporary, Path file) throws IOException {
    try {
      Files.createLink(file, temporary);
    } catch (FileSystemException | UnsupportedOperationException refused) {
      // Some volumes, such as SMB shares, have no hard links. This also refuses an existing file.
      Files.move(temporary, file);
    }
  }

  private static Optional<String> findPublicKeyLineHex(String text) {
    return text.lines()
        .filter(line -> line.startsWith(PUBLIC_KEY_LINE))
        .map(line -> line.substring(PUBLIC_KEY_LINE.length()).strip())
        .findFirst();
  }

  private static String readText(Path file) throws KeyFileException {
    try {
      String text = UserText.read(file, MAX_FILE_BYTES);
      SecretFile.requirePrivate(file);
      return text;
    } catch (UserText.TooLarge e) {
      throw KeyFileException.notEncryptedPem(file, "more than " + MAX_FILE_BYTES + " bytes");
    } catch (IOException e) {
      throw KeyFileException.unreadable(file, e, "an encrypted key file");
    }
  }

  private static byte[] decodePem(Path file, String text, String type) throws KeyFileException {
    try (PemReader reader = new PemReader(new StringReader(text))) {
      PemObject object = reader.readPemObject();
      if (object == null) {
        throw KeyFileException.notEncryptedPem(file, "no PEM");
      }
      if (!object.getType().equals(type)) {
        throw KeyFileException.notEncryptedPem(file, "a PEM of type '" + object.getType() + "'");
      }
      return object.getContent();
    } catch (IOException | IllegalArgumentException | IllegalStateException e) {
      // BouncyCastle's Base64 decoder throws unchecked exceptions on malformed text.
      throw KeyFileException.notEncryptedPem(file, "a malformed PEM");
    }
  }

  /** Writes a key that is no secret into a new file, for {@link #readPlainOrEncrypted}. */
  public static void writePlain(Path file, KeyPair key) throws IOException {
    String text =
        PUBLIC_KEY_LINE
            + key.publicKey().hex()
            + "\n"
            + encodePem(PLAIN_PEM_TYPE, Pkcs8Encryption.encodeUnencrypted(key));
    SyncedFiles.create(file, Bytes.utf8(text).toArray(), true);
  }

  private static String encodePem(String type, byte[] content) {
    StringBuilder text = new StringBuilder("-----BEGIN " + type + "-----\n");
    text.append(Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content));
    return text.append("\n-----END ").append(type).append("-----\n").toString();
  }

  /** Returns the operating system's reason for a failure, without the file's path. */
  static String describeFailure(IOException failure) {
    if (failure instanceof FileSystemException named && named.getReason() != null) {
      return named.getReason();
    }
    return failure.getClass().getSimpleName();
  }
}
