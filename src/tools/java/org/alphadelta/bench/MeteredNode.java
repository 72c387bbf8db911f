package org.alphadelta.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.alphadelta.app.Main;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.FileDisk;

/**
 * {@code adn start} over a disk that counts its synced writes, and a verifier that counts the
 * signatures it checks. LevelDB writes beside that disk: one synced batch for each block.
 */
final class MeteredNode {
  /** File that holds both counts, 8 bytes each. */
  private static final String FILE = "adn.bench.counts";

  private final ByteBuffer published;

  /** Counts of a node since its start. */
  record Counts(long syncs, long checks) {}

  private MeteredNode(Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE)) {
      this.published = channel.map(FileChannel.MapMode.READ_WRITE, 0, 2 * Long.BYTES);
    }
  }

  public static void main(String[] arguments) throws IOException {
    MeteredNode meter = new MeteredNode(Path.of(System.getProperty(FILE, "")));
    Disk disk = InterceptedDisk.of(new FileDisk(), (operation, path) -> meter.used(operation));
    SignatureVerifier verifier = Ed25519.verifier();
    SignatureVerifier counting =
        (key, message, signature) -> {
          meter.count(Long.BYTES);
          return verifier.verify(key, message, signature);
        };
    System.exit(Main.node(Main.context(Shell.ofProcess()), disk, counting).execute(arguments));
  }

  /** The option that tells a node where to publish its counts. */
  static String option(Path file) {
    return "-D" + FILE + "=" + file;
  }

  /** The newest counts in a file. */
  static Counts read(Path file) {
    try {
      ByteBuffer counts = ByteBuffer.wrap(Files.readAllBytes(file));
      return new Counts(counts.getLong(), counts.getLong());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void used(String operation) {
    if (operation.startsWith("sync")) {
      count(0);
    }
  }

  private synchronized void count(int place) {
    published.putLong(place, published.getLong(place) + 1);
  }
}
