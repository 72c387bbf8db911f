package org.alphadelta.chaos.real;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.crypto.KeyPair;

/** The accounts that pay with a key file in a life. The genesis funds them. */
enum Trader implements Labeled {
  EXCHANGE,
  /** Makes equal payments without idempotency keys. */
  PLAIN,
  /** Names each payment with an idempotency key. */
  KEYED,
  /** Makes one payment after the other, whatever the operators do. */
  STEADY,
  /** Pays on the old chains after a split. */
  CHEAT;

  /** The DER that precedes the seed of an Ed25519 private key (RFC 8410, section 10.3). */
  private static final String PKCS8_PREFIX = "302e020100300506032b657004220420";

  private Bytes seed() {
    return Sha256.plain(Bytes.utf8("trader " + label())).bytes();
  }

  PublicKey key() {
    return KeyPair.ofSeed(seed()).publicKey();
  }

  /**
   * Returns the key file, and writes it if need be. It is not encrypted, which spares each command
   * a key derivation.
   */
  synchronized Path keyFile(Path directory) {
    Path file = directory.resolve(label() + ".pem");
    if (Files.exists(file)) {
      return file;
    }
    String content =
        Base64.getEncoder().encodeToString(Bytes.ofHex(PKCS8_PREFIX + seed().hex()).toArray());
    try {
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      return Files.write(
          file, List.of("-----BEGIN PRIVATE KEY-----", content, "-----END PRIVATE KEY-----"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
