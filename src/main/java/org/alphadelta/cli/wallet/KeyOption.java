package org.alphadelta.cli.wallet;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import picocli.CommandLine.Option;

/** A picocli mixin for the key file that signs a transfer. */
final class KeyOption {
  @Option(
      names = "--key",
      paramLabel = "FILE",
      description =
          "Key file of the sender: from 'adn keys generate', or an Ed25519 key from OpenSSL.")
  private Optional<Path> file = Optional.empty();

  @Option(
      names = "--passphrase-file",
      paramLabel = "FILE",
      description = "File whose first line is the passphrase, if the key is encrypted.")
  private Optional<Path> passphraseFile = Optional.empty();

  boolean isGiven() {
    return file.isPresent() || passphraseFile.isPresent();
  }

  KeyPair read() throws KeyFileException {
    return KeyFile.readPlainOrEncrypted(
        file.orElseThrow(() -> OperatorError.usage("Name the sender's key file with --key FILE.")),
        passphraseFile);
  }

  /**
   * Waits until no other process sends with this key file, so that two commands do not choose the
   * same sequence number. If they did, one would have to wait for a block. An exclusive lock needs
   * the right to write, so a read-only file stays unlocked. The file is not changed.
   */
  Closeable lock() {
    try {
      return file.filter(Files::isRegularFile).isPresent()
          ? openAndLock(file.orElseThrow())
          : () -> {};
    } catch (IOException | OverlappingFileLockException unavailable) {
      return () -> {};
    }
  }

  private static FileChannel openAndLock(Path file) throws IOException {
    FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
    try {
      channel.lock();
      return channel;
    } catch (IOException | OverlappingFileLockException e) {
      channel.close();
      throw e;
    }
  }
}
