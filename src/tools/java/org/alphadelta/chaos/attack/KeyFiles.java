package org.alphadelta.chaos.attack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.Passphrase;

/**
 * Finds private keys in the homes of a scenario, and in the copies that their operators have saved.
 */
public final class KeyFiles {
  private static final List<String> FOLDERS =
      List.of("/keys", ".saved-keys", ".signer-keys", ".signer-keys/keys");

  private KeyFiles() {}

  /** Decrypts a key of the node with this home, or returns empty if no file has it now. */
  public static Optional<Signer> findAndDecryptKey(Path home, PublicKey key) {
    for (String folder : FOLDERS) {
      try (Stream<Path> files = Files.list(Path.of(home + folder))) {
        for (Path file : files.filter(one -> one.toString().endsWith(".key")).toList()) {
          if (KeyFile.readPublicKey(file).equals(Optional.of(key))) {
            return Optional.of(
                KeyFile.read(file, Passphrase.read(file.resolveSibling("passphrase"))));
          }
        }
      } catch (IOException | KeyFileException absent) {
        // The key is in another folder.
      }
    }
    return Optional.empty();
  }
}
