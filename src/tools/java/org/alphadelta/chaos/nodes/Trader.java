package org.alphadelta.chaos.nodes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyPair;

/** The accounts that pay with a key file in a scenario. The genesis funds them. */
public enum Trader implements Labeled {
  EXCHANGE,
  /** Makes equal payments without idempotency keys. */
  PLAIN,
  /** Names each payment with an idempotency key. */
  KEYED,
  /** Makes one payment after the other, whatever the operators do. */
  STEADY,
  /** Pays on the old chains after a split. */
  CHEAT;

  private KeyPair keys() {
    return KeyPair.ofSeed(Sha256.plain(Bytes.utf8("trader " + label())).bytes());
  }

  public PublicKey key() {
    return keys().publicKey();
  }

  /**
   * Returns the key file, and writes it if need be. It is not encrypted, which spares each command
   * a key derivation.
   */
  public synchronized Path writeKeyFileIfMissing(Path directory) {
    Path file = directory.resolve(label() + ".pem");
    try {
      if (!Files.exists(file)) {
        KeyFile.writePlain(file, keys());
      }
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
